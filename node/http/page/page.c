#include "node/http/page/page.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/model/listing.h"
#include "catalog/base/value_get.h"
#include "node/http/page/form.h"
#include "node/http/page/assets/made.h"
#include "node/http/page/say.h"

/* --- policy ------------------------------------------------------------------------------- */

/* The base64 of a text's SHA-256, as a policy has it. */
#define HASH_BYTES                                                                                 \
	sodium_base64_ENCODED_LEN(crypto_hash_sha256_BYTES, sodium_base64_VARIANT_ORIGINAL)
static void hash_text(const char *text, char ret_base64[HASH_BYTES])
{
	unsigned char hash[crypto_hash_sha256_BYTES];

	(void)crypto_hash_sha256(hash, (const unsigned char *)text, strlen(text)); /* cannot */
	(void)sodium_bin2base64(ret_base64, HASH_BYTES, hash, sizeof hash,
				sodium_base64_VARIANT_ORIGINAL);
}

void node_page_policy(char ret_policy[NODE_PAGE_POLICY_BYTES])
{
	char style[HASH_BYTES], script[HASH_BYTES];
	int n;

	hash_text(node_made_style, style);
	hash_text(node_made_script, script);
	n = snprintf(ret_policy, NODE_PAGE_POLICY_BYTES,
		     "default-src 'none'; style-src 'sha256-%s'; script-src 'sha256-%s'; "
		     "connect-src 'self'; img-src 'self' data:; form-action 'self'; "
		     "base-uri 'none'; frame-ancestors 'none'",
		     style, script);
	assert(n > 0 && n < NODE_PAGE_POLICY_BYTES);
	(void)n;
}

/* --- opening ------------------------------------------------------------------------------ */

void node_page_open(struct node_page *page, const struct node_page_reader *reader,
		    struct catalog_buffer *buffer)
{
	const struct node_http_request *request = reader->request;
	char tag[NODE_WORDS_TAG_BYTES], first[NODE_HTTP_REQUEST_LANG_BYTES];

	*page = (struct node_page){
		.html = {.buffer = buffer}, .reader = *reader, .now_s = (int64_t)time(NULL)};
	page->lang = request != NULL ? node_http_request_parameter(request, "lang") : NULL;
	page->words = node_words_choose(page->lang, reader->accept_language, tag);
	node_locale_init(&page->locale, tag);
	node_http_request_language(reader->accept_language, first);
	(void)snprintf(page->texts, sizeof page->texts, "%s",
		       page->lang != NULL ? page->lang : first); /* cut: a region less */
}

int node_page_close(struct node_page *page)
{
	node_locale_close(&page->locale);
	return page->html.failed;
}

/* --- attributes --------------------------------------------------------------------------- */

void node_page_keep_lang(struct node_page *page, const char *mark)
{
	if (page->lang == NULL)
		return;
	node_html_raw(&page->html, mark);
	node_html_raw(&page->html, "lang=");
	node_html_segment(&page->html, page->lang);
}

/* Whether a path is a page's, which takes a language. */
static bool is_page(const char *path)
{
	static const char *const others[] = {"/api/",    "/log/",         "/charter", "/feed",
					     "/metrics", "/coverage.csv", "#"};

	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
		if (strncmp(path, others[i], strlen(others[i])) == 0)
			return false;
	return true;
}

void node_page_href(struct node_page *page, const char *path)
{
	node_html_raw(&page->html, " href=\"");
	node_html_text(&page->html, path);
	if (is_page(path))
		node_page_keep_lang(page, strchr(path, '?') != NULL ? "&amp;" : "?");
	node_html_raw(&page->html, "\"");
}

void node_page_href_search(struct node_page *page, const char *name, const char *value)
{
	node_html_raw(&page->html, " href=\"/?");
	node_html_raw(&page->html, name);
	node_html_raw(&page->html, "=");
	node_html_segment(&page->html, value);
	node_page_keep_lang(page, "&amp;");
	node_html_raw(&page->html, "\"");
}

void node_page_href_change(struct node_page *page, const char *path,
			   const struct node_http_search_change *changes, size_t count)
{
	struct catalog_buffer target = {0};
	int r = node_http_search_target(page->search, path, changes, count, &target);

	if (r == 0)
		r = catalog_buffer_append(&target, "", 1);
	if (r != 0 && page->html.failed == 0)
		page->html.failed = r;
	node_html_raw(&page->html, " href=\"");
	if (r == 0)
		node_html_text(&page->html, (const char *)target.bytes);
	node_html_raw(&page->html, "\"");
	catalog_buffer_close(&target);
}

void node_page_href_listing(struct node_page *page, const char *member, const char *id,
			    const char *tail)
{
	node_html_raw(&page->html, " href=\"/listing/");
	node_html_segment(&page->html, member);
	node_html_raw(&page->html, "/");
	node_html_segment(&page->html, id);
	node_html_raw(&page->html, tail);
	node_page_keep_lang(page, "?");
	node_html_raw(&page->html, "\"");
}

void node_page_reference(struct node_page *page, const char *member, const char *id)
{
	node_html_raw(&page->html, "<abbr class=\"unapi-id\" title=\"");
	node_html_segment(&page->html, member);
	node_html_raw(&page->html, "/");
	node_html_segment(&page->html, id);
	node_html_raw(&page->html, "\"></abbr>");
}

void node_page_tongue(struct node_page *page, const char *tag)
{
	if (tag != NULL && tag[0] != '\0' && strcmp(tag, "und") != 0) {
		node_html_raw(&page->html, " lang=\"");
		node_html_text(&page->html, tag);
		node_html_raw(&page->html, "\"");
	}
	node_html_raw(&page->html, " dir=\"auto\"");
}

/* --- buttons ------------------------------------------------------------------------------ */

void node_page_copy(struct node_page *page)
{
	node_html_raw(&page->html, " <button type=\"button\" class=\"copy\" hidden");
	node_say_attribute(page, "data-done", "Copied");
	node_html_raw(&page->html, ">");
	node_say_words(page, "Copy");
	node_html_raw(&page->html, "</button>");
}

/* --- values ------------------------------------------------------------------------------- */

void node_page_text(struct node_page *page, const struct catalog_value *lang_map)
{
	const char *tag = NULL, *text = catalog_listing_text(lang_map, page->texts, &tag);

	if (text == NULL)
		return;
	node_html_raw(&page->html, "<span");
	node_page_tongue(page, tag);
	node_html_raw(&page->html, ">");
	node_html_text(&page->html, text);
	node_html_raw(&page->html, "</span>");
}

void node_page_number(struct node_page *page, int64_t number)
{
	struct catalog_buffer text = {0};
	int r = node_locale_number(&page->locale, number, &text);

	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	if (r == 0)
		node_html_text(&page->html, (const char *)text.bytes);
	else if (page->html.failed == 0)
		page->html.failed = r;
	catalog_buffer_close(&text);
}

const char *node_page_parameter(const struct node_page *page, const char *name)
{
	const char *value = page->search != NULL ? node_http_search_get(page->search, name) : NULL;

	return value != NULL ? value : "";
}

bool node_page_is_given(const struct node_page *page, const char *name)
{
	return node_page_parameter(page, name)[0] != '\0';
}

void node_page_member(struct node_page *page, const char *name)
{
	const struct catalog_member *member =
		catalog_charter_member_named(page->reader.charter, name);

	node_html_raw(&page->html, "<a dir=\"auto\" href=\"/members/");
	node_html_segment(&page->html, name);
	node_page_keep_lang(page, "?");
	node_html_raw(&page->html, "\">");
	node_html_text(&page->html, member != NULL ? member->title : name);
	node_html_raw(&page->html, "</a>");
}

/* --- above and below ---------------------------------------------------------------------- */

/* href to this page in another language: what else its address says stays, but for where in a list
 * of results it is, since each language has an order of its own. */
static void write_other_language(struct node_page *page, const char *tag)
{
	static const char *const places[] = {"lang", "cursor", "offset"};
	const struct node_http_request *request = page->reader.request;
	const char *target = page->reader.target != NULL ? page->reader.target : "/";
	size_t path_len = strcspn(target, "?");
	char path[NODE_HTTP_REQUEST_TARGET_MAX + 1];

	if (request == NULL || path_len >= sizeof path || target[0] != '/') {
		target = "/"; /* of an error that has no page in another language */
		path_len = 1;
		request = NULL;
	}
	memcpy(path, target, path_len);
	path[path_len] = '\0';
	node_html_raw(&page->html, " href=\"");
	node_html_text(&page->html, path);
	node_html_raw(&page->html, "?");
	for (size_t i = 0; request != NULL && i < request->parameter_count; i++) {
		const struct node_http_request_parameter *one = &request->parameters[i];

		if (strcmp(one->name, places[0]) == 0 || strcmp(one->name, places[1]) == 0 ||
		    strcmp(one->name, places[2]) == 0 || one->value[0] == '\0')
			continue;
		node_html_text(&page->html, one->name);
		node_html_raw(&page->html, "=");
		node_html_segment(&page->html, one->value);
		node_html_raw(&page->html, "&amp;");
	}
	node_html_raw(&page->html, "lang=");
	node_html_raw(&page->html, tag);
	node_html_raw(&page->html, "\"");
}

/* A language's own name for itself. */
static void write_own_name(struct node_page *page, const char *tag)
{
	char name[NODE_LOCALE_NAME_BYTES];
	struct node_locale locale;

	node_locale_init(&locale, tag);
	node_html_text(&page->html, node_locale_language(&locale, tag, name) ? name : tag);
	node_locale_close(&locale);
}

static void write_languages(struct node_page *page)
{
	node_html_raw(&page->html, "<details class=\"tongues\"><summary><span class=\"unseen\">");
	node_say_words(page, "Language");
	node_html_raw(&page->html, " </span>");
	write_own_name(page, page->words->tag);
	node_html_raw(&page->html, "</summary>\n<ul>");
	for (size_t i = 0; i <= node_words_count; i++) {
		const char *tag = i == 0 ? node_words_english.tag : node_words_table[i - 1].tag;

		node_html_raw(&page->html, "<li><a rel=\"alternate\"");
		if (strcmp(tag, page->words->tag) == 0)
			node_html_raw(&page->html, " aria-current=\"true\"");
		node_html_raw(&page->html, " lang=\"");
		node_html_raw(&page->html, tag);
		node_html_raw(&page->html, "\" hreflang=\"");
		node_html_raw(&page->html, tag);
		node_html_raw(&page->html, "\"");
		write_other_language(page, tag);
		node_html_raw(&page->html, ">");
		write_own_name(page, tag);
		node_html_raw(&page->html, "</a></li>");
	}
	node_html_raw(&page->html, "</ul></details>");
}

/* Where feed readers find the feed of the page's search. */
static void write_alternate(struct node_page *page, const char *type, const char *path)
{
	struct catalog_buffer target = {0};
	int r = node_http_search_feed(page->search, path, page->texts, &target);

	if (r == 0)
		r = catalog_buffer_append(&target, "", 1);
	if (r != 0 && page->html.failed == 0)
		page->html.failed = r;
	node_html_raw(&page->html, "<link rel=\"alternate\" type=\"");
	node_html_raw(&page->html, type);
	node_html_raw(&page->html, "\"");
	node_say_attribute(page, "title", "What is new");
	node_html_raw(&page->html, " href=\"");
	if (r == 0)
		node_html_text(&page->html, (const char *)target.bytes);
	node_html_raw(&page->html, "\">\n");
	catalog_buffer_close(&target);
}

/* Whether a program that follows all links from here finds ever more: filters can be combined
 * without end.  All datasets are to be had by way of each member. */
static bool is_endless(const struct node_page *page)
{
	const struct node_http_request *request = page->reader.request;
	size_t filters = 0, members = 0;

	if (page->search == NULL || request == NULL)
		return false;
	for (size_t i = 0; i < request->parameter_count; i++) {
		const char *name = request->parameters[i].name;

		if (request->parameters[i].value[0] == '\0' || strcmp(name, "cursor") == 0 ||
		    strcmp(name, "lang") == 0)
			continue;
		filters++;
		members += strcmp(name, "member") == 0;
	}
	return filters > 1 || filters > members;
}

static void write_head(struct node_page *page, const char *title)
{
	const char *name = catalog_charter_name(page->reader.charter);

	node_html_raw(&page->html, "<!DOCTYPE html>\n<html lang=\"");
	node_html_text(&page->html, page->locale.tag);
	node_html_raw(&page->html,
		      node_locale_is_rtl(&page->locale) ? "\" dir=\"rtl\">\n" : "\">\n");
	node_html_raw(&page->html,
		      "<head>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" "
		      "content=\"width=device-width,initial-scale=1\">\n<link rel=\"icon\" "
		      "href=\"data:,\">\n<link rel=\"unapi-server\" type=\"application/xml\" "
		      "title=\"unAPI\" href=\"/unapi\">\n<title>");
	if (title[0] != '\0')
		node_html_print(&page->html, "%s \342\200\223 ", title);
	node_html_text(&page->html, name);
	node_html_raw(&page->html, "</title>\n<link rel=\"search\" "
				   "type=\"application/opensearchdescription+xml\" "
				   "href=\"/opensearch.xml\" title=\"");
	node_html_text(&page->html, name);
	node_html_raw(&page->html, "\">\n");
	if (is_endless(page))
		node_html_raw(&page->html, "<meta name=\"robots\" content=\"noindex,nofollow\">\n");
	if (page->search != NULL) {
		write_alternate(page, "application/atom+xml", "/feed.atom");
		write_alternate(page, "application/feed+json", "/feed.json");
	}
	if (page->head.len > 0 && page->html.failed == 0)
		page->html.failed =
			catalog_buffer_append(page->html.buffer, page->head.bytes, page->head.len);
	node_html_raw(&page->html, "<style>");
	node_html_raw(&page->html, node_made_style);
	node_html_raw(&page->html, "</style>\n</head>\n");
}

static void write_entry(struct node_page *page, const char *path, const char *english)
{
	const char *target = page->reader.target != NULL ? page->reader.target : "";
	size_t len = strlen(path);
	bool is_here = strncmp(target, path, len) == 0 && strchr("/?", target[len]) != NULL;

	node_html_raw(&page->html, "<a");
	node_page_href(page, path);
	node_html_raw(&page->html, is_here ? " aria-current=\"true\">" : ">");
	node_say_words(page, english);
	node_html_raw(&page->html, "</a>\n");
}

void node_page_begin(struct node_page *page, enum node_page_kind kind, const char *title)
{
	write_head(page, title);
	node_html_raw(&page->html, "<body>\n<a class=\"skip\" href=\"#main\">");
	node_say_words(page, "Skip to the content");
	node_html_raw(&page->html, "</a>\n<header>\n<a class=\"name\" dir=\"auto\"");
	node_page_href(page, "/");
	node_html_raw(&page->html, ">");
	node_html_text(&page->html, catalog_charter_name(page->reader.charter));
	node_html_raw(&page->html, "</a>\n");
	if (kind != NODE_PAGE_FRONT)
		node_form_find(page);
	node_html_raw(&page->html, "<nav");
	node_say_attribute(page, "aria-label", "Pages");
	node_html_raw(&page->html, ">");
	write_entry(page, "/members", NODE_WORDS("Members"));
	write_entry(page, "/coverage", NODE_WORDS("Coverage"));
	write_entry(page, "/federation", NODE_WORDS("The federation"));
	write_languages(page);
	node_html_raw(&page->html, "</nav>\n</header>\n<p id=\"said\" class=\"unseen\" "
				   "role=\"status\"></p>\n<main id=\"main\"");
	node_html_raw(&page->html, kind == NODE_PAGE_FRONT ? " class=\"front\">\n" : ">\n");
}

void node_page_end(struct node_page *page)
{
	node_html_raw(&page->html, "</main>\n<footer>\n<p>");
	node_say_words(
		page,
		"One catalogue that nobody owns: each institution signs what it lists, and every "
		"node holds all of it.");
	node_html_raw(&page->html, "</p>\n<p>");
	NODE_SAY(page, "For programs: <api>the API</api>, <status>this node's status</status>.",
		 NODE_SAY_LINK("api", "/api/openapi.json"),
		 NODE_SAY_LINK("status", "/api/v1/status"));
	node_html_raw(&page->html, " <span class=\"soft\">fedcat " PACKAGE_VERSION
				   "</span></p>\n</footer>\n<script>");
	node_html_raw(&page->html, node_made_script);
	node_html_raw(&page->html, "</script>\n</body>\n</html>\n");
}
