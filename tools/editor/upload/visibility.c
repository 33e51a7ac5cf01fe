#include "tools/editor/upload/visibility.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/upload/description.h"
#include "node/source/description.h"

static void add_values(struct node_view *parent, const struct catalog_value *column)
{
	const struct catalog_value *values = catalog_value_get(column, "values");
	struct node_view *list = node_view_list(parent, "values");

	node_view_copy(parent, column, "more_values");
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);
		struct node_view *view = node_view_map(list, NULL);

		node_view_copy(view, value, "value verdict");
		node_view_print(view, "index", "%zu", i);
		node_view_count(view, "rows", catalog_value_get_int(value, "rows", 0));
	}
}

/* List the values of a column that only holds rows.  *count numbers those of all columns. */
static void add_cells(struct node_view *parent, const struct catalog_value *column, size_t *count)
{
	const struct catalog_value *values = catalog_value_get(column, "values");
	struct node_view *list = node_view_list(parent, "cells");

	for (size_t i = 0;
	     i < catalog_value_count(values) && *count < NODE_SOURCE_DESCRIPTION_COLUMNS_MAX; i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);
		const char *meaning = catalog_value_get_text(value, "meaning");
		struct node_view *view;

		if (strcmp(catalog_value_get_text(value, "verdict"), "private") == 0)
			continue;
		view = node_view_map(list, NULL);
		node_view_copy(view, value, "value");
		node_view_text(view, "verdict",
			       meaning[0] == '\0'                ? "undecided"
			       : strcmp(meaning, "private") == 0 ? meaning
								 : "public");
		node_view_print(view, "index", "%zu", (*count)++);
		node_view_count(view, "rows", catalog_value_get_int(value, "rows", 0));
	}
}

void editor_visibility_add(struct node_view *parent, const struct catalog_value *description)
{
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	const char *current =
		catalog_value_get_text(catalog_value_get(layout, "visibility"), "column");
	const struct catalog_value *selected =
		current[0] != '\0' ? editor_description_column(description, current) : NULL;
	struct node_view *section = node_view_map(parent, "visibility");
	struct node_view *list = node_view_list(section, "candidates");
	struct catalog_value *merged;
	const struct catalog_value *replacements = catalog_value_get(description, "replacements");
	bool is_replaced = catalog_values_contain_text(replacements, "visibility");
	size_t cells = 0;

	node_view_text(section, "current", current);
	node_view_flag(section, "absent", current[0] != '\0' && selected == NULL && !is_replaced);
	merged = selected != NULL ? node_source_description_column(description, current) : NULL;
	add_values(section, merged != NULL ? merged : selected);
	catalog_value_free(merged);
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		bool holds = catalog_values_contain(catalog_value_get(layout, "holds"),
						    catalog_value_get(column, "key"));
		struct node_view *view;

		if (editor_description_column(description, catalog_value_get_text(column, "key")) !=
		    column)
			continue; /* the same column in another sheet */
		view = node_view_map(list, NULL);
		node_view_copy(view, column, "name key");
		node_view_print(view, "index", "%zu", i);
		node_view_flag(
			view, "selected",
			column == selected ||
				strcmp(catalog_value_get_text(
					       replacements, catalog_value_get_text(column, "key")),
				       "visibility") == 0);
		node_view_flag(view, "holds", holds);
		merged = node_source_description_column(description,
							catalog_value_get_text(column, "key"));
		add_cells(view,
			  holds ? editor_description_find(description, "deciding", "key",
							  catalog_value_get_text(column, "key"))
				: NULL,
			  &cells);
		node_view_flag(view, "may_hold",
			       column != selected &&
				       (holds || catalog_value_get_bool(merged, "withholds")));
		catalog_value_free(merged);
	}
}

static const char *field(const struct editor_fields *form, const char *start, const char *name,
			 size_t i)
{
	char full[48];

	(void)snprintf(full, sizeof full, "%s%s-%zu", start, name, i); /* it fits */
	return editor_fields_at(form, full, 0);
}

static bool is_ticked(const struct editor_fields *form, const char *start, const char *name,
		      size_t i)
{
	const char *value = field(form, start, name, i);

	return value != NULL && value[0] != '\0';
}

/* For each checkbox BOX-i that differs from was-BOX-i, set the member that SUBJECT-i names. */
static void read_boxes(const struct editor_fields *form, const char *subject, const char *box,
		       bool meaning, struct catalog_value **map)
{
	for (size_t i = 0; i < NODE_SOURCE_DESCRIPTION_COLUMNS_MAX; i++) {
		const char *key = field(form, "", subject, i);
		bool is_set = is_ticked(form, "", box, i);

		if (key != NULL && is_set != is_ticked(form, "was-", box, i))
			catalog_map_named(map, key, catalog_value_new_bool(is_set == meaning));
	}
}

void editor_visibility_read(const struct editor_fields *form, struct catalog_value **changes)
{
	struct catalog_value *values = catalog_map_new(), *holds = catalog_map_new();
	struct catalog_value *cells = catalog_map_new();

	read_boxes(form, "value", "public", true, &values);
	read_boxes(form, "value", "private", false, &values);
	read_boxes(form, "key", "hold", true, &holds);
	read_boxes(form, "cell", "accept", true, &cells);
	read_boxes(form, "cell", "refuse", false, &cells);
	if (cells == NULL || catalog_value_count(cells) > 0)
		catalog_map_value(changes, "accepted", cells);
	else
		catalog_value_free(cells);
	if (values == NULL || catalog_value_count(values) > 0) {
		struct catalog_value *by_column = catalog_map_new();

		catalog_map_named(&by_column, editor_fields_text(form, "was-visibility"), values);
		catalog_map_value(changes, "values", by_column);
	} else {
		catalog_value_free(values);
	}
	if (holds == NULL || catalog_value_count(holds) > 0)
		catalog_map_value(changes, "holds", holds);
	else
		catalog_value_free(holds);
}
