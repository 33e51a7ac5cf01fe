/* Adding institutions.  The table travels in the form, so nothing is stored until it is accepted.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/vocabulary/theme.h"
#include "node/http/page/names.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/desk/module.h"
#include "tools/editor/http/form_choices.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/secretariat/lines.h"
#include "tools/editor/secretariat/pages.h"

static const char *const fields[EDITOR_SHEET_FIELDS] = {"title",    "country", "email",
							"language", "sector",  "name"};

static int show_form(struct editor_request *request)
{
	struct node_view *sectors = node_view_list(request->view, "sectors");

	if (editor_request_query(request, "one")[0] == '\0')
		return editor_response_page(request, "register-upload",
					    NODE_WORDS("Upload a list"));
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++) {
		struct node_view *option = node_view_map(sectors, NULL);

		node_view_text(option, "value", catalog_theme_industry(i)->name);
		node_page_label(&request->page, option, "label", catalog_theme_industry(i)->title);
	}
	editor_form_choices_add(&request->page, request->view, CATALOG_PROPERTY_COUNTRY, NULL);
	editor_pages_add_languages(request, "");
	return editor_response_page(request, "register-add", NODE_WORDS("Add an institution"));
}

static int read_upload(struct editor_request *request, struct editor_sheet *sheet)
{
	int r = editor_sheet_read(request, sheet);

	if (r == 0 || r == -ENOMEM)
		return r;
	node_view_text(request->view, "detail", request->error.text);
	return editor_desk_reject(
		request, 422, "file",
		r == -E2BIG ? NODE_WORDS("This list is too large. Delete the columns that are not "
					 "needed, and upload at most 2,000 rows at a time.")
			    : NODE_WORDS("This file has no readable table with email addresses. "
					 "Save the list as an Excel or CSV file."));
}

/* Read the table of the page that checks it, or the one row of register-add.html. */
static int read_form(struct editor_request *request, struct editor_sheet *sheet)
{
	const char *json = editor_request_field(request, "table"), *text;
	struct catalog_value *row;
	int r = 0;

	for (int i = 0; i < EDITOR_SHEET_FIELDS; i++) {
		text = editor_fields_at(&request->form, "column", (size_t)i);
		sheet->columns[i] = text != NULL ? (int)strtol(text, NULL, 10) : i;
	}
	if (json[0] != '\0') {
		r = catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				      &sheet->table, NULL);
		return r == 0 && catalog_value_count(sheet->table) - 1 > EDITOR_SHEET_ROWS_MAX
			       ? -EINVAL
			       : r;
	}
	row = catalog_value_new_list();
	for (size_t i = 0; i < EDITOR_SHEET_FIELDS; i++) {
		char *clean =
			editor_inbox_text_clean(editor_request_field(request, fields[i]), false);

		catalog_map_push(&r, row, clean != NULL ? catalog_value_new_string(clean) : NULL);
		free(clean);
	}
	sheet->table = catalog_value_new_list();
	catalog_map_push(&r, sheet->table, catalog_value_new_list());
	catalog_map_push(&r, sheet->table, row);
	return r;
}

/* A column is named by its heading and its first value. */
static void add_columns(struct node_view *view, const struct editor_sheet *sheet)
{
	const struct catalog_value *header = catalog_value_first(sheet->table),
				   *first = catalog_value_count(sheet->table) > 1
						    ? catalog_value_at(sheet->table, 1, NULL)
						    : NULL;
	struct node_view *list = node_view_list(view, "columns");

	for (size_t i = 0; i < EDITOR_SHEET_FIELDS; i++) {
		struct node_view *field = node_view_map(list, NULL),
				 *options = node_view_list(field, "options");

		node_view_text(field, "field", fields[i]);
		for (int k = 0; (size_t)k < catalog_value_count(header) ||
				(size_t)k < catalog_value_count(first);
		     k++) {
			struct node_view *option = node_view_map(options, NULL);
			const char *heading = editor_sheet_cell(header, k);

			node_view_print(option, "value", "%d", k);
			node_view_print(option, "label", "%d. %s", k + 1,
					heading[0] != '\0' ? heading : editor_sheet_cell(first, k));
			node_view_flag(option, "selected", k == sheet->columns[i]);
		}
	}
}

/* The lines that need attention come first. */
static void add_lines(struct editor_request *request, const struct editor_sheet *sheet,
		      const struct editor_line *lines, const struct editor_fields *form)
{
	struct node_view *doubts = node_view_list(request->view, "doubts"),
			 *others = node_view_list(request->view, "lines");
	int64_t added = 0, known = 0, count = (int64_t)catalog_value_count(sheet->table) - 1;
	char field[32], language[NODE_LOCALE_NAME_BYTES] = "";

	for (const struct editor_line *line = lines; line < lines + count; line++) {
		bool is_doubt =
			line->problem != NULL || line->refusal != NULL || line->similar != NULL;
		struct node_view *view = node_view_map(is_doubt ? doubts : others, NULL);

		snprintf(field, sizeof field, "name-%td", line - lines);
		node_view_print(view, "number", "%td", line - lines);
		node_view_text(view, "name",
			       line->refusal != NULL ? editor_fields_text(form, field)
						     : line->row.name);
		if (line->problem == NULL) /* as it was understood; the first value counts */
			node_names_add(&request->page, view, "country", "country",
				       line->row.country);
		for (size_t i = 0; i <= EDITOR_SHEET_EMAIL; i++)
			node_view_text(view, fields[i],
				       editor_sheet_cell(line->cells, sheet->columns[i]));
		node_view_text(view, "address", line->row.email);
		node_names_add(&request->page, view, "sector", "sector", line->sector);
		(void)node_locale_language(&request->page.locale, /* each has a name */
					   line->language != NULL ? line->language
								  : request->page.words->tag,
					   language);
		node_view_text(view, "language", language);
		node_view_text(view, "problem", line->problem);
		node_view_text(view, "refusal", line->refusal);
		node_view_text(view, "similar", line->similar != NULL ? line->similar->title : "");
		node_view_flag(view, "is_new", line->is_new);
		node_view_flag(view, "is_known", line->same != NULL);
		added += line->is_new;
		known += line->same != NULL;
	}
	node_view_number(request->view, "added", added);
	node_view_number(request->view, "known", known);
	node_view_number(request->view, "left_out", count - added - known);
}

/* batch marks the entries, so that the next page offers to invite only these. */
static int save(struct editor_rows *rows, const struct editor_line *lines, size_t count,
		const char *batch)
{
	struct editor_request *request = rows->request;
	bool has_uninvited = false;
	int r = editor_gate_record_first(request, "register-change", NULL);

	for (const struct editor_line *line = lines; r == 0 && line < lines + count; line++) {
		struct catalog_value *entry;

		if (!line->is_new && line->same == NULL)
			continue;
		entry = catalog_map_of("batch", catalog_value_new_string(batch));
		catalog_map_text(&entry, "email", line->row.email);
		catalog_map_optional(&entry, "language",
				     line->language == NULL && line->is_new
					     ? request->page.words->tag
					     : line->language);
		if (line->is_new || line->same->stage == EDITOR_ROW_UNINVITED) {
			catalog_map_text(&entry, "sector", line->sector);
			has_uninvited = true;
		}
		r = editor_rows_put(rows, line->is_new ? &line->row : line->same, entry);
	}
	if (r == -E2BIG)
		return node_error_set(&request->error, r, "the register is limited to %d contacts",
				      EDITOR_REGISTER_ENTRIES_MAX);
	if (r == 0)
		r = editor_register_save(&rows->stored, &request->error);
	if (r != 0 || has_uninvited)
		return r != 0 ? r
			      : editor_response_redirect(
					request, NULL,
					"/council/invitations?show=uninvited&batch=%s", batch);
	return editor_response_redirect(request, NODE_WORDS("The register is updated."),
					EDITOR_REGISTER_PATH);
}

/* The form is accepted only if it showed these columns, and a valid name for every new line. */
static int check(struct editor_rows *rows, const struct editor_sheet *sheet)
{
	struct editor_request *request = rows->request;
	const struct editor_fields *form = &request->form;
	size_t count = catalog_value_count(sheet->table) - 1;
	char shown[CATALOG_HASH_HEX_BYTES], field[32];
	struct editor_line *lines = NULL;
	struct catalog_buffer json = {0};
	struct catalog_hash hash;
	int r = catalog_json_write(sheet->table, CATALOG_JSON_COMPACT, &json);
	bool is_accepted;

	catalog_hash_of_parts(
		(struct catalog_span[]){catalog_buffer_span(&json),
					{(const uint8_t *)sheet->columns, sizeof sheet->columns}},
		2, &hash);
	catalog_hash_to_hex(&hash, shown);
	node_page_take(request->view, "table", &json, r);
	form = strcmp(editor_request_field(request, "shown"), shown) == 0 ? form : NULL;
	is_accepted = form != NULL && editor_request_field(request, "refresh")[0] == '\0';
	r = editor_lines_read(rows, sheet, form, &lines);
	for (size_t i = 0; r == 0 && form != NULL && i < count; i++) {
		snprintf(field, sizeof field, "name-%zu", i);
		if (lines[i].refusal != NULL)
			request->status = 422;
		is_accepted &= lines[i].refusal == NULL &&
			       (!lines[i].is_new || editor_fields_text(form, field)[0] != '\0');
	}
	if (r == 0 && is_accepted) {
		r = save(rows, lines, count, shown);
	} else if (r == 0) {
		if (request->upload.fd >= 0 ||
		    editor_fields_at(&request->form, "column", 0) != NULL)
			add_columns(request->view, sheet);
		add_lines(request, sheet, lines, form);
		node_view_text(request->view, "shown", shown);
		node_view_flag(request->view, "has_other_sheets", sheet->has_other_sheets);
		r = editor_response_page(request, "register-check", NODE_WORDS("Check the list"));
	}
	free(lines);
	return r;
}

int editor_pages_import(struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct editor_sheet sheet = {0};
	int r = !request->is_post         ? 1
		: request->upload.fd >= 0 ? read_upload(request, &sheet)
					  : read_form(request, &sheet);

	r = r == 0 ? check(rows, &sheet) : r == 1 ? show_form(request) : r;
	catalog_value_free(sheet.table);
	return r;
}
