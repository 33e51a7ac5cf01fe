#include "node/http/page/search/hits.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/search/copies.h"
#include "node/http/page/names.h"
#include "node/http/page/terms.h"

#define FORMATS_MAX 3    /* of one dataset */
#define SNIPPET_MAX 1000 /* bytes: 200 characters are fewer */

/* Who publishes it, the country and when it was changed. */
static void add_origin(struct node_page *page, struct node_view *view,
		       const struct catalog_value *hit)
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
	/* A listing that names no country has its member's, which need not be the publisher's. */
	if (member != NULL && strcmp(country, member->country) == 0 &&
	    strcmp(publisher, title) != 0)
		country = "";
	node_view_text(view, "publisher", publisher);
	node_view_flag(view, "itself", strcmp(publisher, title) == 0);
	node_names_add(page, view, "country", "country", country);
	node_view_time(view, "date", NODE_VIEW_DATE, modified);
}

static struct node_view *add_title(struct node_page *page, struct node_view *list,
				   const struct catalog_value *hit)
{
	const char *title = catalog_value_get_text(hit, "title");
	const char *tag = catalog_value_get_text(hit, "title_lang");
	const struct catalog_value *translation = catalog_value_get(hit, "title_translation");
	struct node_view *view = node_view_map(list, NULL);

	if (translation != NULL) {
		node_page_original(view, "original_title", title, tag,
				   catalog_value_get_text(translation, "from"));
		title = catalog_value_get_text(translation, "text");
		tag = catalog_value_get_text(translation, "lang");
	}
	node_view_copy(view, hit, "member id");
	node_page_terminator(view, CATALOG_ADDRESS_PAGE, catalog_value_get_text(hit, "id"));
	node_view_text(view, "title", title[0] != '\0' ? title : catalog_value_get_text(hit, "id"));
	node_page_lang(view, tag);
	node_names_add_member(page, view, "signer", catalog_value_get_text(hit, "member"));
	node_terms_add_use(page, view, catalog_value_get(hit, "use"));
	return view;
}

/* Copy text without the signs of Markdown that a few words of it are full of: "[the
 * report](https://...)" is the report. */
static void strip(const char *text, char ret_words[SNIPPET_MAX])
{
	size_t len = 0;

	while (*text != '\0' && len + 1 < SNIPPET_MAX) {
		if (text[0] == ']' && text[1] == '(') {
			text += strcspn(text, ")");
			text += *text == ')';
		} else if (text[0] == '*' && text[1] == '*') {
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

static void add_snippet(struct node_view *view, const struct catalog_value *hit)
{
	const char *snippet = catalog_value_get_text(hit, "snippet");
	const struct catalog_value *translation = catalog_value_get(hit, "snippet_translation");
	char words[SNIPPET_MAX];

	if (snippet[0] == '\0')
		return;
	strip(translation != NULL ? catalog_value_get_text(translation, "text") : snippet, words);
	node_view_flag(view, "machine_snippet", translation != NULL);
	view = node_view_map(view, "snippet");
	node_view_text(view, "text", words);
	node_page_lang(view, translation != NULL ? catalog_value_get_text(translation, "lang")
						 : catalog_value_get_text(hit, "snippet_lang"));
}

/* The answer to a question about use, and its reason. */
static void add_usage(struct node_view *view, const struct catalog_value *hit)
{
	const char *answer = catalog_value_get_text(hit, "usage");

	if (answer[0] == '\0')
		return;
	view = node_view_map(view, "usage");
	node_view_text(view, "answer",
		       strcmp(answer, "yes") == 0 || strcmp(answer, "no") == 0 ? answer
									       : "unknown");
	node_terms_add_reason(view, catalog_value_get(hit, "usage_because"));
}

static void add_hit(struct node_page *page, struct node_view *list, const struct catalog_value *hit,
		    const struct catalog_value *hits)
{
	const struct catalog_value *formats = catalog_value_get(hit, "formats");
	const struct catalog_value *like = catalog_value_get(hit, "like");
	char year[5];
	struct node_view *view = add_title(page, list, hit);
	struct node_view *names = node_view_list(view, "formats");

	node_page_reference(view, catalog_value_get_text(hit, "member"),
			    catalog_value_get_text(hit, "id"));
	add_snippet(view, hit);
	add_usage(view, hit);
	(void)snprintf(year, sizeof year, "%.4s", catalog_value_get_text(hit, "modified")); /* fits */
	node_names_add(page, view, "updated", "year", year);
	node_view_flag(view, "has_facts", year[0] != '\0' || catalog_value_count(formats) > 0);
	for (size_t i = 0; i < catalog_value_count(formats) && i < FORMATS_MAX; i++)
		node_names_add(page, names, NULL, "format",
			       catalog_value_text(catalog_value_at(formats, i, NULL)));
	node_view_copy(view, hit, "explanation translated");
	node_page_copies_add(page, view, catalog_value_get(hit, "copies"), hits);
	if (like != NULL && page->search != NULL) { /* others with the same title */
		const struct node_http_search_change with = {"like",
							     catalog_value_get_text(like, "key")};

		view = node_view_map(view, "alike");
		node_page_target(page, view, "url", "/", &with, 1);
		node_view_copy(view, like, "count");
	}
}

void node_hits_add(struct node_page *page, struct node_view *view, const struct catalog_value *hits)
{
	struct node_view *list = node_view_list(view, "hits");
	bool folded[NODE_SEARCH_HITS_MAX];

	node_view_flag(view, "nested", view != page->view || page->search == NULL);
	node_page_copies_fold(page, hits, folded);
	for (size_t i = 0; i < catalog_value_count(hits); i++)
		if (!folded[i])
			add_hit(page, list, catalog_value_at(hits, i, NULL), hits);
}

void node_hits_add_titles(struct node_page *page, struct node_view *view,
			  const struct catalog_value *hits, size_t max_count)
{
	struct node_view *list = node_view_list(view, "hits");

	for (size_t i = 0; i < catalog_value_count(hits) && i < max_count; i++)
		add_origin(page, add_title(page, list, catalog_value_at(hits, i, NULL)),
			   catalog_value_at(hits, i, NULL));
}
