/* catalog/export/ckan_extra.h - builds the "extras" of a CKAN package: properties without a CKAN
 * field, named as in ckanext-dcat. All values are strings; lists are encoded as JSON.
 */
#ifndef CATALOG_EXPORT_CKAN_EXTRA_H
#define CATALOG_EXPORT_CKAN_EXTRA_H

#include "catalog/export/make.h"

/* Append the extras of maker's item to list. */
void catalog_export_ckan_extra_add_all(struct catalog_export_make *maker,
				       struct catalog_value *list);

/* Append an extra whose value is a list, unless that is empty. */
void catalog_export_ckan_extra_add_list(struct catalog_export_make *maker,
					struct catalog_value *list, const char *key,
					const struct catalog_value *value);

/* Test whether listings may have an extra of this name. */
bool catalog_export_ckan_extra_is(const char *key);

#endif
