#include "catalog/base/values.h"
#include "node/http/api/node.h"
#include "catalog/search/text/readable.h"
#include "node/http/page/brand.h"
#include "node/http/page/dataset/alternates.h"
#include "node/http/page/federation/statistics.h"
#include "node/http/page/site/pages.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/url.h"
#include "catalog/export/cite.h"
#include "catalog/model/address.h"
#include "catalog/model/listing.h"
#include "catalog/model/name.h"
#include "catalog/base/value_get.h"
#include "node/answer/copies.h"
#include "node/answer/version.h"
#include "node/home/results.h"
#include "node/http/api/api.h"
#include "node/http/api/coverage.h"
#include "node/http/export/item.h"
#include "node/http/export/links.h"
#include "node/http/page/search/copies.h"
#include "node/http/page/search/coverage.h"
#include "node/http/page/error_page.h"
#include "node/http/page/federation/federation.h"
#include "node/http/page/search/front.h"
#include "node/http/page/dataset/listing.h"
#include "node/http/page/dataset/preview.h"
#include "node/http/page/assets/embedded.h"
#include "node/http/page/federation/members.h"
#include "node/http/page/federation/operator.h"
#include "node/http/page/federation/sites.h"
#include "node/http/page/search/results.h"
#include "node/http/page/search/similar.h"
#include "node/http/page/trust.h"
#include "node/http/state.h"

#define LANG_BYTES_MAX 35

void node_pages_open(const struct node_http_context *context, struct node_http_reply *reply,
		     struct node_page *ret_page)
{
	const struct node_http_state *state = context->state;
	const struct node_page_reader reader = {.charter = context->charter,
						.request = context->request,
						.target = context->target,
						.prefix = context->prefix,
						.scope = context->scope,
						.accept_language = context->accept_language,
						.store = context->store,
						.display_case = context->display_case,
						.locales = state->locales,
						.operator_contact = context->operator_contact,
						.member = context->member,
						.branding = context->branding};

	node_page_open(ret_page, &reader, &reply->body);
	if (context->scope != NULL)
		node_page_allow(ret_page, "", &reply->policy);
}

/* The start page and "About" are canonical at an own domain, in any language. */
static void add_own_canonical(const struct node_page *page)
{
	const struct node_http_scope *scope = page->reader.scope;
	const struct node_http_request *request = page->reader.request;

	if (scope != NULL && scope->is_domain &&
	    request->parameter_count == (page->lang != NULL ? 1 : 0))
		node_view_print(page->view, "canonical", "%s%s", scope->url, request->route->path);
}

/* Close a page.  If r is not 0, write an error page instead. */
static int close_page(struct node_page *page, int r, const struct node_error *error,
		      struct node_http_reply *reply)
{
	if (r != 0) {
		reply->status = node_http_reply_status(r);
		node_error_page_write(page, reply->status, error);
	}
	return node_page_close(page);
}

/* --- requests ----------------------------------------------------------------------------- */

/* Send a request, taking ownership of its fields. */
static int ask(struct node_session *session, struct catalog_value **fields,
	       struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = NULL;
	int r = catalog_map_close(fields, &request);

	if (r != 0)
		return node_error_set(ret_error, r, "out of memory");
	r = node_control_handle(session, request, ret_answer, ret_error);
	catalog_value_free(request);
	return r;
}

/* Request optional data.  Returns NULL on failure, so that the page is still shown. */
static struct catalog_value *ask_anyway(struct node_session *session, struct catalog_value **fields)
{
	struct catalog_value *answer = NULL;

	return ask(session, fields, &answer, NULL) == 0 ? answer : NULL;
}

static void begin_request(struct catalog_value **fields, const char *op)
{
	*fields = catalog_map_new();
	catalog_map_text(fields, "op", op);
}

/* --- search ------------------------------------------------------------------------------- */

/* Add the warnings, and return the summary in *ret_summary unless that is NULL.  A search does not
 * show the number of hidden listings, so it does not wait for it. */
static int add_summary(struct node_page *page, struct node_session *session,
		       struct catalog_value **ret_summary, struct node_error *ret_error)
{
	struct catalog_value *fields, *summary = NULL;
	int r;

	begin_request(&fields, "summary");
	catalog_map_bool(&fields, "skip_hidden",
			 ret_summary == NULL || page->reader.scope != NULL ||
				 (page->search != NULL && node_http_search_asks(page->search)));
	r = ask(session, &fields, &summary, ret_error);
	node_trust_add_warnings(page, summary);
	if (ret_summary != NULL)
		*ret_summary = summary;
	else
		catalog_value_free(summary);
	return r;
}

/* Redirect a query that is a dataset's URN, as in a citation.  Returns whether it was. */
static bool redirect_urn(const struct node_http_context *context, struct node_http_reply *reply)
{
	const char *text = node_http_request_parameter(context->request, "q");
	const char *lang = node_http_request_parameter(context->request, "lang");
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1], id[CATALOG_ID_BYTES_MAX + 1];
	char segment[CATALOG_ADDRESS_SEGMENT_BYTES], path[NODE_HTTP_REPLY_LOCATION_BYTES];
	char urn[CATALOG_NAME_URN_BYTES], tag[3 * LANG_BYTES_MAX + 1] = "";

	if (text == NULL || strlen(text) >= sizeof urn)
		return false;
	text += strspn(text, " ");
	(void)snprintf(urn, sizeof urn, "%.*s", (int)catalog_trim_end(text, strlen(text), " "),
		       text); /* it fits */
	if (catalog_name_read_urn(catalog_charter_federation(context->charter), urn, member, id) !=
	    0)
		return false;
	if (lang != NULL && strlen(lang) <= LANG_BYTES_MAX)
		tag[catalog_url_segment(lang, tag)] = '\0';
	(void)snprintf(path, sizeof path, "/listing/%s/%s%s%s", member,
		       catalog_address_segment(CATALOG_ADDRESS_PAGE, id, segment),
		       tag[0] != '\0' ? "?lang=" : "", tag); /* it fits */
	return node_http_reply_redirect(reply, path) == 0;
}

int node_pages_search(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	struct catalog_value *status = NULL, *found = NULL;
	struct node_http_search search;
	struct node_http_request request;
	struct node_page page;
	int r;

	if (redirect_urn(context, reply))
		return 0;
	node_pages_open(context, reply, &page);
	add_own_canonical(&page);
	node_front_request(&page, &request);
	r = node_http_search_read(&request, &search, ret_error);
	page.search = &search;
	if (r == 0)
		r = add_summary(&page, context->session, &status, ret_error);
	if (r == 0)
		r = node_http_api_ask_search(context->session, &request, NODE_HTTP_API_PAGE,
					     page.texts, &found, ret_error);
	if (r == -EPROTONOSUPPORT) /* the page reports the pending index rebuild */
		r = 0;
	if (r == 0 && catalog_value_get(found, "shortened") != NULL) /* use it in links */
		node_http_search_reword(&search, catalog_value_get_text(found, "shortened"));
	if (r == 0)
		node_results_write(&page, context->session, status, found);
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(status);
	catalog_value_free(found);
	return r;
}

int node_pages_help(struct node_http_context *context, struct node_http_reply *reply,
		    struct node_error *ret_error)
{
	struct node_page page;

	(void)ret_error;
	node_pages_open(context, reply, &page);
	node_view_flag(page.view, "has_embedder", node_control_has_embedder(context->session));
	node_view_flag(page.view, "has_service",
		       node_control_has_embedding_service(context->session));
	node_page_render(&page, "help", node_words_text(page.words, NODE_WORDS("Search help")));
	return node_page_close(&page);
}

/* --- members ------------------------------------------------------------------------------ */

/* A node without a search index shows the other figures. */
static int write_statistics(struct node_http_context *context, struct node_page *page,
			    struct node_error *ret_error)
{
	struct catalog_value *fields, *found;
	int r;

	begin_request(&fields, "search");
	catalog_map_text(&fields, "facets", "availability");
	catalog_map_text(&fields, "sort", "entry");
	catalog_map_bool(&fields, "skip_details", true);
	catalog_map_count(&fields, "limit", 1);
	found = ask_anyway(context->session, &fields);
	node_view_text(page->view, "address", context->base);
	r = node_statistics_write(page, found, ret_error);
	catalog_value_free(found);
	return r;
}

int node_pages_members(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error)
{
	const char *view = node_http_request_parameter(context->request, "view");
	struct node_page page;
	int r;

	node_pages_open(context, reply, &page);
	r = add_summary(&page, context->session, NULL, ret_error);
	if (r == 0)
		r = view != NULL && strcmp(view, "statistics") == 0
			    ? write_statistics(context, &page, ret_error)
			    : node_members_write(&page, ret_error);
	return close_page(&page, r, ret_error, reply);
}

static const struct catalog_value *find_member(const struct catalog_value *answer, const char *name)
{
	return catalog_values_find(catalog_value_get(answer, "members"), "name", name);
}

/* Return the full record of the dataset that was updated last, or NULL. */
static struct catalog_value *show_newest(struct node_session *session)
{
	struct catalog_value *fields, *found, *show = NULL;
	const struct catalog_value *hit;

	begin_request(&fields, "search");
	catalog_map_text(&fields, "sort", "modified");
	catalog_map_bool(&fields, "skip_details", true);
	catalog_map_count(&fields, "limit", 1);
	found = ask_anyway(session, &fields);
	hit = catalog_value_first(catalog_value_get(found, "hits"));
	if (hit != NULL) {
		begin_request(&fields, "show");
		catalog_map_text(&fields, "member", catalog_value_get_text(hit, "member"));
		catalog_map_text(&fields, "id", catalog_value_get_text(hit, "id"));
		show = ask_anyway(session, &fields);
	}
	catalog_value_free(found);
	return show;
}

/* A known name arrives here in an unusual spelling, such as with percent signs. */
int node_pages_member(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	const char *name = context->request->member;
	char path[sizeof "/members/" + CATALOG_MEMBER_NAME_BYTES_MAX];
	struct node_page page;

	if (catalog_charter_member_named(context->charter, name) != NULL) {
		(void)snprintf(path, sizeof path, "/members/%s", name); /* it fits */
		return node_http_reply_redirect(reply, path);
	}
	node_pages_open(context, reply, &page);
	return close_page(&page,
			  node_error_set(ret_error, -ENOENT, "member \"%.40s\" not found", name),
			  ret_error, reply);
}

int node_pages_about(struct node_http_context *context, struct node_http_reply *reply,
		     struct node_error *ret_error)
{
	struct catalog_value *fields, *members = NULL, *newest = NULL;
	struct node_page page;
	int r;

	if (context->scope == NULL)
		return node_http_reply_redirect(reply, "/federation");
	begin_request(&fields, "members");
	catalog_map_text(&fields, "with_hosted", context->scope->member->name);
	r = ask(context->session, &fields, &members, ret_error);
	node_pages_open(context, reply, &page);
	if (r == 0) {
		add_own_canonical(&page);
		newest = show_newest(context->session);
		node_members_write_one(&page, catalog_value_get(members, "members"),
				       find_member(members, context->scope->member->name), newest);
	}
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(members);
	catalog_value_free(newest);
	return r;
}

int node_pages_federation(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	struct catalog_value *status = NULL, *motions = NULL, *growth = NULL;
	struct node_page page;
	int r;

	node_pages_open(context, reply, &page);
	r = add_summary(&page, context->session, &status, ret_error);
	if (r == 0)
		r = node_http_api_ask_op(context->session, "council", &motions, ret_error);
	if (r == 0)
		r = node_http_api_ask_op(context->session, "growth", &growth, ret_error);
	if (r == 0)
		node_federation_write(&page, status, motions, growth);
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(status);
	catalog_value_free(motions);
	catalog_value_free(growth);
	return r;
}

int node_pages_coverage(struct node_http_context *context, struct node_http_reply *reply,
			struct node_error *ret_error)
{
	struct catalog_value *coverage = NULL;
	struct node_page page;
	int r = node_http_coverage_ask(context->session, "place", &coverage, ret_error);

	node_pages_open(context, reply, &page);
	if (r == 0)
		r = add_summary(&page, context->session, NULL, ret_error);
	if (r == 0)
		node_coverage_write(&page, coverage,
				    node_http_request_parameter(context->request, "region"));
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(coverage);
	return r;
}

int node_pages_coverage_csv(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error)
{
	struct catalog_value *coverage = NULL;
	const char *by = node_http_request_parameter(context->request, "by");
	int r = node_http_coverage_ask(context->session, by, &coverage, ret_error);

	if (r == 0 && node_coverage_write_csv(coverage, &reply->body) != 0)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	node_http_reply_name(reply, "federation", "coverage", "csv");
	catalog_value_free(coverage);
	return r;
}

int node_pages_hidden(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	struct catalog_value *counts = NULL;
	struct node_page page;
	int r = node_http_api_ask_op(context->session, "hidden-counts", &counts, ret_error);

	node_pages_open(context, reply, &page);
	if (r == 0) {
		const struct catalog_value *reasons = catalog_value_get(counts, "reasons");
		struct node_view *list = node_view_list(page.view, "reasons");

		node_view_number(page.view, "count", catalog_value_get_int(counts, "listings", 0));
		for (size_t i = 0; i < catalog_value_count(reasons); i++)
			node_view_copy(node_view_map(list, NULL),
				       catalog_value_at(reasons, i, NULL), "reason by listings");
		node_page_render(&page, "hidden",
				 node_words_text(page.words, NODE_WORDS("Hidden datasets")));
	}
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(counts);
	return r;
}

int node_pages_status(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	struct catalog_value *network = NULL, *summary = NULL;
	struct node_page page;
	int r = node_http_api_ask_op(context->session, "network", &network, ret_error);

	node_pages_open(context, reply, &page);
	reply->fresh = true;
	if (r == 0)
		r = add_summary(&page, context->session, &summary, ret_error);
	if (r == 0)
		r = node_sites_write(&page, summary, network, ret_error);
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(network);
	catalog_value_free(summary);
	return r;
}

int node_pages_operator(struct node_http_context *context, struct node_http_reply *reply,
			struct node_error *ret_error)
{
	const char *dir = node_control_session_dir(context->session);
	struct catalog_value *status = NULL, *harvests = NULL;
	struct node_page page;
	int r = 0;

	if (!context->is_near)
		r = node_error_set(ret_error, -ENOENT,
				   "this page is available only from the node's own machine, "
				   "under a name such as localhost, and not through a proxy");
	if (r == 0)
		r = node_http_api_ask_op(context->session, "status", &status, ret_error);
	if (r == 0)
		r = node_http_api_ask_op(context->session, "harvests", &harvests, ret_error);
	node_pages_open(context, reply, &page);
	reply->fresh = reply->is_private = true;
	if (r == 0)
		r = add_summary(&page, context->session, NULL, ret_error);
	if (context->is_near && dir != NULL && node_results_store(dir, NULL) != NODE_RESULTS_INTACT)
		r = 0; /* the alert matters more than the figures that could not be read */
	if (r == 0) {
		struct node_health health = {0};

		node_http_node_check(context, status, harvests, &health);
		node_operator_write(&page, &health, status, catalog_value_get(harvests, "harvests"),
				    context->log);
	}
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(status);
	catalog_value_free(harvests);
	return r;
}

/* --- one dataset -------------------------------------------------------------------------- */

/* The same dataset at other members; NULL if that cannot be determined. */
static struct catalog_value *find_copies(const struct node_page *page, const char *member,
					 const struct catalog_value *show)
{
	int64_t entry = catalog_value_get_int(catalog_value_get(show, "entry"), "index", 0);
	struct catalog_value *copies = NULL;

	(void)node_copies_find(page->reader.store, page->reader.charter, member, (uint64_t)entry,
			       page->texts, &copies); /* the page is complete without them */
	return copies;
}

/* Return the last title of a withdrawn dataset, or NULL if it is no longer stored.  It is used to
 * suggest replacements to visitors who follow an old link. */
static const char *last_title(const struct catalog_value *history)
{
	const struct catalog_value *versions = catalog_value_get(history, "versions");
	const char *title = NULL;

	for (size_t i = 0; i < catalog_value_count(versions) && title == NULL; i++)
		title = catalog_value_text(
			catalog_value_get(catalog_value_at(versions, i, NULL), "title"));
	return title;
}

/* Whether readers reach this site on their own machine.  A proxy can send any Host header. */
static bool is_local(const struct node_http_context *context)
{
	return node_preview_is_loopback(context->base) &&
	       (context->site[0] != '\0' ? node_preview_is_loopback(context->site)
					 : context->is_near);
}

/* Write the page of a current dataset, including its citation. */
static void write_current(struct node_http_context *context, struct node_page *page,
			  struct node_listing_answers *answers)
{
	struct catalog_buffer cite = {0};
	struct node_http_item item;
	int r = node_http_item_of(context, answers->show, &item);

	if (r == 0) {
		r = node_http_item_cite(context, &item, CATALOG_EXPORT_CITE_TEXT, &cite);
		node_http_item_close(&item);
	}
	if (r == 0)
		r = catalog_buffer_append(&cite, "", 1);
	answers->cite = r == 0 ? (const char *)cite.bytes : "";
	node_view_flag(page->view, "counted", context->usage != NULL);
	node_listing_write(page, answers);
	catalog_buffer_close(&cite);
}

/* A member with its details; NULL if they cannot be read. */
static struct catalog_value *ask_member(struct node_session *session, const char *name)
{
	struct catalog_value *fields;

	begin_request(&fields, "member");
	catalog_map_text(&fields, "member", name);
	return ask_anyway(session, &fields);
}

/* Write the page of a cited version that is not stored, with the current one if there is any. */
static void write_lost(struct node_http_context *context, struct node_page *page)
{
	struct catalog_value *fields, *show;

	begin_request(&fields, "show");
	catalog_map_text(&fields, "member", context->request->member);
	catalog_map_text(&fields, "id", context->request->id);
	show = ask_anyway(context->session, &fields);
	node_listing_write_lost(page, show);
	catalog_value_free(show);
}

int node_pages_listing(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error)
{
	struct catalog_value *show = NULL, *history = NULL, *like = NULL, *member = NULL;
	struct catalog_value *copies = NULL;
	struct catalog_buffer canonical = {0}, schema = {0};
	struct node_page page;
	int r;

	node_pages_open(context, reply, &page);
	r = node_http_api_ask_show(context->session, context->request, page.texts, &show,
				   ret_error);
	if (r != 0 && node_error_is(ret_error, NODE_VERSION_GONE)) {
		reply->status = node_http_reply_status(r);
		write_lost(context, &page);
		return node_page_close(&page);
	}
	/* The page is complete without the first page of its history. */
	if (r == 0 && node_http_request_parameter(context->request, "history") != NULL)
		r = node_http_api_ask_history(context->session, context->request, "history",
					      page.texts, &history, ret_error);
	else if (r == 0)
		(void)node_http_api_ask_history(context->session, context->request, "entry",
						page.texts, &history, NULL);
	if (r == 0) {
		bool is_earlier = catalog_value_get(show, "current") != NULL;
		bool is_gone = strcmp(catalog_value_get_text(show, "state"), "withdrawn") == 0;
		const struct catalog_value *listing = catalog_value_get(show, "listing");
		struct node_listing_answers answers = {.show = show,
						       .base = context->base,
						       .is_local = is_local(context),
						       .policy = &reply->policy};

		answers.member = member = ask_member(context->session, context->request->member);
		answers.history = history;
		if (!is_gone && !is_earlier && context->scope == NULL)
			copies = find_copies(&page, context->request->member, show);
		node_page_copies_add(&page, page.view, copies, NULL);
		answers.like = like =
			is_earlier ? NULL
				   : node_similar_find(
					     &page, context->session, show,
					     is_gone ? last_title(history)
						     : catalog_readable_text(
							       catalog_value_get(listing, "title"),
							       page.texts, NULL),
					     copies);
		reply->status = is_gone ? 410 : 200;
		if (!is_earlier)
			r = node_http_links_add(context, show, &reply->links, &canonical, &schema);
		node_alternates_add(&page, listing, catalog_buffer_span(&canonical));
		catalog_buffer_close(&canonical);
		node_brand_add_image(&page, context->request->member, context->base);
		node_page_take(page.view, "schema", &schema, r);
		if (is_gone)
			node_listing_write_gone(&page, &answers);
		else
			write_current(context, &page, &answers);
	}
	r = close_page(&page, r, ret_error, reply);
	catalog_value_free(show);
	catalog_value_free(history);
	catalog_value_free(like);
	catalog_value_free(copies);
	catalog_value_free(member);
	return r;
}

int node_pages_world(struct node_http_context *context, struct node_http_reply *reply,
		     struct node_error *ret_error)
{
	int r = catalog_buffer_append(&reply->body, node_embedded_world,
				      strlen(node_embedded_world));

	(void)context;
	reply->lasting = true; /* its URL includes the version */
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
