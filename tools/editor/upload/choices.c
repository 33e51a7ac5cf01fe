#include "tools/editor/upload/choices.h"

#include "catalog/base/map.h"

struct catalog_value *editor_choices_merge(const struct catalog_value *choices,
					   const struct catalog_value *changes)
{
	struct catalog_value *merged = catalog_value_type(choices) == CATALOG_VALUE_MAP
					       ? catalog_value_clone(choices)
					       : catalog_value_new_map();

	for (size_t i = 0; merged != NULL && i < catalog_value_count(changes); i++) {
		const char *key;
		const struct catalog_value *change = catalog_value_at(changes, i, &key);

		if (catalog_value_type(change) == CATALOG_VALUE_MAP)
			catalog_map_named(
				&merged, key,
				editor_choices_merge(catalog_value_get(merged, key), change));
		else if (catalog_value_type(change) != CATALOG_VALUE_NULL)
			catalog_map_named(&merged, key, catalog_value_clone(change));
		else
			catalog_value_free(catalog_value_take(merged, key));
	}
	return merged;
}
