#include "catalog/base/value_get.h"

#include <string.h>

const char *catalog_value_get_text(const struct catalog_value *map, const char *key)
{
	const char *text = catalog_value_find_text(map, key);

	return text != NULL ? text : "";
}

const char *catalog_value_find_text(const struct catalog_value *map, const char *key)
{
	return catalog_value_text(catalog_value_get(map, key));
}

bool catalog_value_has(const struct catalog_value *map, const char *key, const char *text)
{
	return strcmp(catalog_value_get_text(map, key), text) == 0;
}

int64_t catalog_value_get_int(const struct catalog_value *map, const char *key, int64_t standard)
{
	const struct catalog_value *value = catalog_value_get(map, key);

	return catalog_value_type(value) == CATALOG_VALUE_INT ? catalog_value_int(value) : standard;
}

uint64_t catalog_value_get_count(const struct catalog_value *map, const char *key)
{
	int64_t count = catalog_value_get_int(map, key, 0);

	return count > 0 ? (uint64_t)count : 0;
}

bool catalog_value_get_bool(const struct catalog_value *map, const char *key)
{
	const struct catalog_value *value = catalog_value_get(map, key);

	return catalog_value_type(value) == CATALOG_VALUE_BOOL && catalog_value_bool(value);
}
