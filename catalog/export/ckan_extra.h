/* catalog/export/ckan_extra.h - builds the "extras" of a CKAN package: properties without a CKAN
 * field, named as in ckanext-dcat. All values are strings; lists are encoded as JSON.
 */
#ifndef CATALOG_EXPORT_CKAN_EXTRA_H
#define CATALOG_EXPORT_CKAN_EXTRA_H

#include <stdbool.h>

#include "catalog/export/make.h"

/* Append the extras of maker's item to the package's list of them. */
void catalog_export_ckan_extra_add_all(struct catalog_export_make *maker,
				       struct catalog_value *list);

/* Append one that is a list; an empty one is left out. */
void catalog_export_ckan_extra_add_list(struct catalog_export_make *maker,
					struct catalog_value *list, const char *key,
					const struct catalog_value *value);

/* Whether listings may have an extra of this name. */
bool catalog_export_ckan_extra_is(const char *key);

#endif
