#include "node/http/page/results.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/facets.h"
#include "node/http/page/form.h"
#include "node/http/page/front.h"
#include "node/http/page/hits.h"
#include "node/http/page/say.h"
#include "node/http/page/translated.h"
#include "node/http/page/trust.h"

/* The page's search with changes, as text that the caller closes; NULL when out of memory. */
static const char *target_of(struct node_page *page, const struct node_http_search_change *changes,
			     size_t count, struct catalog_buffer *target)
{
	int r = node_http_search_target(page->search, "/", changes, count, target);

	if (r == 0)
		r = catalog_buffer_append(target, "", 1);
	if (r != 0 && page->html.failed == 0)
		page->html.failed = r;
	return r == 0 ? (const char *)target->bytes : "/";
}

/* --- order -------------------------------------------------------------------------------- */

static void write_orders(struct node_page *page)
{
	static const struct {
		const char *sort, *english;
	} orders[] = {{NULL, NODE_WORDS("best match")},
		      {"modified", NODE_WORDS("last changed")},
		      {"entry", NODE_WORDS("newest here")}};
	const char *sort = node_page_parameter(page, "sort");

	node_html_raw(&page->html, "<p class=\"orders\">");
	for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
		const struct node_http_search_change with = {"sort", orders[i].sort};
		const char *value = orders[i].sort != NULL ? orders[i].sort : "";
		bool is_this =
			strcmp(sort, value) == 0 || (i == 0 && strcmp(sort, "relevance") == 0);

		node_html_raw(&page->html, "<a");
		node_page_href_change(page, "/", &with, 1);
		node_html_raw(&page->html, is_this ? " aria-current=\"true\">" : ">");
		node_say_words(page, orders[i].english);
		node_html_raw(&page->html, "</a> ");
	}
	node_html_raw(&page->html, "</p>\n");
}

/* --- what is said of the answer as a whole ------------------------------------------------ */

/* Whether a usage, with its colon if it has one, asks for this answer; yes is what none means. */
static bool is_answer(const char *usage, const char *colon, const char *answer)
{
	size_t len = colon != NULL ? (size_t)(colon - usage) : 0;

	return colon == NULL ? strcmp(answer, "yes") == 0
			     : strlen(answer) == len && memcmp(usage, answer, len) == 0;
}

/* The same question about use, and what else may be the answer. */
static void write_answers(struct node_page *page)
{
	static const char *const answers[][2] = {{"yes", NODE_WORDS("yes")},
						 {"no", NODE_WORDS("no")},
						 {"unknown", NODE_WORDS("not clear")}};
	const char *usage = node_page_parameter(page, "usage"), *colon = strchr(usage, ':');

	if (usage[0] == '\0')
		return;
	node_html_raw(&page->html, "<p class=\"orders\">");
	for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
		char other[NODE_HTTP_SEARCH_PART_BYTES + 16];
		const struct node_http_search_change with = {"usage", other};

		(void)snprintf(other, sizeof other, "%s:%s", answers[i][0],
			       colon != NULL ? colon + 1 : usage); /* cut: an answer will say */
		node_html_raw(&page->html, "<a");
		node_page_href_change(page, "/", &with, 1);
		node_html_raw(&page->html, is_answer(usage, colon, answers[i][0])
						   ? " aria-current=\"true\">"
						   : ">");
		node_say_words(page, answers[i][1]);
		node_html_raw(&page->html, "</a> ");
	}
	node_html_raw(&page->html, "</p>\n");
}

static void write_meant(struct node_page *page, const char *meant)
{
	const struct node_http_search_change other = {"q", meant};
	struct catalog_buffer target = {0};

	if (meant[0] == '\0')
		return;
	node_html_raw(&page->html, "<p class=\"meant\">");
	NODE_SAY(page, "Did you mean <link>{words}</link>?",
		 NODE_SAY_TARGET("link", target_of(page, &other, 1, &target)),
		 NODE_SAY_TEXT("words", meant));
	node_html_raw(&page->html, "</p>\n");
	catalog_buffer_close(&target);
}

static void write_remarks(struct node_page *page, const struct catalog_value *found)
{
	int64_t total = catalog_value_get_int(found, "total", 0),
		more = catalog_value_get_int(found, "more", 0),
		missing = catalog_value_get_int(found, "index_missing", 0);

	write_answers(page);
	if (catalog_value_get_text(found, "shortened")[0] != '\0') {
		node_html_raw(&page->html, "<p class=\"notice\">");
		node_say_words(page,
			       "Your question is very long: this is what its beginning finds.");
		node_html_raw(&page->html, "</p>\n");
	}
	write_meant(page, catalog_value_get_text(found, "did_you_mean"));
	if (more > 0) {
		node_html_raw(&page->html, "<p class=\"soft\">");
		if (total > 0)
			node_say_count(page, "{count} more has some of these words, and follows.",
				       "{count} more have some of these words, and follow.", more);
		else
			node_say_count(page, "No dataset has all of these words; {count} has some.",
				       "No dataset has all of these words; {count} have some.",
				       more);
		node_html_raw(&page->html, "</p>\n");
	}
	if (missing > 0) {
		node_html_raw(&page->html, "<p class=\"notice\">");
		node_say_words(
			page,
			"This node is still making its search index: there may be more. Ask again "
			"in a few minutes.");
		node_html_raw(&page->html, "</p>\n");
	} else if (catalog_value_get_bool(found, "partial")) {
		node_html_raw(&page->html, "<p class=\"notice\">");
		node_say_words(
			page,
			"Not everything could be looked at in time: there may be more. Another "
			"word or a filter makes it quicker.");
		node_html_raw(&page->html, "</p>\n");
	}
}

/* The same words without filters, if there are any. */
static void write_words_alone(struct node_page *page, const char *query)
{
	const struct node_http_search_change only[] = {{"q", query}, {"lang", page->lang}};
	const struct node_http_search_change shape[] = {
		{"sort", NULL}, {"limit", NULL}, {"facets", NULL}, {"values", NULL}, only[1]};
	struct catalog_buffer alone = {0}, now = {0};
	struct node_http_search words = {0};
	int r = node_http_search_target(&words, "/", only, 2, &alone);

	if (r == 0)
		r = node_http_search_target(page->search, "/", shape, 5, &now);
	if (r == 0)
		r = catalog_buffer_append(&alone, "", 1);
	if (r == 0)
		r = catalog_buffer_append(&now, "", 1);
	if (r == 0 && strcmp((const char *)alone.bytes, (const char *)now.bytes) != 0) {
		node_html_raw(&page->html, "<li>");
		NODE_SAY(page, "Search for <link>{words}</link> without filters.",
			 NODE_SAY_TARGET("link", (const char *)alone.bytes),
			 NODE_SAY_TEXT("words", query));
		node_html_raw(&page->html, "</li>");
	}
	catalog_buffer_close(&alone);
	catalog_buffer_close(&now);
}

/* Nothing was found: what to do next. */
static void write_nothing(struct node_page *page)
{
	const char *query = node_page_parameter(page, "q");

	node_html_raw(&page->html, "<div class=\"empty\"><p>");
	node_say_words(page, "Nothing in the catalogue has all of this.");
	node_html_raw(&page->html, "</p>\n<ul>");
	if (query[0] != '\0')
		write_words_alone(page, query);
	node_html_raw(&page->html, "<li>");
	node_say_words(page, "Use fewer words, or more general ones.");
	node_html_raw(&page->html, "</li><li>");
	NODE_SAY(page, "See <members>who publishes here</members>, and ask them.",
		 NODE_SAY_LINK("members", "/members"));
	node_html_raw(&page->html, "</li></ul></div>\n");
}

/* --- below the list ----------------------------------------------------------------------- */

static void write_pages(struct node_page *page, const struct catalog_value *found)
{
	const char *cursor = catalog_value_get_text(found, "cursor");
	struct node_http_search_change more = {"cursor", cursor};
	int64_t next = catalog_value_get_int(found, "offset", 0) +
		       (int64_t)catalog_value_count(catalog_value_get(found, "hits"));
	char offset[24] = "";
	bool is_first = !node_page_is_given(page, "cursor") &&
			catalog_value_get_int(found, "offset", 0) == 0;

	/* What translations alone find is paged by number: it is short. */
	if (strcmp(node_page_parameter(page, "translate"), "only") == 0 &&
	    next < catalog_value_get_int(found, "total", 0)) {
		(void)snprintf(offset, sizeof offset, "%lld", (long long)next); /* it fits */
		more = (struct node_http_search_change){"offset", offset};
	}
	if (is_first && more.value[0] == '\0')
		return;
	node_html_raw(&page->html, "<nav class=\"pages\"");
	node_say_attribute(page, "aria-label", "More results");
	node_html_raw(&page->html, ">");
	if (!is_first) {
		node_html_raw(&page->html, "<a rel=\"first\"");
		node_page_href_change(page, "/", NULL, 0);
		node_html_raw(&page->html, ">");
		node_say_words(page, "From the start");
		node_html_raw(&page->html, "</a>");
	}
	if (more.value[0] != '\0') {
		node_html_raw(&page->html, "<a rel=\"next\" class=\"button\"");
		node_page_href_change(page, "/", &more, 1);
		node_html_raw(&page->html, ">");
		node_say_words(page, "Next page");
		node_html_raw(&page->html, "</a>");
	}
	node_html_raw(&page->html, "</nav>\n");
}

static void write_feed(struct node_page *page, const char *path, const char *name)
{
	struct catalog_buffer target = {0};
	int r = node_http_search_feed(page->search, path, page->texts, &target);

	if (r == 0)
		r = catalog_buffer_append(&target, "", 1);
	if (r != 0 && page->html.failed == 0)
		page->html.failed = r;
	node_html_raw(&page->html, "<a href=\"");
	if (r == 0)
		node_html_text(&page->html, (const char *)target.bytes);
	node_html_raw(&page->html, "\">");
	node_html_raw(&page->html, name);
	node_html_raw(&page->html, "</a> ");
	catalog_buffer_close(&target);
}

/* The list, to take along. */
static void write_forms(struct node_page *page)
{
	static const char *const forms[][2] = {{"/search.csv?bom=true", "CSV"},
					       {"/search.bib", "BibTeX"},
					       {"/catalog.jsonld", "JSON-LD"},
					       {"/api/v1/search", "JSON"}};
	const struct node_http_search_change all = {"limit", NULL}; /* of the page */

	node_html_raw(&page->html, "<p><span>");
	node_say_words(page, "Save this list");
	node_html_raw(&page->html, "</span> ");
	for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
		node_html_raw(&page->html, "<a");
		node_page_href_change(page, forms[i][0], &all, 1);
		node_html_raw(&page->html, ">");
		node_html_raw(&page->html, forms[i][1]);
		node_html_raw(&page->html, "</a> ");
	}
	node_html_raw(&page->html, "</p>\n");
}

/* What to take along: the list, if there is anything on it, and what is new in it. */
static void write_take(struct node_page *page, bool any)
{
	node_html_raw(&page->html, "<div class=\"take\">\n");
	if (any)
		write_forms(page);
	node_html_raw(&page->html, "<p><span>");
	node_say_words(page, "Follow what is new");
	node_html_raw(&page->html, "</span> ");
	write_feed(page, "/feed.atom", "Atom");
	write_feed(page, "/feed.json", "JSON Feed");
	node_html_raw(&page->html, "</p>\n</div>\n");
}

/* --- the page ----------------------------------------------------------------------------- */

static void write_found(struct node_page *page, const struct catalog_value *found)
{
	const struct catalog_value *hits = catalog_value_get(found, "hits");
	int64_t total = catalog_value_get_int(found, "total", 0);
	bool any = node_facets_any(page, found);

	node_html_raw(&page->html, any ? "<div class=\"found\">\n<div class=\"results\">\n"
				       : "<div class=\"found alone\">\n<div class=\"results\">\n");
	node_html_raw(&page->html, "<div class=\"head\"><h1>");
	/* Those with some of the words are listed, too, where none has all. */
	node_say_count(page, "{count} dataset", "{count} datasets",
		       total > 0 ? total : catalog_value_get_int(found, "more", 0));
	node_html_raw(&page->html, "</h1>\n");
	if (catalog_value_count(hits) > 0)
		write_orders(page);
	node_html_raw(&page->html, "</div>\n");
	node_facets_chosen(page);
	node_form_refine(page);
	write_remarks(page, found);
	node_translated_say(page, found);
	if (any) {
		node_html_raw(&page->html, "<p class=\"down\"><a href=\"#narrow\">");
		node_say_words(page, "Narrow down");
		node_html_raw(&page->html, "</a></p>\n");
	}
	if (catalog_value_count(hits) > 0) {
		node_html_raw(&page->html, "<h2 class=\"unseen\">");
		node_say_words(page, "Results");
		node_html_raw(&page->html, "</h2>\n");
		node_hits_write(page, hits);
	} else {
		write_nothing(page);
	}
	node_translated_write(page, found);
	write_pages(page, found);
	write_take(page, catalog_value_count(hits) > 0);
	node_html_raw(&page->html, "</div>\n");
	if (any)
		node_facets_write(page, found);
	node_html_raw(&page->html, "</div>\n");
}

void node_results_write(struct node_page *page, const struct catalog_value *status,
			const struct catalog_value *found)
{
	bool is_asking = node_http_search_asks(page->search) ||
			 node_page_is_given(page, "facets") || node_page_is_given(page, "sort");

	node_page_begin(page, is_asking ? NODE_PAGE_FOUND : NODE_PAGE_FRONT,
			node_page_parameter(page, "q"));
	node_trust_warn(page, status);
	if (is_asking)
		write_found(page, found);
	else
		node_front_write(page, status, found);
	node_page_end(page);
}
