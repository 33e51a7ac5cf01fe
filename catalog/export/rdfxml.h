/* catalog/export/rdfxml.h - serialises JSON-LD nodes as RDF/XML (RDF 1.1). */
#ifndef CATALOG_EXPORT_RDFXML_H
#define CATALOG_EXPORT_RDFXML_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* Append the beginning of a document, with the namespaces of catalog/base/iri.h; what the nodes of
 * graph (catalog/export/dcat.h) say; and the end.  Return 0, -ENOMEM. */
int catalog_export_rdfxml_begin(struct catalog_buffer *buffer);
int catalog_export_rdfxml_write(const struct catalog_value *graph, struct catalog_buffer *buffer);
int catalog_export_rdfxml_end(struct catalog_buffer *buffer);

#endif
