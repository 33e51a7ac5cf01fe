#include "tools/command/charter/consequences.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/base64.h"
#include "tools/command/seats.h"
#include "tools/command/output.h"

/* What an amendment does. */
struct summary {
	struct catalog_delisting_set expelled, delisted; /* as sets of members and ids */
	size_t count;                                    /* of changes */
	unsigned edition;
	bool readmits;
	bool has_cut_off, is_latest; /* of a suspension or expulsion */
};

static int summarise(struct catalog_span changes, struct summary *summary)
{
	struct catalog_change *change = malloc(sizeof *change);
	int r = change == NULL ? -ENOMEM : 0;

	while (r != -ENOMEM && catalog_amendment_next(&changes, change, NULL) == 0) {
		summary->has_cut_off |= change->verb == CATALOG_CHANGE_SUSPEND ||
					change->verb == CATALOG_CHANGE_EXPEL;
		summary->count++;
		summary->readmits |= change->verb == CATALOG_CHANGE_READMIT;
		summary->is_latest |= change->verb == CATALOG_CHANGE_LATEST;
		if (change->verb == CATALOG_CHANGE_EDITION)
			summary->edition = change->as.edition;
		else if (change->verb == CATALOG_CHANGE_EXPEL)
			r = catalog_delisting_add(
				&summary->expelled,
				&(struct catalog_delisting){change->as.move.member, "", "", 0});
		else if (change->verb == CATALOG_CHANGE_DELIST)
			r = catalog_delisting_add(
				&summary->delisted,
				&(struct catalog_delisting){change->as.delist.member,
							    change->as.delist.id, "", 0});
	}
	free(change);
	return r == -ENOMEM ? r : 0;
}

/* The list, or NULL after freeing it if r is an error. */
static struct catalog_value *list_or_null(struct catalog_value *list, int r)
{
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

static struct catalog_value *list_remaining(const struct catalog_charter *charter,
					    const struct summary *summary,
					    const struct catalog_value *members)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		uint32_t index = (uint32_t)catalog_value_get_count(member, "index");
		struct catalog_value *one;

		if (!catalog_delisting_find(&summary->expelled, index, "", NULL) ||
		    catalog_delisting_find(&summary->delisted, index, "", NULL) ||
		    catalog_delisting_find(catalog_charter_delistings(charter), index, "", NULL))
			continue;
		one = catalog_map_new();
		catalog_map_text(&one, "member", catalog_value_get_text(member, "name"));
		catalog_map_count(&one, "listings", catalog_value_get_count(member, "live"));
		r = catalog_map_append(&one, list);
	}
	return list_or_null(list, r);
}

static struct catalog_value *list_shown_by(const struct catalog_value *members)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		struct catalog_value *one;

		if (strcmp(catalog_value_get_text(member, "standing"), "expelled") != 0)
			continue;
		one = catalog_map_new();
		catalog_map_text(&one, "member", catalog_value_get_text(member, "name"));
		catalog_map_text(&one, "version", "expelled");
		r = catalog_map_append(&one, list);
	}
	return list_or_null(list, r);
}

static struct catalog_value *list_not_found(const struct catalog_charter *charter,
					    const struct summary *summary,
					    struct node_client *client)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < summary->delisted.count; i++) {
		struct catalog_delisting delisting = catalog_delisting_at(&summary->delisted, i);
		const char *name = catalog_charter_member(charter, delisting.member)->name;
		struct catalog_value *request, *answer = NULL, *one;
		struct node_error error;
		bool is_missing;

		if (delisting.id[0] == '\0')
			continue;
		request = tools_call_request("show");
		catalog_map_text(&request, "member", name);
		catalog_map_text(&request, "id", delisting.id);
		is_missing = node_client_call(client, request, &answer, &error) == -ENOENT;
		catalog_value_free(answer);
		if (!is_missing)
			continue;
		one = catalog_map_new();
		catalog_map_text(&one, "member", name);
		catalog_map_text(&one, "id", delisting.id);
		r = catalog_map_append(&one, list);
	}
	return list_or_null(list, r);
}

/* Add the node's warnings about cut-offs, if it has any. */
static void add_warnings(struct catalog_value **fields, const struct catalog_charter *charter,
			 struct node_client *client, struct catalog_span changes, size_t count)
{
	struct catalog_value *request, *answer = NULL;
	struct catalog_buffer body = {0};

	if (catalog_amendment_write(catalog_charter_number(charter) + 1,
				    catalog_charter_head(charter), 0, changes, count, &body) != 0)
		catalog_map_drop(fields);
	request = tools_call_request("cut-off-check");
	catalog_map_value(&request, "body", node_base64_value(catalog_buffer_span(&body)));
	if (node_client_call(client, request, &answer, NULL) == 0 &&
	    catalog_value_count(catalog_value_get(answer, "warnings")) > 0)
		catalog_map_value(fields, "warnings", catalog_value_take(answer, "warnings"));
	catalog_value_free(answer);
	catalog_buffer_close(&body);
}

int tools_charter_consequences_find(const struct tools_call *call,
				    const struct catalog_charter *charter,
				    struct node_client *client, struct catalog_span changes,
				    struct catalog_value **ret_consequences)
{
	struct summary summary = {.edition = catalog_charter_edition(charter)};
	struct catalog_value *answer = NULL, *fields = NULL;
	const struct catalog_value *members;
	int status = tools_seats_review(call, charter, client, changes);

	if (status != 0)
		goto out;
	if (summarise(changes, &summary) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	else if (summary.has_cut_off || summary.readmits || summary.delisted.count > 0 ||
		 tools_call_option(call, "council") != NULL)
		status = tools_call_ask(call, client, tools_call_request("members"), &answer);
	if (status != 0 || answer == NULL)
		goto out;
	members = catalog_value_get(answer, "members");
	fields = catalog_map_new();
	catalog_map_value(&fields, "remaining", list_remaining(charter, &summary, members));
	catalog_map_value(&fields, "shown_by",
			  summary.delisted.count > 0 ? list_shown_by(members)
						     : catalog_value_new_null());
	catalog_map_value(&fields, "not_found", list_not_found(charter, &summary, client));
	catalog_map_count(&fields, "edition", summary.edition);
	if (summary.has_cut_off)
		catalog_map_text(&fields, "cut_off", summary.is_latest ? "latest" : "fixed");
	add_warnings(&fields, charter, client, changes, summary.count);
	if (fields == NULL)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
out:
	*ret_consequences = fields;
	catalog_value_free(answer);
	catalog_delisting_close(&summary.expelled);
	catalog_delisting_close(&summary.delisted);
	return status;
}

static void print_remaining(const struct tools_call *call, const struct catalog_value *remaining,
			    const struct catalog_value *consequences)
{
	bool may_differ = tools_call_option(call, "after") != NULL ||
			  strcmp(catalog_value_get_text(consequences, "cut_off"), "latest") == 0;
	const char *name = catalog_value_get_text(remaining, "member");
	uint64_t count = catalog_value_get_count(remaining, "listings");
	char text[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(count, text);
	if (may_differ)
		tools_terminal_print(
			&call->out,
			"%s has %s listing%s. Those that it has at the cut-off will stay "
			"in the catalogue.\n",
			name, text, count == 1 ? "" : "s");
	else
		tools_terminal_print(&call->out, "%s listing%s of %s will stay in the catalogue.\n",
				     text, count == 1 ? "" : "s", name);
	if (count > 0 || may_differ)
		tools_terminal_print(&call->out,
				     "To hide its listings: fedcat charter propose --delist %s\n",
				     name);
}

static void print_cut_off(const struct tools_terminal *t, const char *cut_off)
{
	if (strcmp(cut_off, "latest") == 0)
		tools_terminal_say(t, "Changes that reach the council during the vote are kept. To "
				      "revoke them, use --after.");
	else if (strcmp(cut_off, "fixed") == 0)
		tools_terminal_say(t, "The cut-off is fixed: the amendment revokes all later "
				      "changes, including withdrawals.");
}

bool tools_charter_consequences_warn(const struct tools_call *call,
				     const struct catalog_value *answer)
{
	const struct catalog_value *list = catalog_value_get(answer, "warnings");

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *warning = catalog_value_at(list, i, NULL);

		tools_terminal_say(&call->err, "Warning: %s: %s",
				   catalog_value_get_text(warning, "member"),
				   catalog_value_get_text(warning, "text"));
	}
	return catalog_value_count(list) > 0;
}

void tools_charter_consequences_print(const struct tools_call *call,
				      const struct catalog_value *consequences)
{
	const struct catalog_value *list;

	if (consequences == NULL)
		return;
	list = catalog_value_get(consequences, "remaining");
	for (size_t i = 0; i < catalog_value_count(list); i++)
		print_remaining(call, catalog_value_at(list, i, NULL), consequences);
	print_cut_off(&call->out, catalog_value_get_text(consequences, "cut_off"));
	(void)tools_charter_consequences_warn(call, consequences);
	list = catalog_value_get(consequences, "shown_by");
	for (size_t i = 0; i < catalog_value_count(list); i++)
		tools_terminal_say(
			&call->out,
			"%s is expelled, so its nodes may go on showing delisted listings.",
			catalog_value_get_text(catalog_value_at(list, i, NULL), "member"));
	list = catalog_value_get(consequences, "not_found");
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *listing = catalog_value_at(list, i, NULL);

		tools_terminal_print(&call->err, "Warning: this node has no listing %s/",
				     catalog_value_get_text(listing, "member"));
		tools_terminal_text(&call->err, TOOLS_TERMINAL_PLAIN,
				    catalog_value_get_text(listing, "id"));
		tools_terminal_print(&call->err, "; check the id\n");
	}
}
