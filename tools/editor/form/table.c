#include "tools/editor/form/table.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/scanned.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/form/edit.h"
#include "tools/editor/form/files.h"
#include "tools/editor/form/grid.h"
#include "tools/editor/form/history.h"
#include "tools/editor/form/profile.h"
#include "tools/editor/http/response.h"

struct choice {
	struct editor_request *request;
	const char *name;
	int fd;
	struct catalog_scanned_digest digest;
	struct editor_form_profile profile;
};

/* An editor_form_edit_visitor. */
static int open_file(void *arg, struct editor_form_state *state)
{
	struct choice *choice = arg;
	struct editor_request *request = choice->request;
	const struct catalog_value *file = editor_form_files_find(state, choice->name);

	if (!catalog_scanned_digest(file, &choice->digest))
		return node_error_set(&request->error, -ENOENT, "the draft has no such file");
	editor_form_profile_follow(&choice->profile, file);
	node_view_text(request->view, "label", catalog_attached_label(file, choice->name));
	return editor_pending_open(request->editor->drafts, request->segment, choice->digest.hex,
				   &choice->fd, &request->error);
}

/* Likewise. */
static int save(void *arg, struct editor_form_state *state)
{
	struct choice *choice = arg;
	struct editor_request *request = choice->request;
	int r = editor_form_files_describe_again(state, choice->name, choice->profile.file);

	if (r == 0)
		r = editor_pending_add(request->editor->drafts, request->segment,
				       choice->digest.hex, choice->fd, choice->profile.findings,
				       &request->error);
	if (r == 0)
		r = editor_form_state_save(request->editor->drafts, request->segment,
					   request->user.name, state, &request->error);
	if (r == 0)
		editor_form_history_record(request, EDITOR_DRAFT_FORM, request->segment,
					   catalog_value_text(state->id));
	return r;
}

static int show(const struct choice *choice)
{
	struct node_view *view = choice->request->view, *rows = node_view_list(view, "top");
	struct catalog_scanned scan = {0};

	(void)catalog_scanned_read(choice->profile.file, &scan); /* else no row is selected */
	node_view_text(view, "draft", choice->request->segment);
	node_view_text(view, "file", choice->name);
	node_view_text(view, "chosen", catalog_value_get_text(scan.table, "sheet"));
	editor_pending_add_sheets(view, choice->profile.findings);
	for (size_t i = 0; i < catalog_value_count(choice->profile.top); i++) {
		const struct catalog_value *row = catalog_value_at(choice->profile.top, i, NULL);
		const struct catalog_value *cells = catalog_value_get(row, "cells");
		struct node_view *item = node_view_map(rows, NULL),
				 *list = node_view_list(item, "cells");
		unsigned long long line = catalog_value_get_count(row, "line");

		node_view_print(item, "line", "%llu", line);
		node_view_flag(item, "is_heading", line == scan.dialect.header_row);
		for (size_t k = 0; k < catalog_value_count(cells); k++)
			node_view_text(node_view_map(list, NULL), "text",
				       catalog_value_text(catalog_value_at(cells, k, NULL)));
	}
	return editor_response_form(choice->request, "form-table",
				    NODE_WORDS("Choose the heading row"));
}

int editor_form_table_handle(struct editor_request *request)
{
	struct choice choice = {
		.request = request, .name = editor_request_query(request, "file"), .fd = -1};
	struct editor_form_profile *profile = &choice.profile;
	const char *sheet = editor_request_query(request, "sheet");
	int r = editor_form_edit_visit(request, request->segment, NULL, open_file, &choice);

	if (sheet[0] != '\0' && strcmp(sheet, profile->sheet) != 0) {
		(void)snprintf(profile->sheet, sizeof profile->sheet, "%s",
			       sheet); /* or none has it */
		profile->header_row = 0;
	}
	if (request->is_post)
		profile->header_row = strtoull(editor_request_field(request, "row"), NULL, 10);
	profile->is_chosen = profile->header_row > 0;
	if (r == 0)
		r = editor_form_profile_read(choice.fd, choice.name, profile, &request->error);
	if (r == 0 && request->is_post && !profile->is_chosen)
		r = editor_form_grid_reject(profile->file);
	if (r == 0 && request->is_post)
		r = editor_form_edit_visit(request, request->segment, NULL, save, &choice);
	if (r == 0)
		r = request->is_post
			    ? editor_response_redirect(request, NULL, "/drafts/%s/form#field-files",
						       request->segment)
			    : show(&choice);
	if (choice.fd >= 0)
		(void)close(choice.fd); /* only read */
	editor_form_profile_close(profile);
	return r;
}
