/* catalog/export/schema_org.h - exports a listing as schema.org, for dataset search engines. */
#ifndef CATALOG_EXPORT_SCHEMA_ORG_H
#define CATALOG_EXPORT_SCHEMA_ORG_H

#include "catalog/export/item.h"

/* Make a schema.org Dataset in JSON-LD.  The caller owns *ret_node.  Returns 0, -ENOMEM. */
int catalog_export_schema_org_make(const struct catalog_export_catalogue *catalogue,
				   const struct catalog_export_item *item,
				   struct catalog_value **ret_node);

#endif
