#include "catalog/reader/xml/parallel.h"

#include <errno.h>

#include "catalog/base/count.h"
#include "catalog/format/build/tree.h"

#define LANGUAGES_MAX 30

/* Whether two elements of a list have the same attribute, or both lack it. */
static bool agree(const struct catalog_value *list, size_t i, size_t k, const char *key)
{
	const struct catalog_value *a = catalog_value_get(catalog_reader_build_at(list, i), key);
	const struct catalog_value *b = catalog_value_get(catalog_reader_build_at(list, k), key);

	return a == NULL || b == NULL ? a == b : catalog_value_equal(a, b);
}

size_t catalog_reader_parallel_count(const struct catalog_value *list)
{
	static const char *const codes[] = {"abbr", "date", "event", "email", "URI"};
	size_t all = catalog_reader_build_count(list), run = 0;

	while (run < all && agree(list, 0, run, "@language"))
		run++;
	if (run == all || run == 0 || all % run != 0 || all / run > LANGUAGES_MAX)
		return all;
	for (size_t i = 0; i < all; i++) {
		if (catalog_value_get(catalog_reader_build_at(list, i), "@language") == NULL ||
		    !agree(list, i, i - i % run, "@language"))
			return all;
		for (size_t k = i % run; k < i; k += run)
			if (agree(list, i, k, "@language"))
				return all;
		for (size_t k = 0; k < COUNT(codes); k++)
			if (!agree(list, i, i % run, codes[k]))
				return all;
	}
	return run;
}

void catalog_reader_parallel_join(struct catalog_reader_build *build,
				  const struct catalog_value *list, size_t i, size_t count,
				  struct catalog_value *node)
{
	for (size_t k = i + count; k < catalog_reader_build_count(list) && build->error == 0;
	     k += count) {
		struct catalog_value *other =
			catalog_reader_tree_named(build, catalog_reader_build_at(list, k), NULL, 0);
		struct catalog_value *name = catalog_value_take(other, "name");
		const struct catalog_value *rest = catalog_value_get(other, "extra");

		if (name != NULL && catalog_reader_build_add(node, "name", name) != 0)
			build->error = -ENOMEM;
		for (size_t a = 0; a < catalog_value_count(rest); a++) {
			const char *key;
			const struct catalog_value *value = catalog_value_at(rest, a, &key);

			if (!agree(list, i, k, key))
				catalog_reader_tree_keep(build, node, key, value);
		}
		catalog_value_free(other);
	}
}
