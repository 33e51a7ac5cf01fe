#include "node/http/api/push.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/stored.h"
#include "node/answer/follow.h"
#include "node/answer/push.h"
#include "node/answer/revoked.h"
#include "node/evidence.h"
#include "node/http/api/api.h"
#include "node/http/writes.h"
#include "node/source/question.h"

static_assert(NODE_HTTP_REQUEST_PARAMETERS_MAX <= NODE_PUSH_RELEASED_MAX,
	      "every parameter may be release");

static struct node_push push_of(const struct node_http_context *context)
{
	const struct node_http_request *request = context->request;
	struct node_push push = {
		.session = context->session,
		.member = context->member,
		.is_owner = context->writer != NULL,
		.prefix = context->writer != NULL ? context->writer->token.prefix : "",
		.absent_terms = node_http_request_parameter(request, "absent_terms")};

	for (size_t i = 0; i < request->parameter_count; i++)
		if (strcmp(request->parameters[i].name, "release") == 0)
			push.released[push.released_count++] = request->parameters[i].value;
	return push;
}

/* Get the id from the path: "rice", or "nbs/rice" if our member is nbs, as in other routes.
 * Returns 0, -ENOENT if this node is a mirror, -EACCES. */
static int read_id(const struct node_http_context *context, const char **ret_id,
		   struct node_error *error)
{
	const char *id = context->request->member, *slash = strchr(id, '/');
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];

	if (context->member == NULL)
		return node_error_set(error, -ENOENT,
				      "this node is a mirror and has no listings of its own; use "
				      "/api/v1/listings/MEMBER/ID");
	*ret_id = id;
	if (slash == NULL || (size_t)(slash - id) >= sizeof name)
		return 0;
	(void)snprintf(name, sizeof name, "%.*s", (int)(slash - id), id); /* it fits */
	if (strcmp(name, context->member) == 0)
		*ret_id = slash + 1;
	else if (catalog_charter_member_named(context->charter, name) != NULL)
		return node_error_set(error, -EACCES,
				      "this node can only write listings of %s, not of %s",
				      context->member, name);
	return 0;
}

/* --- versions ------------------------------------------------------------------------------- */

static void tag(const struct node_http_context *context, const struct catalog_value *show,
		struct node_http_reply *reply)
{
	const struct catalog_member *member =
		catalog_charter_member_named(context->charter, context->member);
	uint64_t index = catalog_value_get_count(catalog_value_get(show, "entry"), "index");

	if (member != NULL)
		(void)snprintf(reply->etag, sizeof reply->etag, "\"%" PRIu64 "\"",
			       node_follow_version(context->charter, member->index, index));
}

static bool is_listed(const struct catalog_value *show)
{
	return strcmp(catalog_value_get_text(show, "state"), "current") == 0;
}

/* Look up id and check the request's If-Match and If-None-Match conditions.  *ret_show is NULL if
 * the id was never published.  Returns 0, -ECANCELED, or as node_control_handle(). */
static int look(const struct node_http_context *context, const char *id,
		struct catalog_value **ret_show, struct node_error *error)
{
	const struct node_http_writer *writer = context->writer;
	const struct node_push push = push_of(context);
	struct node_http_reply now = {.etag = ""};
	struct catalog_value *show = NULL;
	int r = node_push_look(&push, id, &show, error);

	/* It exists, but has no entity tag. */
	if (r == CATALOG_STORED_INVALID_ERROR || r == CATALOG_HOLE_ERROR) {
		show = catalog_map_of("state", catalog_value_new_string("current"));
		(void)snprintf(now.etag, sizeof now.etag, "%s", /* for the messages */
			       r == CATALOG_HOLE_ERROR ? "unavailable" : "invalid");
		r = show != NULL ? 0 : node_error_set(error, -ENOMEM, "out of memory");
	} else if (is_listed(show)) {
		tag(context, show, &now);
	}
	if (r != 0 && r != -ENOENT)
		return r;
	if (writer->match != NULL &&
	    (!is_listed(show) || !node_http_request_matches(writer->match, now.etag)))
		r = node_error_set(error, -ECANCELED,
				   "If-Match failed for \"%s\": %s%s; fetch the listing again "
				   "before you retry",
				   id,
				   is_listed(show) ? "the current version is "
						   : "the listing does not exist",
				   now.etag);
	else if (is_listed(show) && node_http_request_matches(writer->none_match, now.etag))
		r = node_error_set(
			error, -ECANCELED,
			"If-None-Match failed for \"%s\": the listing exists with version %s", id,
			now.etag);
	else
		r = 0;
	if (r == 0)
		*ret_show = show;
	else
		catalog_value_free(show);
	return r;
}

/* --- responses ------------------------------------------------------------------------------ */

static struct catalog_value *checkpoint_of(const struct catalog_value *show)
{
	const struct catalog_value *from = catalog_value_get(show, "checkpoint");
	struct catalog_value *fields;

	if (from == NULL || catalog_value_type(from) != CATALOG_VALUE_MAP)
		return catalog_value_new_null();
	fields = catalog_map_new();
	catalog_map_count(&fields, "size", catalog_value_get_count(from, "size"));
	catalog_map_text(&fields, "root", catalog_value_get_text(from, "root"));
	return fields;
}

/* Respond with the outcome and its evidence.  show is the listing's current state. */
static int answer(const struct node_http_context *context, const char *id, const char *outcome,
		  const struct catalog_value *done, const struct catalog_value *show,
		  struct node_http_reply *reply, struct node_error *error)
{
	struct catalog_value *rotation = NULL;
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, "member", context->member);
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "outcome", outcome);
	node_push_add_findings(done, &fields);
	if (node_http_api_ask_op(context->session, "rotation", &rotation, error) == 0 &&
	    (catalog_value_get_bool(rotation, "pending") ||
	     catalog_value_get_bool(rotation, "suspending")))
		catalog_map_text(&fields, "warning", NODE_REVOKED_WARNING);
	else
		catalog_map_null(&fields, "warning");
	catalog_value_free(rotation);
	catalog_map_count(&fields, "entry",
			  catalog_value_get_count(catalog_value_get(show, "entry"), "index"));
	catalog_map_count(&fields, "number",
			  catalog_value_get_count(catalog_value_get(show, "entry"), "number"));
	catalog_map_value(&fields, "checkpoint", checkpoint_of(show));
	node_evidence_fields(&fields, context->prefix, context->member, id);
	if (node_http_reply_json(reply, fields) != 0)
		return node_error_set(error, -ENOMEM, "out of memory");
	if (is_listed(show))
		tag(context, show, reply);
	if (strcmp(outcome, "new") == 0)
		reply->status = 201;
	node_log_line(context->log, NODE_LOG_INFO, "http: token %s: %s: %s",
		      context->writer->token.name, id, outcome);
	return 0;
}

/* Respond with 422 for an invalid listing.  Takes ownership of rejected. */
static int answer_rejected(struct catalog_value *rejected, struct node_http_reply *reply,
			   struct node_error *error)
{
	char detail[NODE_ERROR_BYTES];

	(void)snprintf(
		detail, sizeof detail, "invalid listing at %s: found %.150s, expected %.200s",
		catalog_value_get_text(rejected, "path"), catalog_value_get_text(rejected, "found"),
		catalog_value_get_text(rejected, "expected"));
	return node_http_reply_problem(reply, 422, detail, rejected) == 0
		       ? 0
		       : node_error_set(error, -ENOMEM, "out of memory");
}

int node_http_push_get(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error)
{
	const struct node_push push = push_of(context);
	struct catalog_value *show = NULL;
	const char *id = "";
	int r = read_id(context, &id, ret_error);

	if (r == 0)
		r = node_push_look(&push, id, &show, ret_error);
	if (r != 0)
		return r;
	if (is_listed(show) &&
	    node_http_reply_json(reply, catalog_value_take(show, "listing")) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	else if (is_listed(show))
		tag(context, show, reply);
	else
		r = node_error_set(ret_error, -ENODATA,
				   "%s withdrew this listing; see /api/v1/listings/%s/ID for the "
				   "time and reason",
				   context->member, context->member);
	catalog_value_free(show);
	return r;
}

/* --- writing -------------------------------------------------------------------------------- */

/* Parse the listing in the request body.  Returns 0, -EINVAL, -ENOMEM. */
static int read_listing(const struct node_http_context *context, struct catalog_value **ret_listing,
			struct node_error *error)
{
	struct catalog_json_error why = {.text = ""};
	int r = catalog_json_read(context->request->json, ret_listing, &why);

	if (r == -ENOMEM)
		return node_error_set(error, r, "out of memory");
	if (r != 0)
		return node_error_set(
			error, -EINVAL,
			"invalid JSON in the request body at line %zu, column %zu: %s", why.line,
			why.column, r == -E2BIG ? "nested too deeply" : why.text);
	return 0;
}

/* Check that the token permits this id.  Returns 0, -EACCES. */
static int check_scope(const struct node_http_context *context, const char *id,
		       struct node_error *error)
{
	const char *prefix;

	assert(context->writer != NULL);
	prefix = context->writer->token.prefix;
	if (strncmp(id, prefix, strlen(prefix)) == 0)
		return 0;
	return node_error_set(error, -EACCES, "the token only permits ids that begin with \"%s\"",
			      prefix);
}

/* Set push->links from the parameter answer. */
static int read_answer(const struct node_http_context *context, struct node_push *push,
		       struct node_error *error)
{
	const char *text = node_http_request_parameter(context->request, "answer");
	struct node_question_answer answer;

	if (text == NULL)
		return 0;
	if (node_question_read_answer(text, &answer, NULL) != 0 ||
	    answer.kind != NODE_QUESTION_LINKS)
		return node_error_set(error, -EINVAL, "answer must be links=yes or links=no");
	push->links = strcmp(answer.answer, "yes") == 0 ? "yes" : "no";
	return 0;
}

/* Publish a listing and respond with its new state. */
static int put(const struct node_http_context *context, const char *id,
	       const struct catalog_value *listing, struct node_http_reply *reply,
	       struct node_error *error)
{
	struct node_push push = push_of(context);
	struct catalog_value *done = NULL, *show = NULL;
	int r = read_answer(context, &push, error);

	if (r == 0)
		r = node_push_put(&push, id, listing, &done, error);
	if (r == 0 && catalog_value_get(done, "rejected") != NULL) {
		r = answer_rejected(catalog_value_take(done, "rejected"), reply, error);
		catalog_value_free(done);
		return r;
	}
	if (r == 0) {
		id = catalog_value_get_text(done, "id");
		r = node_push_look(&push, id, &show, error);
	}
	if (r == 0)
		r = answer(context, id, catalog_value_get_text(done, "outcome"), done, show, reply,
			   error);
	catalog_value_free(show);
	catalog_value_free(done);
	return r;
}

int node_http_push_put(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error)
{
	struct catalog_value *listing = NULL, *before = NULL;
	const char *id = "";
	int r = read_id(context, &id, ret_error);

	if (r == 0)
		r = check_scope(context, id, ret_error);
	if (r == 0)
		r = read_listing(context, &listing, ret_error);
	if (r == 0)
		r = look(context, id, &before, ret_error);
	if (r == 0)
		r = put(context, id, listing, reply, ret_error);
	catalog_value_free(before);
	catalog_value_free(listing);
	return r;
}

int node_http_push_withdraw(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error)
{
	const struct node_push push = push_of(context);
	struct catalog_value *show = NULL;
	const char *id = "", *outcome = "unchanged";
	int r = read_id(context, &id, ret_error);

	if (r == 0)
		r = check_scope(context, id, ret_error);
	if (r == 0)
		r = look(context, id, &show, ret_error);
	if (r == 0 && show == NULL)
		r = node_error_set(ret_error, -ENOENT,
				   "%s has never published a listing with id \"%s\"",
				   context->member, id);
	if (r == 0 && is_listed(show)) { /* repeating the request changes nothing */
		outcome = "withdrawn";
		catalog_value_free(show);
		show = NULL;
		r = node_push_withdraw(&push, id,
				       node_http_request_parameter(context->request, "reason"),
				       ret_error);
		if (r == 0)
			r = node_push_look(&push, id, &show, ret_error);
	}
	if (r == 0)
		r = answer(context, id, outcome, NULL, show, reply, ret_error);
	catalog_value_free(show);
	return r;
}
