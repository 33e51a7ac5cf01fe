#include "node/http/api/bundles.h"

#include <errno.h>
#include <stdio.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/chunk/submission.h"
#include "node/answer/confirm.h"
#include "node/answer/display.h"
#include "node/hosting/batch.h"
#include "node/http/writes.h"
#include "node/peer/peers.h"

static_assert(NODE_HTTP_WRITES_SCREEN_BYTES >= CATALOG_SUBMISSION_HEAD_BYTES,
	      "the screen sees the whole checkpoint");

void node_http_bundles_log_failure(const struct node_http_context *context,
				   const struct node_http_client *client, const char *member,
				   const char *reason)
{
	struct node_security_fields details = {0};

	node_security_text(&details, "proxy", client->proxy);
	node_security_text(&details, "member", member);
	node_security_failure(context->log, "member-key", client->address, reason, &details);
}

static struct node_hosting_batch batch_of(const struct node_http_context *context)
{
	/* A screen has no session, and leaves the confirmation to the writer. */
	const struct node_control_options *options =
		context->session != NULL ? node_control_options(context->session) : NULL;

	return (struct node_hosting_batch){.store = context->store,
					   .charter = context->charter,
					   .host = context->member,
					   .is_leaf = context->writer->is_leaf,
					   .is_confirmed = node_confirm_has_log,
					   .is_lost = node_confirm_is_lost,
					   .confirm_arg = options,
					   .authorization = context->writer->authorization,
					   .anonymous_dir = options != NULL ? options->dir : NULL,
					   .now_s = (int64_t)time(NULL),
					   .bundle = context->request->json};
}

/* Log the answer to a batch, and make it the reply.  The answer is taken. */
static int send_answer(const struct node_http_context *context, struct catalog_value *answer,
		       struct node_http_reply *reply, struct node_error *error)
{
	unsigned status = (unsigned)catalog_value_get_count(answer, "status");
	const char *member = catalog_value_get_text(answer, "member");
	const struct node_http_client *client = context->writer->client;
	struct node_security_fields actor = {0}, event;
	int r;

	node_security_text(&actor, "client", client->address);
	node_security_text(&actor, "proxy", client->proxy);
	if (node_hosting_batch_event(answer, &actor, &event))
		node_security_write(context->log, &event);
	else if (status == 403)
		node_http_bundles_log_failure(context, client, member,
					      catalog_value_get_text(answer, "code"));
	else if (catalog_value_get(answer, "reason") != NULL)
		node_http_bundles_log_failure(context, client, member, "signature");
	if (status == 0) {
		r = node_http_reply_json(reply, answer);
	} else {
		char detail[NODE_ERROR_BYTES]; /* the reply replaces that field of the answer */

		(void)snprintf(detail, sizeof detail, "%s",
			       catalog_value_get_text(answer, "detail"));
		reply->retry_after_s = (unsigned)catalog_value_get_count(answer, "retry_after_s");
		r = node_http_reply_problem(reply, status, detail, answer);
	}
	return r == 0 ? 0 : node_error_set(error, r, "out of memory");
}

int node_http_bundles_screen(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error)
{
	struct node_hosting_batch batch = batch_of(context);
	struct catalog_value *answer;
	int r = node_hosting_batch_screen(&batch, &answer, ret_error);

	return r != 0 || answer == NULL ? r : send_answer(context, answer, reply, ret_error);
}

/* The signer may never have seen the revoked erasures, so it could not repeat them.  The batch is
 * stored already, so a failure here only postpones this to the next one. */
static void add_erased_reasons(const struct node_http_context *context, uint32_t log,
			       struct catalog_value **answer)
{
	constexpr size_t IDS_MAX = 50; /* a signer reads at most 64 KiB of the response */
	struct catalog_value *ids;
	struct catalog_txn *txn;

	if (catalog_store_begin(context->store, &txn) != 0)
		return;
	if (node_display_erased_reasons(txn, log, IDS_MAX, &ids) == 0 &&
	    catalog_value_count(ids) > 0)
		catalog_map_value(answer, "erased_reasons", ids);
	else
		catalog_value_free(ids);
	catalog_store_end(txn);
}

int node_http_bundles_post(struct node_http_context *context, struct node_http_reply *reply,
			   struct node_error *ret_error)
{
	struct node_hosting_batch batch = batch_of(context);
	struct catalog_value *answer;
	int r = node_hosting_batch_submit(&batch, &answer, ret_error);
	const struct catalog_member *member;

	if (r != 0)
		return r;
	member = catalog_charter_member_named(context->charter,
					      catalog_value_get_text(answer, "member"));
	if (member != NULL && catalog_value_get(answer, "code") == NULL) {
		add_erased_reasons(context, member->index, &answer);
		catalog_map_count(&answer, "wait_s",
				  node_peers_wait_s(node_control_options(context->session)->peers,
						    member->index));
	}
	return send_answer(context, answer, reply, ret_error);
}
