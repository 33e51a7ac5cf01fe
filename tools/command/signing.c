#include "tools/command/signing.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <uv.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/confirm.h"
#include "node/answer/requests.h"
#include "node/answer/revoked.h"
#include "node/hosting/custody.h"
#include "tools/command/interrupt.h"
#include "tools/command/progress.h"

#define POLL_MS         100
#define POLL_ARRIVAL_MS 500

/* How far the node has come with asking. */
static void show_answers(struct node_client *client, struct tools_progress *progress)
{
	const struct catalog_value *signing;
	struct catalog_value *answer = NULL;
	char awaited[NODE_CONFIRM_AWAITED_BYTES], text[NODE_CONFIRM_AWAITED_BYTES + 32];

	if (node_client_call(client, tools_call_request("status"), &answer, NULL) != 0)
		return; /* what is wrong the next try says better */
	signing = catalog_value_get(answer, "signing");
	node_confirm_awaited(signing, awaited);
	(void)snprintf(text, sizeof text, "confirming the log state%s", awaited); /* it fits */
	tools_progress_update(progress, catalog_value_get_count(signing, "answered"),
			      catalog_value_get_count(signing, "needed"), text,
			      tools_progress_now_ms());
	catalog_value_free(answer);
}

/* What may be on its way here is not: the next try is later. */
static void wait_for_arrival(const struct tools_call *call, const char *awaited, uint64_t left_ms,
			     bool *is_said)
{
	if (!*is_said && !call->json)
		tools_terminal_print(&call->err,
				     "The %s has not reached this node yet. Waiting up to %" PRIu64
				     " seconds.\n",
				     awaited, (left_ms + 999) / 1000);
	*is_said = true;
	uv_sleep(left_ms < POLL_ARRIVAL_MS ? (unsigned)left_ms : POLL_ARRIVAL_MS);
}

static bool is_whole_run(const struct catalog_value *request)
{
	return catalog_value_get(request, "items") != NULL;
}

/* Ask until the node no longer answers "unconfirmed", nor "not-found" of what is awaited, or time
 * is over. */
static int ask(const struct tools_call *call, struct node_client *client,
	       const struct catalog_value *request, const char *awaited, uint64_t timeout_ms,
	       struct catalog_value **ret_answer, struct node_error *error)
{
	uint64_t waited_ms, began_ms = tools_progress_now_ms();
	struct tools_progress progress;
	bool is_said = false;
	int r = tools_call_check_texts(request, error);

	if (r != 0)
		return r;
	tools_progress_init(&progress, &call->err, began_ms);
	for (;;) {
		r = node_client_call(client, catalog_value_clone(request), ret_answer, error);
		waited_ms = tools_progress_now_ms() - began_ms;
		if (r == -EBUSY && is_whole_run(request) && !tools_interrupt_came()) {
			uv_sleep(POLL_ARRIVAL_MS);
			continue;
		}
		if ((r != -EINPROGRESS && (r != -ENOENT || awaited == NULL)) ||
		    !node_client_running(client) || tools_interrupt_came() ||
		    waited_ms >= timeout_ms || node_error_is(error, NODE_CONFIRM_SUPERSEDED))
			break;
		if (r == -ENOENT) {
			tools_progress_clear(&progress);
			wait_for_arrival(call, awaited, timeout_ms - waited_ms, &is_said);
			continue;
		}
		if (!call->json)
			show_answers(client, &progress);
		uv_sleep(POLL_MS);
	}
	tools_progress_clear(&progress);
	return r;
}

static void warn(const struct tools_call *call)
{
	if (call->json)
		return; /* standard error is for one object */
	tools_terminal_text(&call->err, TOOLS_TERMINAL_BAD, "fedcat: ");
	tools_terminal_wrap(&call->err, TOOLS_TERMINAL_PLAIN,
			    "warning: --force-new-log signs without confirming the state of this "
			    "member's log with the other members. If another node has more of the "
			    "log than this node, the log will be forked. This cannot be undone: "
			    "every node that sees both histories marks the member as forked and "
			    "rejects its new entries until the council resolves the fork.",
			    sizeof "fedcat: " - 1);
}

int tools_signing_check_custody(const struct tools_call *call, const char *action)
{
	static const char warning[] =
		"concerns only this member's log, but can also release the logs of the members "
		"whose keys this node keeps; those fork if an unreachable node has more of them";
	char dir[NODE_DATADIR_PATH_BYTES];
	int status = tools_call_dir(call, dir);

	if (status != 0 || node_hosting_custody_count(dir) == 0)
		return status;
	if (tools_call_option(call, "yes") == NULL)
		return tools_call_fail(call, TOOLS_EXIT_REFUSED, "%s %s; add --yes to continue",
				       action, warning);
	if (!call->json)
		tools_terminal_print(&call->err, "fedcat: warning: %s %s\n", action, warning);
	return 0;
}

void tools_signing_warn_rotation(const struct tools_call *call)
{
	if (call->json)
		return; /* the answer has the field "warning" */
	tools_terminal_text(&call->err, TOOLS_TERMINAL_WORSE, "fedcat: ");
	tools_terminal_wrap(&call->err, TOOLS_TERMINAL_PLAIN, "warning: " NODE_REVOKED_WARNING,
			    sizeof "fedcat: " - 1);
}

static bool is_cut_off_pending(struct node_client *client, bool with_suspension)
{
	struct catalog_value *answer = NULL;
	bool is_pending =
		node_client_call(client, tools_call_request("rotation"), &answer, NULL) == 0 &&
		(catalog_value_get_bool(answer, "pending") ||
		 (with_suspension && catalog_value_get_bool(answer, "suspending")));

	catalog_value_free(answer);
	return is_pending;
}

bool tools_signing_is_rotating(struct node_client *client)
{
	return is_cut_off_pending(client, false);
}

/* Motions and votes are part of the rotation, and a rehearsal is followed by the real run. */
static bool needs_warning(const struct tools_call *call, const struct catalog_value *request)
{
	return (node_requests_find(request)->effects & NODE_REQUESTS_AMENDS) == 0 &&
	       (!catalog_value_get_bool(request, "dry") ||
		tools_call_option(call, "dry-run") != NULL);
}

int tools_signing_ask_awaited(const struct tools_call *call, struct node_client *client,
			      struct catalog_value *request, const char *awaited,
			      struct catalog_value **ret_answer)
{
	bool insists = tools_call_option(call, "force-new-log") != NULL;
	bool is_whole = is_whole_run(request);
	unsigned long timeout_s = 0;
	struct node_error error;
	int r, status;

	if (request == NULL)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	status = tools_call_number(call, "timeout", 0, TOOLS_SIGNING_TIMEOUT_S_MAX,
				   awaited != NULL ? TOOLS_SIGNING_ARRIVAL_S
						   : TOOLS_SIGNING_TIMEOUT_S,
				   &timeout_s);
	if (status != 0) {
		catalog_value_free(request);
		return status;
	}
	if (needs_warning(call, request) && is_cut_off_pending(client, true))
		tools_signing_warn_rotation(call);
	r = ask(call, client, request, awaited, insists ? 0 : timeout_s * 1000, ret_answer,
		&error);
	if ((r == -EINPROGRESS || r == -ENODATA) && insists &&
	    !node_error_is(&error, NODE_CONFIRM_SUPERSEDED)) {
		status = tools_signing_check_custody(call, "--force-new-log");
		if (status != 0) {
			catalog_value_free(request);
			return status;
		}
		warn(call);
		catalog_map_bool(&request, "force_new_log", true);
		r = node_client_call(client, request, ret_answer, &error); /* takes it */
		request = NULL;
	}
	catalog_value_free(request);
	return r == 0 || (r == -EBADE && is_whole) ? r : tools_call_fail_code(call, r, &error);
}

int tools_signing_ask(const struct tools_call *call, struct node_client *client,
		      struct catalog_value *request, struct catalog_value **ret_answer)
{
	return tools_signing_ask_awaited(call, client, request, NULL, ret_answer);
}

void tools_signing_show_wait(const struct tools_terminal *terminal,
			     const struct catalog_value *answer)
{
	if (catalog_value_get_count(answer, "wait_s") > 0)
		tools_terminal_print(terminal,
				     "Other nodes will be notified in %" PRIu64
				     " s, because announcements are rate-limited.\n",
				     catalog_value_get_count(answer, "wait_s"));
}
