#include "node/http/api/bundles.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/chunk/bundle.h"
#include "catalog/ledger/chunk/submission.h"
#include "catalog/ledger/proof/note.h"
#include "node/answer/answer.h"
#include "node/answer/confirm.h"
#include "node/hosting/authorization.h"
#include "node/hosting/batch.h"
#include "node/http/writes.h"
#include "node/peer/peers.h"

_Static_assert(NODE_HTTP_WRITES_SCREEN_BYTES >= CATALOG_SUBMISSION_HEAD_BYTES,
	       "the screen sees the whole checkpoint");

static void log_failure(const struct node_http_context *context,
			const struct node_http_client *client, const char *member,
			const char *reason)
{
	struct node_security_fields details = {0};

	node_security_text(&details, "proxy", client->proxy);
	node_security_text(&details, "member", member);
	node_security_failure(context->log, "member-key", client->address, reason, &details);
}

/* --- POST ------------------------------------------------------------------------------------- */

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
		log_failure(context, client, member, catalog_value_get_text(answer, "code"));
	else if (catalog_value_get(answer, "reason") != NULL)
		log_failure(context, client, member, "signature");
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
	if (member != NULL && catalog_value_get(answer, "code") == NULL)
		catalog_map_count(&answer, "wait_s",
				  node_peers_wait_s(node_control_options(context->session)->peers,
						    member->index));
	return send_answer(context, answer, reply, ret_error);
}

/* --- GET -------------------------------------------------------------------------------------- */

struct download {
	struct catalog_store *store;
	struct catalog_bundle_writer *writer;
	uint32_t log;
	uint64_t next, size; /* the entries that remain; size is the checkpoint's */
	bool is_complete;
	struct catalog_buffer pending;
	size_t sent; /* bytes of pending */
};

static void end_download(void *arg)
{
	struct download *download = arg;

	catalog_bundle_writer_free(download->writer);
	catalog_buffer_close(&download->pending);
	free(download);
}

/* Each chunk has its own snapshot, so that none is held while the client is slow.  If the log is
 * rolled back meanwhile, the response is cut off or its proofs fail. */
static int write_next_record(struct download *download)
{
	struct catalog_buffer wire = {0};
	struct catalog_txn *txn;
	uint64_t from;
	int r;

	download->pending.len = download->sent = 0;
	download->is_complete = download->next >= download->size;
	if (download->is_complete)
		return catalog_bundle_write_end(download->writer, &download->pending);
	r = catalog_store_begin(download->store, &txn);
	if (r != 0)
		return r;
	r = catalog_bundle_chunk_of(txn, download->log, download->next, download->size, &wire,
				    &from, &download->next);
	catalog_store_end(txn);
	if (r == 0)
		r = catalog_bundle_write_chunk(download->writer, catalog_buffer_span(&wire),
					       &download->pending);
	catalog_buffer_close(&wire);
	return r;
}

static ssize_t read_download(void *arg, char *ret_bytes, size_t len_max)
{
	struct download *download = arg;
	size_t len;

	if (download->sent == download->pending.len && !download->is_complete) {
		int r = write_next_record(download);

		if (r != 0)
			return r;
	}
	len = download->pending.len - download->sent;
	if (len > len_max)
		len = len_max;
	memcpy(ret_bytes, download->pending.bytes + download->sent, len);
	download->sent += len;
	return (ssize_t)len;
}

/* Write the first line and the checkpoint.  Returns -EAGAIN if the log is partial. */
static int begin_download(struct download *download, const struct catalog_charter *charter)
{
	struct catalog_log_status status;
	struct catalog_buffer note = {0};
	struct catalog_txn *txn;
	int r = catalog_bundle_writer_new(catalog_charter_federation(charter), &download->pending,
					  &download->writer);

	if (r == 0)
		r = catalog_store_begin(download->store, &txn);
	if (r != 0)
		return r;
	r = catalog_log_status(txn, download->log, &status);
	if (r == 0 && status.health == CATALOG_LOG_GOOD && status.size < status.target_size)
		r = -EAGAIN;
	if (r == 0)
		r = catalog_bundle_head_of(txn, download->log, &download->size, &note);
	catalog_store_end(txn);
	if (r == 0)
		r = catalog_bundle_write_head(download->writer, download->log,
					      catalog_buffer_span(&note), &download->pending);
	catalog_buffer_close(&note);
	return r == -ENOENT ? 0 : r; /* the log is empty */
}

/* Make the reply a problem with a code and this node's time. */
static int refuse(struct node_http_reply *reply, unsigned status, const char *code,
		  const char *detail)
{
	struct catalog_value *fields = catalog_map_of("code", catalog_value_new_string(code));

	catalog_map_count(&fields, "time", (uint64_t)time(NULL));
	reply->challenge = NODE_HOSTING_AUTHORIZATION_SCHEME " realm=\"fedcat\"";
	return fields != NULL ? node_http_reply_problem(reply, status, detail, fields) : -ENOMEM;
}

/* why is the result of node_hosting_authorization_verify(). */
static int refuse_client(const struct node_http_context *context, int why,
			 struct node_http_reply *reply)
{
	if (why == -ESTALE)
		return refuse(reply, 401, "clock",
			      "the signed time is more than 10 minutes from this node's clock; "
			      "check your clock and sign the request again");
	log_failure(context, context->sender, context->request->member,
		    why == -EBADMSG ? "missing" : "signature");
	return refuse(reply, 401, "unauthorized",
		      "the request is not signed with the member's current key; anyone can read "
		      "the log below /log/");
}

static int stream_log(const struct node_http_context *context, uint32_t log, uint64_t from,
		      struct node_http_reply *reply, struct node_error *error)
{
	struct download *download = malloc(sizeof *download);
	int r;

	if (download == NULL)
		return node_error_set(error, -ENOMEM, "out of memory");
	*download = (struct download){.store = context->store, .log = log, .next = from};
	r = begin_download(download, context->charter);
	if (r == 0) {
		reply->stream = (struct node_http_reply_stream){.read = read_download,
								.end = end_download,
								.arg = download,
								.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
		return 0;
	}
	end_download(download);
	if (r == -EAGAIN)
		return refuse(reply, 409, "behind",
			      "this node has not received the whole log; try again later, or ask "
			      "another node");
	return node_answer_failed(error, r, "cannot send the log");
}

int node_http_bundles_get(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	const char *name = context->request->member;
	const char *text = node_http_request_parameter(context->request, "from");
	const struct catalog_member *member = catalog_charter_member_named(context->charter, name);
	uint64_t from = 0;
	int r;

	if (member == NULL)
		return node_error_set(ret_error, -ENOENT,
				      "no such member; check the name, or wait until the council "
				      "has admitted it");
	if (text != NULL &&
	    catalog_note_decimal((struct catalog_span){(const uint8_t *)text, strlen(text)},
				 &from) != 0)
		return node_error_set(ret_error, -EINVAL, "from: expected the index of an entry");
	reply->fresh = reply->is_private = true;
	r = node_hosting_authorization_verify(
		node_http_send_header(context->connection, MHD_HTTP_HEADER_AUTHORIZATION),
		catalog_charter_federation(context->charter), member->name, &member->key,
		(int64_t)time(NULL));
	return r == 0 ? stream_log(context, member->index, from, reply, ret_error)
		      : refuse_client(context, r, reply);
}
