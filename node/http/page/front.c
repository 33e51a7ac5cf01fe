#include "node/http/page/front.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/facets.h"
#include "node/http/page/form.h"
#include "node/http/page/hits.h"
#include "node/http/page/map.h"
#include "node/http/page/say.h"

#define COUNTRIES 14
#define THEMES    14

static void begin_figure(struct node_page *page, const char *path, int64_t number)
{
	node_html_raw(&page->html, "<li><a");
	node_page_href(page, path);
	node_html_raw(&page->html, "><b>");
	node_page_number(page, number);
	node_html_raw(&page->html, "</b> ");
}

static void end_figure(struct node_page *page)
{
	node_html_raw(&page->html, "</a></li>\n");
}

/* How many countries the members are of. */
static int64_t count_countries(const struct catalog_charter *charter)
{
	bool seen[26 * 26] = {false};
	int64_t count = 0;

	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const char *code = catalog_charter_member_at(charter, i)->country;
		size_t place = (size_t)(code[0] - 'A') * 26 + (size_t)(code[1] - 'A');

		if (strlen(code) != 2 || place >= sizeof seen || seen[place])
			continue;
		seen[place] = true;
		count++;
	}
	return count;
}

void node_front_figures(struct node_page *page, const struct catalog_value *status)
{
	int64_t datasets = catalog_value_get_int(status, "listings", 0),
		members = (int64_t)catalog_charter_member_count(page->reader.charter),
		countries = count_countries(page->reader.charter);

	node_html_raw(&page->html, "<ul class=\"figures\">\n");
	begin_figure(page, "/?sort=entry&limit=20", datasets);
	node_say_count(page, "dataset", "datasets", datasets);
	end_figure(page);
	begin_figure(page, "/members", members);
	node_say_count(page, "institution", "institutions", members);
	end_figure(page);
	begin_figure(page, "/members", countries);
	node_say_count(page, "country", "countries", countries);
	end_figure(page);
	node_html_raw(&page->html, "</ul>\n");
}

static void write_hero(struct node_page *page, const struct catalog_value *status,
		       const struct catalog_value *countries)
{
	node_html_raw(&page->html, "<section class=\"hero\">\n<div><h1><bdi>");
	node_html_text(&page->html, catalog_charter_name(page->reader.charter));
	node_html_raw(&page->html, "</bdi></h1>\n<p class=\"lead\">");
	node_say_words(
		page,
		"Find the data that institutions publish: whose it is, whether you may use it, and "
		"where to get it.");
	node_html_raw(&page->html, "</p>\n");
	node_form_find(page);
	node_front_figures(page, status);
	node_html_raw(&page->html, "</div>\n");
	node_map_countries(page, countries, "/?country=");
	node_html_raw(&page->html, "</section>\n");
}

static void begin_part(struct node_page *page, const char *class, const char *english)
{
	node_html_raw(&page->html, "<section class=\"");
	node_html_raw(&page->html, class);
	node_html_raw(&page->html, "\"><h2>");
	node_say_words(page, english);
	node_html_raw(&page->html, "</h2>\n");
}

void node_front_write(struct node_page *page, const struct catalog_value *status,
		      const struct catalog_value *found)
{
	const struct catalog_value *facets = catalog_value_get(found, "facets");
	const struct catalog_value *countries = catalog_value_get(facets, "country");
	const struct catalog_value *hits = catalog_value_get(found, "hits");

	write_hero(page, status, countries);
	if (catalog_value_count(hits) == 0) {
		node_html_raw(&page->html, "<section class=\"empty\"><p>");
		node_say_words(
			page,
			"Nothing has been published yet. What members list appears here within "
			"minutes.");
		node_html_raw(&page->html, "</p></section>\n");
		return;
	}
	begin_part(page, "places", NODE_WORDS("By country"));
	node_facets_list(page, "country", countries, COUNTRIES);
	node_html_raw(&page->html, "</section>\n");
	begin_part(page, "themes", NODE_WORDS("By theme"));
	node_facets_list(page, "theme", catalog_value_get(facets, "theme"), THEMES);
	node_html_raw(&page->html, "</section>\n");
	begin_part(page, "newest", NODE_WORDS("Newest"));
	node_hits_write_short(page, hits, catalog_value_count(hits));
	node_html_raw(&page->html, "</section>\n");
}
