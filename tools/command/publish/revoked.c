#include "tools/command/publish/revoked.h"

#include <inttypes.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/control.h"
#include "node/item/item.h"
#include "tools/command/publish/via.h"
#include "tools/command/signing.h"

#define STATUS_CHANGES 10
#define REQUEST_ITEMS  500

static uint64_t count_all(const struct catalog_value *answer)
{
	return catalog_value_get_count(answer, "count") +
	       catalog_value_count(catalog_value_get(answer, "node_withdrawals"));
}

static void show_withdrawals(const struct tools_terminal *out, const struct catalog_value *answer,
			     bool with_commands)
{
	const struct catalog_value *list = catalog_value_get(answer, "node_withdrawals");

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);

		tools_terminal_print(out, "  %s  withdraw   node key %s\n",
				     catalog_value_get_text(one, "time"),
				     catalog_value_get_text(one, "key"));
		if (with_commands)
			tools_terminal_print(out,
					     "    This key is no longer withdrawn. To withdraw it "
					     "again, run:\n    %s\n",
					     catalog_value_get_text(one, "command"));
	}
}

static void show_changes(const struct tools_terminal *out, const struct catalog_value *changes)
{
	for (size_t i = 0; i < catalog_value_count(changes); i++) {
		const struct catalog_value *change = catalog_value_at(changes, i, NULL);
		const struct catalog_value *title =
			catalog_value_get(catalog_value_get(change, "listing"), "title");
		bool erases_older = title != NULL && catalog_value_get_bool(change, "erase");

		tools_terminal_print(out, "  %s  %-9s  ", catalog_value_get_text(change, "time"),
				     catalog_value_get_text(change, "action"));
		tools_terminal_text(out, TOOLS_TERMINAL_BOLD, catalog_value_get_text(change, "id"));
		tools_terminal_print(out, "%s  ", erases_older ? " (erases older versions)" : "");
		tools_terminal_text(out, TOOLS_TERMINAL_PLAIN,
				    title != NULL ? catalog_listing_text(title, NULL, NULL)
						  : catalog_value_get_text(change, "reason"));
		tools_terminal_print(out, "\n");
	}
}

static void show_holes(const struct tools_terminal *out, const struct catalog_value *answer)
{
	const struct catalog_value *holes = catalog_value_get(answer, "holes");
	uint64_t count = catalog_value_get_count(answer, "hole_count");

	if (count == 0)
		return;
	tools_terminal_print(out, "\nUnavailable listings (%" PRIu64 "):\n", count);
	for (size_t i = 0; i < catalog_value_count(holes); i++) {
		const struct catalog_value *hole = catalog_value_at(holes, i, NULL);

		tools_terminal_print(out, "  %-8s  ",
				     catalog_value_get_bool(hole, "erased") ? "erased" : "missing");
		tools_terminal_text(out, TOOLS_TERMINAL_BOLD, catalog_value_get_text(hole, "id"));
		tools_terminal_print(out, "\n");
	}
	if (count > catalog_value_count(holes))
		tools_terminal_print(out, "  and %" PRIu64 " more\n",
				     count - catalog_value_count(holes));
	if (!catalog_value_get_bool(answer, "expelled"))
		tools_terminal_say(
			out, "A cut-off has left these listings without a text. Publish them "
			     "again, or withdraw them. Your next publication erases those marked "
			     "\"erased\" again, unless it contains them.");
}

void tools_command_revoked_status(const struct tools_call *call, struct node_client *client,
				  struct catalog_value **status)
{
	struct catalog_value *request = tools_call_request("revoked"), *answer = NULL;
	uint64_t count;

	catalog_map_count(&request, "limit", STATUS_CHANGES);
	(void)node_client_call(client, request, &answer, NULL); /* a mirror refuses */
	count = count_all(answer);
	if (count > 0 && call->json) {
		catalog_map_value(status, "revoked", catalog_value_clone(answer));
	} else if (count > 0) {
		tools_terminal_print(&call->out, "\nRevoked changes (%" PRIu64 "):\n", count);
		show_changes(&call->out, catalog_value_get(answer, "changes"));
		show_withdrawals(&call->out, answer, true);
		tools_terminal_say(
			&call->out,
			catalog_value_get_bool(answer, "expelled")
				? "Run 'fedcat revoked' to review or dismiss them."
				: "Run 'fedcat revoked' to sign them again or dismiss them.");
	}
	catalog_value_free(answer);
}

static bool is_selected(const struct tools_call *call, const char *id)
{
	for (size_t i = 0; i < call->word_count; i++)
		if (strcmp(call->words[i], id) == 0)
			return true;
	return call->word_count == 0;
}

/* Append the items whose field is one of the command's arguments, or all if it has none. */
static void add_selected(const struct tools_call *call, const struct catalog_value *items,
			 const char *field, struct catalog_value *selected, int *r)
{
	for (size_t i = 0; i < catalog_value_count(items); i++) {
		const struct catalog_value *item = catalog_value_at(items, i, NULL);

		if (is_selected(call, catalog_value_get_text(item, field)))
			catalog_map_push(r, selected, catalog_value_clone(item));
	}
}

/* Keep the holes that the arguments name, or none if the changes are about to be signed.  Returns
 * the number of those that have no revoked change. */
static size_t select_holes(const struct tools_call *call, const struct catalog_value *changes,
			   struct catalog_value **answer, int *r)
{
	struct catalog_value *holes = catalog_value_new_list();
	size_t count = 0;

	if (tools_call_option(call, "sign") == NULL)
		add_selected(call, catalog_value_get(*answer, "holes"), "id", holes, r);
	for (size_t i = 0; i < catalog_value_count(holes); i++) {
		const char *id = catalog_value_get_text(catalog_value_at(holes, i, NULL), "id");

		count += catalog_values_find(changes, "id", id) == NULL;
	}
	catalog_map_count(answer, "hole_count", catalog_value_count(holes));
	catalog_map_value(answer, "holes", holes);
	return count;
}

/* Read all pages before signing, because an erasure deletes revoked entries. */
static int fetch(const struct tools_call *call, struct node_client *client,
		 struct catalog_value **answer)
{
	const char *digest = tools_call_option(call, "sign");
	struct catalog_value *changes = catalog_value_new_list();
	struct catalog_value *withdrawals = catalog_value_new_list();
	size_t offset = 0, only_holes = 0;
	int status, r = 0;

	do {
		struct catalog_value *request = tools_call_request("revoked");
		const struct catalog_value *page;

		catalog_map_optional(&request, "digest", digest);
		catalog_map_count(&request, "offset", offset);
		catalog_map_bool(&request, "dismissed", tools_call_option(call, "all") != NULL);
		catalog_map_drop(answer);
		status = tools_call_ask(call, client, request, answer);
		digest = catalog_value_get_text(*answer, "digest");
		page = catalog_value_get(*answer, "changes");
		add_selected(call, page, "id", changes, &r);
		offset += catalog_value_count(page);
	} while (status == 0 && offset < catalog_value_get_count(*answer, "count"));
	add_selected(call, catalog_value_get(*answer, "node_withdrawals"), "key", withdrawals, &r);
	if (call->word_count > 0 || tools_call_option(call, "sign") != NULL)
		only_holes = select_holes(call, changes, answer, &r);
	if (status == 0 && r == 0 &&
	    catalog_value_count(changes) + catalog_value_count(withdrawals) + only_holes <
		    call->word_count)
		status = tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
					 "an id is repeated or has no revoked change; run 'fedcat "
					 "revoked' for the list");
	catalog_map_count(answer, "count", catalog_value_count(changes));
	catalog_map_value(answer, "changes", changes);
	catalog_map_value(answer, "node_withdrawals", withdrawals);
	return status == 0 && (r != 0 || *answer == NULL)
		       ? tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory")
		       : status;
}

/* The next changes of one kind that fit in a request; NULL when out of memory. */
static struct catalog_value *next_items(const struct catalog_value *changes, const char *action,
					bool erases, size_t *next)
{
	struct catalog_value *items = catalog_value_new_list();
	size_t total = 0, len = 0;
	int r = 0;

	while (r == 0 && *next < catalog_value_count(changes) &&
	       total < NODE_CONTROL_REQUEST_MAX / 2 && catalog_value_count(items) < REQUEST_ITEMS) {
		const struct catalog_value *change = catalog_value_at(changes, (*next)++, NULL);
		struct node_item item = {.id = catalog_value_get_text(change, "id"),
					 .listing = catalog_value_get(change, "listing"),
					 .reason = catalog_value_get_text(change, "reason")};

		if (!catalog_value_has(change, "action", action) ||
		    catalog_value_get_bool(change, "erase") != erases)
			continue;
		item.operation = item.listing != NULL ? NODE_OP_RETURN
				 : erases             ? NODE_OP_ERASE
						      : NODE_OP_WITHDRAW;
		node_item_expect(&item, catalog_value_get_int(change, "expected_entry", -1));
		r = catalog_value_measure(change, CATALOG_LISTING_DEPTH_MAX + 1, &len);
		total += len;
		catalog_map_push(&r, items, node_item_encode(&item));
	}
	if (r != 0)
		catalog_map_drop(&items);
	return items;
}

/* Send the changes of one kind, and add the number of accepted ones to *count. */
static int send_kind(const struct tools_call *call, struct node_client *client,
		     const struct catalog_value *changes, const char *action, bool erases,
		     size_t *count)
{
	int status = 0;

	for (size_t next = 0; status == 0 && next < catalog_value_count(changes);) {
		struct catalog_value *items = next_items(changes, action, erases, &next);
		struct catalog_value *request = tools_call_request(
			strcmp(action, "publish") == 0 ? "publish-put" : "publish-withdraw");
		struct catalog_value *answer = NULL;

		*count += catalog_value_count(items);
		catalog_map_value(&request, "items", items);
		status = tools_call_ask(call, client, request, &answer);
		*count -= catalog_value_count(catalog_value_get(answer, "rejected"));
		catalog_value_free(answer);
	}
	return status;
}

/* Sign the changes that erase, or the others, in one publishing run. */
static int sign_run(const struct tools_call *call, struct node_client *client,
		    const struct catalog_value *changes, bool erases, size_t *count)
{
	struct catalog_value *request = tools_call_request("publish-begin"), *answer = NULL;
	int status;

	catalog_map_bool(&request, "erase_older", erases);
	status = tools_signing_ask(call, client, request, &answer);
	catalog_map_drop(&answer);
	if (status == 0)
		status = send_kind(call, client, changes, "publish", erases, count);
	if (status == 0)
		status = send_kind(call, client, changes, erases ? "erase" : "withdraw", erases,
				   count);
	if (status == 0)
		status = tools_call_ask(call, client, tools_call_request("publish-end"), &answer);
	catalog_value_free(answer);
	return status;
}

static int withdraw_nodes(const struct tools_call *call, struct node_client *client,
			  const struct catalog_value *withdrawals, size_t *count)
{
	int status = 0;

	for (size_t i = 0; status == 0 && i < catalog_value_count(withdrawals); i++) {
		struct catalog_value *request = tools_call_request("node-withdraw"), *answer = NULL;

		catalog_map_text(
			&request, "key",
			catalog_value_get_text(catalog_value_at(withdrawals, i, NULL), "key"));
		status = tools_signing_ask(call, client, request, &answer);
		*count += status == 0;
		catalog_value_free(answer);
	}
	return status;
}

static int sign(const struct tools_call *call, struct node_client *client, struct tools_via *via,
		struct catalog_value **answer)
{
	const struct catalog_value *changes = catalog_value_get(*answer, "changes");
	size_t count = 0, total = count_all(*answer);
	/* Erasures come first, because any other batch would repeat them. */
	int status = sign_run(call, client, changes, true, &count);

	if (status == 0)
		status = sign_run(call, client, changes, false, &count);
	if (status == 0)
		status = tools_via_finish(via, answer);
	if (status == 0)
		status = withdraw_nodes(call, client,
					catalog_value_get(*answer, "node_withdrawals"), &count);
	catalog_map_count(answer, "signed", count);
	if (status == 0 && count < total)
		return tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"signed %zu of %zu change%s; the others are uncertain, contain erased "
			"text or violate the federation's profile; publish them from their source",
			count, total, total == 1 ? "" : "s");
	return status;
}

static void show(const struct tools_call *call, const struct catalog_value *answer)
{
	const char *digest = catalog_value_get_text(answer, "digest");
	uint64_t count = count_all(answer);

	show_changes(&call->out, catalog_value_get(answer, "changes"));
	show_withdrawals(&call->out, answer, tools_call_option(call, "sign") == NULL);
	if (count == 0)
		tools_terminal_say(
			&call->out,
			"No revoked changes are stored in this node directory. This list covers "
			"only listings and node key withdrawals. If you authorised a node, changed "
			"member details or proposed a motion during a vote on your key, do that "
			"again.");
	else if (tools_call_option(call, "sign") != NULL ||
		 tools_call_option(call, "dismiss") != NULL)
		tools_terminal_say(&call->out, "%s %" PRIu64 " revoked change%s.",
				   tools_call_option(call, "sign") != NULL ? "Signed" : "Dismissed",
				   count, count == 1 ? "" : "s");
	else if (catalog_value_get_bool(answer, "expelled"))
		tools_terminal_print(&call->out,
				     "\nAn expelled member cannot sign these changes again.\n"
				     "To hide a listing, ask the council to delist it.\n"
				     "To dismiss all of them: fedcat revoked --dismiss %s\n",
				     digest);
	else
		tools_terminal_print(
			&call->out,
			"\nIf the old key was stolen, these changes may be the thief's.\n"
			"To sign them again, repeat this command with --sign %s\n"
			"To dismiss all of them: fedcat revoked --dismiss %s\n",
			digest, digest);
	show_holes(&call->out, answer);
	tools_via_show(&call->out, answer);
}

int tools_command_revoked_run(const struct tools_call *call)
{
	const char *dismissed = tools_call_option(call, "dismiss");
	bool signs = tools_call_option(call, "sign") != NULL;
	struct catalog_value *request, *answer = NULL;
	struct node_client *client = NULL;
	struct tools_via *via = NULL;
	int status;

	if (dismissed != NULL && (signs || call->word_count > 0))
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"--dismiss applies to the whole list; omit --sign and the ids");
	status = tools_via_open(call, &via, &client);
	if (status == 0 && via == NULL)
		status = signs ? tools_call_open_to_sign(call, &client)
			       : tools_call_open(call, &client);
	if (status == 0 && dismissed != NULL) {
		request = tools_call_request("revoked-dismiss");
		catalog_map_text(&request, "digest", dismissed);
		status = tools_call_ask(call, client, request, &answer);
	} else if (status == 0) {
		status = fetch(call, client, &answer);
	}
	if (status == 0 && signs)
		status = sign(call, client, via, &answer);
	if (status == 0 && call->json)
		status = tools_call_print_json(call, answer);
	else if (status == 0)
		show(call, answer);
	tools_via_free(via);
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}
