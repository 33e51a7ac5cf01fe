#include "node/http/page/search/results.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/search/examples.h"
#include "node/http/page/search/facets.h"
#include "node/http/page/search/front.h"
#include "node/http/page/search/hits.h"
#include "node/http/page/member_search.h"
#include "node/http/page/search/translated.h"
#include "node/http/page/search/understood.h"

static void add_orders(const struct node_page *page)
{
	static const struct {
		const char *sort, *english;
	} orders[] = {{NULL, NODE_WORDS("Relevance")},
		      {"modified", NODE_WORDS("Last updated")},
		      {"entry", NODE_WORDS("Recently added")}};
	const char *sort = node_page_parameter(page, "sort");
	struct node_view *list = node_view_list(page->view, "orders");

	for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
		const struct node_http_search_change with = {"sort", orders[i].sort};
		struct node_view *view = node_view_map(list, NULL);

		node_page_target(page, view, "url", "/", &with, 1);
		node_page_label(page, view, "label", orders[i].english);
		node_view_flag(view, "current",
			       with.value != NULL
				       ? strcmp(sort, with.value) == 0
				       : sort[0] == '\0' || strcmp(sort, "relevance") == 0);
	}
}

/* --- suggestions -------------------------------------------------------------------------- */

static void add_meant(const struct node_page *page, const char *meant)
{
	const struct node_http_search_change other = {"q", meant};
	struct node_view *view;

	if (meant[0] == '\0')
		return;
	view = node_view_map(page->view, "meant");
	node_page_target(page, view, "url", "/", &other, 1);
	node_view_text(view, "words", meant);
}

/* Link to the same query without filters, if any are set. */
static void add_unfiltered(const struct node_page *page, const char *query)
{
	const struct node_http_search_change only[] = {
		{"q", query},
		{"lang", page->lang},
		{"semantic", node_http_search_get(page->search, "semantic")}};
	const struct node_http_search_change shape[] = {
		{"sort", NULL}, {"limit", NULL}, {"facets", NULL}, {"values", NULL}, only[1]};
	struct catalog_buffer alone = {0}, now = {0};
	struct node_http_search words = {0};
	int r = node_http_search_target(&words, "/", only, 3, &alone);

	if (r == 0)
		r = node_http_search_target(page->search, "/", shape, 5, &now);
	if (r == 0)
		r = catalog_buffer_append(&alone, "", 1);
	if (r == 0)
		r = catalog_buffer_append(&now, "", 1);
	if (r == 0 && strcmp((const char *)alone.bytes, (const char *)now.bytes) != 0) {
		struct node_view *view = node_view_map(page->view, "unfiltered");

		node_view_text(view, "url", (const char *)alone.bytes);
		node_view_text(view, "words", query);
	}
	catalog_buffer_close(&alone);
	catalog_buffer_close(&now);
}

/* --- below the list ----------------------------------------------------------------------- */

/* Link from a semantic search to one by words alone, and back. */
static void add_semantic(const struct node_page *page, const struct node_session *session,
			 const struct catalog_value *found)
{
	const struct catalog_value *semantic = catalog_value_get(found, "semantic");
	struct node_http_search_change other = {"semantic", "no"};

	node_view_flag(page->view, "only_words", catalog_value_get_bool(semantic, "unavailable"));
	if (catalog_value_get_bool(semantic, "used")) {
		node_page_target(page, page->view, "words_url", "/", &other, 1);
	} else if (strcmp(node_page_parameter(page, "semantic"), "no") == 0 &&
		   node_page_is_given(page, "q") && node_control_has_embedder(session)) {
		other.value = NULL;
		node_page_target(page, page->view, "semantic_url", "/", &other, 1);
	}
}

static void add_paging(const struct node_page *page, const struct catalog_value *found)
{
	const char *cursor = catalog_value_get_text(found, "cursor");
	struct node_http_search_change more = {"cursor", cursor};
	int64_t next = catalog_value_get_int(found, "offset", 0) +
		       (int64_t)catalog_value_count(catalog_value_get(found, "hits"));
	char offset[24] = "";
	struct node_view *view;
	bool is_first = !node_page_is_given(page, "cursor") &&
			catalog_value_get_int(found, "offset", 0) == 0;

	/* Matches found only by translation are few, so they are paged by offset. */
	if (strcmp(node_page_parameter(page, "translate"), "only") == 0 &&
	    next < catalog_value_get_int(found, "total", 0)) {
		(void)snprintf(offset, sizeof offset, "%lld", (long long)next); /* it fits */
		more = (struct node_http_search_change){"offset", offset};
	}
	if (is_first && more.value[0] == '\0')
		return;
	view = node_view_map(page->view, "paging");
	if (!is_first)
		node_page_target(page, view, "first_url", "/", NULL, 0);
	if (more.value[0] != '\0')
		node_page_target(page, view, "next_url", "/", &more, 1);
}

/* Exports ignore Accept-Language, and the language affects the results, so the links name it. */
static void add_downloads(const struct node_page *page, const struct catalog_value *found)
{
	bool is_semantic = catalog_value_get_bool(catalog_value_get(found, "semantic"), "used");
	bool has_full = catalog_value_get_count(found, "total") > 0;
	bool has_partial = catalog_value_get_count(found, "more") > 0;
	struct node_http_search_change all[] = {
		{"limit", NULL},
		{"semantic", is_semantic ? "yes" : NULL},
		{"lang", page->texts[0] != '\0' ? page->texts : NULL},
		{"partial", has_full && has_partial ? "no" : NULL}};
	struct node_view *view;

	node_page_target(page, page->view, "json_url", "/api/v1/search", all, 3);
	all[1].value = NULL;
	view = node_view_map(page->view, "downloads");
	node_view_text(view, "scope",
		       !has_full                    ? "partial"
		       : has_partial || is_semantic ? "full"
						    : "all");
	node_page_target(page, view, "csv", "/search.csv?bom=true", all, 4);
	node_page_target(page, view, "bibtex", "/search.bib", all, 4);
	node_page_target(page, view, "dcat", "/catalog.jsonld", all, 4);
}

/* --- the page ----------------------------------------------------------------------------- */

static void write_found(struct node_page *page, const struct catalog_value *found)
{
	const struct catalog_value *hits = catalog_value_get(found, "hits");
	const char *query = node_page_parameter(page, "q");
	int64_t total = catalog_value_get_int(found, "total", 0),
		more = catalog_value_get_int(found, "more", 0);
	struct node_view *view = page->view;

	node_view_number(view, "count", total + more);
	node_view_copy(view, found, "total shortened partial");
	if (total + more > 0) /* other orders have only matches of the words */
		add_orders(page);
	add_meant(page, catalog_value_get_text(found, "did_you_mean"));
	node_understood_add(page, found);
	node_facets_add_filters(page, found);
	node_facets_add(page, found);
	node_highlight_read(&page->highlight, query);
	node_highlight_skip(&page->highlight, query, page->texts);
	node_translated_add(page, found);
	node_hits_add(page, view, found);
	if (catalog_value_count(hits) > 0 && total + more > 0)
		add_downloads(page, found);
	else if (query[0] != '\0')
		add_unfiltered(page, query);
	node_view_flag(view, "inexact", total + more == 0 && catalog_value_count(hits) > 0);
	node_view_flag(view, "nothing", catalog_value_count(hits) == 0);
	node_member_search_add(page, total > 0);
	add_paging(page, found);
	node_page_render(page, "search", query);
}

void node_results_write(struct node_page *page, struct node_session *session,
			const struct catalog_value *status, const struct catalog_value *found)
{
	if ((node_http_search_asks(page->search) && !node_front_is_filtered(page)) ||
	    node_page_is_given(page, "facets") || node_page_is_given(page, "sort")) {
		/* A successful spelling correction needs no advice. */
		if (catalog_value_get_bool(found, "untranslated") &&
		    (catalog_value_get_count(found, "total") == 0 ||
		     catalog_value_get(found, "did_you_mean") == NULL))
			node_translated_suggest(page, session);
		add_semantic(page, session, found);
		write_found(page, found);
	} else {
		node_examples_add(page, session, found);
		node_front_write(page, session, status, found);
	}
}
