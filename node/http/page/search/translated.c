#include "node/http/page/search/translated.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/http/page/names.h"
#include "node/http/page/order.h"
#include "node/http/page/search/hits.h"

#define SUGGESTED_MAX 5 /* languages */

/* The same search with another translation mode, and with other words unless meant is NULL. */
static void add_url(const struct node_page *page, struct node_view *view, const char *key,
		    const char *translate, const char *meant)
{
	const struct node_http_search_change with[] = {{"translate", translate}, {"q", meant}};

	node_page_target(page, view, key, "/", with, meant != NULL ? 2 : 1);
}

static bool is_listed(const struct node_view *list, const char *text)
{
	for (const struct node_view *item = list != NULL ? list->first : NULL; item != NULL;
	     item = item->next) {
		const struct node_view *other = node_view_get(item, "text", strlen("text"));

		if (other != NULL && strcasecmp(other->text, text) == 0)
			return true;
	}
	return false;
}

/* List each translation once, and highlight it in translated hits. */
static void add_words(struct node_page *page, struct node_view *list, struct node_view *languages,
		      const struct catalog_value *searched)
{
	for (size_t i = 0; i < catalog_value_count(searched); i++) {
		const struct catalog_value *one = catalog_value_at(searched, i, NULL);
		const struct catalog_value *words = catalog_value_get(one, "translations");
		const char *language = catalog_value_get_text(one, "language");
		char room[NODE_LOCALE_NAME_BYTES];
		const char *name = node_names_of(page, "language", language, room);

		if (language[0] != '\0' && !is_listed(languages, name))
			node_view_text(node_view_map(languages, NULL), "text", name);
		for (size_t k = 0; k < catalog_value_count(words); k++) {
			const char *text = catalog_value_text(catalog_value_at(words, k, NULL));
			struct node_view *word;

			if (text == NULL || is_listed(list, text))
				continue;
			word = node_view_map(list, NULL);
			node_page_lang(word, language);
			node_view_text(word, "text", text);
			node_highlight_add(&page->translations, text, language);
		}
	}
}

static void add_translations(struct node_page *page, const struct catalog_value *found,
			     const struct catalog_value *others)
{
	const struct catalog_value *first = catalog_value_get(found, "searched");
	const struct catalog_value *second = catalog_value_get(others, "searched");
	struct node_view *view, *list, *languages;

	page->translations = page->highlight;
	if (catalog_value_count(first) + catalog_value_count(second) == 0)
		return;
	view = node_view_map(page->view, "translations");
	add_url(page, view, "url", "no", NULL);
	list = node_view_list(view, "words");
	languages = node_view_list(view, "languages");
	add_words(page, list, languages, first);
	add_words(page, list, languages, second);
	node_order_by_name(page, languages, "text");
}

static bool has_same(const struct catalog_value *a, const struct catalog_value *b, const char *key)
{
	return strcmp(catalog_value_get_text(a, key), catalog_value_get_text(b, key)) == 0;
}

static bool is_among(const struct catalog_value *hit, const struct catalog_value *list)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *other = catalog_value_at(list, i, NULL);

		if (has_same(hit, other, "member") && has_same(hit, other, "id"))
			return true;
	}
	return false;
}

/* Whether the main list has a hit: itself, as a copy, or in a group of its title or series. */
static bool is_shown(const struct catalog_value *hit, const struct catalog_value *shown)
{
	for (size_t i = 0; i < catalog_value_count(shown); i++) {
		const struct catalog_value *other = catalog_value_at(shown, i, NULL);

		if (is_among(hit, catalog_value_get(other, "copies")) ||
		    (catalog_value_get(other, "like") != NULL &&
		     has_same(hit, other,
			      catalog_value_get(other, "series") != NULL ? "series" : "title")))
			return true;
	}
	return is_among(hit, shown);
}

/* The hits that the main list does not show.  The caller frees them; NULL when out of memory. */
static struct catalog_value *select_new(const struct catalog_value *hits,
					const struct catalog_value *shown)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(hits) && list != NULL; i++) {
		const struct catalog_value *hit = catalog_value_at(hits, i, NULL);
		struct catalog_value *copy;

		if (is_shown(hit, shown))
			continue;
		copy = catalog_value_clone(hit);
		catalog_map_bool(&copy, "translated", true);
		if (catalog_map_append(&copy, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

static bool has_translated(const struct catalog_value *hits)
{
	for (size_t i = 0; i < catalog_value_count(hits); i++)
		if (catalog_value_get_bool(catalog_value_at(hits, i, NULL), "translated"))
			return true;
	return false;
}

bool node_translated_add(struct node_page *page, const struct catalog_value *found)
{
	const struct catalog_value *others = catalog_value_get(found, "others");
	const struct catalog_value *all = catalog_value_get(others, "hits");
	const struct catalog_value *shown = catalog_value_get(found, "hits");
	struct catalog_value *hits = select_new(all, shown);
	int64_t total = catalog_value_get_int(others, "total", 0);
	bool has_hits = catalog_value_count(hits) > 0;
	struct node_view *view;

	if (hits == NULL)
		node_view_fail(page->view);
	add_translations(page, found, has_hits || has_translated(shown) ? others : NULL);
	if (strcmp(node_page_parameter(page, "translate"), "no") == 0)
		add_url(page, page->view, "translate_url", NULL, NULL);
	if (strcmp(node_page_parameter(page, "translate"), "only") == 0)
		add_url(page, page->view, "main_url", NULL, NULL);
	if (catalog_value_get_bool(found, "others_skipped"))
		add_url(page, page->view, "others_url", "only", NULL);
	if (has_hits || catalog_value_get(others, "left_out") != NULL) {
		view = node_view_map(page->view, "others");
		node_view_flag(view, "left_out", !has_hits);
		node_view_flag(view, "nested", true);
		node_hits_add(page, view, hits);
		node_view_number(view, "count", total);
		if ((int64_t)catalog_value_count(all) < total)
			add_url(page, view, "all_url", "only",
				catalog_value_text(catalog_value_get(others, "did_you_mean")));
	}
	catalog_value_free(hits);
	return has_hits;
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
