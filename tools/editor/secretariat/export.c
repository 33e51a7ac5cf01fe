/* The register as a workbook.  Its headings are English, so that it can be uploaded again.  A CSV
 * file would not do, because spreadsheets turn its telephone numbers into numbers. */
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/membership.h"
#include "node/answer/display.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/secretariat/pages.h"
#include "tools/editor/workbook/module.h"

#define NAME "register.xlsx"

static const char *const headings[] = {
	"Institution",    "Second name", "Short name",     "Country", "Email",
	"Contact person", "Telephone",   "Language",       "Stage",   "Sector",
	"Datasets",       "Admitted",    "Last published", "Left"};

/* As in register-stage.html, and English like the headings. */
/* clang-format off */
static const char *const stages[] = {
	"Key to check", "New key requested", "Short name requested", "Application",
	"Name or key in use", "Key ready", "Invitation ended by a restore",
	"Waiting for the next backup", "Not invited", "Email queued", "Invited",
	"Account created", "In a vote", "No datasets yet", "Publishing datasets",
	"All datasets hidden", "Application declined", "Suspended", "Former member"};
/* clang-format on */
static_assert(COUNT(stages) == EDITOR_ROW_STAGES, "every stage needs a name");

/* Append the day of a time in ISO 8601, or an empty cell for "". */
static void push_day(int *error, struct catalog_value *cells, const char *time)
{
	catalog_map_push(error, cells, catalog_value_new_string_n(time, strcspn(time, "T")));
}

/* Append the number of datasets and the dates. */
static void add_figures(int *error, const struct catalog_value *member,
			const struct catalog_membership_events *history,
			struct catalog_value *cells)
{
	uint32_t index = (uint32_t)catalog_value_get_count(member, "index");
	const struct catalog_membership_event *first = catalog_membership_find(history, index,
									       false),
					      *last = catalog_membership_find(history, index, true);
	char admitted[CATALOG_DATE_BYTES_MAX + 1] = "", left[CATALOG_DATE_BYTES_MAX + 1] = "";

	if (first != NULL)
		catalog_date_from_seconds(first->time_s, admitted);
	if (last != NULL && last->has_left)
		catalog_date_from_seconds(last->time_s, left);
	catalog_map_push(error, cells,
			 catalog_value_new_int((int64_t)node_display_shown(member, "live")));
	push_day(error, cells, admitted);
	push_day(error, cells, catalog_value_get_text(member, "published"));
	push_day(error, cells, left);
}

/* An applicant has no entry in the register; its details are in the application. */
static int add_row(const struct editor_rows *rows, const struct editor_row *row,
		   const struct catalog_membership_events *history, struct catalog_value *table)
{
	const struct catalog_value *entry = editor_rows_entry(rows, row);
	struct editor_inbox_request item = {0};
	bool is_applied = entry == NULL && editor_inbox_get(rows->request->editor->dir,
							    row->application, &item) == 0;
	const char *sector = row->member != NULL ? catalog_value_get_text(row->member, "sector")
			     : is_applied        ? item.application.sector
						 : catalog_value_get_text(entry, "sector");
	const char *const texts[] = {
		row->title,
		is_applied ? item.application.other_title
			   : catalog_value_get_text(entry, "other_title"),
		row->name,
		row->country,
		is_applied ? item.email : row->email,
		is_applied ? item.name : catalog_value_get_text(entry, "person"),
		catalog_value_get_text(entry, "phone"),
		is_applied ? item.language : catalog_value_get_text(entry, "language"),
		stages[row->stage],
		strcmp(sector, "general") != 0 ? sector : ""};
	struct catalog_value *cells = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < COUNT(texts); i++)
		catalog_map_push(&r, cells, catalog_value_new_string(texts[i]));
	if (row->member != NULL)
		add_figures(&r, row->member, history, cells);
	catalog_map_push(&r, table, cells);
	editor_inbox_close(&item);
	return r;
}

int editor_pages_export(struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct catalog_value *table = catalog_value_new_list();
	struct catalog_membership_events history;
	int r = catalog_membership_history(request->charter, &history);

	if (r == 0)
		r = editor_gate_record_first(request, "download", NAME);
	if (r == 0)
		r = editor_workbook_add_row(table, headings, COUNT(headings));
	for (const struct editor_row *row = rows->items; r == 0 && row < rows->items + rows->count;
	     row++)
		r = add_row(rows, row, &history, table);
	if (r == 0)
		r = editor_workbook_send_table(request, table, NAME);
	catalog_value_free(table);
	free(history.items);
	return r;
}
