/* catalog/reader/plain_xml.h - reads XML of no standard format, with one element per dataset and
 * one child element per property.
 */
#ifndef CATALOG_READER_PLAIN_XML_H
#define CATALOG_READER_PLAIN_XML_H

#include "catalog/reader/core/format.h"

/* Read source, which is something else afterwards, as a table.  Returns as the readers of
 * catalog/reader/core/format.h do, or -ENOENT if no elements are rows of one. */
int catalog_reader_plain_xml_read(struct catalog_reader_source *source,
				  const struct catalog_reader_options *options,
				  struct catalog_reader_sink *sink,
				  struct catalog_reader_error *ret_error);

#endif
