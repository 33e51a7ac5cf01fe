/* catalog/reader/xml/envelope.h - detects whether an XML file is RDF or other metadata.
 * catalog_reader_envelope_read() (catalog/reader/core/format.h) reads the latter.
 */
#ifndef CATALOG_READER_XML_ENVELOPE_H
#define CATALOG_READER_XML_ENVELOPE_H

#include "catalog/reader/core/types.h"
#include "catalog/reader/core/source.h"

/* Detect CATALOG_READER_RDFXML or CATALOG_READER_XML from the root element.  An unknown root is RDF
 * if the file mentions RDF (has_rdf), since any vocabulary may name a node.  Returns 0, -EBADMSG
 * with *ret_error if there is no root, -EIO, -ENOMEM. */
int catalog_reader_envelope_detect(struct catalog_reader_source *source, bool has_rdf,
				   enum catalog_reader_format *ret_format,
				   struct catalog_reader_error *ret_error);

#endif
