#include "tools/editor/staff_inbox/export.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/terms_wording.h"
#include "node/http/page/names.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/staff_inbox/list.h"
#include "tools/editor/inbox/terms_copy.h"
#include "tools/editor/workbook/cell.h"
#include "tools/editor/workbook/module.h"

#define DAY_BYTES sizeof "2027-01-31"

static const char *const headings[] = {
	NODE_WORDS("Request"),
	NODE_WORDS("Date received"),
	NODE_WORDS("Dataset ID"),
	NODE_WORDS("Title"),
	NODE_WORDS("Full name"),
	NODE_WORDS("Email address"),
	NODE_WORDS("Institution"),
	NODE_WORDS("Country or area"),
	NODE_WORDS("Purpose category"),
	NODE_WORDS("Purpose"),
	NODE_WORDS("Period of use"),
	NODE_WORDS("Accepted entry"),
	NODE_WORDS("Conflicts with the terms"),
	NODE_WORDS("Decision"),
	NODE_WORDS("Decided on"),
	NODE_WORDS("Decided by"),
	NODE_WORDS("Delete by"),
	NODE_WORDS("Listed fee"),
	NODE_WORDS("Terms of use"),
	NODE_WORDS("Email confirmed"),
	NODE_WORDS("Granted on"),
	NODE_WORDS("Ended on"),
};

struct sheet {
	struct editor_request *request;
	struct catalog_value *table;
	struct node_client *client; /* NULL: the node is not running */
};

static const char *day_of(int64_t time_s, char room[CATALOG_DATE_BYTES_MAX + 1])
{
	catalog_date_from_seconds(time_s, room);
	room[DAY_BYTES - 1] = '\0';
	return room;
}

static const char *name_decision(enum editor_inbox_state state)
{
	return state == EDITOR_INBOX_GRANTED   ? NODE_WORDS("Granted")
	       : state == EDITOR_INBOX_REFUSED ? NODE_WORDS("Refused")
	       : state == EDITOR_INBOX_ENDED   ? NODE_WORDS("Access ended")
					       : NODE_WORDS("Closed");
}

static const char *name_category(struct editor_request *request,
				 const struct editor_inbox_request *item,
				 char room[NODE_LOCALE_NAME_BYTES])
{
	if (item->kind == EDITOR_INBOX_PROBLEM)
		return editor_request_words(request, NODE_WORDS("Problem report"));
	return item->terms.category[0] != '\0'
		       ? node_names_of(&request->page, "permits", item->terms.category, room)
		       : "";
}

static int add_row(const struct sheet *sheet, const struct editor_inbox_request *item,
		   const char *fee, const char *terms)
{
	struct editor_request *request = sheet->request;
	const struct editor_inbox_message *decision = editor_inbox_decision(item);
	const struct editor_inbox_message *grant = editor_inbox_grant(item);
	bool is_ended = decision != NULL && decision->state == EDITOR_INBOX_ENDED;
	bool may_copy = item->notice >= EDITOR_INBOX_NOTICE_COPY;
	char days[5][CATALOG_DATE_BYTES_MAX + 1], names[2][NODE_LOCALE_NAME_BYTES], entry[24] = "";
	const char *const cells[] = {
		item->id,
		day_of(item->created_s, days[0]),
		item->listing,
		item->is_erased ? "" : editor_inbox_staff_title(item),
		may_copy ? item->name : "",
		may_copy ? item->email : "",
		item->institution,
		item->terms.country[0] != '\0'
			? node_names_of(&request->page, "country", item->terms.country, names[0])
			: item->country,
		name_category(request, item, names[1]),
		may_copy ? item->purpose : "",
		may_copy ? item->period : "",
		entry,
		item->terms.broken != 0 ? editor_request_words(request, NODE_WORDS("Yes")) : "",
		decision != NULL ? editor_request_words(request, name_decision(decision->state))
				 : "",
		decision != NULL ? day_of(decision->time_s, days[1]) : "",
		decision != NULL ? decision->user : "",
		editor_inbox_deletion_s(item) != 0 ? day_of(item->expires_s, days[2]) : "",
		fee,
		terms,
		item->is_confirmed ? editor_request_words(request, NODE_WORDS("Yes")) : "",
		grant != NULL ? day_of(grant->time_s, days[3]) : "",
		is_ended ? day_of(decision->time_s, days[4]) : "",
	};

	static_assert(sizeof cells == sizeof headings, "each cell has a heading");
	if (item->terms.entry > 0)
		(void)snprintf(entry, sizeof entry, "%" PRIu64, item->terms.entry); /* it fits */
	return editor_workbook_add_row(sheet->table, cells, COUNT(cells));
}

/* Write a text as a string that fits into a cell.  Returns 0, -ENOMEM. */
static int fit(const char *text, struct catalog_buffer *cell)
{
	int r = catalog_buffer_append(cell, text, strlen(text) + 1);

	if (r == 0)
		(void)editor_workbook_cell_shorten(cell); /* it marks the cut */
	return r;
}

static int add_request(void *arg, const struct editor_inbox_request *item)
{
	const struct sheet *sheet = arg;
	struct catalog_value *listing = NULL, *terms = NULL;
	struct catalog_buffer fee = {0}, summary = {0};
	int r = editor_inbox_terms_find(sheet->client, sheet->request->member, item, &listing);
	const char *text =
		r == 0 || r == -ENOENT
			? ""
			: editor_request_words(
				  sheet->request,
				  NODE_WORDS("The terms cannot be shown at the moment."));

	if (r == 0) {
		terms = catalog_terms_wording_statement(listing);
		text = catalog_value_text(catalog_value_get(terms, "summary"));
	}
	r = text != NULL ? fit(text, &summary) : -ENOMEM;
	if (r == 0)
		r = fit(catalog_value_get_text(terms, "fee"), &fee);
	if (r == 0)
		r = add_row(sheet, item, (const char *)fee.bytes, (const char *)summary.bytes);
	catalog_buffer_close(&summary);
	catalog_buffer_close(&fee);
	catalog_value_free(terms);
	catalog_value_free(listing);
	return r;
}

int editor_staff_inbox_export(struct editor_request *request)
{
	struct sheet sheet = {request, catalog_value_new_list(), NULL};
	char today[CATALOG_DATE_BYTES_MAX + 1], name[EDITOR_FILE_NAME_BYTES];
	const char *cells[COUNT(headings)];
	int r;

	(void)editor_request_node(request, &sheet.client); /* copies of terms need no node */
	request->error.text[0] = '\0';
	for (size_t i = 0; i < COUNT(headings); i++)
		cells[i] = editor_request_words(request, headings[i]);
	(void)snprintf(name, sizeof name, "%s-requests-%s.xlsx", request->member,
		       day_of(request->page.now_s, today)); /* it fits */
	r = editor_workbook_add_row(sheet.table, cells, COUNT(cells));
	if (r == 0)
		r = editor_staff_inbox_list_each(request, add_request, &sheet);
	if (r == 0) /* without the search, which may be a person's name */
		r = editor_gate_record_first(request, "inbox-download", name);
	if (r == 0)
		r = editor_workbook_send_table(request, sheet.table, name);
	catalog_value_free(sheet.table);
	return r;
}
