#include "catalog/reader/table/fields.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/span.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/base/wordlist.h"
#include "catalog/model/columns.h"
#include "catalog/reader/table/term_columns.h"

extern const struct catalog_wordlist catalog_list_field_columns, catalog_list_field_guesses;

/* A child of a tree that the caller owns. */
static struct catalog_value *own(const struct catalog_value *value)
{
	return (struct catalog_value *)(uintptr_t)value;
}

static bool is(const struct catalog_reader_property *property, const char *name)
{
	return property != NULL && strcmp(property->name, name) == 0;
}

static bool is_listed(const struct catalog_wordlist *list,
		      const struct catalog_reader_column *column, const char *concept)
{
	const char *name = catalog_wordlist_concept(list, column->key);

	return name != NULL && strcmp(name, concept) == 0;
}

/* The property that a column has if the table is of this kind, which may have been stated. */
static const struct catalog_reader_property *meaning_of(const struct catalog_reader_column *column,
							bool is_stated)
{
	const struct catalog_reader_property *named = catalog_reader_property_named(column->name);
	const char *name = catalog_wordlist_concept(&catalog_list_field_columns, column->key);

	if (column->is_mapped)
		return column->header.property;
	if (named != NULL && named->part == CATALOG_READER_PROPERTY_COLUMN)
		return named;
	if (name == NULL && is_stated)
		name = catalog_wordlist_concept(&catalog_list_field_guesses, column->key);
	named = name != NULL ? catalog_reader_property_named(name) : NULL;
	return named != NULL ? named : column->header.property;
}

bool catalog_reader_fields_has_values(const struct catalog_reader_columns *columns,
				      const struct catalog_reader_column *column)
{
	return columns->has_fields && is_listed(&catalog_list_field_columns, column, "omit");
}

bool catalog_reader_fields_is_schema(const struct catalog_reader_columns *columns,
				     const struct catalog_reader_column *column)
{
	return columns->has_fields && is_listed(&catalog_list_field_columns, column, "schema") &&
	       !is(column->header.property, "title");
}

bool catalog_reader_fields_may_name(const struct catalog_reader_column *column)
{
	return is(meaning_of(column, true), "column.name");
}

void catalog_reader_fields_find(struct catalog_reader_columns *columns)
{
	bool is_stated = columns->options->rows == CATALOG_READER_ROWS_COLUMN;
	bool has_name = false, has_type = is_stated, has_title = false, has_table = false;

	if (!is_stated && columns->options->rows != CATALOG_READER_ROWS_UNSTATED)
		return;
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property = meaning_of(column, is_stated);

		has_name |= is(property, "column.name");
		/* A name that is mapped, or spelt as its target, needs no further evidence. */
		has_type |= is(property, "column.type") ||
			    (is(property, "column.name") &&
			     (column->is_mapped || strcmp(column->name, property->name) == 0));
		has_title |= is(property, "title");
		has_table |= is(property, "column.table") && !column->is_mapped;
	}
	/* Without a title, this is the data dictionary of one dataset. */
	if (!has_name || !has_type || (!has_title && !has_table))
		return;
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property = meaning_of(column, is_stated);

		if (!has_title && !column->is_mapped && is(property, "column.table"))
			property = catalog_reader_property_named("title");
		if (property != column->header.property)
			column->header = (struct catalog_reader_header){.property = property};
	}
}

bool catalog_reader_fields_is_column(const struct catalog_reader_column *column)
{
	return column != NULL && column->header.property != NULL &&
	       column->header.property->part == CATALOG_READER_PROPERTY_COLUMN &&
	       !is(column->header.property, "column.names");
}

bool catalog_reader_fields_is_row(const struct catalog_reader_columns *columns,
				  const struct catalog_value *cells)
{
	char room[32];

	for (size_t i = 0; columns->has_fields && i < columns->count; i++)
		if (is(columns->columns[i].header.property, "column.name") &&
		    catalog_reader_columns_cell(cells, i, room) != NULL)
			return true;
	return false;
}

int catalog_reader_fields_inherit(const struct catalog_value *first, struct catalog_value *records)
{
	bool has_title = catalog_values_have_key(records, "title");
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(first); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(first, i, &key);
		bool is_wanted =
			has_title ? catalog_one_of_words(key,
							 "identifier doi accessLevel rights "
							 "license " CATALOG_READER_TERM_COLUMNS_KEY)
				  : !catalog_one_of_words(key, "extra " CATALOG_READER_FIELDS_KEY);

		if (is_wanted && !catalog_values_have_key(records, key))
			catalog_map_put(&r, own(catalog_value_first(records)), key,
					catalog_value_clone(value));
	}
	return r;
}

/* The list of columns of the table with this name, which is added if it is new. */
static struct catalog_value *columns_of(struct catalog_value *tables, const char *name, int *error)
{
	const struct catalog_value *found = NULL;
	struct catalog_value *table;

	for (size_t i = catalog_value_count(tables); found == NULL && i-- > 0;)
		if (strcmp(catalog_value_get_text(catalog_value_at(tables, i, NULL), "name"),
			   name) == 0)
			found = catalog_value_get(catalog_value_at(tables, i, NULL), "columns");
	if (found != NULL)
		return own(found);
	table = catalog_map_of("columns", catalog_value_new_list());
	if (name[0] != '\0')
		catalog_map_text(&table, "name", name);
	catalog_map_push(error, tables, table);
	return *error == 0 ? own(catalog_value_get(table, "columns")) : NULL;
}

/* Return the length of the first name in a list, and advance *list past its separator.  Brackets
 * protect separators: "rate (EUR, net), lane" has two names. */
static size_t take_name(const char **list)
{
	static const char *const separators[] = {",", ";", "|", "\n", "，", "；", "、", "،"};
	const char *start = *list, *at;
	size_t depth = 0;

	for (at = start; *at != '\0'; at++) {
		if (*at == '(' || catalog_starts_with(at, "（"))
			depth++;
		else if (depth > 0 && (*at == ')' || catalog_starts_with(at, "）")))
			depth--;
		else if (*at == '\n')
			depth = 0;
		for (size_t i = 0; depth == 0 && i < COUNT(separators); i++)
			if (catalog_starts_with(at, separators[i])) {
				*list = at + strlen(separators[i]);
				return (size_t)(at - start);
			}
	}
	*list = at;
	return (size_t)(at - start);
}

bool catalog_reader_fields_are_several(const char *text)
{
	return take_name(&text) > 0 && *text != '\0';
}

/* Add a column for each name in the cells of "column.names" that is not in the set `seen`. */
static void add_names(int *error, struct catalog_value *tables, struct catalog_value *seen,
		      const struct catalog_value *cells)
{
	for (size_t i = 0; i < catalog_reader_build_count(cells); i++) {
		const char *list = catalog_value_text(catalog_reader_build_at(cells, i));

		while (*error == 0 && list != NULL && *list != '\0') {
			const char *start = list += strspn(list, " \t\r");
			size_t len = catalog_trim_end(start, take_name(&list), " \t\r");
			struct catalog_value *copy =
				catalog_map_check(error, catalog_value_new_string_n(start, len));
			const char *name = catalog_value_text(copy);

			if (*error == 0 && len > 0 && catalog_value_get(seen, name) == NULL) {
				catalog_map_put(error, seen, name, catalog_value_new_bool(true));
				catalog_map_push(error, columns_of(tables, "", error),
						 catalog_columns_new(name, "", ""));
			}
			catalog_value_free(copy);
		}
	}
}

int catalog_reader_fields_store(struct catalog_value *record)
{
	struct catalog_value *fields = catalog_value_take(record, CATALOG_READER_FIELDS_KEY);
	struct catalog_value *tables, *extra, *seen;
	int r = 0;

	if (fields == NULL)
		return 0;
	if (catalog_value_get(record, "extra") == NULL)
		catalog_map_put(&r, record, "extra", catalog_value_new_map());
	extra = own(catalog_value_get(record, "extra"));
	tables = catalog_map_check(&r, catalog_value_new_list());
	seen = catalog_map_check(&r, catalog_value_new_map());
	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(fields); i++) {
		const struct catalog_value *field = catalog_reader_build_at(fields, i);
		const char *name = catalog_value_get_text(field, "name");

		if (name[0] != '\0')
			catalog_map_push(
				&r, columns_of(tables, catalog_value_get_text(field, "table"), &r),
				catalog_columns_new(name, catalog_value_get_text(field, "type"),
						    catalog_value_get_text(field, "description")));
		add_names(&r, tables, seen, catalog_value_get(field, "names"));
	}
	/* An unknown column with the same heading. */
	if (catalog_value_get(extra, CATALOG_COLUMNS_KEY) != NULL)
		catalog_map_put(&r, extra, CATALOG_COLUMNS_KEY " (2)",
				catalog_value_take(extra, CATALOG_COLUMNS_KEY));
	if (catalog_value_count(tables) > 0)
		catalog_map_put(&r, extra, CATALOG_COLUMNS_KEY, tables);
	else
		catalog_value_free(tables);
	catalog_value_free(fields);
	catalog_value_free(seen);
	return r;
}
