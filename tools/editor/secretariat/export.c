/* The register as a workbook.  Its headings are English, so that it can be uploaded again.  A CSV
 * file would not do, because spreadsheets turn its telephone numbers into numbers. */
#include <stdio.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/http/response.h"
#include "tools/editor/secretariat/pages.h"
#include "tools/editor/workbook/write.h"

#define TYPE "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
#define NAME "register.xlsx"

static const char *const headings[] = {"Institution", "Second name", "Short name",
				       "Country",     "Email",       "Contact person",
				       "Telephone",   "Language",    "Stage"};

/* As in register-stage.html, and English like the headings. */
/* clang-format off */
static const char *const stages[EDITOR_ROW_STAGES] = {
	"Key to check", "New key requested", "Short name requested", "Application",
	"Name or key in use", "Key ready", "Not invited", "Email queued", "Invited",
	"Account created", "In a vote", "No datasets yet", "Publishing datasets", "Inactive"};
/* clang-format on */

static void add_row(int *error, struct catalog_value *table, const char *const *cells)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < COUNT(headings); i++)
		catalog_map_push(error, list, catalog_value_new_string(cells[i]));
	catalog_map_push(error, table, list);
}

int editor_pages_export(struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	char dir[NODE_DATADIR_PATH_BYTES + sizeof "/" EDITOR_UPLOADS_DIR];
	struct catalog_value *table = catalog_value_new_list();
	int file = -1, r = editor_gate_record_first(request, "download", NAME);

	snprintf(dir, sizeof dir, "%s/" EDITOR_UPLOADS_DIR, request->editor->dir);
	add_row(&r, table, headings);
	for (const struct editor_row *row = rows->items; row < rows->items + rows->count; row++) {
		const struct catalog_value *entry = editor_rows_entry(rows, row);

		add_row(&r, table,
			(const char *[]){
				row->title, catalog_value_get_text(entry, "other_title"), row->name,
				row->country, row->email, catalog_value_get_text(entry, "person"),
				catalog_value_get_text(entry, "phone"),
				catalog_value_get_text(entry, "language"), stages[row->stage]});
	}
	if (r == 0)
		r = editor_workbook_write(
			&(struct editor_workbook_content){.table = table, .temporary_dir = dir},
			&file, &request->error);
	catalog_value_free(table);
	return r != 0 ? r : editor_response_file(request, TYPE, NAME, file);
}
