#include "node/http/page/front.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/answer/display.h"
#include "node/http/page/facets.h"
#include "node/http/page/hits.h"
#include "node/http/page/map.h"

#define COUNTRIES 14
#define THEMES    14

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

void node_front_add_figures(struct node_page *page, const struct catalog_value *status)
{
	struct node_view *figures = node_view_map(page->view, "figures");

	node_view_number(node_view_map(figures, "datasets"), "count",
			 (int64_t)node_display_shown(status, "listings"));
	node_view_number(node_view_map(figures, "members"), "count",
			 (int64_t)catalog_charter_member_count(page->reader.charter));
	node_view_number(node_view_map(figures, "countries"), "count",
			 count_countries(page->reader.charter));
}

void node_front_write(struct node_page *page, const struct catalog_value *status,
		      const struct catalog_value *found)
{
	const struct catalog_value *facets = catalog_value_get(found, "facets");
	struct node_view *view = page->view;

	node_view_flag(view, "front", true);
	node_front_add_figures(page, status);
	node_map_add_countries(page, view, catalog_value_get(facets, "country"));
	node_facets_add_values(page, node_view_list(view, "countries"), found, "country",
			       COUNTRIES);
	node_facets_add_values(page, node_view_list(view, "themes"), found, "theme", THEMES);
	node_hits_add_titles(page, view, catalog_value_get(found, "hits"), SIZE_MAX);
	node_page_render(page, "front", "");
}
