/* The register's list: totals, search, and the motion for the keys that are ready. */
#include <errno.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/trust.h"
#include "node/http/page/names.h"
#include "node/officer/draft.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/portal_url.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/secretariat/needs.h"
#include "tools/editor/secretariat/pages.h"

#define ROWS_PER_PAGE 50
#define QUERY_BYTES   512

/* Both kinds of keys to check share a total. */
static const char *total_of(const struct editor_row *row)
{
	return editor_row_stage_names[row->stage == EDITOR_ROW_NEW_KEY ? EDITOR_ROW_CHECK
								       : row->stage];
}

static bool is_in(const struct editor_row *row, const char *show)
{
	return show[0] == '\0' || strcmp(show, total_of(row)) == 0 ||
	       (row->needs & editor_needs_named(show)) != 0;
}

static bool is_shown(const struct editor_rows *rows, const struct editor_row *row, const char *q)
{
	const char *other = catalog_value_get_text(editor_rows_entry(rows, row), "other_title");
	struct editor_request *request = rows->request;
	char room[NODE_LOCALE_NAME_BYTES];
	size_t len;

	return is_in(row, editor_request_query(request, "show")) &&
	       (q[0] == '\0' || catalog_casefold_find(row->title, q, false, &len) != NULL ||
		catalog_casefold_find(other, q, false, &len) != NULL ||
		strstr(row->name, q) != NULL || strcasestr(row->email, q) != NULL ||
		catalog_casefold_find(node_names_of(&request->page, "country", row->country, room),
				      q, false, &len) != NULL);
}

static int64_t count_recipients(const struct editor_rows *rows, const char *audience)
{
	int64_t count = 0;

	for (const struct editor_row *row = rows->items; row < rows->items + rows->count; row++)
		count += editor_rows_is_audience(row, audience) && editor_rows_may_invite(row);
	return count;
}

static void add_totals(const struct editor_rows *rows)
{
	const char *show = editor_request_query(rows->request, "show");
	const char *reminded = strcmp(show, "invited") == 0 || strcmp(show, "member") == 0
				       ? show
				       : EDITOR_ROWS_UNFINISHED;
	struct node_view *view = rows->request->view, *totals = node_view_list(view, "totals");
	struct node_view *reminder = node_view_map(view, "reminder");
	int64_t members = 0, candidates = 0;

	for (const struct editor_row *row = rows->items; row < rows->items + rows->count; row++) {
		if (row->member == NULL)
			candidates += row->stage != EDITOR_ROW_CLOSED;
		else if (row->stage != EDITOR_ROW_FORMER)
			members++;
	}
	for (size_t i = 0; i <= EDITOR_ROW_STAGES; i++) {
		const char *name = i < EDITOR_ROW_STAGES ? editor_row_stage_names[i] : "help";
		struct node_view *total = node_view_map(totals, NULL);
		int64_t count = 0;

		for (size_t k = 0; k < rows->count; k++)
			count += is_in(&rows->items[k], name);
		node_view_text(total, "filter", name);
		node_view_number(total, "count", count);
		node_view_number(total, "recipients", count_recipients(rows, name));
		node_view_flag(total, "current", strcmp(show, name) == 0);
	}
	node_view_text(reminder, "audience", reminded);
	node_view_number(reminder, "recipients", count_recipients(rows, reminded));
	node_view_number(view, "members", members);
	node_view_number(view, "candidates", candidates);
}

static int show(const struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct node_view *view = request->view, *list = node_view_list(view, "rows"),
			 *ready = node_view_list(view, "ready");
	const char *typed = editor_request_query(request, "q");
	size_t count = 0, ready_count = 0, position = 0;
	struct editor_paging paging;
	char q[QUERY_BYTES], site[NODE_CONFIG_URL_BYTES];
	bool has_spam = false;

	for (size_t len = catalog_casefold_write(typed + strspn(typed, " "), q, sizeof q);
	     len > 0 && q[len - 1] == ' '; len--)
		q[len - 1] = '\0';
	for (size_t i = 0; i < rows->count; i++)
		count += is_shown(rows, &rows->items[i], q);
	paging = editor_paging_add(request, count, ROWS_PER_PAGE);
	for (const struct editor_row *row = rows->items; row < rows->items + rows->count; row++) {
		if (row->stage == EDITOR_ROW_READY && ++ready_count <= NODE_OFFICER_CHANGES_MAX)
			editor_rows_describe(rows, row, node_view_map(ready, NULL));
		if (position >= paging.end || !is_shown(rows, row, q) || position++ < paging.first)
			continue;
		editor_rows_describe(rows, row, node_view_map(list, NULL));
		has_spam |= row->application[0] != '\0' && row->member == NULL && !row->has_editor;
	}
	node_view_flag(view, "has_spam", has_spam);
	add_totals(rows);
	node_view_number(view, "ready_count", (int64_t)ready_count);
	node_view_number(view, "motion_limit",
			 ready_count > NODE_OFFICER_CHANGES_MAX ? NODE_OFFICER_CHANGES_MAX : 0);
	node_view_text(view, "q", typed);
	(void)editor_portal_url(request, site); /* any address of the node serves */
	if (site[0] != '\0')
		node_view_print(view, "statistics", "%s/members?view=statistics&lang=%s", site,
				request->page.words->tag);
	node_view_text(view, "show", editor_request_query(request, "show"));
	node_view_copy(view, rows->council, "is_voter");
	node_view_flag(view, "isolated",
		       node_trust_count_with_node(rows->status) > 1 &&
			       catalog_value_count(catalog_value_get(rows->status, "peers")) == 0);
	return editor_response_page(request, "register", NODE_WORDS("Register of members"));
}

/* key may continue with a revision. */
static const struct editor_row *find_application(const struct editor_rows *rows, const char *key)
{
	for (const struct editor_row *row = rows->items; row < rows->items + rows->count; row++)
		if (row->application[0] != '\0' &&
		    strncmp(row->application, key, sizeof row->application - 1) == 0)
			return row;
	return NULL;
}

/* Append the join request of a row, unless its key has just changed. */
static int read_join(const struct editor_rows *rows, const struct editor_row *row,
		     struct catalog_buffer *joins)
{
	struct editor_application application = {0};
	struct editor_inbox_request item = {0};
	struct editor_offer_tenant tenant;
	int r;

	if (row->application[0] == '\0') {
		r = editor_offer_read(rows->request, row->name, &tenant, joins);
		application.key = editor_enrolment_key_text(&tenant.enrolment.applicant.key);
	} else if ((r = editor_staff_inbox_read(rows->request, row->application, &item)) == 0) {
		r = editor_application_read(rows->request, &item, NULL, &application, joins);
		r = r == 0 && !application.is_confirmed ? -ESTALE : r;
	}
	editor_inbox_close(&item);
	return r == 0 && strcmp(application.key.hex, row->key.hex) != 0 ? -ESTALE : r;
}

static int add_admission(const struct editor_rows *rows, const struct editor_row *row,
			 struct catalog_value *changes, struct catalog_buffer *joins)
{
	struct catalog_value *change;
	size_t start;
	int r;

	if (row == NULL || row->stage != EDITOR_ROW_READY)
		return editor_pages_reject_stale(rows->request);
	r = catalog_buffer_print(joins, "%s: the fingerprint was %s\n", row->name,
				 row->is_confirmed ? "confirmed" : "NOT confirmed");
	start = joins->len;
	if (r == 0)
		r = read_join(rows, row, joins);
	if (r != 0)
		return r == -ESTALE || r == -ENOENT ? editor_pages_reject_stale(rows->request) : r;
	change = catalog_map_of("verb", catalog_value_new_string("admit"));
	catalog_map_text_n(&change, "request", (char *)joins->bytes + start, joins->len - start);
	catalog_map_bool(&change, "confirmed", row->is_confirmed);
	return catalog_map_append(&change, changes);
}

/* Preview one motion for the selected rows, or download their join requests. */
static int propose(const struct editor_rows *rows, bool is_download)
{
	struct catalog_value *changes = catalog_value_new_list();
	struct editor_request *request = rows->request;
	struct catalog_buffer joins = {0};
	int r = changes != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < request->form.count; i++) {
		const struct editor_field *field = &request->form.items[i];
		bool is_invitee = strcmp(field->name, "invitee") == 0;

		if (!is_invitee && strcmp(field->name, "application") != 0)
			continue;
		r = add_admission(rows,
				  is_invitee ? editor_rows_find(rows, field->value)
					     : find_application(rows, field->value),
				  changes, &joins);
		if (r == 0 && is_download)
			r = editor_gate_record_first(request, "application-download", field->value);
	}
	if (r == 0 && joins.len == 0)
		r = editor_staff_inbox_reject(request, 422, "ready",
					      NODE_WORDS("Nothing was selected."));
	if (r == 0)
		r = is_download ? editor_response_bytes(request, "text/plain; charset=utf-8",
							"join-requests.txt",
							catalog_buffer_span(&joins))
				: editor_officer_preview(request, catalog_value_clone(changes),
							 EDITOR_REGISTER_PATH);
	catalog_value_free(changes);
	catalog_buffer_close(&joins);
	return r;
}

/* The list may be older than an offer or a motion, which do not change the revision. */
static int delete_spam(const struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	const char *field = editor_request_field(request, "all")[0] != '\0' ? "shown" : "request",
		   *key;

	for (size_t i = 0; (key = editor_fields_at(&request->form, field, i)) != NULL; i++) {
		const struct editor_row *row = find_application(rows, key);

		if (row != NULL && (row->has_editor || row->stage == EDITOR_ROW_PROPOSED))
			return editor_pages_reject_stale(request);
	}
	return editor_staff_inbox_delete(request);
}

int editor_pages_list(struct editor_rows *rows)
{
	const char *action = editor_request_field(rows->request, "do");
	int r = !rows->request->is_post         ? 1
		: strcmp(action, "delete") == 0 ? delete_spam(rows)
						: propose(rows, strcmp(action, "download") == 0);

	if (r == 1 && editor_request_query(rows->request, "download")[0] != '\0')
		return editor_pages_export(rows);
	return r == 1 ? show(rows) : r;
}
