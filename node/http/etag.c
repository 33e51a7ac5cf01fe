#include "node/http/etag.h"

#include <inttypes.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/store/revision.h"
#include "node/budget.h"
#include "node/http/scope.h"
#include "node/http/send.h"
#include "node/http/state.h"
#include "node/memo.h"

#define HOUR_S 3600

static struct node_memo recent_tags = NODE_MEMO_OF(char[NODE_HTTP_REPLY_ETAG_BYTES], 32768);

/* Hash all inputs of a response.  The instance stands for the settings and the branding,
 * because a reload starts a new server.  The hour covers relative dates. */
static bool hash_state(const struct node_http_context *context, struct catalog_hash *ret_hash)
{
	const struct node_http_state *state = context->state;
	const char *accept = node_http_send_header(context->connection, MHD_HTTP_HEADER_ACCEPT);
	struct catalog_value *request = catalog_map_new(), *live = NULL;
	struct catalog_buffer text = {0};
	char head[CATALOG_HASH_HEX_BYTES];
	size_t conflicts;
	bool is_known;

	catalog_map_text(&request, "op", "volatile");
	catalog_map_optional(&request, "member",
			     context->scope != NULL ? context->scope->member->name
						    : context->request->member);
	(void)catalog_charter_conflicts(context->charter, &conflicts);
	catalog_hash_to_hex(catalog_charter_head(context->charter), head);
	is_known = request != NULL &&
		   node_control_handle(context->session, request, &live, NULL) == 0 &&
		   catalog_buffer_print(
			   &text,
			   "%" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRId64
			   " %s %zu %lld %d %d\n%s\n%s\n%s\n%s",
			   state->instance, catalog_store_revision(context->store),
			   node_control_words_stamp(context->session),
			   catalog_value_get_int(live, "vectors", 0), head, conflicts,
			   (long long)time(NULL) / HOUR_S, catalog_value_get_bool(live, "cut_off"),
			   catalog_value_get_bool(live, "old"),
			   context->scope != NULL ? context->scope->url : context->base,
			   context->accept_language != NULL ? context->accept_language : "",
			   accept != NULL ? accept : "", context->target) == 0;
	if (is_known)
		catalog_hash_of(text.bytes, text.len, ret_hash);
	catalog_value_free(request);
	catalog_value_free(live);
	catalog_buffer_close(&text);
	return is_known;
}

int node_http_etag_answer(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	const struct node_http_route *route = context->request->route;
	struct catalog_hash state;
	int r;

	/* The state is read first, so that a body is never older than its key. */
	if (!route->has_state_tag || !hash_state(context, &state))
		return route->answer(context, reply, ret_error);
	if (node_memo_get(&recent_tags, &state, reply->etag) &&
	    node_http_send_has(context->connection, reply))
		return 0;
	reply->etag[0] = '\0';
	r = route->answer(context, reply, ret_error);
	if (r != 0 || reply->status != 200 || reply->fresh || reply->stream.arg != NULL ||
	    !node_budget_is_complete())
		return r;
	node_http_reply_tag(reply, reply->body.bytes, reply->body.len);
	node_memo_put(&recent_tags, &state, reply->etag);
	return 0;
}
