/* catalog/export/shape.h - nodes as DCAT-AP 3.0.1's shapes ask for them.
 *
 * Whoever makes a node may say in words what DCAT-AP wants a node or a code for, and may add what
 * any source said.  Here one table says for each property what it points to; words become codes of
 * the European Union's tables or nodes with a label, things get the class that they are pointed to
 * as, and what cannot be brought into shape is left out.
 */
#ifndef CATALOG_EXPORT_SHAPE_H
#define CATALOG_EXPORT_SHAPE_H

#include "catalog/base/value.h"

/* Make of node, a class's, one that is in shape.  The caller owns *ret_node, which is NULL if it
 * lacks what its class must have.  Returns 0, -ENOMEM. */
int catalog_export_shape_make(const struct catalog_value *node, const char *class,
			      struct catalog_value **ret_node);

#endif
