#include "node/answer/repeats.h"

#include <string.h>

#include "catalog/base/value_get.h"

static bool agree(const struct catalog_value *a, const struct catalog_value *b, const char *key)
{
	return strcmp(catalog_value_get_text(a, key), catalog_value_get_text(b, key)) == 0;
}

static bool contains(const struct catalog_value *hits, const struct catalog_value *hit)
{
	for (size_t i = 0; i < catalog_value_count(hits); i++) {
		const struct catalog_value *other = catalog_value_at(hits, i, NULL);

		if (agree(hit, other, "id") && agree(hit, other, "member"))
			return true;
	}
	return false;
}

struct catalog_value *node_repeats_remove(const struct catalog_value *answer)
{
	const struct catalog_value *others =
		catalog_value_get(catalog_value_get(answer, "others"), "hits");
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; list != NULL && i < catalog_value_count(others); i++) {
		const struct catalog_value *hit = catalog_value_at(others, i, NULL);

		if (!contains(catalog_value_get(answer, "hits"), hit) &&
		    catalog_value_append(list, catalog_value_clone(hit)) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}
