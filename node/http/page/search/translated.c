#include "node/http/page/search/translated.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/http/page/names.h"

#define SUGGESTED_MAX 5 /* languages */

/* Whether one of the first count items of searched is in a language. */
static bool has_language(const struct catalog_value *searched, size_t count, const char *language)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(catalog_value_get_text(catalog_value_at(searched, i, NULL), "language"),
			   language) == 0)
			return true;
	return false;
}

/* Highlight the translations in hits.  Returns the number of their languages, other than own. */
static int64_t add_words(struct node_page *page, const struct catalog_value *searched,
			 const char *own)
{
	int64_t count = 0;

	for (size_t i = 0; i < catalog_value_count(searched); i++) {
		const struct catalog_value *one = catalog_value_at(searched, i, NULL);
		const struct catalog_value *words = catalog_value_get(one, "translations");
		const char *language = catalog_value_get_text(one, "language");

		count += language[0] != '\0' && strcmp(language, own) != 0 &&
			 !has_language(searched, i, language);
		for (size_t k = 0; k < catalog_value_count(words); k++)
			node_highlight_add(&page->translations,
					   catalog_value_text(catalog_value_at(words, k, NULL)),
					   language);
	}
	return count;
}

void node_translated_add(struct node_page *page, const struct catalog_value *found)
{
	static const struct node_http_search_change on = {"translate", NULL};
	static const struct node_http_search_change off = {"translate", "no"};
	const struct catalog_value *searched = catalog_value_get(found, "searched");
	const char *own = catalog_value_get_text(found, "query_lang");
	const char *mode = node_page_parameter(page, "translate");
	struct node_view *view;
	int64_t others;

	if (strcmp(mode, "no") == 0)
		node_page_target(page, page->view, "translate_url", "/", &on, 1);
	if (strcmp(mode, "only") == 0)
		node_page_target(page, page->view, "main_url", "/", &on, 1);
	node_view_flag(page->view, "not_translated",
		       catalog_value_get(catalog_value_get(found, "others"), "left_out") != NULL);
	page->translations = page->highlight;
	if (catalog_value_count(searched) == 0)
		return;
	others = add_words(page, searched, own);
	view = node_view_map(page->view, "translations");
	node_page_target(page, view, "url", "/", &off, 1);
	node_view_number(view, "count", others + 1);
	node_names_add(page, view, "language", "language", others > 0 ? own : "");
}

void node_translated_suggest(struct node_page *page, struct node_session *session)
{
	struct catalog_value *request = catalog_map_new(), *found = NULL;
	struct node_view *list = node_view_list(page->view, "try_languages");
	const struct catalog_value *values;

	catalog_map_text(&request, "op", "search");
	catalog_map_text(&request, "facets", "language");
	catalog_map_count(&request, "limit", 1);
	if (request != NULL)
		(void)node_control_handle(session, request, &found, NULL); /* else no advice */
	values = catalog_value_get(catalog_value_get(found, "facets"), "language");
	for (size_t i = 0; i < catalog_value_count(values) && i < SUGGESTED_MAX; i++)
		node_names_add(page, list, NULL, "language",
			       catalog_value_get_text(catalog_value_at(values, i, NULL), "value"));
	catalog_value_free(request);
	catalog_value_free(found);
}
