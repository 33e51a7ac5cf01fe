/* catalog/export/ntriples.h - statements as lines of N-Triples (RDF 1.1). */
#ifndef CATALOG_EXPORT_NTRIPLES_H
#define CATALOG_EXPORT_NTRIPLES_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* Append what the nodes of graph (catalog/export/dcat.h) say.  Their blank nodes are named after
 * uri, so that those of several graphs in one file stay apart.  Returns 0, -ENOMEM. */
int catalog_export_ntriples_write(const char *uri, const struct catalog_value *graph,
				  struct catalog_buffer *buffer);

#endif
