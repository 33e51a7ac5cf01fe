#include "tools/editor/workbook/module.h"

#include <limits.h>
#include <stdio.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/http/response.h"
#include "tools/editor/workbook/write.h"

#define XLSX_TYPE "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

static int show_page(struct editor_request *request)
{
	struct editor_listings *listings;
	int r = editor_listings_open(request->editor->drafts, &listings, &request->error);

	if (r != 0)
		return r;
	node_view_count(request->view, "listings", (int64_t)editor_listings_count(listings));
	editor_listings_close(listings);
	return editor_response_page(request, "workbook", NODE_WORDS("Edit in a spreadsheet"));
}

static int send_workbook(struct editor_request *request, bool is_template)
{
	char temporary_dir[PATH_MAX], federation[CATALOG_HASH_HEX_BYTES];
	char today[CATALOG_DATE_BYTES_MAX + 1], name[EDITOR_FILE_NAME_BYTES];
	struct editor_workbook_content content = {.page = &request->page,
						  .language = request->page.words->tag,
						  .federation = federation,
						  .member = request->member,
						  .temporary_dir = temporary_dir};
	struct editor_listings *listings = NULL;
	int file = -1, r = 0;

	(void)snprintf(temporary_dir, sizeof temporary_dir, /* it fits */
		       "%s/" EDITOR_UPLOADS_DIR, request->editor->dir);
	catalog_hash_to_hex(catalog_charter_federation(request->charter), federation);
	if (!is_template)
		r = editor_listings_open(request->editor->drafts, &listings, &request->error);
	if (!is_template && r == 0)
		r = editor_workbook_snapshot_new(listings, temporary_dir, &content.snapshot,
						 &request->error);
	if (r == 0)
		r = editor_workbook_write(&content, &file, &request->error);
	editor_workbook_snapshot_free(content.snapshot);
	editor_listings_close(listings);
	if (r != 0)
		return r;
	catalog_date_from_seconds(request->page.now_s, today);
	(void)snprintf(name, sizeof name, "%s-%.10s.xlsx", request->member, /* it fits */
		       is_template ? "template" : today);
	editor_gate_note(request, "download", NULL, name);
	return editor_response_file(request, XLSX_TYPE, name, file);
}

int editor_workbook_add_row(struct catalog_value *table, const char *const *cells, size_t count)
{
	struct catalog_value *row = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < count; i++)
		catalog_map_push(&r, row, catalog_value_new_string(cells[i]));
	catalog_map_push(&r, table, row);
	return r;
}

int editor_workbook_send_table(struct editor_request *request, const struct catalog_value *table,
			       const char *name)
{
	char dir[PATH_MAX];
	const struct editor_workbook_content content = {.table = table, .temporary_dir = dir};
	int file = -1, r;

	(void)snprintf(dir, sizeof dir, "%s/" EDITOR_UPLOADS_DIR,
		       request->editor->dir); /* it fits */
	r = editor_workbook_write(&content, &file, &request->error);
	return r != 0 ? r : editor_response_file(request, XLSX_TYPE, name, file);
}

static int send_listings(struct editor_request *request)
{
	return send_workbook(request, false);
}

static int send_template(struct editor_request *request)
{
	return send_workbook(request, true);
}

static const struct editor_route routes[] = {
	{"GET", "/workbook", EDITOR_ROLE_EDITOR, 0, show_page, NULL},
	{"GET", "/workbook/listings", EDITOR_ROLE_EDITOR, 0, send_listings, NULL},
	{"GET", "/workbook/template", EDITOR_ROLE_EDITOR, 0, send_template, NULL},
	{0},
};

const struct editor_module editor_workbook_module = {.routes = routes};
