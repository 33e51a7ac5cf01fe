/* A listing stores all its columns in one value.  Merging that as a whole would either restore the
 * columns that a steward deleted, or keep those that the source now omits. */
#include "node/source/merge_columns.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define RECORD  NODE_FIELDS_RECORD
#define LISTING NODE_FIELDS_LISTING
#define BASE    NODE_FIELDS_BASE

struct columns {
	const struct node_fields *fields;
	bool only_removes;
	int error;
};

static const struct catalog_value *find_table(const struct catalog_value *tables, const char *name)
{
	for (size_t i = 0; i < catalog_value_count(tables); i++)
		if (strcmp(catalog_value_get_text(catalog_value_at(tables, i, NULL), "name"),
			   name) == 0)
			return catalog_value_at(tables, i, NULL);
	return NULL;
}

/* Append the columns of one side's table that the result has. */
static void add_columns(struct columns *merge, const struct catalog_value *table,
			enum node_fields_side side, struct catalog_value *list)
{
	const struct catalog_value *columns = catalog_value_get(table, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const struct node_field *field = node_fields_column(merge->fields, table, column);
		const uint32_t *hash = field->hash;

		if (side == RECORD ? merge->only_removes || hash[BASE] != 0 || hash[LISTING] != 0
				   : hash[BASE] != 0 && hash[RECORD] == 0)
			continue;
		if (hash[LISTING] == hash[BASE] && !merge->only_removes)
			column = field->value[RECORD];
		catalog_map_push(&merge->error, list, catalog_value_clone(column));
	}
}

/* Either version of the table may be NULL. */
static void add_table(struct columns *merge, const struct catalog_value *published,
		      const struct catalog_value *given, struct catalog_value *tables)
{
	struct catalog_value *list = catalog_value_new_list(), *table;

	add_columns(merge, published, LISTING, list);
	add_columns(merge, given, RECORD, list);
	if (catalog_value_count(list) == 0) {
		catalog_value_free(list);
		return;
	}
	table = catalog_value_clone(published != NULL ? published : given);
	catalog_map_value(&table, "columns", list);
	catalog_map_push(&merge->error, tables, table);
}

int node_merge_columns(const struct node_fields *fields, const struct node_field *field,
		       bool only_removes, struct catalog_value **ret_tables)
{
	const struct catalog_value *published = field->value[LISTING],
				   *given = field->value[RECORD];
	struct columns merge = {fields, only_removes, 0};
	struct catalog_value *tables = catalog_map_check(&merge.error, catalog_value_new_list());

	for (size_t i = 0; i < catalog_value_count(published); i++) {
		const struct catalog_value *table = catalog_value_at(published, i, NULL);

		add_table(&merge, table, find_table(given, catalog_value_get_text(table, "name")),
			  tables);
	}
	for (size_t i = 0; i < catalog_value_count(given); i++) {
		const struct catalog_value *table = catalog_value_at(given, i, NULL);

		if (find_table(published, catalog_value_get_text(table, "name")) == NULL)
			add_table(&merge, NULL, table, tables);
	}
	if (merge.error != 0 || catalog_value_count(tables) == 0)
		catalog_map_drop(&tables);
	*ret_tables = tables;
	return merge.error;
}
