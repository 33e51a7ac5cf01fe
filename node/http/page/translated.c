#include "node/http/page/translated.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/hits.h"

/* The same search with another translation mode, and with other words unless meant is NULL. */
static void add_url(const struct node_page *page, struct node_view *view, const char *key,
		    const char *translate, const char *meant)
{
	const struct node_http_search_change with[] = {{"translate", translate}, {"q", meant}};

	node_page_target(page, view, key, "/", with, meant != NULL ? 2 : 1);
}

static void add_translations(const struct node_page *page, struct node_view *view,
			     const struct catalog_value *from)
{
	const struct catalog_value *searched = catalog_value_get(from, "searched");
	struct node_view *list;

	if (catalog_value_count(searched) == 0) {
		node_view_flag(view, "translations", false);
		return;
	}
	view = node_view_map(view, "translations");
	add_url(page, view, "url", "no", NULL);
	list = node_view_list(view, "words");
	for (size_t i = 0; i < catalog_value_count(searched); i++) {
		const struct catalog_value *one = catalog_value_at(searched, i, NULL);
		const struct catalog_value *words = catalog_value_get(one, "translations");

		for (size_t k = 0; k < catalog_value_count(words); k++) {
			struct node_view *word = node_view_map(list, NULL);

			node_page_lang(word, catalog_value_get_text(one, "language"));
			node_view_text(word, "text",
				       catalog_value_text(catalog_value_at(words, k, NULL)));
		}
	}
}

void node_translated_add(struct node_page *page, const struct catalog_value *found)
{
	const struct catalog_value *others = catalog_value_get(found, "others");
	const struct catalog_value *hits = catalog_value_get(others, "hits");
	int64_t total = catalog_value_get_int(others, "total", 0);
	bool is_left_out = catalog_value_get(others, "left_out") != NULL;
	struct node_view *view;

	add_translations(page, page->view, found);
	if (strcmp(node_page_parameter(page, "translate"), "no") == 0)
		add_url(page, page->view, "translate_url", NULL, NULL);
	if (total == 0 && !is_left_out)
		return;
	view = node_view_map(page->view, "others");
	node_view_flag(view, "left_out", is_left_out);
	add_translations(page, view, others);
	node_hits_add(page, view, hits);
	node_view_number(view, "count", total);
	if ((int64_t)catalog_value_count(hits) < total)
		add_url(page, view, "all_url", "only",
			catalog_value_get_text(others, "did_you_mean"));
}
