/* A listing stores all its columns in one value.  Merging that as a whole would either restore the
 * columns that a steward deleted, or keep those that the source now omits. */
#include "node/source/merge_columns.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"

#define RECORD  NODE_FIELDS_RECORD
#define LISTING NODE_FIELDS_LISTING
#define BASE    NODE_FIELDS_BASE

struct columns {
	struct node_fields *fields;
	bool only_removes;
	int error;
};

/* Find the counterpart of a table or column of the list `own` in the other side's list. */
static const struct catalog_value *find(const struct catalog_value *item,
					const struct catalog_value *own,
					const struct catalog_value *others)
{
	const char *name = catalog_value_get_text(item, "name");
	const struct catalog_value *found = catalog_values_find(others, "name", name);
	char lower[400], other[sizeof lower];
	size_t len = catalog_casefold_write(name, lower, sizeof lower);

	for (size_t i = 0; found == NULL && i < catalog_value_count(others); i++) {
		name = catalog_value_get_text(catalog_value_at(others, i, NULL), "name");
		if (catalog_casefold_write(name, other, sizeof other) == len &&
		    strcmp(lower, other) == 0 && catalog_values_find(own, "name", name) == NULL)
			found = catalog_value_at(others, i, NULL);
	}
	return found;
}

/* Replace a property of an owned map with that of another.  NULL when out of memory. */
static struct catalog_value *with(struct catalog_value *to, const struct catalog_value *from,
				  const char *key)
{
	catalog_value_free(to != NULL ? catalog_value_take(to, key) : NULL);
	if (catalog_value_get(from, key) != NULL)
		catalog_map_named(&to, key, catalog_value_clone(catalog_value_get(from, key)));
	return to;
}

/* A base has one hash for a column.  The mixture of both versions that has it shows which side has
 * changed which property.  If there is none, both sides have changed the same one. */
static struct catalog_value *merge_column(struct columns *merge,
					  const struct catalog_value *published,
					  const struct catalog_value *given, uint32_t base)
{
	const struct catalog_value *sides[] = {[RECORD] = given, [LISTING] = published};
	const struct catalog_value *type = merge->only_removes ? published : given,
				   *text = published;

	for (size_t i = 0; i < 4 && merge->error == 0 && !merge->only_removes; i++) {
		struct catalog_value *old =
			with(catalog_value_clone(published), sides[i / 2], "type");
		uint32_t hash = 0;

		old = with(old, sides[i % 2], "description");
		merge->error = old ? node_fields_column_hash(merge->fields, old, &hash) : -ENOMEM;
		catalog_value_free(old);
		if (hash == base && i == 3) /* it is not edited */
			return catalog_value_clone(given);
		type = hash == base ? sides[1 - i / 2] : type;
		text = hash == base ? sides[1 - i % 2] : text;
	}
	return with(with(with(catalog_value_clone(published), given, "name"), type, "type"), text,
		    "description");
}

/* Append the columns of one side's table that the result has.  other is the other side's table. */
static void add_columns(struct columns *merge, const struct catalog_value *table,
			const struct catalog_value *other, enum node_fields_side side,
			struct catalog_value *list)
{
	const struct catalog_value *columns = catalog_value_get(table, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const struct catalog_value *pair =
			find(column, columns, catalog_value_get(other, "columns"));
		uint32_t base = node_fields_column(merge->fields, table, column)->hash[BASE];

		if (side == RECORD ? merge->only_removes || base != 0 || pair != NULL
				   : base != 0 && pair == NULL)
			continue;
		catalog_map_push(&merge->error, list,
				 base == 0 ? catalog_value_clone(column)
					   : merge_column(merge, column, pair, base));
	}
}

/* Either version of the table may be NULL. */
static void add_table(struct columns *merge, const struct catalog_value *published,
		      const struct catalog_value *given, struct catalog_value *tables)
{
	struct catalog_value *list = catalog_value_new_list(), *table;

	add_columns(merge, published, given, LISTING, list);
	add_columns(merge, given, published, RECORD, list);
	if (catalog_value_count(list) == 0) {
		catalog_value_free(list);
		return;
	}
	table = with(catalog_value_clone(published != NULL ? published : given),
		     given != NULL ? given : published, "name");
	catalog_map_value(&table, "columns", list);
	catalog_map_push(&merge->error, tables, table);
}

int node_merge_columns(struct node_fields *fields, const struct node_field *field,
		       bool only_removes, struct catalog_value **ret_tables)
{
	const struct catalog_value *published = field->value[LISTING],
				   *given = field->value[RECORD];
	struct columns merge = {fields, only_removes, 0};
	struct catalog_value *tables = catalog_map_check(&merge.error, catalog_value_new_list());

	for (size_t i = 0; i < catalog_value_count(published); i++) {
		const struct catalog_value *table = catalog_value_at(published, i, NULL);

		add_table(&merge, table, find(table, published, given), tables);
	}
	for (size_t i = 0; i < catalog_value_count(given); i++) {
		const struct catalog_value *table = catalog_value_at(given, i, NULL);

		if (find(table, given, published) == NULL)
			add_table(&merge, NULL, table, tables);
	}
	if (merge.error != 0 || catalog_value_count(tables) == 0)
		catalog_map_drop(&tables);
	*ret_tables = tables;
	return merge.error;
}
