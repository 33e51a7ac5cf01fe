#include "node/source/merge_columns.h"

#include <errno.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/source/merge_state.h"

/* Of new columns with edited ones that have left the source.  Further new columns are doubtful. */
#define COMPARISONS_MAX 10000

struct columns {
	struct node_fields *fields;
	struct node_merge_columns_options options;
	struct catalog_value *safe, *offered; /* the columns of the current table */
	size_t comparisons;
	int error;
};

/* Find the counterpart of a table or column of the list `own` in the other side's list. */
static const struct catalog_value *counterpart(const struct catalog_value *item,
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

/* Whether a column would have the hash `base` with the type and the description of others. */
static bool was(struct columns *merge, const struct catalog_value *column,
		const struct catalog_value *type, const struct catalog_value *text, uint32_t base)
{
	struct catalog_value *old =
		with(with(catalog_value_clone(column), type, "type"), text, "description");
	uint32_t hash = 0;

	if (merge->error == 0)
		merge->error = old ? node_fields_column_hash(merge->fields, old, &hash) : -ENOMEM;
	catalog_value_free(old);
	return merge->error == 0 && hash == base;
}

/* A base has one hash for a column.  The mixture of both versions that has it shows which side has
 * changed which property.  If there is none, both sides have changed the same one, and `text` gives
 * the description. */
static struct catalog_value *merge_column(struct columns *merge, const struct node_field *field,
					  const struct catalog_value *published,
					  const struct catalog_value *given,
					  const struct catalog_value *text)
{
	const struct catalog_value *sides[] = {[RECORD] = given, [LISTING] = published};
	const struct catalog_value *type = given;

	if (given == NULL || field->hash[BASE] == 0) /* a person has added it */
		return catalog_value_clone(given != NULL ? text : published);
	/* The old type is that of side i / 2, and the old description that of side i % 2. */
	for (size_t i = 0; i < 4; i++) {
		if (!was(merge, published, sides[i / 2], sides[i % 2], field->hash[BASE]))
			continue;
		if (i == 3) /* it is not edited */
			return catalog_value_clone(given);
		type = sides[1 - i / 2];
		text = sides[1 - i % 2];
	}
	return with(with(with(catalog_value_clone(published), given, "name"), type, "type"), text,
		    "description");
}

/* Apply only the removals and the case of the name from a merged column, and free that. */
static struct catalog_value *without_new_text(const struct catalog_value *published,
					      struct catalog_value *merged)
{
	static const char *const keys[] = {"type", "description"};
	struct catalog_value *safe =
		merged != NULL ? with(catalog_value_clone(published), merged, "name") : NULL;

	for (size_t i = 0; i < COUNT(keys); i++)
		if (catalog_value_get(merged, keys[i]) == NULL)
			safe = with(safe, merged, keys[i]);
	catalog_value_free(merged);
	return safe;
}

static void add_published(struct columns *merge, struct node_field *field,
			  const struct catalog_value *published, const struct catalog_value *given)
{
	struct catalog_value *safe = merge_column(merge, field, published, given, published);
	struct catalog_value *offered = merge_column(merge, field, published, given,
						     merge->options.doubts_all ? given : published);

	if (merge->options.doubts_all)
		safe = without_new_text(published, safe);
	if (!merge->options.is_answered && field->hash[RECORD] != 0 &&
	    !catalog_values_match(safe, offered))
		field->next = field->hash[BASE];
	catalog_map_push(&merge->error, merge->safe, safe);
	catalog_map_push(&merge->error, merge->offered, offered);
}

/* Whether a column has left the source that a person had deleted, or whose replaced description
 * this new one has.  The edited description of a table counts like a deletion. */
static bool may_undo_edit(struct columns *merge, const struct catalog_value *given)
{
	const struct catalog_value *text = catalog_value_get(given, "description");

	for (size_t i = 0; i < merge->fields->count; i++) {
		const struct node_field *old = &merge->fields->items[i];
		const struct catalog_value *edited = old->value[LISTING];

		if (old->hash[RECORD] != 0 || old->hash[BASE] == 0 || !is_edited(old) ||
		    !node_fields_is_column(merge->fields, old))
			continue;
		if (catalog_value_get(edited, "name") == NULL ||
		    ++merge->comparisons > COMPARISONS_MAX ||
		    (text != NULL && (was(merge, edited, edited, given, old->hash[BASE]) ||
				      was(merge, edited, given, given, old->hash[BASE]))))
			return true;
	}
	return false;
}

/* The column is new, or a person has deleted it. */
static void add_unpublished(struct columns *merge, struct node_field *field,
			    const struct catalog_value *given)
{
	if (field->hash[BASE] != 0 && (!merge->options.doubts_all || !is_changed(field)))
		return;
	catalog_map_push(&merge->error, merge->offered, catalog_value_clone(given));
	if (!merge->options.doubts_all && !may_undo_edit(merge, given))
		catalog_map_push(&merge->error, merge->safe, catalog_value_clone(given));
	else if (!merge->options.is_answered)
		field->next = field->hash[BASE];
}

/* Go through the columns of one side's table.  other is the other side's table. */
static void add_columns(struct columns *merge, const struct catalog_value *table,
			const struct catalog_value *other, enum node_fields_side side)
{
	const struct catalog_value *columns = catalog_value_get(table, "columns");

	for (size_t i = 0; merge->error == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const struct catalog_value *pair =
			counterpart(column, columns, catalog_value_get(other, "columns"));
		struct node_field *field = node_fields_column(merge->fields, table, column);

		if (side == RECORD && pair == NULL)
			add_unpublished(merge, field, column);
		else if (side == LISTING && (pair != NULL || field->hash[BASE] == 0))
			add_published(merge, field, column, pair);
	}
}

enum choice { STAYS, IS_OFFERED, APPLIES };

/* Decide about the source's description of a table that both sides have. */
static enum choice choose_description(struct columns *merge, const struct catalog_value *published,
				      const struct catalog_value *given)
{
	const struct catalog_value *old = catalog_value_get(published, "description"),
				   *text = catalog_value_get(given, "description");
	struct node_field *field;
	uint32_t base;

	if (published == NULL || given == NULL || catalog_values_match(old, text))
		return STAYS;
	field = node_fields_column(merge->fields, old != NULL ? published : given, NULL);
	base = field->hash[BASE];
	if (text != NULL && node_fields_column(merge->fields, given, NULL)->hash[RECORD] == base)
		return STAYS;
	if (text == NULL ? base != 0 : base == field->hash[LISTING] && !merge->options.doubts_all)
		return APPLIES;
	if (!merge->options.is_answered)
		field->next = base;
	return IS_OFFERED;
}

/* Takes the list of columns.  The name is that of the given table, if there is one. */
static void append_table(int *error, const struct catalog_value *model,
			 const struct catalog_value *given, struct catalog_value *columns,
			 struct catalog_value **tables)
{
	struct catalog_value *table;

	if (catalog_value_count(columns) == 0) {
		catalog_value_free(columns);
		return;
	}
	table = with(catalog_value_clone(model != NULL ? model : given),
		     given != NULL ? given : model, "name");
	catalog_map_value(&table, "columns", columns);
	if (*tables == NULL)
		*tables = catalog_value_new_list();
	catalog_map_push(error, *tables, table);
}

/* Either version of the table may be NULL. */
static void add_table(struct columns *merge, const struct catalog_value *published,
		      const struct catalog_value *given, struct node_merge_columns *result)
{
	enum choice choice = choose_description(merge, published, given);

	merge->safe = catalog_value_new_list();
	merge->offered = catalog_value_new_list();
	add_columns(merge, published, given, LISTING);
	add_columns(merge, given, published, RECORD);
	append_table(&merge->error, choice == APPLIES ? given : published, given, merge->safe,
		     &result->safe);
	append_table(&merge->error, choice != STAYS ? given : published, given, merge->offered,
		     &result->offered);
}

int node_merge_columns(struct node_fields *fields, const struct node_field *tables,
		       struct node_merge_columns_options options,
		       struct node_merge_columns *ret_result)
{
	const struct catalog_value *published = tables->value[LISTING],
				   *given = tables->value[RECORD];
	struct columns merge = {.fields = fields, .options = options};

	*ret_result = (struct node_merge_columns){0};
	for (size_t i = 0; i < catalog_value_count(published); i++) {
		const struct catalog_value *table = catalog_value_at(published, i, NULL);

		add_table(&merge, table, counterpart(table, published, given), ret_result);
	}
	for (size_t i = 0; i < catalog_value_count(given); i++) {
		const struct catalog_value *table = catalog_value_at(given, i, NULL);

		if (counterpart(table, given, published) == NULL)
			add_table(&merge, NULL, table, ret_result);
	}
	return merge.error;
}

struct catalog_value *node_merge_columns_abridge(int *error, const struct catalog_value *tables,
						 const struct catalog_value *others)
{
	struct catalog_value *list =
		tables != NULL ? catalog_map_check(error, catalog_value_new_list()) : NULL;

	for (size_t i = 0; *error == 0 && i < catalog_value_count(tables); i++) {
		const struct catalog_value *table = catalog_value_at(tables, i, NULL);
		const struct catalog_value *other = counterpart(table, tables, others);
		const struct catalog_value *columns = catalog_value_get(table, "columns");
		struct catalog_value *copy, *differing;

		if (catalog_values_match(table, other))
			continue;
		copy = catalog_value_clone(table);
		differing = catalog_value_new_list();
		for (size_t k = 0; k < catalog_value_count(columns); k++) {
			const struct catalog_value *column = catalog_value_at(columns, k, NULL);

			if (!catalog_values_contain(catalog_value_get(other, "columns"), column))
				catalog_map_push(error, differing, catalog_value_clone(column));
		}
		catalog_map_value(&copy, "columns", differing);
		catalog_map_push(error, list, copy);
	}
	return list;
}
