#include "node/http/page/translated.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/hits.h"
#include "node/http/page/say.h"

/* Write a link to the same search, translated otherwise; of what was meant, unless that is NULL. */
static void begin_link(struct node_page *page, const char *translate, const char *meant)
{
	const struct node_http_search_change with[] = {{"translate", translate}, {"q", meant}};

	node_html_raw(&page->html, "<a");
	node_page_href_change(page, "/", with, meant != NULL ? 2 : 1);
	node_html_raw(&page->html, ">");
}

/* All translations, each as text in its language. */
static void write_words(struct node_page *page, const struct catalog_value *searched)
{
	bool any = false;

	for (size_t i = 0; i < catalog_value_count(searched); i++) {
		const struct catalog_value *one = catalog_value_at(searched, i, NULL);
		const struct catalog_value *words = catalog_value_get(one, "translations");

		for (size_t k = 0; k < catalog_value_count(words); k++) {
			node_html_raw(&page->html, any ? ", <bdi" : " <bdi");
			node_page_tongue(page, catalog_value_get_text(one, "language"));
			node_html_raw(&page->html, ">");
			node_html_text(&page->html,
				       catalog_value_text(catalog_value_at(words, k, NULL)));
			node_html_raw(&page->html, "</bdi>");
			any = true;
		}
	}
}

/* What was searched for, and how to do without. */
static void write_searched(struct node_page *page, const struct catalog_value *from)
{
	const struct catalog_value *searched = catalog_value_get(from, "searched");

	if (catalog_value_count(searched) == 0)
		return;
	node_html_raw(&page->html, "<p class=\"soft\">");
	node_say_words(page, "Also searched for:");
	write_words(page, searched);
	node_html_raw(&page->html, ". ");
	begin_link(page, "no", NULL);
	node_say_words(page, "Search only for my words");
	node_html_raw(&page->html, "</a></p>\n");
}

void node_translated_write(struct node_page *page, const struct catalog_value *found)
{
	const struct catalog_value *others = catalog_value_get(found, "others");
	const struct catalog_value *hits = catalog_value_get(others, "hits");
	int64_t total = catalog_value_get_int(others, "total", 0);

	if (total == 0 && catalog_value_get(others, "left_out") == NULL)
		return;
	node_html_raw(&page->html, "<section class=\"others\"><h2>");
	node_say_words(page, "In other languages");
	node_html_raw(&page->html, "</h2>\n");
	if (catalog_value_get(others, "left_out") != NULL) {
		node_html_raw(&page->html, "<p class=\"soft\">");
		node_say_words(page, "This search was not translated: it would take too long, or "
				     "this node's dictionaries need repair.");
		node_html_raw(&page->html, "</p>\n");
	}
	write_searched(page, others);
	node_hits_write(page, hits);
	if ((int64_t)catalog_value_count(hits) < total) {
		node_html_raw(&page->html, "<p>");
		begin_link(page, "only", catalog_value_get_text(others, "did_you_mean"));
		node_say_count(page, "Show {count} dataset in other languages",
			       "Show all {count} datasets in other languages", total);
		node_html_raw(&page->html, "</a></p>\n");
	}
	node_html_raw(&page->html, "</section>\n");
}

void node_translated_say(struct node_page *page, const struct catalog_value *found)
{
	write_searched(page, found);
	if (strcmp(node_page_parameter(page, "translate"), "no") != 0)
		return;
	node_html_raw(&page->html, "<p class=\"soft\">");
	begin_link(page, NULL, NULL);
	node_say_words(page, "Search in other languages, too");
	node_html_raw(&page->html, "</a></p>\n");
}
