#include "node/http/api/usage.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/view.h"
#include "node/answer/answer.h"
#include "node/answer/usage.h"
#include "node/http/send.h"
#include "node/usage/counter.h"

#define OFF "this node does not count usage"

int node_http_usage_report(struct node_http_context *context, struct node_http_reply *reply,
			   struct node_error *ret_error)
{
	const char *site = node_http_send_header(context->connection, "Sec-Fetch-Site");
	const struct catalog_member *member;
	struct catalog_value *report = NULL;
	struct catalog_view_row row;
	struct catalog_hash record;
	struct catalog_txn *txn;
	bool is_view, is_click;

	if (context->usage == NULL)
		return node_error_set(ret_error, -ENOENT, OFF);
	if (catalog_json_read(context->request->json, &report, NULL) != 0)
		report = NULL;
	member = catalog_charter_member_named(context->charter,
					      catalog_value_get_text(report, "member"));
	catalog_entry_thing(CATALOG_ENTRY_PUT, catalog_value_get_text(report, "id"), &record);
	is_view = strcmp(catalog_value_get_text(report, "event"), "view") == 0;
	is_click = strcmp(catalog_value_get_text(report, "event"), "click") == 0;
	catalog_value_free(report);
	if (!is_view && !is_click)
		return node_error_set(ret_error, -EINVAL,
				      "post JSON with member, id and event (view or click)");
	/* Another site must not make its visitors count. */
	if (member != NULL && (site == NULL || strcmp(site, "same-origin") == 0) &&
	    catalog_store_begin(context->store, &txn) == 0) {
		if (catalog_view_get(txn, member->index, &record, &row) == 0 &&
		    row.kind == CATALOG_ENTRY_PUT &&
		    catalog_hidden_check_record(txn, member->index, &record, NULL) == 0)
			node_usage_counter_add(context->usage, context->address, context->client,
					       member->index, &record, is_click);
		catalog_store_end(txn);
	}
	return node_http_reply_json(reply, catalog_value_new_map());
}

static bool is_requested(const struct node_http_request *request, const char *name)
{
	for (size_t i = 0; i < request->parameter_count; i++)
		for (const char *at = request->parameters[i].value;
		     *at != '\0' && strcmp(request->parameters[i].name, "member") == 0;
		     at += strcspn(at, ","), at += *at == ',')
			if (strcspn(at, ",") == strlen(name) && memcmp(at, name, strlen(name)) == 0)
				return true;
	return false;
}

/* Append a member's rows that follow *cursor, and move it.  Returns 0, 1 if the page is full, or a
 * negative errno. */
static int add_member(const char *dir, struct catalog_txn *txn, const struct catalog_member *member,
		      uint32_t from, char cursor[80], struct catalog_value *list)
{
	struct node_usage_rows rows = {0};
	struct catalog_buffer bytes = {0};
	struct catalog_view_row row;
	struct catalog_entry entry;
	char key[80] = "";
	int r = node_usage_table_read(dir, member->name, NODE_USAGE_OWN, &rows);

	for (size_t i = 0, end; r == 0 && i < rows.count; i = end) {
		struct node_usage_rows listing = {rows.items + i, 0};

		for (end = i; end < rows.count &&
			      catalog_hash_equal(&rows.items[end].record, &rows.items[i].record);)
			listing.count = ++end - i;
		catalog_hash_to_hex(&rows.items[i].record,
				    key + sprintf(key, "%08x", member->index));
		if (strcmp(key, cursor) <= 0)
			continue;
		memcpy(cursor, key, sizeof key);
		r = node_usage_table_filter(txn, member->index, from, NODE_USAGE_LISTINGS,
					    &listing);
		if (r != 0 || listing.count == 0)
			continue;
		r = catalog_view_get(txn, member->index, &listing.items->record, &row);
		if (r == 0)
			r = node_answer_entry_head(txn, member->index, row.index, &bytes, &entry);
		for (const struct node_usage_row *at = listing.items;
		     r == 0 && at < listing.items + listing.count; at++) {
			struct catalog_value *one =
				node_usage_fields(at->month, at->views, at->clicks);

			catalog_map_text(&one, "member", member->name);
			catalog_map_text(&one, "id", entry.id);
			r = catalog_map_append(&one, list);
		}
		if (r == 0 && catalog_value_count(list) >= NODE_USAGE_PAGE_ROWS)
			r = 1;
	}
	catalog_buffer_close(&bytes);
	free(rows.items);
	return r;
}

int node_http_usage_answer(struct node_http_context *context, struct node_http_reply *reply,
			   struct node_error *ret_error)
{
	const char *dir = node_control_session_dir(context->session);
	const char *month = node_http_request_parameter(context->request, "from");
	const char *after = node_http_request_parameter(context->request, "after");
	uint32_t from = 0, oldest = node_usage_month_now() - (NODE_USAGE_MONTHS - 1);
	char node[NODE_USAGE_NODE_BYTES], cursor[80];
	struct catalog_value *list, *answer;
	struct catalog_txn *txn = NULL;
	bool has_member = false;
	int r;

	if (context->usage == NULL)
		return node_error_set(ret_error, -ENOENT, OFF);
	if (node_http_request_parameter(context->request, "member") == NULL)
		return node_error_set(ret_error, -EINVAL, "the parameter member is required");
	if (node_usage_month_parse(month, &from, ret_error) != 0)
		return -EINVAL;
	if (after != NULL && !node_usage_page_is_cursor(after))
		return node_error_set(ret_error, -EINVAL,
				      "invalid after: use the value from the previous response");
	snprintf(cursor, sizeof cursor, "%s", after != NULL ? after : "");
	list = catalog_value_new_list();
	r = list != NULL ? node_usage_table_node(dir, false, node) : -ENOMEM;
	if (r == 0)
		r = catalog_store_begin(context->store, &txn);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(context->charter); i++) {
		const struct catalog_member *member =
			catalog_charter_member_at(context->charter, i);

		if (!is_requested(context->request, member->name))
			continue;
		has_member = true;
		r = add_member(dir, txn, member, from > oldest ? from : oldest, cursor, list);
	}
	if (txn != NULL)
		catalog_store_end(txn);
	answer = catalog_map_of("usage", list);
	if (r < 0 || !has_member) {
		catalog_value_free(answer);
		return r < 0 ? node_answer_failed(ret_error, r == -ENOENT ? -EIO : r, "usage")
			     : node_error_set(ret_error, -ENOENT,
					      "no such member; see /api/v1/members");
	}
	catalog_map_text(&answer, "node", node);
	catalog_map_text(&answer, "after", r > 0 ? cursor : NULL);
	return node_http_reply_json(reply, answer);
}
