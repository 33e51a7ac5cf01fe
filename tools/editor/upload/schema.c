#include "tools/editor/upload/schema.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/source/layout.h"

static bool is_new(const struct catalog_value *description, const struct catalog_value *column)
{
	const char *key = catalog_value_get_text(column, "key");
	const struct catalog_value *chosen =
		catalog_value_get(catalog_value_get(description, "choices"), "columns");

	return catalog_value_get(chosen, key) == NULL &&
	       strcmp(catalog_value_get_text(catalog_value_get(description, "marks"), key),
		      "new") == 0;
}

/* In a new table, the unclassified columns are ticked, so that one tick publishes the table. */
static void add_element(struct node_view *view, const struct catalog_value *description,
			const struct catalog_value *column, bool is_in_new)
{
	const struct catalog_value *samples = catalog_value_get(column, "samples");
	const char *stored = node_layout_target(catalog_value_get(description, "layout"),
						catalog_value_get_text(column, "key"));
	bool is_published = strcmp(catalog_value_get_text(column, "target"), "omit") != 0 &&
			    (stored == NULL || strcmp(stored, "omit") != 0);
	bool is_classified = catalog_value_count(samples) > 1;
	bool is_undecided = is_new(description, column);

	node_view_copy(view, column, "name key about grant personal");
	node_view_text(view, "type", catalog_value_text(catalog_value_first(samples)));
	node_view_text(view, "class",
		       is_classified ? catalog_value_text(catalog_value_at(samples, 1, NULL)) : "");
	node_view_flag(view, "is_table", catalog_value_get_bool(column, "table"));
	node_view_flag(view, "is_new", is_undecided);
	node_view_flag(view, "is_ticked",
		       is_published || (is_in_new && is_undecided && !is_classified));
	/* Submitting the form decides an element whose classification has changed. */
	node_view_text(view, "was",
		       is_published                    ? catalog_value_get_text(column, "grant")
		       : is_undecided && is_classified ? ""
						       : "omit");
}

bool editor_schema_add(struct node_view *parent, const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	struct node_view *tables = NULL, *list = NULL;
	const char *contract = "";
	bool is_in_new = false;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *title = catalog_value_get_text(column, "sheet");
		bool is_table = catalog_value_get_bool(column, "table");
		struct node_view *view;

		if (tables == NULL && is_table)
			tables = node_view_list(parent, "tables");
		if (tables == NULL || catalog_value_get(column, "grant") == NULL)
			continue;
		view = node_view_map(is_table ? tables : list, NULL);
		node_view_print(view, "index", "%zu", i);
		add_element(view, description, column, is_in_new && !is_table);
		if (!is_table)
			continue;
		node_view_text(view, "contract", strcmp(title, contract) != 0 ? title : "");
		list = node_view_list(view, "fields");
		is_in_new = is_new(description, column);
		contract = title;
	}
	return tables != NULL;
}
