#include "node/http/page/hits.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/marked.h"
#include "node/http/page/names.h"
#include "node/http/page/say.h"
#include "node/http/page/terms.h"

#define LICENCE_MAX 40   /* bytes: a longer one is no name, but words of its own */
#define FORMATS_MAX 5    /* of one dataset */
#define SNIPPET_MAX 1000 /* bytes: 200 characters are fewer */

/* The words that are marked in texts of hits; none where a list is of no search. */
static void read_words(const struct node_page *page, struct node_marked *ret_marked)
{
	const char *query = node_page_parameter(page, "q");

	node_marked_read(ret_marked, query);
	node_marked_pass_over(ret_marked, query, page->texts);
}

static void write_title(struct node_page *page, const struct node_marked *marked,
			const struct catalog_value *hit)
{
	const char *title = catalog_value_get_text(hit, "title");

	node_html_raw(&page->html, "<a");
	node_page_tongue(page, catalog_value_get_text(hit, "title_lang"));
	node_page_href_listing(page, catalog_value_get_text(hit, "member"),
			       catalog_value_get_text(hit, "id"), "");
	node_html_raw(&page->html, ">");
	node_marked_write(page, marked,
			  title[0] != '\0' ? title : catalog_value_get_text(hit, "id"));
	node_html_raw(&page->html, "</a>");
}

/* Who publishes it, the country and when it was changed. */
static void write_origin(struct node_page *page, const struct catalog_value *hit)
{
	const char *name = catalog_value_get_text(hit, "member"),
		   *publisher = catalog_value_get_text(hit, "publisher"),
		   *modified = catalog_value_get_text(hit, "modified"), *country = "";
	const struct catalog_value *countries = catalog_value_get(hit, "countries");
	const struct catalog_member *member =
		catalog_charter_member_named(page->reader.charter, name);
	const char *title = member != NULL ? member->title : name;

	if (publisher[0] == '\0')
		publisher = title;
	if (catalog_value_count(countries) == 1)
		country = catalog_value_text(catalog_value_first(countries));
	else if (catalog_value_count(countries) == 0 && member != NULL)
		country = member->country;
	/* On the member's page its own name need not stand at each, but those for which it
	 * publishes. */
	node_html_raw(&page->html, strcmp(publisher, title) == 0
					   ? "<p class=\"origin\"><span class=\"who itself\"><bdi>"
					   : "<p class=\"origin\"><span class=\"who\"><bdi>");
	node_html_text(&page->html, publisher);
	node_html_raw(&page->html, "</bdi></span>");
	if (country[0] != '\0') {
		node_html_raw(&page->html, " <span>");
		node_names_write(page, "country", country);
		node_html_raw(&page->html, "</span>");
	}
	if (modified[0] != '\0') {
		node_html_raw(&page->html, " <span>");
		NODE_SAY(page, "changed {date}", NODE_SAY_DATE("date", modified));
		node_html_raw(&page->html, "</span>");
	}
	node_html_raw(&page->html, "</p>\n");
}

/* Copy text without the signs of Markdown that a few words of it are full of: "[the
 * report](https://...)" is the report. */
static void strip(const char *text, char ret_words[SNIPPET_MAX])
{
	size_t len = 0;

	while (*text != '\0' && len + 1 < SNIPPET_MAX) {
		if (strncmp(text, "](", 2) == 0) {
			text += strcspn(text, ")");
			text += *text == ')';
		} else if (strncmp(text, "**", 2) == 0) {
			text += 2;
		} else if (*text == '#' && strspn(text, "#") > 1) { /* of a heading */
			text += strspn(text, "# ");
		} else if (*text == '[' && strstr(text, "](") != NULL) {
			text++;
		} else {
			ret_words[len++] = *text++;
		}
	}
	ret_words[len] = '\0';
}

static void write_snippet(struct node_page *page, const struct node_marked *marked,
			  const struct catalog_value *hit)
{
	const char *snippet = catalog_value_get_text(hit, "snippet");
	char words[SNIPPET_MAX];

	if (snippet[0] == '\0')
		return;
	node_html_raw(&page->html, "<p class=\"snippet\"");
	node_page_tongue(page, catalog_value_get_text(hit, "snippet_lang"));
	node_html_raw(&page->html, ">");
	strip(snippet, words);
	node_marked_write(page, marked, words);
	node_html_raw(&page->html, "</p>\n");
}

/* What a question about use was answered, and why. */
static void write_answer(struct node_page *page, const struct catalog_value *hit)
{
	const char *answer = catalog_value_get_text(hit, "usage");
	bool is_yes = strcmp(answer, "yes") == 0, is_no = strcmp(answer, "no") == 0;

	if (answer[0] == '\0')
		return;
	node_html_raw(&page->html, is_yes  ? "<p class=\"good\"><b>"
				   : is_no ? "<p class=\"bad\"><b>"
					   : "<p class=\"warn\"><b>");
	node_say_words(page, is_yes  ? NODE_WORDS("Yes.")
			     : is_no ? NODE_WORDS("No.")
				     : NODE_WORDS("Not clear."));
	node_html_raw(&page->html, "</b> ");
	node_terms_reason(page, catalog_value_get(hit, "usage_because"));
	node_html_raw(&page->html, "</p>\n");
}

/* The licence and the formats, where the answer has them. */
static void write_terms(struct node_page *page, const struct catalog_value *hit)
{
	const struct catalog_value *formats = catalog_value_get(hit, "formats");
	const char *licence = catalog_value_get_text(hit, "licence");
	size_t count = catalog_value_count(formats);

	node_html_raw(&page->html, "<p class=\"terms\">");
	if (catalog_value_get_text(hit, "usage")[0] == '\0')
		node_terms_write(page, catalog_value_get(hit, "use"));
	if (licence[0] != '\0' && strlen(licence) <= LICENCE_MAX) {
		node_html_raw(&page->html, " <span class=\"licence\" dir=\"auto\">");
		node_html_text(&page->html, licence);
		node_html_raw(&page->html, "</span>");
	}
	for (size_t i = 0; i < count && i < FORMATS_MAX; i++) {
		node_html_raw(&page->html, " <span class=\"format\">");
		node_names_write(page, "format",
				 catalog_value_text(catalog_value_at(formats, i, NULL)));
		node_html_raw(&page->html, "</span>");
	}
	node_html_raw(&page->html, "</p>\n");
}

/* Others with the same title are behind a link. */
static void write_like(struct node_page *page, const struct catalog_value *like)
{
	const struct node_http_search_change with = {"like", catalog_value_get_text(like, "key")};

	if (page->search == NULL)
		return;
	node_html_raw(&page->html, "<p><a");
	node_page_href_change(page, "/", &with, 1);
	node_html_raw(&page->html, ">");
	node_say_count(page, "{count} more like this", "{count} more like this",
		       catalog_value_get_int(like, "count", 0));
	node_html_raw(&page->html, "</a></p>\n");
}

static void write_hit(struct node_page *page, const struct node_marked *marked,
		      const struct catalog_value *hit)
{
	const char *explanation = catalog_value_get_text(hit, "explanation");
	const struct catalog_value *like = catalog_value_get(hit, "like");

	node_html_raw(&page->html, "<li><h3>");
	write_title(page, marked, hit);
	node_page_reference(page, catalog_value_get_text(hit, "member"),
			    catalog_value_get_text(hit, "id"));
	node_html_raw(&page->html, "</h3>\n");
	write_origin(page, hit);
	write_snippet(page, marked, hit);
	write_answer(page, hit);
	write_terms(page, hit);
	if (like != NULL)
		write_like(page, like);
	if (explanation[0] != '\0') {
		node_html_raw(&page->html, "<pre>");
		node_html_text(&page->html, explanation);
		node_html_raw(&page->html, "</pre>\n");
	}
	node_html_raw(&page->html, "</li>\n");
}

void node_hits_write(struct node_page *page, const struct catalog_value *hits)
{
	struct node_marked marked;

	read_words(page, &marked);
	node_html_raw(&page->html, "<ol class=\"hits\">\n");
	for (size_t i = 0; i < catalog_value_count(hits); i++)
		write_hit(page, &marked, catalog_value_at(hits, i, NULL));
	node_html_raw(&page->html, "</ol>\n");
}

void node_hits_write_short(struct node_page *page, const struct catalog_value *hits,
			   size_t max_count)
{
	const struct node_marked none = {0};

	node_html_raw(&page->html, "<ul class=\"titles\">\n");
	for (size_t i = 0; i < catalog_value_count(hits) && i < max_count; i++) {
		node_html_raw(&page->html, "<li>");
		write_title(page, &none, catalog_value_at(hits, i, NULL));
		write_origin(page, catalog_value_at(hits, i, NULL));
		node_html_raw(&page->html, "</li>\n");
	}
	node_html_raw(&page->html, "</ul>\n");
}
