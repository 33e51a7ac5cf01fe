#include "node/http/api/api.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/ledger/log/fork.h"
#include "catalog/base/json.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/base/value_get.h"
#include "node/answer/search.h"
#include "node/answer/show.h"
#include "node/answer/version.h"
#include "node/evidence.h"
#include "node/http/api/search.h"
#include "node/http/api/openapi.h"

#define NUMBER_DIGITS_MAX 18
#define EXPORT_LISTINGS   100 /* of one snapshot */
#define NEWEST            2   /* listings that the home page starts with */

/* --- asking ----------------------------------------------------------------------------- */

static struct catalog_value *new_request(const char *op)
{
	return catalog_map_of("op", catalog_value_new_string(op));
}

/* Put text under key, unless it is NULL.  Returns 0, -ENOMEM. */
static int put_text(struct catalog_value *request, const char *key, const char *text)
{
	return text == NULL ? 0 : catalog_value_set(request, key, catalog_value_new_string(text));
}

static int ask(struct node_session *session, struct catalog_value *request,
	       struct catalog_value **ret_answer, struct node_error *ret_error)
{
	int r;

	if (request == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	assert(node_control_kind(request) == NODE_CONTROL_READ);
	r = node_control_handle(session, request, ret_answer, ret_error);
	catalog_value_free(request);
	return r == -ENOENT && ret_error != NULL && node_error_is(ret_error, NODE_VERSION_GONE)
		       ? -ENODATA
		       : r;
}

int node_http_api_ask_op(struct node_session *session, const char *op,
			 struct catalog_value **ret_answer, struct node_error *ret_error)
{
	return ask(session, new_request(op), ret_answer, ret_error);
}

/* Tell of each of a list where its proof is, as a reference to this server. */
static int link_each(const struct catalog_value *list, struct node_error *ret_error)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		/* The list is ours to change. */
		struct catalog_value *item =
			(struct catalog_value *)(uintptr_t)catalog_value_at(list, i, NULL);
		const char *member = catalog_value_text(catalog_value_get(item, "member"));
		const char *id = catalog_value_text(catalog_value_get(item, "id"));

		assert(member != NULL);
		assert(id != NULL);
		if (node_evidence_set(item, "", member, id) != 0)
			return node_error_set(ret_error, -ENOMEM, "out of memory");
	}
	return 0;
}

/* Ask, and link what is listed under key, also among the results in other languages. */
static int ask_list(struct node_session *session, struct catalog_value *request, const char *key,
		    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = ask(session, request, &answer, ret_error);

	if (r == 0)
		r = link_each(catalog_value_get(answer, key), ret_error);
	if (r == 0)
		r = link_each(catalog_value_get(catalog_value_get(answer, "others"), key), ret_error);
	if (r == 0)
		*ret_answer = answer;
	else
		catalog_value_free(answer);
	return r;
}

/* The language that a request names, or else the reader's; NULL: none. */
static const char *lang_of(const struct node_http_request *from, const char *lang)
{
	const char *named = node_http_request_parameter(from, "lang");

	return named != NULL ? named : lang[0] != '\0' ? lang : NULL;
}

/* The page shows what a search can be narrowed down by, and few listings when there is none. */
static int shape_page(const struct node_http_search *search, bool is_site,
		      struct catalog_value *request, struct node_error *error)
{
	const char *facets = is_site ? NODE_HTTP_API_SITE_FACETS : NODE_HTTP_API_MAIN_FACETS;
	bool is_home = !is_site && !node_http_search_asks(search) &&
		       node_http_search_get(search, "sort") == NULL;
	int r = node_http_search_get(search, "facets") == NULL
			? put_text(request, "facets", is_home ? "industry" : facets)
			: 0;

	if (r == 0 && is_site && node_http_search_get(search, "q") == NULL &&
	    node_http_search_get(search, "sort") == NULL)
		r = put_text(request, "sort", "modified");
	if (r == 0) /* the page labels only the few values that it shows */
		r = catalog_value_set(request, "skip_labels", catalog_value_new_bool(true));
	if (r == 0)
		r = catalog_value_set(request,
				      is_home && node_http_search_get(search, "facets") == NULL
					      ? "skip_details"
					      : "for_page",
				      catalog_value_new_bool(true));
	if (r == 0 && node_http_search_get(search, "q") != NULL &&
	    node_http_search_get(search, "semantic") == NULL)
		r = put_text(request, "semantic", "yes");
	catalog_value_free(catalog_value_take(request, "partial"));
	if (r == 0)
		r = put_text(request, "partial", node_http_search_set(search));
	if (r == 0 && node_http_search_asks(search))
		r = put_text(request, "copies", "yes");
	if (r == 0 && is_home && node_http_search_get(search, "facets") == NULL &&
	    node_http_search_get(search, "limit") == NULL)
		r = catalog_value_set(request, "limit", catalog_value_new_int(NEWEST));
	return r == 0 ? 0 : node_error_set(error, r, "out of memory");
}

/* Ask for a page.  If the index cannot shorten a long query, its beginning is asked for,
 * which is `shortened` in the answer. */
static int ask_page(struct node_session *session, struct catalog_value *request,
		    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *shorter = catalog_value_clone(request);
	int r = ask_list(session, request, "hits", ret_answer, ret_error);
	bool is_whole = r != -E2BIG;

	while (r == -E2BIG && shorter != NULL && node_http_search_shorten(shorter))
		r = ask_list(session, catalog_value_clone(shorter), "hits", ret_answer, ret_error);
	if (r == 0 && !is_whole && catalog_value_get(*ret_answer, "shortened") == NULL)
		r = put_text(*ret_answer, "shortened", catalog_value_get_text(shorter, "text"));
	catalog_value_free(shorter);
	return r;
}

int node_http_api_ask_search(struct node_session *session, const struct node_http_request *from,
			     enum node_http_api_question question, const char *lang,
			     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *op = question == NODE_HTTP_API_CHANGES ? "changes" : "search";
	struct catalog_value *request = new_request(op);
	struct node_http_search search;
	int r;

	if (request == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = node_http_search_read(from, &search, ret_error);
	if (r == 0)
		r = node_http_search_fill(&search, op, request, ret_error);
	if (r == 0 && put_text(request, "lang", lang_of(from, lang)) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r == 0 && question == NODE_HTTP_API_SEARCH &&
	    put_text(request, "copies", node_http_request_parameter(from, "copies")) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r == 0 && (question == NODE_HTTP_API_SEARCH || question == NODE_HTTP_API_PAGE) &&
	    put_text(request, "semantic", node_http_search_get(&search, "semantic")) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r == 0 && question == NODE_HTTP_API_EACH &&
	    node_http_search_get(&search, "like") == NULL && put_text(request, "like", "all") != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r == 0 && question == NODE_HTTP_API_EACH &&
	    catalog_value_set(request, "skip_tail", catalog_value_new_bool(true)) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	/* Who goes from page to page may ask for more than a page has. */
	if (r == 0 && question == NODE_HTTP_API_EACH &&
	    catalog_value_get_int(request, "limit", INT64_MAX) > NODE_SEARCH_HITS_MAX &&
	    catalog_value_set(request, "limit", catalog_value_new_int(NODE_SEARCH_HITS_MAX)) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	if (r == 0 && question == NODE_HTTP_API_PAGE)
		r = shape_page(&search, node_control_options(session)->scope != NULL, request,
			       ret_error);
	if (r == 0 && question == NODE_HTTP_API_PAGE)
		return ask_page(session, request, ret_answer, ret_error);
	if (r == 0)
		return ask_list(session, request,
				question == NODE_HTTP_API_CHANGES ? "items" : "hits", ret_answer,
				ret_error);
	catalog_value_free(request);
	return r;
}

int node_http_api_ask_suggest(struct node_session *session, const struct node_http_request *from,
			      struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *text = node_http_request_parameter(from, "q");
	struct catalog_value *request = new_request("suggest");

	if (request != NULL && put_text(request, "text", text != NULL ? text : "") == 0)
		return ask(session, request, ret_answer, ret_error);
	catalog_value_free(request);
	return node_error_set(ret_error, -ENOMEM, "out of memory");
}

/* Send a request about the listing in the path, and the entry in a parameter.  Takes request. */
static int ask_listing(struct node_session *session, const struct node_http_request *from,
		       const char *parameter, struct catalog_value *request,
		       struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *text = node_http_request_parameter(from, parameter);
	struct catalog_entry_pin pin = {0};
	int r = text != NULL ? node_version_parse(parameter, text, strlen(text), &pin, ret_error)
			     : 0;

	if (r != 0) {
		catalog_value_free(request);
		return r;
	}
	catalog_map_optional(&request, "member", from->member);
	catalog_map_optional(&request, "id", from->id);
	node_version_request(&request, &pin);
	return ask(session, request, ret_answer, ret_error);
}

static int ask_show(struct node_session *session, const struct node_http_request *from,
		    const char *lang, bool is_unlinked, struct catalog_value **ret_answer,
		    struct node_error *ret_error)
{
	struct catalog_value *request = new_request("show"), *answer = NULL;
	int r;

	catalog_map_optional(&request, "lang", lang_of(from, lang));
	catalog_map_bool(&request, "unlinked", is_unlinked);
	r = ask_listing(session, from, "entry", request, &answer, ret_error);
	if (r != 0)
		return r;
	node_evidence_fields(&answer, "", from->member, from->id);
	if (catalog_value_get(answer, "current") != NULL)
		node_evidence_pin(&answer, node_show_pin(answer));
	return catalog_map_close(&answer, ret_answer) == 0
		       ? 0
		       : node_error_set(ret_error, -ENOMEM, "out of memory");
}

int node_http_api_ask_show(struct node_session *session, const struct node_http_request *from,
			   const char *lang, struct catalog_value **ret_answer,
			   struct node_error *ret_error)
{
	return ask_show(session, from, lang, true, ret_answer, ret_error);
}

int node_http_api_ask_history(struct node_session *session, const struct node_http_request *from,
			      const char *parameter, const char *lang,
			      struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = new_request("history");

	catalog_map_optional(&request, "lang", lang_of(from, lang));
	return ask_listing(session, from, parameter, request, ret_answer, ret_error);
}

enum claim { PRESENCE, ABSENCE };

static int ask_claim(struct node_session *session, const struct node_http_request *from,
		     enum claim claim, struct catalog_value **ret_answer,
		     struct node_error *ret_error)
{
	struct catalog_value *request = new_request("prove");

	catalog_map_bool(&request, "absent", claim == ABSENCE);
	return ask_listing(session, from, "entry", request, ret_answer, ret_error);
}

/* The receipt of a listing or, of one that never was, of its absence. */
static int ask_prove(struct node_session *session, const struct node_http_request *from,
		     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *absent = node_http_request_parameter(from, "absent");
	int r;

	if (absent != NULL && strcmp(absent, "1") != 0)
		return node_error_set(
			ret_error, -EINVAL,
			"absent: the only valid value is 1, which requests a proof of absence");
	if (absent != NULL)
		return ask_claim(session, from, ABSENCE, ret_answer, ret_error);
	r = ask_claim(session, from, PRESENCE, ret_answer, ret_error);
	return r == -ENOENT && node_http_request_parameter(from, "entry") == NULL
		       ? ask_claim(session, from, ABSENCE, ret_answer, ret_error)
		       : r;
}

static int ask_fork(struct node_session *session, const struct node_http_request *from,
		    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = new_request("fork");

	if (request != NULL && put_text(request, "member", from->member) == 0)
		return ask(session, request, ret_answer, ret_error);
	catalog_value_free(request);
	return node_error_set(ret_error, -ENOMEM, "out of memory");
}

static int ask_conflict(struct node_session *session, const struct node_http_request *from,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = new_request("charter-conflict");
	size_t len = strlen(from->member);

	if (len == 0 || len > NUMBER_DIGITS_MAX || strspn(from->member, "0123456789") != len) {
		catalog_value_free(request);
		return node_error_set(ret_error, -ENOENT,
				      "\"%.40s\" is not a valid amendment number", from->member);
	}
	if (request != NULL &&
	    catalog_value_set(request, "number",
			      catalog_value_new_int(strtoll(from->member, NULL, 10))) == 0)
		return ask(session, request, ret_answer, ret_error);
	catalog_value_free(request);
	return node_error_set(ret_error, -ENOMEM, "out of memory");
}

/* --- answering -------------------------------------------------------------------------- */

int node_http_api_withdrawal(const struct catalog_value *show, struct catalog_buffer *sentence)
{
	const struct catalog_value *member = catalog_value_get(show, "member");
	const char *title = catalog_value_text(catalog_value_get(member, "title"));
	const char *reason = catalog_value_text(catalog_value_get(show, "reason"));
	const char *time =
		catalog_value_text(catalog_value_get(catalog_value_get(show, "entry"), "time"));

	return catalog_buffer_print(
		sentence, "%s withdrew this listing%s%s%s%s.", title != NULL ? title : "The member",
		time != NULL ? " at " : "", time != NULL ? time : "",
		reason != NULL ? ": " : " without giving a reason", reason != NULL ? reason : "");
}

/* A withdrawn listing: who, when, why.  Takes show. */
static int answer_gone(struct catalog_value *show, struct node_http_reply *reply)
{
	static const char *const kept[] = {"member",     "id",      "reason", "entry",
					   "checkpoint", "receipt", "log"};
	struct catalog_value *extra = catalog_value_new_map();
	struct catalog_buffer sentence = {0};
	int r = extra != NULL ? 0 : -ENOMEM;

	if (r == 0)
		r = node_http_api_withdrawal(show, &sentence);
	for (size_t i = 0; i < sizeof kept / sizeof kept[0] && r == 0; i++) {
		struct catalog_value *value = catalog_value_take(show, kept[i]);

		if (value != NULL)
			r = catalog_value_set(extra, kept[i], value);
	}
	if (r == 0)
		r = catalog_buffer_append(&sentence, "", 1);
	if (r == 0) {
		r = node_http_reply_problem(reply, 410, (const char *)sentence.bytes, extra);
		extra = NULL; /* taken */
	}
	catalog_value_free(extra);
	catalog_value_free(show);
	catalog_buffer_close(&sentence);
	return r;
}

/* Takes proved. */
static int answer_receipt(struct catalog_value *proved, struct node_http_reply *reply)
{
	const char *text = catalog_value_text(catalog_value_get(proved, "receipt"));
	int r;

	assert(text != NULL);
	r = catalog_buffer_append(&reply->body, text, strlen(text));
	if (r == 0) {
		reply->type = "text/plain; charset=utf-8";
		node_http_reply_name(reply, catalog_value_text(catalog_value_get(proved, "member")),
				     catalog_value_text(catalog_value_get(proved, "id")),
				     "tlog-proof");
	}
	catalog_value_free(proved);
	return r;
}

/* The proof of a fork, as a file.  Takes fork. */
static int answer_fork(struct catalog_value *fork, struct node_http_reply *reply)
{
	const char *text = catalog_value_text(catalog_value_get(fork, "proof"));
	uint8_t proof[CATALOG_FORK_BYTES_MAX];
	size_t len = 0;
	int r;

	assert(text != NULL);
	r = catalog_note_base64((struct catalog_span){(const uint8_t *)text, strlen(text)}, proof,
				sizeof proof, &len);
	if (r == 0)
		r = catalog_buffer_append(&reply->body, proof, len);
	if (r == 0) {
		reply->type = "application/octet-stream";
		node_http_reply_name(reply, catalog_value_text(catalog_value_get(fork, "member")),
				     "proof", "fork");
	}
	catalog_value_free(fork);
	return r;
}

/* The proof that the council signed two amendments, as a file.  Takes conflict. */
static int answer_conflict(struct catalog_value *conflict, struct node_http_reply *reply)
{
	const struct catalog_value *text = catalog_value_get(conflict, "proof");
	size_t len = catalog_value_text_len(text), before = reply->body.len;
	char number[24];
	int r = catalog_buffer_reserve(&reply->body, len + 1);

	if (r == 0)
		r = catalog_note_base64(
			(struct catalog_span){(const uint8_t *)catalog_value_text(text), len},
			reply->body.bytes + before, len + 1, &len);
	if (r == 0) {
		reply->body.len += len;
		reply->type = "application/octet-stream";
		(void)snprintf(number, sizeof number, "%" PRId64,
			       catalog_value_int(catalog_value_get(conflict, "number")));
		node_http_reply_name(reply, "amendment", number, "conflict");
	}
	catalog_value_free(conflict);
	return r;
}

/* Answer with what op without parameters answers. */
static int answer_op(struct node_http_context *context, const char *op,
		     struct node_http_reply *reply, struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = node_http_api_ask_op(context->session, op, &answer, ret_error);

	return r == 0 ? node_http_reply_json(reply, answer) : r;
}

int node_http_api_status(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	reply->fresh = true;
	return answer_op(context, "status", reply, ret_error);
}

int node_http_api_members(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	return answer_op(context, "members", reply, ret_error);
}

int node_http_api_nodes(struct node_http_context *context, struct node_http_reply *reply,
			struct node_error *ret_error)
{
	return answer_op(context, "nodes", reply, ret_error);
}

int node_http_api_search(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = node_http_api_ask_search(context->session, context->request, NODE_HTTP_API_SEARCH,
					 context->lang, &answer, ret_error);

	return r == 0 ? node_http_reply_json(reply, answer) : r;
}

int node_http_api_suggest(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = node_http_api_ask_suggest(context->session, context->request, &answer, ret_error);

	return r == 0 ? node_http_reply_json(reply, answer) : r;
}

int node_http_api_listing(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = ask_show(context->session, context->request, context->lang, false, &answer,
			 ret_error);

	if (r != 0)
		return r;
	return strcmp(catalog_value_get_text(answer, "state"), "withdrawn") == 0
		       ? answer_gone(answer, reply)
		       : node_http_reply_json(reply, answer);
}

int node_http_api_history(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = node_http_api_ask_history(context->session, context->request, "entry", "", &answer,
					  ret_error);

	return r == 0 ? node_http_reply_json(reply, answer) : r;
}

int node_http_api_hidden(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	return answer_op(context, "hidden-counts", reply, ret_error);
}

int node_http_api_receipt(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = ask_prove(context->session, context->request, &answer, ret_error);

	return r == 0 ? answer_receipt(answer, reply) : r;
}

int node_http_api_fork(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = ask_fork(context->session, context->request, &answer, ret_error);

	return r == 0 ? answer_fork(answer, reply) : r;
}

int node_http_api_conflict(struct node_http_context *context, struct node_http_reply *reply,
			   struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = ask_conflict(context->session, context->request, &answer, ret_error);

	return r == 0 ? answer_conflict(answer, reply) : r;
}

int node_http_api_description(struct node_http_context *context, struct node_http_reply *reply,
			      struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	int r = node_openapi_make(context->routes, context->prefix, &answer);

	return r == 0 ? node_http_reply_json(reply, answer)
		      : node_error_set(ret_error, r, "out of memory");
}

/* --- export ----------------------------------------------------------------------------- */

/* A whole catalogue, read little by little: no snapshot is held in between. */
struct catalogue {
	struct node_session *session;
	struct catalog_value *member, *after; /* after: NULL at the beginning */
	bool ended;
	struct catalog_buffer lines;
	size_t read; /* of lines */
};

/* Get the next lines.  Returns 0, or as node_control_handle(). */
static int fetch(struct catalogue *export, struct node_error *ret_error)
{
	struct catalog_value *request = new_request("export"), *answer = NULL;
	const struct catalog_value *items;
	int r = request != NULL ? 0 : -ENOMEM;

	if (r == 0 && export->member != NULL)
		r = catalog_value_set(request, "member", catalog_value_clone(export->member));
	if (r == 0 && export->after != NULL)
		r = catalog_value_set(request, "after", catalog_value_clone(export->after));
	if (r == 0)
		r = catalog_value_set(request, "limit", catalog_value_new_int(EXPORT_LISTINGS));
	if (r != 0) {
		catalog_value_free(request);
		return node_error_set(ret_error, r, "out of memory");
	}
	r = ask_list(export->session, request, "items", &answer, ret_error);
	if (r != 0)
		return r;
	export->lines.len = export->read = 0;
	items = catalog_value_get(answer, "items");
	for (size_t i = 0; i < catalog_value_count(items) && r == 0; i++) {
		r = catalog_json_write(catalog_value_at(items, i, NULL), CATALOG_JSON_COMPACT,
				       &export->lines);
		if (r == 0)
			r = catalog_buffer_append(&export->lines, "\n", 1);
	}
	if (r == 0) {
		catalog_value_free(export->after);
		export->after = catalog_value_take(answer, "after");
		export->ended = catalog_value_type(export->after) != CATALOG_VALUE_STRING;
	} else {
		(void)node_error_set(ret_error, r, "out of memory");
	}
	catalog_value_free(answer);
	return r;
}

static void end_export(void *arg)
{
	struct catalogue *export = arg;

	node_control_session_free(export->session);
	catalog_value_free(export->member);
	catalog_value_free(export->after);
	catalog_buffer_close(&export->lines);
	free(export);
}

static ssize_t read_export(void *arg, char *ret_bytes, size_t len_max)
{
	struct catalogue *export = arg;
	size_t len;

	while (export->read == export->lines.len) {
		int r;

		if (export->ended)
			return 0;
		r = fetch(export, NULL);
		if (r != 0)
			return r;
	}
	len = export->lines.len - export->read;
	if (len > len_max)
		len = len_max;
	memcpy(ret_bytes, export->lines.bytes + export->read, len);
	export->read += len;
	return (ssize_t)len;
}

int node_http_api_export(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	const char *member = node_http_request_parameter(context->request, "member");
	struct catalogue *export = calloc(1, sizeof *export);

	if (export == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	export->session = context->session;
	context->session = NULL;
	reply->fresh = true;
	reply->stream = (struct node_http_reply_stream){.read = read_export,
							.end = end_export,
							.arg = export,
							.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	if (member != NULL) {
		export->member = catalog_value_new_string(member);
		if (export->member == NULL)
			return node_error_set(ret_error, -ENOMEM, "out of memory");
	}
	return fetch(export, ret_error); /* so that an error is told before anything is sent */
}
