#include "node/http/page/search/front.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/vocabulary/theme.h"
#include "node/answer/display.h"
#include "node/answer/network.h"
#include "node/branding/branding.h"
#include "node/http/api/api.h"
#include "node/http/page/search/facets.h"
#include "node/http/page/search/hits.h"
#include "node/http/page/trust.h"
#include "node/memo.h"

#define NEWEST     6 /* datasets */
#define PER_MEMBER 2 /* of them */

static struct node_memo last_publishers = NODE_MEMO_OF(int64_t, 1);

/* Add the numbers of members and of their countries, without former members. */
static void add_member_counts(struct node_view *figures, const struct catalog_charter *charter)
{
	bool seen[26 * 26] = {false};
	int64_t members = 0, countries = 0;

	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		const char *code = member->country;
		size_t place = (size_t)(code[0] - 'A') * 26 + (size_t)(code[1] - 'A');

		if (catalog_membership_is_former(charter, member))
			continue;
		members++;
		if (strlen(code) != 2 || place >= sizeof seen || seen[place])
			continue;
		seen[place] = true;
		countries++;
	}
	node_view_number(node_view_map(figures, "members"), "count", members);
	node_view_number(node_view_map(figures, "countries"), "count", countries);
}

void node_front_add_figures(struct node_page *page, const struct catalog_value *status)
{
	struct node_view *figures = node_view_map(page->view, "figures");

	node_view_number(node_view_map(figures, "datasets"), "count",
			 (int64_t)node_display_shown(status, "listings"));
	add_member_counts(figures, page->reader.charter);
}

bool node_front_is_filtered(const struct node_page *page)
{
	const struct node_http_request *request = page->reader.request;

	if (page->reader.scope != NULL || page->reader.branding == NULL ||
	    page->reader.branding->filter.count == 0)
		return false;
	for (size_t i = 0; i < request->parameter_count; i++)
		if (strcmp(request->parameters[i].name, "lang") != 0)
			return false;
	return true;
}

static_assert(NODE_BRANDING_FILTER_TERMS_MAX < NODE_HTTP_REQUEST_PARAMETERS_MAX,
	      "the filter fits beside lang");

void node_front_request(const struct node_page *page, struct node_http_request *ret_request)
{
	const struct node_branding_filter *filter;

	*ret_request = *page->reader.request;
	if (!node_front_is_filtered(page))
		return;
	filter = &page->reader.branding->filter;
	for (size_t i = 0; i < filter->count; i++)
		ret_request->parameters[ret_request->parameter_count++] =
			(struct node_http_request_parameter){filter->terms[i].facet,
							     filter->terms[i].value};
}

/* The newest datasets so far, and the search that continues after them. */
struct newest {
	struct catalog_value *hits;
	struct catalog_buffer query; /* excludes the members that have their share */
	uint64_t offset;             /* the number of hits of all other members */
};

/* Take the hits of a search.  Returns whether another search is needed. */
static bool take_newest(const struct catalog_value *hits, struct newest *newest)
{
	for (size_t i = 0; i < catalog_value_count(hits); i++) {
		const struct catalog_value *hit = catalog_value_at(hits, i, NULL);
		const char *member = catalog_value_get_text(hit, "member");
		size_t count = 0;

		for (size_t k = 0; k < catalog_value_count(newest->hits); k++)
			count += catalog_value_has(catalog_value_at(newest->hits, k, NULL),
						   "member", member);
		if (count == PER_MEMBER)
			continue;
		if (catalog_value_append(newest->hits, catalog_value_clone(hit)) != 0)
			return false;
		newest->offset++;
		if (count + 1 < PER_MEMBER)
			continue;
		newest->offset -= PER_MEMBER;
		if (catalog_buffer_print(&newest->query, "-member:%s ", member) != 0)
			return false;
	}
	return catalog_value_count(hits) >= PER_MEMBER &&
	       catalog_value_count(newest->hits) < NEWEST;
}

/* The caller frees the response; NULL if the search fails. */
static struct catalog_value *search_newest(const struct node_page *page,
					   struct node_session *session,
					   const struct newest *newest, uint64_t limit)
{
	const char *query = newest->query.len > 0 ? (const char *)newest->query.bytes : "";
	struct catalog_value *request = catalog_map_new(), *found = NULL;

	if (request == NULL || node_http_search_fill(page->search, "search", request, NULL) != 0) {
		catalog_value_free(request);
		return NULL;
	}
	catalog_map_text(&request, "op", "search");
	catalog_map_value(&request, "text", catalog_value_new_string_n(query, newest->query.len));
	catalog_map_text(&request, "sort", "entry");
	catalog_map_text(&request, "translate", "no");
	catalog_map_bool(&request, "skip_details", true);
	catalog_map_count(&request, "offset", newest->offset);
	catalog_map_count(&request, "limit", limit);
	if (page->texts[0] != '\0')
		catalog_map_text(&request, "lang", page->texts);
	if (request != NULL)
		(void)node_control_handle(session, request, &found,
					  NULL); /* else fewer are shown */
	catalog_value_free(request);
	return found;
}

/* One upload would fill the list, so it has only the newest few of each member.  A hit costs more
 * than a search, so each search returns no more hits than one member may have. */
static void add_newest(struct node_page *page, struct node_session *session,
		       const struct catalog_value *found)
{
	struct newest newest = {.hits = catalog_value_new_list()};
	struct catalog_value *further = NULL;

	if (catalog_charter_member_count(page->reader.charter) == 1)
		found = further = search_newest(page, session, &newest, NEWEST);
	else if (newest.hits != NULL)
		while (take_newest(catalog_value_get(found, "hits"), &newest)) {
			catalog_value_free(further);
			found = further = search_newest(page, session, &newest, PER_MEMBER);
		}
	node_hits_add_titles(page, page->view,
			     catalog_value_count(newest.hits) > 0
				     ? newest.hits
				     : catalog_value_get(found, "hits"),
			     NEWEST);
	catalog_value_free(further);
	catalog_value_free(newest.hits);
	catalog_buffer_close(&newest.query);
}

/* The sectors that have datasets, in the order of the classification. */
static void add_sectors(struct node_page *page, const struct catalog_value *found)
{
	const struct catalog_value *values =
		catalog_value_get(catalog_value_get(found, "facets"), "industry");
	struct node_view *list = node_view_list(page->view, "sectors");

	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++) {
		const struct catalog_theme_industry *industry = catalog_theme_industry(i);
		const struct node_http_search_change with = {"industry", industry->name};

		for (size_t k = 0; k < catalog_value_count(values); k++) {
			const struct catalog_value *one = catalog_value_at(values, k, NULL);
			struct node_view *view;

			if (!catalog_value_has(one, "value", industry->name))
				continue;
			view = node_view_map(list, NULL);
			node_view_copy(view, one, "value count");
			node_page_label(page, view, "name", industry->title);
			node_page_target(page, view, "url", "/", &with, 1);
		}
	}
}

/* Without a response to "network", only signatures show that another node keeps a copy. */
static void add_copies(struct node_page *page, struct node_session *session)
{
	struct catalog_value *network = NULL;
	struct node_error error;
	size_t count;

	(void)node_http_api_ask_op(session, "network", &network, &error);
	count = node_network_count_copies(page->reader.store, page->reader.charter,
					  page->reader.member, catalog_value_get(network, "peers"),
					  page->now_s);
	node_view_count(page->view, "node_operators", count > 1 ? (int64_t)count : 0);
	catalog_value_free(network);
}

/* Add the number of members with visible datasets.  After a failure, the heading has none. */
static void add_publishers(const struct node_page *page)
{
	const struct catalog_charter *charter = page->reader.charter;
	struct catalog_log_status status;
	int64_t count = 0, visible;
	struct catalog_hash key;
	struct catalog_txn *txn;
	int r = catalog_store_begin(page->reader.store, &txn);

	if (r != 0)
		return;
	node_memo_key(txn, catalog_charter_head(charter), sizeof key, &key);
	if (!node_memo_get(&last_publishers, &key, &count)) {
		for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++) {
			const struct catalog_member *member = catalog_charter_member_at(charter, i);

			r = node_trust_count_visible(txn, member, &status, &visible);
			count += visible > 0 && !catalog_membership_is_former(charter, member);
		}
		if (r == 0)
			node_memo_put(&last_publishers, &key, &count);
	}
	catalog_store_end(txn);
	node_view_count(page->view, "publishers", r == 0 ? count : 0);
}

void node_front_write(struct node_page *page, struct node_session *session,
		      const struct catalog_value *status, const struct catalog_value *found)
{
	const struct node_http_search_change all = {"sort", "entry"};

	node_view_flag(page->view, "has_search", true);
	node_front_add_figures(page, status);
	add_publishers(page);
	if (node_front_is_filtered(page)) {
		node_view_flag(page->view, "filtered", true);
		node_facets_add_filters(page, found);
	}
	node_view_count(page->view, "searchable",
			node_front_is_filtered(page)
				? catalog_value_get_int(found, "total", 0)
				: (int64_t)node_display_shown(status, "listings"));
	node_page_target(page, page->view, "all_url", "/", &all, 1);
	add_sectors(page, found);
	add_newest(page, session, found);
	add_copies(page, session);
	node_page_render(page, "front", "");
}
