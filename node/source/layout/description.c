#include "node/source/layout/description.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

static struct catalog_value *make_values(const struct catalog_reader_fact *fact, int *error)
{
	static const char *const verdicts[] = {[CATALOG_READER_VERDICT_UNDECIDED] = "undecided",
					       [CATALOG_READER_VERDICT_PUBLIC] = "public",
					       [CATALOG_READER_VERDICT_PRIVATE] = "private",
					       [CATALOG_READER_VERDICT_ACCEPTABLE] = "acceptable",
					       [CATALOG_READER_VERDICT_EXEMPT] = "exempt",
					       [CATALOG_READER_VERDICT_MARKER] = "private",
					       [CATALOG_READER_VERDICT_SYNONYM] = "synonym"};
	struct catalog_value *values = catalog_value_new_list();

	for (size_t i = 0; i < fact->value_count; i++) {
		struct catalog_value *value = catalog_map_new();

		catalog_map_text(&value, "value", fact->values[i].text);
		catalog_map_count(&value, "rows", fact->values[i].rows);
		catalog_map_text(&value, "verdict", verdicts[fact->values[i].verdict]);
		if (fact->values[i].verdict == CATALOG_READER_VERDICT_MARKER)
			catalog_map_bool(&value, "withdraws", true);
		catalog_map_push(error, values, value);
	}
	return values;
}

static struct catalog_value *make_column(const struct catalog_reader_fact *fact, const char *sheet)
{
	static const char *const orders[CATALOG_DATE_ORDER_NONE + 1] = {
		[CATALOG_DATE_ORDER_UNCLEAR] = "unclear",
		[CATALOG_DATE_ORDER_DAY] = "day",
		[CATALOG_DATE_ORDER_MONTH] = "month",
		[CATALOG_DATE_ORDER_YEAR] = "year"};
	struct catalog_value *column = catalog_map_new(), *samples = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < CATALOG_READER_FACT_SAMPLES && fact->samples[i] != NULL &&
			   fact->samples[i][0] != '\0';
	     i++)
		catalog_map_push(&r, samples, catalog_value_new_string(fact->samples[i]));
	catalog_map_value(&column, "samples", samples);
	catalog_map_text(&column, "name", fact->name);
	catalog_map_text(&column, "sheet", sheet);
	catalog_map_text(&column, "target",
			 fact->use == CATALOG_READER_FACT_PROPERTY  ? fact->property
			 : fact->use == CATALOG_READER_FACT_IGNORED ? "omit"
								    : "extra");
	if (fact->proposed != NULL && fact->proposed[0] != '\0')
		catalog_map_text(&column, "proposed", fact->proposed);
	if (fact->asks != NULL && fact->asks[0] != '\0')
		catalog_map_text(&column, "asks", fact->asks);
	catalog_map_bool(&column, "names", fact->has_names);
	catalog_map_bool(&column, "about_access", fact->is_about_access);
	catalog_map_bool(&column, "gives_access", fact->gives_access);
	catalog_map_bool(&column, "names_price", fact->names_price);
	catalog_map_bool(&column, "may_be_price", fact->may_be_price);
	catalog_map_bool(&column, "lacks_currency", fact->lacks_currency);
	if (fact->use == CATALOG_READER_FACT_IGNORED)
		catalog_map_optional(&column, "recognised", fact->property);
	catalog_map_text(&column, "language", fact->language);
	catalog_map_bool(&column, "mapped", fact->is_mapped);
	catalog_map_bool(&column, "guessed", fact->is_guessed);
	catalog_map_bool(&column, "hidden", fact->is_hidden);
	catalog_map_bool(&column, "release", fact->is_release);
	catalog_map_text(&column, "key", fact->key);
	catalog_map_bool(&column, "internal", fact->is_internal);
	catalog_map_bool(&column, "withholds", fact->withholds);
	catalog_map_bool(&column, "may_withdraw", fact->may_withdraw);
	catalog_map_bool(&column, "groups_files", fact->groups_files);
	catalog_map_bool(&column, "groups_datasets", fact->groups_datasets);
	catalog_map_value(&column, "values", make_values(fact, &r));
	catalog_map_bool(&column, "more_values", fact->has_more_values);
	catalog_map_optional(&column, "order", orders[fact->order]);
	catalog_map_count(&column, "unclear", fact->unclear);
	if (fact->contract != NULL && fact->contract[0] != '\0') {
		catalog_map_text(&column, "sheet", fact->contract);
		catalog_map_text(&column, "grant", fact->property);
		catalog_map_text(&column, "about", fact->about);
		catalog_map_bool(&column, "table", fact->is_table);
		catalog_map_bool(&column, "personal", fact->is_personal);
	}
	if (r != 0)
		catalog_map_drop(&column);
	return column;
}

static void begin(struct node_source_description *description)
{
	if (description->map != NULL || description->error != 0)
		return;
	description->map = catalog_map_check(&description->error, catalog_value_new_map());
	description->sheets = catalog_map_check(&description->error, catalog_value_new_list());
	description->columns = catalog_map_check(&description->error, catalog_value_new_list());
}

static void set(struct node_source_description *description, const char *key, const char *text)
{
	if (catalog_value_get(description->map, key) == NULL)
		catalog_map_put(&description->error, description->map, key,
				catalog_value_new_string(text));
}

/* The item of an owned list with the same texts under two keys; NULL if there is none. */
static struct catalog_value *find_same(struct catalog_value *list, const struct catalog_value *like,
				       const char *key, const char *other_key)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);

		if (strcmp(catalog_value_get_text(item, key), catalog_value_get_text(like, key)) ==
			    0 &&
		    strcmp(catalog_value_get_text(item, other_key),
			   catalog_value_get_text(like, other_key)) == 0)
			return (struct catalog_value *)(uintptr_t)item;
	}
	return NULL;
}

/* Each page of a table repeats its columns, and may have further values. */
static void merge_column(struct catalog_value *column, const struct catalog_value *more, int *error)
{
	static const char *const flags[] = {"withholds",     "may_withdraw", "release",
					    "more_values",   "groups_files", "groups_datasets",
					    "lacks_currency"};
	const struct catalog_value *added = catalog_value_get(more, "values");
	const char *name = catalog_value_get_text(column, "name");
	struct catalog_value *values = catalog_value_take(column, "values");

	for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
		if (catalog_value_get_bool(more, flags[i]))
			catalog_map_put(error, column, flags[i], catalog_value_new_bool(true));
	if (catalog_value_get(column, "grant") != NULL &&
	    strcasecmp(name, catalog_value_get_text(more, "name")) != 0)
		catalog_map_put(error, column, "shared", catalog_value_new_bool(true));
	for (size_t i = 0; i < catalog_value_count(added); i++) {
		const struct catalog_value *value = catalog_value_at(added, i, NULL);
		struct catalog_value *same = find_same(values, value, "value", "verdict");
		uint64_t rows = catalog_value_get_count(same, "rows") +
				catalog_value_get_count(value, "rows");

		if (same != NULL)
			catalog_map_put(error, same, "rows",
					catalog_value_new_int((int64_t)(rows & INT64_MAX)));
		else if (catalog_value_count(values) < CATALOG_READER_FACT_VALUES)
			catalog_map_push(error, values, catalog_value_clone(value));
		else
			catalog_map_put(error, column, "more_values", catalog_value_new_bool(true));
	}
	catalog_map_put(error, column, "values", values);
	catalog_map_put(error, column, "repeats",
			catalog_value_new_int(catalog_value_get_int(column, "repeats", 0) +
					      catalog_value_get_int(more, "repeats", 0) + 1));
}

static void add_column(struct node_source_description *to, struct catalog_value *column)
{
	bool is_schema = catalog_value_get(column, "grant") != NULL;
	struct catalog_value *same = catalog_value_get_text(column, "key")[0] != '\0' && !is_schema
					     ? find_same(to->columns, column, "key", "sheet")
					     : NULL;

	if (same == NULL &&
	    catalog_value_count(to->columns) < (is_schema ? NODE_SOURCE_DESCRIPTION_SCHEMA_MAX
							  : NODE_SOURCE_DESCRIPTION_COLUMNS_MAX)) {
		catalog_map_push(&to->error, to->columns, column);
		return;
	}
	if (same != NULL)
		merge_column(same, column, &to->error);
	else
		to->more++;
	catalog_value_free(column);
}

struct catalog_value *node_source_description_column(const struct catalog_value *description,
						     const char *key)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	struct catalog_value *merged = NULL;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);

		if (strcmp(catalog_value_get_text(column, "key"), key) != 0)
			continue;
		if (merged == NULL)
			merged = catalog_map_check(&r, catalog_value_clone(column));
		else
			merge_column(merged, column, &r);
	}
	if (r != 0)
		catalog_map_drop(&merged);
	return merged;
}

static void add_cells(struct node_source_description *to, const struct catalog_reader_fact *fact)
{
	struct catalog_value *cells;
	char line[24];

	if (fact->line == 0) {
		catalog_value_free(to->top);
		to->top = catalog_map_check(&to->error, catalog_value_new_map());
	}
	if (fact->line == 0 || to->top == NULL ||
	    catalog_value_count(to->top) == NODE_SOURCE_DESCRIPTION_ROWS_MAX)
		return;
	(void)snprintf(line, sizeof line, "%" PRIu64, fact->line); /* it fits */
	cells = catalog_value_take(to->top, line);
	cells = cells != NULL ? cells : catalog_value_new_list();
	for (size_t i = 0; i < fact->value_count &&
			   catalog_value_count(cells) < NODE_SOURCE_DESCRIPTION_COLUMNS_MAX;
	     i++)
		catalog_map_push(&to->error, cells, catalog_value_new_string(fact->values[i].text));
	catalog_map_put(&to->error, to->top, line, cells);
}

/* Keep the check of the first table in doubt, or else that of the first table. */
static void add_rows(struct node_source_description *to,
		     const struct catalog_reader_row_check *check)
{
	const struct catalog_value *first = catalog_value_get(to->map, "rows");
	bool is_doubtful = check->doubt != NULL && check->doubt[0] != '\0';
	struct catalog_value *rows;

	if (check->headings == CATALOG_READER_ROWS_UNSTATED ||
	    (first != NULL && (!is_doubtful || catalog_value_get(first, "doubt") != NULL)))
		return;
	rows = catalog_map_new();
	catalog_map_text(&rows, "headings", catalog_reader_row_kind_name(check->headings));
	catalog_map_text(&rows, "cells", catalog_reader_row_kind_name(check->cells));
	catalog_map_optional(&rows, "doubt", is_doubtful ? check->doubt : NULL);
	catalog_map_text(&rows, "example", check->example);
	catalog_map_count(&rows, "count", check->count);
	catalog_map_count(&rows, "titles", check->titles);
	catalog_map_put(&to->error, to->map, "rows", rows);
}

static void add_encoding(struct node_source_description *to, const char *name,
			 const struct catalog_reader_fact *fact)
{
	set(to, "encoding", name);
	if (fact->samples[0] == NULL || fact->samples[0][0] == '\0')
		return;
	set(to, "encoding_example", fact->samples[0]);
	if (fact->samples[1] != NULL && fact->samples[2] != NULL) {
		set(to, "other_encoding", fact->samples[1]);
		set(to, "other_example", fact->samples[2]);
	}
	if (!fact->is_guessed)
		return;
	set(to, "proposed_encoding", name);
	if (strcmp(catalog_value_get_text(to->map, "proposed_encoding"), name) != 0)
		catalog_map_put(&to->error, to->map, "proposed_encoding",
				catalog_value_new_string(""));
}

void node_source_description_add(void *description, const struct catalog_reader_fact *fact)
{
	struct node_source_description *to = description;
	const char *name = fact->name != NULL ? fact->name : "";
	struct catalog_value *sheet, *column;

	begin(to);
	to->unclear += fact->unclear;
	switch (fact->kind) {
	case CATALOG_READER_FACT_FORMAT: set(to, "format", name); break;
	case CATALOG_READER_FACT_ENCODING: add_encoding(to, name, fact); break;
	case CATALOG_READER_FACT_SHEET:
		if (catalog_value_count(to->sheets) == NODE_SOURCE_DESCRIPTION_SHEETS_MAX)
			break;
		sheet = catalog_map_of("name", catalog_value_new_string(name));
		catalog_map_bool(&sheet, "hidden", fact->is_hidden);
		catalog_map_push(&to->error, to->sheets, sheet);
		break;
	case CATALOG_READER_FACT_TABLE:
		if (name[0] == '\0' && catalog_value_get(to->map, "sheet") != NULL)
			catalog_map_put(&to->error, to->map, "several",
					catalog_value_new_bool(true));
		if (fact->line > 0 && catalog_value_get(to->map, "sheet") == NULL)
			catalog_map_put(&to->error, to->map, "heading_row",
					catalog_value_new_int((int64_t)fact->line));
		set(to, "sheet", name);
		add_rows(to, &fact->rows);
		to->tables++;
		(void)snprintf(to->sheet, sizeof to->sheet, "%s", name); /* it fits */
		break;
	case CATALOG_READER_FACT_COLUMN:
		column = make_column(fact, to->sheet);
		if (to->tables == 1)
			catalog_map_count(&column, "position", fact->line);
		add_column(to, column);
		break;
	case CATALOG_READER_FACT_ROW:
		if (to->tables == 0)
			add_cells(to, fact);
		break;
	case CATALOG_READER_FACT_UNPROVEN:
		catalog_map_put(&to->error, to->map, "unproven", catalog_value_new_bool(true));
		break;
	case CATALOG_READER_FACT_DATES:
	case CATALOG_READER_FACT_KIND_COUNT: break;
	}
}

struct catalog_value *node_source_description_take(struct node_source_description *description)
{
	struct catalog_value *map;

	begin(description);
	map = description->map;
	catalog_map_value(&map, "sheets", description->sheets);
	catalog_map_value(&map, "columns", description->columns);
	if (description->top != NULL)
		catalog_map_value(&map, "top", description->top);
	catalog_map_count(&map, "more", description->more);
	catalog_map_count(&map, "tables", description->tables);
	catalog_map_count(&map, "unclear", description->unclear & INT64_MAX);
	if (description->error != 0)
		catalog_map_drop(&map);
	*description = (struct node_source_description){0};
	return map;
}
