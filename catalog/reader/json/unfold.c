#include "catalog/reader/json/unfold.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/format/build/build.h"

static bool is_list_of(const struct catalog_value *value, enum catalog_value_type type)
{
	return catalog_value_type(value) == CATALOG_VALUE_LIST && catalog_value_count(value) > 0 &&
	       catalog_value_type(catalog_value_first(value)) == type;
}

/* The first of keys under which a map has a list of such. */
static const struct catalog_value *find_list(const struct catalog_value *map,
					     const char *const *keys, size_t count,
					     enum catalog_value_type type)
{
	for (size_t i = 0; i < count; i++)
		if (is_list_of(catalog_value_get(map, keys[i]), type))
			return catalog_value_get(map, keys[i]);
	return NULL;
}

/* Put a row behind the others; it is taken. */
static int put_row(struct catalog_value *rows, struct catalog_value *row)
{
	char name[24];

	if (row == NULL)
		return -ENOMEM;
	/* So many digits that their order is that of the rows. */
	(void)snprintf(name, sizeof name, "%09zu", catalog_value_count(rows));
	return catalog_value_set(rows, name, row);
}

/* --- cells in lists ---------------------------------------------------------------------- */

static struct catalog_value *make_row(const struct catalog_value *names,
				      const struct catalog_value *cells)
{
	struct catalog_value *row = catalog_value_new_map();
	int r = row == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(cells); i++) {
		char room[32];
		const char *name =
			i < catalog_value_count(names)
				? catalog_reader_build_text(catalog_value_at(names, i, NULL), room)
				: NULL;

		if (name != NULL)
			r = catalog_value_set(
				row, name, catalog_value_clone(catalog_value_at(cells, i, NULL)));
	}
	if (r == 0)
		return row;
	catalog_value_free(row);
	return NULL;
}

/* {"columns": ["title", ...], "data": [["Wells", ...], ...]}; without names the first list has
 * them.
 */
static int unfold_cells(const struct catalog_value *table, struct catalog_value *rows)
{
	static const char *const names_keys[] = {"columns", "columnNames", "header", "headers"};
	static const char *const rows_keys[] = {"data", "rows", "values"};
	const struct catalog_value *names =
		find_list(table, names_keys, COUNT(names_keys), CATALOG_VALUE_STRING);
	const struct catalog_value *lists =
		find_list(table, rows_keys, COUNT(rows_keys), CATALOG_VALUE_LIST);
	size_t first = names == NULL ? 1 : 0;
	int r = 0;

	if (names == NULL)
		names = catalog_value_first(lists);
	for (size_t i = first; r == 0 && i < catalog_value_count(lists); i++)
		r = put_row(rows, make_row(names, catalog_value_at(lists, i, NULL)));
	return r;
}

/* {"title": ["Wells", "Rain"], "publisher": ["W", "M"]}, as R writes a table by its columns. */
static int unfold_columns(const struct catalog_value *record, struct catalog_value *rows)
{
	size_t count = catalog_value_count(catalog_value_first(record));
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(record); i++) {
		const struct catalog_value *column = catalog_value_at(record, i, NULL);

		if (catalog_value_type(column) != CATALOG_VALUE_LIST || count < 2 ||
		    catalog_value_count(column) != count ||
		    catalog_value_type(catalog_value_first(column)) == CATALOG_VALUE_MAP)
			return 0;
	}
	for (size_t i = 0; r == 0 && catalog_value_count(record) >= 2 && i < count; i++) {
		struct catalog_value *row = catalog_value_new_map();

		r = put_row(rows, row);
		for (size_t k = 0; r == 0 && k < catalog_value_count(record); k++) {
			const char *name;
			const struct catalog_value *column = catalog_value_at(record, k, &name);

			r = catalog_value_set(
				row, name, catalog_value_clone(catalog_value_at(column, i, NULL)));
		}
	}
	return r;
}

/* --- answers of SPARQL ------------------------------------------------------------------- */

/* What a variable is as a column: one that is called like a dataset and has its IRI names it. */
static const char *column_of(const char *variable, const struct catalog_value *binding)
{
	static const char *const subjects[] = {"dataset", "ds", "d", "s", "subject", "resource"};
	const char *type = catalog_value_text(catalog_value_get(binding, "type"));

	return type != NULL && strcmp(type, "uri") == 0 &&
			       catalog_one_of_texts(variable, subjects, COUNT(subjects))
		       ? "uri"
		       : variable;
}

/* {"title": {"type": "literal", "value": "Wells"}, ...} */
static struct catalog_value *make_binding(const struct catalog_value *binding)
{
	struct catalog_value *row = catalog_value_new_map();
	int r = row == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(binding); i++) {
		const char *name;
		const struct catalog_value *one = catalog_value_at(binding, i, &name);
		const struct catalog_value *value = catalog_value_get(one, "value");

		if (value != NULL)
			r = catalog_value_set(row, column_of(name, one),
					      catalog_value_clone(value));
	}
	if (r == 0)
		return row;
	catalog_value_free(row);
	return NULL;
}

static int unfold_bindings(const struct catalog_value *record, struct catalog_value *rows)
{
	const struct catalog_value *bindings =
		catalog_value_get(catalog_value_get(record, "results"), "bindings");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(bindings); i++)
		r = put_row(rows, make_binding(catalog_value_at(bindings, i, NULL)));
	return r;
}

/* --- answers of GraphQL ------------------------------------------------------------------ */

/* Whether an answer has the members that GraphQL's have, and no others. */
static bool is_graphql(const struct catalog_value *record)
{
	static const char *const members[] = {"data", "errors", "extensions"};

	for (size_t i = 0; i < catalog_value_count(record); i++) {
		const char *name;

		(void)catalog_value_at(record, i, &name); /* only for the name */
		if (!catalog_one_of_texts(name, members, COUNT(members)))
			return false;
	}
	return catalog_value_type(catalog_value_get(record, "data")) == CATALOG_VALUE_MAP &&
	       catalog_value_count(catalog_value_get(record, "data")) == 1;
}

/* {"data": {"whatever": [{...}]}}, or in it pages of "edges" with a "node" each. */
static int unfold_graphql(const struct catalog_value *record, struct catalog_value *rows)
{
	static const char *const keys[] = {"edges", "nodes", "items", "results", "data"};
	const struct catalog_value *list =
		is_graphql(record) ? catalog_value_first(catalog_value_get(record, "data")) : NULL;
	int r = 0;

	if (catalog_value_type(list) == CATALOG_VALUE_MAP)
		list = find_list(list, keys, COUNT(keys), CATALOG_VALUE_MAP);
	if (!is_list_of(list, CATALOG_VALUE_MAP))
		return 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		const struct catalog_value *row = catalog_value_at(list, i, NULL);
		const struct catalog_value *node = catalog_value_get(row, "node");

		r = put_row(rows, catalog_value_clone(node != NULL ? node : row));
	}
	return r;
}

int catalog_reader_unfold(const struct catalog_value *record, struct catalog_value **ret_rows)
{
	const struct catalog_value *table = catalog_value_get(record, "table");
	struct catalog_value *rows = catalog_value_new_map();
	int r = rows == NULL ? -ENOMEM : 0;

	if (r == 0 && catalog_value_get(record, "title") == NULL) /* a dataset may hold a table */
		r = unfold_cells(table != NULL ? table : record, rows);
	if (r == 0 && catalog_value_count(rows) == 0)
		r = unfold_columns(record, rows);
	if (r == 0 && catalog_value_count(rows) == 0)
		r = unfold_bindings(record, rows);
	if (r == 0 && catalog_value_count(rows) == 0)
		r = unfold_graphql(record, rows);
	if (r == 0 && catalog_value_count(rows) > 0) {
		*ret_rows = rows;
		return 0;
	}
	catalog_value_free(rows);
	*ret_rows = NULL;
	return r;
}
