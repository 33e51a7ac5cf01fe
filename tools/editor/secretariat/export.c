/* The register as a workbook.  Its headings are English, so that it can be uploaded again.  A CSV
 * file would not do, because spreadsheets turn its telephone numbers into numbers. */
#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/secretariat/pages.h"
#include "tools/editor/workbook/module.h"

#define NAME "register.xlsx"

static const char *const headings[] = {"Institution", "Second name", "Short name",
				       "Country",     "Email",       "Contact person",
				       "Telephone",   "Language",    "Stage"};

/* As in register-stage.html, and English like the headings. */
/* clang-format off */
static const char *const stages[] = {
	"Key to check", "New key requested", "Short name requested", "Application",
	"Name or key in use", "Key ready", "Invitation ended by a restore",
	"Waiting for the next backup", "Not invited", "Email queued", "Invited",
	"Account created", "In a vote", "No datasets yet", "Publishing datasets", "Inactive"};
/* clang-format on */
_Static_assert(COUNT(stages) == EDITOR_ROW_STAGES, "every stage needs a name");

/* An applicant has no entry in the register; its details are in the application. */
static int add_row(const struct editor_rows *rows, const struct editor_row *row,
		   struct catalog_value *table)
{
	const struct catalog_value *entry = editor_rows_entry(rows, row);
	struct editor_inbox_request item = {0};
	bool is_applied = entry == NULL && editor_inbox_get(rows->request->editor->dir,
							    row->application, &item) == 0;
	const char *const cells[] = {
		row->title,
		is_applied ? item.application.other_title
			   : catalog_value_get_text(entry, "other_title"),
		row->name,
		row->country,
		is_applied ? item.email : row->email,
		is_applied ? item.name : catalog_value_get_text(entry, "person"),
		catalog_value_get_text(entry, "phone"),
		is_applied ? item.language : catalog_value_get_text(entry, "language"),
		stages[row->stage]};
	int r = editor_workbook_add_row(table, cells, COUNT(cells));

	editor_inbox_close(&item);
	return r;
}

int editor_pages_export(struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct catalog_value *table = catalog_value_new_list();
	int r = editor_gate_record_first(request, "download", NAME);

	if (r == 0)
		r = editor_workbook_add_row(table, headings, COUNT(headings));
	for (const struct editor_row *row = rows->items; r == 0 && row < rows->items + rows->count;
	     row++)
		r = add_row(rows, row, table);
	if (r == 0)
		r = editor_workbook_send_table(request, table, NAME);
	catalog_value_free(table);
	return r;
}
