#include "node/http/page/search/front.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "node/answer/display.h"
#include "node/branding/branding.h"
#include "node/http/page/search/facets.h"
#include "node/http/page/search/hits.h"
#include "node/http/page/map.h"

#define COUNTRIES 14
#define THEMES    14
#define NEWEST    6 /* as many as the home page without a filter asks for */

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

bool node_front_is_filtered(const struct node_page *page)
{
	const struct node_http_request *request = page->reader.request;

	if (page->reader.branding == NULL || page->reader.branding->filter.count == 0)
		return false;
	for (size_t i = 0; i < request->parameter_count; i++)
		if (strcmp(request->parameters[i].name, "lang") != 0)
			return false;
	return true;
}

_Static_assert(NODE_BRANDING_FILTER_TERMS_MAX < NODE_HTTP_REQUEST_PARAMETERS_MAX,
	       "the filter fits beside lang");

void node_front_request(const struct node_page *page, struct node_http_request *ret_request)
{
	const struct node_branding_filter *filter;

	*ret_request = *page->reader.request;
	if (!node_front_is_filtered(page))
		return;
	filter = &page->reader.branding->filter;
	for (size_t i = 0; i < filter->count; i++)
		ret_request->parameters[ret_request->parameter_count++] =
			(struct node_http_request_parameter){filter->terms[i].facet,
							     filter->terms[i].value};
}

/* The active filters, and the number of datasets that pass them. */
static void add_filtered(struct node_page *page, const struct catalog_value *found)
{
	const struct node_http_search_change newest = {"sort", "entry"};
	struct node_view *view = node_view_map(page->view, "filtered");

	node_facets_add_filters(page, found);
	node_view_number(view, "count", catalog_value_get_int(found, "total", 0));
	node_page_target(page, view, "url", "/", &newest, 1);
}

void node_front_write(struct node_page *page, const struct catalog_value *status,
		      const struct catalog_value *found)
{
	const struct catalog_value *facets = catalog_value_get(found, "facets");
	struct node_view *view = page->view;

	node_view_flag(view, "has_search", true);
	node_front_add_figures(page, status);
	if (node_front_is_filtered(page))
		add_filtered(page, found);
	node_map_add_countries(page, view, catalog_value_get(facets, "country"));
	node_facets_add_values(page, node_view_list(view, "countries"), found, "country",
			       COUNTRIES);
	node_facets_add_values(page, node_view_list(view, "themes"), found, "theme", THEMES);
	node_hits_add_titles(page, view, catalog_value_get(found, "hits"),
			     node_front_is_filtered(page) ? NEWEST : SIZE_MAX);
	node_page_render(page, "front", "");
}
