#include "tools/command/publish/via.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/revoked.h"
#include "node/answer/revoked.h"
#include "node/answer/via.h"
#include "tools/command/interrupt.h"
#include "tools/command/publish/via_state.h"
#include "tools/command/signing.h"
#include "tools/web/outgoing.h"

/* Replace the file `charter` if the host's is longer; the signer merges it into the store.  This
 * comes first because the signer needs a charter that has the member's current key. */
static int update_charter(struct tools_via *via)
{
	struct catalog_charter *ours = NULL, *theirs = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	int lock = -1, r = node_datadir_charter(via->dir, &ours, &via->error);

	if (r == 0)
		r = tools_via_http_charter(&via->url, &theirs, &via->error);
	if (r == 0 && !catalog_hash_equal(catalog_charter_federation(ours),
					  catalog_charter_federation(theirs)))
		r = node_error_set(&via->error, -EKEYREJECTED,
				   "%s belongs to another federation than %s; check the URL",
				   via->url.text, via->dir);
	if (r != 0 || catalog_charter_number(theirs) < catalog_charter_number(ours) ||
	    catalog_hash_equal(catalog_charter_head(theirs), catalog_charter_head(ours)))
		goto out;
	r = node_datadir_lock(via->dir, &lock, &via->error);
	if (r == 0)
		r = node_datadir_path(via->dir, NODE_DATADIR_CHARTER, path, &via->error);
	if (r == 0)
		r = node_datadir_write(path, catalog_charter_bytes(theirs), 0644, &via->error);
out:
	if (lock >= 0)
		node_datadir_unlock(lock);
	catalog_charter_free(ours);
	catalog_charter_free(theirs);
	return r;
}

static int refuse_daemon(struct tools_via *via)
{
	return node_error_set(&via->error, -EPERM,
			      "--via cannot be used while fedcatd is running in %s; omit --via to "
			      "publish on that node, or stop it with 'fedcat stop'",
			      via->dir);
}

/* Start the signer, and find the member whose key it has. */
static int start_signer(struct tools_via *via, struct node_client **ret_client)
{
	struct catalog_value *identity = NULL;
	int r = node_client_open_restricted(via->dir, NODE_RESTRICTED_VIA, ret_client, &via->error);

	if (r != 0)
		return r;
	if (node_client_running(*ret_client))
		return refuse_daemon(via);
	r = node_client_call(*ret_client, tools_call_request("via-identify"), &identity,
			     &via->error);
	if (r == 0)
		r = node_datadir_charter(via->dir, &via->charter, &via->error);
	if (r == 0) {
		via->log = (struct tools_via_log){
			.dir = via->dir,
			.client = *ret_client,
			.charter = via->charter,
			.member = catalog_charter_member_named(
				via->charter, catalog_value_get_text(identity, "member"))};
		if (via->log.member == NULL)
			r = node_error_set(&via->error, -EBUSY,
					   "the charter has just changed; repeat the command");
	}
	catalog_value_free(identity);
	return r;
}

/* Learn whose node the host is, and the URLs that other members announce. */
static int meet_host(struct tools_via *via)
{
	struct catalog_value *status = NULL, *answer = NULL;
	const struct catalog_value *members;
	int r = tools_via_http_json(&via->url, "/api/v1/status", &status, &via->error);

	if (r == 0)
		r = tools_via_http_json(&via->url, "/api/v1/members", &answer, &via->error);
	via->host = catalog_charter_member_named(via->charter,
						 catalog_value_get_text(status, "member"));
	if (r == 0 && via->host == via->log.member)
		r = node_error_set(&via->error, -EPERM,
				   "%s is the node of %s itself; publish on that node instead",
				   via->url.text, via->host->name);
	via->is_rotating = catalog_revoked_is_pending(catalog_value_get(answer, "rotating"),
						      via->log.member->name);
	if (via->is_rotating && !tools_signing_is_rotating(via->log.client))
		tools_signing_warn_rotation(via->call);
	members = catalog_value_get(answer, "members");
	for (size_t i = 0; r == 0 && i < catalog_value_count(members); i++) {
		const struct catalog_value *one = catalog_value_at(members, i, NULL);
		const char *name = catalog_value_get_text(one, "name");
		const char *text = catalog_value_get_text(catalog_value_get(one, "details"), "url");
		struct node_url url;

		if (catalog_charter_member_named(via->charter, name) != NULL &&
		    node_url_parse(text, &url, NULL) == 0 &&
		    catalog_value_set(via->nodes, name, catalog_value_new_string(url.text)) != 0)
			r = node_error_set(&via->error, -ENOMEM, "out of memory");
	}
	catalog_value_free(status);
	catalog_value_free(answer);
	return r;
}

static int tell_ready(struct tools_via *via)
{
	struct catalog_value *request = tools_call_request("via-ready"), *answer = NULL;
	int r;

	catalog_map_optional(&request, "host", via->host != NULL ? via->host->name : NULL);
	r = node_client_call(via->log.client, request, &answer, &via->error);
	catalog_value_free(answer);
	return r;
}

/* Another device may have moved the member away from the remembered host.  Scripts repeat --via, so
 * only 'member set --via' moves it back. */
static int check_move(struct tools_via *via)
{
	const struct catalog_details_hosting *hosting = &via->log.hosting;
	bool has_own_node = hosting->host[0] == '\0' && hosting->interval_days == 0;

	if (!via->log.has_details || via->log.status.size > via->published)
		return 0;
	if (!has_own_node && strcmp(hosting->host, via->host != NULL ? via->host->name : "") == 0) {
		memcpy(via->saved_url, via->url.text, sizeof via->saved_url);
		return 0;
	}
	if (strcmp(via->saved_url, via->url.text) != 0 ||
	    (tools_call_option(via->call, "via") != NULL &&
	     strcmp(via->call->command->name, "member set") == 0))
		return 0;
	return node_error_set(&via->error, -EPERM,
			      "%s has moved to %s%s; publish there, or move back with 'fedcat "
			      "member set --via %s'",
			      via->log.member->name,
			      has_own_node               ? "its own node"
			      : hosting->host[0] != '\0' ? "the host "
							 : "a mirror",
			      hosting->host, via->url.text);
}

/* Send or, with --force-new-log, discard what an earlier command has left. */
static int settle(struct tools_via *via)
{
	int r = 0;

	if (via->saved_url[0] == '\0') /* a later host replaces it once it has accepted a batch */
		memcpy(via->saved_url, via->url.text, sizeof via->saved_url);
	if (tools_call_option(via->call, "force-new-log") != NULL &&
	    via->log.status.size > via->published) {
		via->discarded += via->log.status.size - via->published;
		r = tools_via_log_back(&via->log, via->published, false, &via->error);
		if (r == 0)
			r = tools_via_state_confirm(via);
	}
	if (r == 0)
		r = tools_via_state_save(via);
	return r != 0 ? r : tools_via_state_deliver(via);
}

static int prepare(struct tools_via *via, struct node_client **ret_client)
{
	int r = update_charter(via);

	if (r == 0)
		r = start_signer(via, ret_client);
	if (r == 0) /* again, now that no other command can change it */
		r = tools_via_state_load(via);
	if (r == 0)
		r = meet_host(via);
	if (r != 0)
		return r;
	if (via->log.member->standing != CATALOG_STANDING_MEMBER)
		return 0; /* the signer refuses, and says why */
	r = tools_via_state_confirm(via);
	if (r == 0)
		r = check_move(via);
	if (r == 0 && !via->is_dry)
		r = settle(via);
	return r != 0 ? r : tell_ready(via);
}

int tools_via_fail(const struct tools_via *via, int r)
{
	if (r == -EINTR || r == -ENOENT)
		return tools_call_fail(via->call,
				       r == -EINTR ? TOOLS_EXIT_INTERRUPTED : TOOLS_EXIT_FAILED,
				       "%s", via->error.text);
	return tools_call_fail_code(via->call, r, &via->error);
}

/* Set via->url, which stays empty if the command does not use a host. */
static int choose_host(struct tools_via *via)
{
	const char *text = tools_call_option(via->call, "via");
	struct node_error why;
	int r;

	if (text == NULL && !node_via_is_hosted(via->dir))
		return 0;
	if (node_client_is_there(via->dir))
		return text != NULL ? refuse_daemon(via) : 0;
	r = tools_via_state_load(via);
	if (r != 0)
		return r;
	if (node_url_parse(text != NULL ? text : via->saved_url, &via->url, &why) != 0)
		return node_error_set(&via->error, -EINVAL, "--via: %s", why.text);
	if (tools_call_option(via->call, "witnesses") != NULL ||
	    tools_call_option(via->call, "url") != NULL)
		return node_error_set(&via->error, -EINVAL,
				      "--%s needs a node of your own, but this command publishes "
				      "through %s",
				      tools_call_option(via->call, "url") != NULL ? "url"
										  : "witnesses",
				      via->url.text);
	return 0;
}

int tools_via_open(const struct tools_call *call, struct tools_via **ret_via,
		   struct node_client **ret_client)
{
	struct tools_via *via = calloc(1, sizeof *via);
	int r, status;

	*ret_via = via;
	if (via == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	via->call = call;
	via->is_dry = tools_call_option(call, "dry-run") != NULL;
	status = tools_call_dir(call, via->dir);
	if (status != 0)
		return status;
	r = choose_host(via);
	if (r == 0 && via->url.text[0] == '\0') {
		tools_via_free(via);
		*ret_via = NULL;
		return 0;
	}
	if (r == 0) {
		tools_outgoing_load(call);
		tools_interrupt_catch();
		r = prepare(via, ret_client);
	}
	return r == 0 ? 0 : tools_via_fail(via, r);
}

void tools_via_free(struct tools_via *via)
{
	if (via == NULL)
		return;
	catalog_value_free(via->nodes);
	catalog_charter_free(via->charter);
	free(via);
}

const struct catalog_member *tools_via_member(const struct tools_via *via)
{
	return via->log.member;
}

void tools_via_add_details(const struct tools_via *via, struct catalog_value **request)
{
	catalog_map_text(request, "host", via->host != NULL ? via->host->name : "");
	if (via->log.hosting.interval_days == 0 && catalog_value_get(*request, "interval") == NULL)
		catalog_map_count(request, "interval", CATALOG_DETAILS_INTERVAL_DAYS);
}

int tools_via_send(struct tools_via *via, struct catalog_value **answer)
{
	struct catalog_value *fields;
	uint64_t size;
	int r;

	if (via == NULL)
		return 0;
	r = via->is_dry ? 0 : tools_via_state_deliver(via);
	size = via->log.status.size;
	fields = catalog_map_new();
	catalog_map_text(&fields, "url", via->url.text);
	catalog_map_text(&fields, "host", via->host != NULL ? via->host->name : NULL);
	catalog_map_count(&fields, "nodes_asked", via->asked);
	catalog_map_count(&fields, "batches_sent", via->sent);
	catalog_map_count(&fields, "entries_unsent",
			  size > via->host_size ? size - via->host_size : 0);
	catalog_map_count(&fields, "entries_recovered", via->recovered);
	catalog_map_count(&fields, "entries_discarded", via->discarded);
	catalog_map_value(answer, "via", fields);
	if (via->is_rotating)
		catalog_map_text(answer, "warning", NODE_REVOKED_WARNING);
	return r;
}

int tools_via_finish(struct tools_via *via, struct catalog_value **answer)
{
	int r = tools_via_send(via, answer);

	return r == 0 ? 0 : tools_via_fail(via, r);
}

void tools_via_show(const struct tools_terminal *terminal, const struct catalog_value *answer)
{
	const struct catalog_value *via = catalog_value_get(answer, "via");
	uint64_t sent = catalog_value_get_count(via, "batches_sent");
	uint64_t unsent = catalog_value_get_count(via, "entries_unsent");
	uint64_t recovered = catalog_value_get_count(via, "entries_recovered");
	uint64_t discarded = catalog_value_get_count(via, "entries_discarded");

	if (via == NULL)
		return;
	if (recovered > 0)
		tools_terminal_say(terminal, "Downloaded %" PRIu64 " log %s from the host.",
				   recovered, recovered == 1 ? "entry" : "entries");
	if (discarded > 0)
		tools_terminal_say(terminal,
				   "Discarded %" PRIu64 " signed %s that the host never "
				   "accepted. Repeat your commands if you still "
				   "need those changes.",
				   discarded, discarded == 1 ? "entry" : "entries");
	if (sent > 0)
		tools_terminal_say(terminal, "Sent %" PRIu64 " batch%s to %s.", sent,
				   sent == 1 ? "" : "es", catalog_value_get_text(via, "url"));
	if (unsent > 0)
		tools_terminal_say(terminal, "%" PRIu64 " signed %s not reached the host yet.",
				   unsent, unsent == 1 ? "entry has" : "entries have");
	if (catalog_value_get_count(via, "nodes_asked") == 0)
		tools_terminal_say(terminal, "Only the host could be asked for the state of the "
					     "log; no other member's node answered.");
}
