#include "tools/editor/upload/rows.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/form/attach.h"
#include "tools/editor/http/response.h"
#include "tools/editor/upload/reading.h"

#define SHOWN_COLUMNS 5
#define SHOWN_ROWS    4

/* The row that follows *line, which becomes its number; NULL after the last.  The keys of the map
 * are sorted as text. */
static const struct catalog_value *next_row(const struct catalog_value *top, uint64_t *line)
{
	const struct catalog_value *next = NULL;
	uint64_t after = *line;

	for (size_t i = 0; i < catalog_value_count(top); i++) {
		const char *key;
		const struct catalog_value *row = catalog_value_at(top, i, &key);
		uint64_t number = strtoull(key, NULL, 10);

		if (number > after && (next == NULL || number < *line)) {
			next = row;
			*line = number;
		}
	}
	return next;
}

/* The first columns of a row, among them the title. */
static void add_cells(struct node_view *list, const struct catalog_value *columns,
		      const struct catalog_value *row)
{
	const struct catalog_value *title = catalog_values_find(columns, "target", "title");

	for (size_t i = 0, others = title != NULL; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		uint64_t at = catalog_value_get_count(column, "position");
		struct node_view *view;

		if (at == 0 || (column != title && others++ >= SHOWN_COLUMNS))
			continue;
		view = node_view_map(list, NULL);
		node_view_copy(view, column, "name");
		node_view_text(view, "text",
			       at <= catalog_value_count(row)
				       ? catalog_value_text(catalog_value_at(row, at - 1, NULL))
				       : "");
	}
}

void editor_rows_add(struct node_view *parent, const struct catalog_value *description)
{
	const struct catalog_value *check = catalog_value_get(description, "rows"), *row;
	const struct catalog_value *layout = catalog_value_get(description, "layout");
	uint64_t heading = catalog_value_get_count(description, "heading_row"), below = 0;
	struct node_view *list = node_view_list(parent, "top"), *view;

	for (uint64_t line = 0; (row = next_row(catalog_value_get(description, "top"), &line));) {
		below += line > heading;
		view = node_view_map(list, NULL);
		node_view_print(view, "line", "%llu", (unsigned long long)line);
		node_view_flag(view, "is_heading", line == heading);
		node_view_flag(view, "is_first", below == 1);
		node_view_flag(view, "is_shown", below > 0 && below <= SHOWN_ROWS);
		add_cells(node_view_list(view, "cells"), catalog_value_get(description, "columns"),
			  row);
	}
	view = node_view_map(parent, "check");
	node_view_copy(view, check, "headings doubt example");
	node_view_copy(view, layout, "rows");
	node_view_flag(view, "is_answered",
		       catalog_value_get(catalog_value_get(description, "choices"), "rows") !=
			       NULL);
	node_view_flag(view, "has_parts",
		       catalog_one_of_words(catalog_value_get_text(layout, "rows"), "file column"));
	node_view_flag(view, "is_cut", catalog_value_get_count(check, "count") >= 1000);
	node_view_count(view, "all", catalog_value_get_int(check, "count", 0));
	node_view_count(view, "titles", catalog_value_get_int(check, "titles", 0));
}

int editor_rows_describe_data(struct editor_request *request, const struct editor_draft *draft,
			      const struct catalog_value *description)
{
	struct editor_drafts *drafts = request->editor->drafts;
	const struct catalog_value *choices = catalog_value_get(draft->options, "choices");
	uint64_t header_row = strcmp(catalog_value_get_text(choices, "heading_row"), "none") == 0
				      ? UINT64_MAX
				      : catalog_value_get_count(description, "heading_row");
	int file, r;

	if (!editor_draft_is_author(draft, request->user.name) &&
	    request->user.role < EDITOR_ROLE_APPROVER)
		return editor_response_error(
			request, 403, NODE_WORDS("You cannot discard this draft"),
			NODE_WORDS("Only its authors and approvers can discard a draft."));
	r = editor_drafts_open_file(drafts, draft->id, EDITOR_READING_ATTACHMENT, &file,
				    &request->error);
	if (r != 0)
		return r;
	r = editor_drafts_discard(drafts, draft->id, &request->error);
	if (r == 0) {
		editor_gate_note(request, "discard", draft->id, draft->title);
		r = editor_form_attach_new(request, file, draft->title, header_row);
	}
	(void)close(file); /* only read */
	return r;
}
