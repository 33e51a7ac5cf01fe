#include "catalog/base/values.h"

#include <string.h>

#include "catalog/base/value_get.h"

const struct catalog_value *catalog_values_find(const struct catalog_value *list, const char *key,
						const char *text)
{
	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (strcmp(catalog_value_get_text(catalog_value_at(list, i, NULL), key), text) == 0)
			return catalog_value_at(list, i, NULL);
	return NULL;
}

const struct catalog_value *catalog_values_at(const struct catalog_value *list, size_t i)
{
	return i < catalog_value_count(list) ? catalog_value_at(list, i, NULL) : NULL;
}

bool catalog_values_have_key(const struct catalog_value *list, const char *key)
{
	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (catalog_value_get(catalog_value_at(list, i, NULL), key) != NULL)
			return true;
	return false;
}

bool catalog_values_contain(const struct catalog_value *list, const struct catalog_value *item)
{
	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (catalog_values_match(catalog_value_at(list, i, NULL), item))
			return true;
	return false;
}

bool catalog_values_contain_text(const struct catalog_value *list, const char *text)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const char *item = catalog_value_text(catalog_value_at(list, i, NULL));

		if (item != NULL && strcmp(item, text) == 0)
			return true;
	}
	return false;
}

bool catalog_values_match(const struct catalog_value *a, const struct catalog_value *b)
{
	return a == NULL || b == NULL ? a == b : catalog_value_equal(a, b);
}
