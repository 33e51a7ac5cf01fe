#include "node/http/page/search/facets.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/values.h"
#include "catalog/search/index/facet.h"
#include "catalog/base/value_get.h"
#include "catalog/search/query/index.h"
#include "catalog/vocabulary/use.h"
#include "node/http/api/api.h"
#include "node/http/page/form.h"
#include "node/http/page/names.h"
#include "node/http/page/order.h"

#define SHOWN 5 /* visible values of a facet */
#define MORE  8 /* maximum with folded values; more get their own page */
#define OPEN  3 /* facets that are initially expanded */

static const struct facet {
	const char *name, *title;
} facets[] = {
#define FACET(number, id, name, title, ...) {name, title},
	CATALOG_INDEX_FACETS(FACET)
#undef FACET
};
#define FACETS (sizeof facets / sizeof facets[0])

/* The facets under "More filters", in their order.  Those that nearly repeat another are left out,
 * such as themes beside sectors and access rights beside availability. */
#define MORE_FACETS      "member,publisher,language,licence,frequency,keyword,place"
#define MORE_SITE_FACETS "industry,language,licence,frequency,keyword,place"

/* --- active filters ----------------------------------------------------------------------- */

/* Localise the purpose and country of a usage filter, omitting the answer: "no:research in KE"
 * becomes "research · Kenya". */
static const char *question_of(struct node_page *page, const char *usage,
			       char room[NODE_LOCALE_NAME_BYTES])
{
	const char *colon = strchr(usage, ':'), *purpose, *country;
	struct catalog_odrl_question question;
	struct catalog_use_text text = {0};
	char names[2][NODE_LOCALE_NAME_BYTES];
	int len;

	usage = colon != NULL ? colon + 1 : usage;
	if (catalog_use_question(usage, &text, &question) != 0)
		return usage;
	purpose = node_names_of(page, "permits", text.purpose, names[0]);
	country = node_names_of(page, "country", text.country, names[1]);
	len = snprintf(room, NODE_LOCALE_NAME_BYTES, "%s%s%s", purpose,
		       purpose[0] != '\0' && country[0] != '\0' ? " \302\267 " : "", country);
	return len < NODE_LOCALE_NAME_BYTES ? room : usage;
}

/* Format a period such as "1990..2000" with a dash. */
static const char *period_of(const char *time, char room[NODE_LOCALE_NAME_BYTES])
{
	const char *dots = strstr(time, "..");

	if (dots == NULL || strlen(time) + 8 > NODE_LOCALE_NAME_BYTES)
		return time;
	(void)snprintf(room, NODE_LOCALE_NAME_BYTES, "%.*s \342\200\223 %s", (int)(dots - time),
		       time, dots + 2); /* it fits */
	return room;
}

/* Add one active filter value, with a link that removes it.  rest has the filter's other values,
 * one per line, or is NULL. */
static void add_filter(struct node_page *page, struct node_view *list, const char *name,
		       const char *title, const char *value, const char *rest)
{
	const struct node_http_search_change without[] = {
		{name, rest}, {strcmp(name, "bbox") == 0 ? "box" : name, rest}};
	bool is_number = strcmp(name, "time") == 0 || strcmp(name, "since") == 0 ||
			 strcmp(name, "bbox") == 0;
	char room[NODE_LOCALE_NAME_BYTES];
	struct node_view *view;

	if (value[0] == '\0')
		return;
	if (strcmp(name, "like") == 0)
		value = ""; /* its key is meaningless to users */
	else if (strcmp(name, "usage") == 0)
		value = question_of(page, value, room);
	else if (strcmp(name, "time") == 0)
		value = period_of(value, room);
	else
		value = node_names_of(page, name, value, room);
	view = node_view_map(list, NULL);
	node_page_target(page, view, "url", "/", without, 2);
	node_page_label(page, view, "label", title);
	node_view_text(view, "value", value);
	node_view_flag(view, "plain",
		       catalog_one_of_words(name, "availability place industry format"));
	node_view_flag(view, "numeric", is_number);
}

/* Add each selected value of a facet. */
static void add_facet_filters(struct node_page *page, struct node_view *list,
			      const struct facet *facet)
{
	char value[NODE_HTTP_REQUEST_TARGET_MAX], rest[NODE_HTTP_REQUEST_TARGET_MAX];
	const char *lines = node_page_parameter(page, facet->name);

	for (size_t len; *lines != '\0'; lines += len + (lines[len] == '\n')) {
		len = strcspn(lines, "\n");
		(void)snprintf(value, sizeof value, "%.*s", (int)len, lines); /* it fits */
		(void)node_http_search_toggle(page->search, facet->name, value, rest);
		add_filter(page, list, facet->name, facet->title, value,
			   rest[0] != '\0' ? rest : NULL);
	}
}

/* The number of matches that a filter excluded because they have no value for it. */
static void add_unstated(struct node_page *page, struct node_view *list, const struct facet *filter,
			 const struct catalog_value *left_out)
{
	int64_t count = catalog_value_get_int(left_out, filter->name, 0);
	struct node_view *view;

	if (count <= 0)
		return;
	view = node_view_map(list, NULL);
	node_view_number(view, "count", count);
	node_view_text(view, "filter", filter->name);
	node_page_label(page, view, "label", filter->title);
}

void node_facets_add_filters(struct node_page *page, const struct catalog_value *found)
{
	static const struct facet typed[] = {{"issued", NODE_WORDS("Year issued")},
					     {"modified", NODE_WORDS("Last updated")}};
	const struct catalog_value *left_out = catalog_value_get(found, "left_out");
	struct node_view *unstated = node_view_list(page->view, "unstated");
	static const struct facet others[] = {{"usage", NODE_WORDS("Intended use")},
					      {"since", NODE_WORDS("Updated since")},
					      {"time", NODE_WORDS("Time period")},
					      {"bbox", NODE_WORDS("Location")},
					      {"like", NODE_WORDS("Same title")}};
	struct node_view *list = node_view_list(page->view, "filters");

	for (size_t i = 0; i < FACETS; i++) {
		add_facet_filters(page, list, &facets[i]);
		add_unstated(page, unstated, &facets[i], left_out);
	}
	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
		add_filter(page, list, others[i].name, others[i].title,
			   node_page_parameter(page, others[i].name), NULL);
		add_unstated(page, unstated, &others[i], left_out);
	}
	for (size_t i = 0; i < sizeof typed / sizeof typed[0]; i++)
		add_unstated(page, unstated, &typed[i], left_out);
}

/* --- values ------------------------------------------------------------------------------- */

static struct node_view *add_value(struct node_page *page, struct node_view *list, const char *name,
				   const struct catalog_value *one)
{
	struct node_view *view = node_view_map(list, NULL);

	node_view_copy(view, one, "value count");
	node_names_add(page, view, "name", name, catalog_value_get_text(one, "value"));
	return view;
}

/* A value with a link that adds it to the filters, or removes it. */
static void add_toggle(struct node_page *page, struct node_view *list, const char *name,
		       const struct catalog_value *one)
{
	char lines[NODE_HTTP_REQUEST_TARGET_MAX];
	bool is_chosen = node_http_search_toggle(page->search, name,
						 catalog_value_get_text(one, "value"), lines);
	const struct node_http_search_change with[] = {
		{name, lines[0] != '\0' ? lines : NULL}, {"facets", NULL}, {"values", NULL}};
	struct node_view *view = add_value(page, list, name, one);

	node_page_target(page, view, "url", "/", with, 3);
	node_view_flag(view, "current", is_chosen);
}

/* --- the list of facets ------------------------------------------------------------------- */

static const struct catalog_value *values_of(const struct catalog_value *found, const char *name)
{
	return catalog_value_get(catalog_value_get(found, "facets"), name);
}

/* Whether a value comes before another: years from the newest, and terms as the table of facets
 * lists them.  All other values keep their order, which is by count. */
static bool precedes(const char *name, const struct catalog_value *one,
		     const struct catalog_value *other)
{
	const char *a = catalog_value_get_text(one, "value");
	const char *b = catalog_value_get_text(other, "value");
	const char *choices;

	if (strcmp(name, "year") == 0)
		return strcmp(a, b) > 0;
	if (!catalog_one_of_words(name, "availability permits"))
		return false;
	choices = catalog_index_facet_choices(catalog_index_facet_of(name, strlen(name)));
	return strstr(choices, a) < strstr(choices, b);
}

/* Whether selecting a value would change nothing, because all results have it.  A facet that the
 * reader has selected or asked for keeps all its values. */
static bool is_idle(const struct node_page *page, const struct catalog_value *found,
		    const char *name, const struct catalog_value *one)
{
	int64_t count = catalog_value_get_int(one, "count", 0);
	int64_t all =
		catalog_value_get_int(found, "total", 0) + catalog_value_get_int(found, "more", 0);

	if (node_page_is_given(page, name) ||
	    strcmp(node_page_parameter(page, "facets"), name) == 0)
		return false;
	return count == all;
}

/* List the values that are worth offering, in their order.  Returns their number. */
static size_t list_values(const struct node_page *page, const struct catalog_value *found,
			  const char *name,
			  const struct catalog_value *ret_sorted[CATALOG_INDEX_VALUES_MAX])
{
	const struct catalog_value *values = values_of(found, name);
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(values) && i < CATALOG_INDEX_VALUES_MAX; i++) {
		const struct catalog_value *one = catalog_value_at(values, i, NULL);
		size_t at = count;

		if (is_idle(page, found, name, one))
			continue;
		for (count++; at > 0 && precedes(name, one, ret_sorted[at - 1]); at--)
			ret_sorted[at] = ret_sorted[at - 1];
		ret_sorted[at] = one;
	}
	return count;
}

static bool is_selected(const struct node_page *page, const char *name,
			const struct catalog_value *one)
{
	char lines[NODE_HTTP_REQUEST_TARGET_MAX];

	return node_page_is_given(page, name) &&
	       node_http_search_toggle(page->search, name, catalog_value_get_text(one, "value"),
				       lines);
}

/* Values beyond the first few are folded, or, if there are many, on a page of this facet alone.
 * Selected values are always visible. */
static void add_facet(struct node_page *page, struct node_view *list, const struct facet *facet,
		      const struct catalog_value *const *sorted, size_t count, bool is_open)
{
	const struct node_http_search_change alone[] = {{"facets", facet->name},
							{"values", "1000"}};
	bool is_alone = strcmp(node_page_parameter(page, "facets"), facet->name) == 0;
	struct node_view *view = node_view_map(list, NULL);
	struct node_view *shown = node_view_list(view, "values");
	struct node_view *folded = node_view_list(view, "folded");

	node_page_label(page, view, "label", facet->title);
	node_view_flag(view, "open", is_open || is_alone || node_page_is_given(page, facet->name));
	if (count > MORE && !is_alone)
		node_page_target(page, view, "all_url", "/", alone, 2);
	for (size_t i = 0; i < count; i++)
		if (i < SHOWN || is_alone || is_selected(page, facet->name, sorted[i]))
			add_toggle(page, shown, facet->name, sorted[i]);
		else if (count <= MORE)
			add_toggle(page, folded, facet->name, sorted[i]);
	if (catalog_one_of_words(facet->name, "availability permits year"))
		return;
	if (is_alone)
		node_order_by_name(page, shown, "name");
	else
		node_order_by_count(page, shown, "name");
	node_order_by_count(page, folded, "name");
}

/* Add the facets in a comma-separated list that have values. */
static void add_named(struct node_page *page, struct node_view *list,
		      const struct catalog_value *found, const char *names, size_t open_count)
{
	const struct catalog_value *sorted[CATALOG_INDEX_VALUES_MAX];

	for (size_t len, shown = 0; *names != '\0'; names += len + (names[len] == ',')) {
		len = strcspn(names, ",");
		for (size_t i = 0; i < FACETS; i++) {
			const char *name = facets[i].name;
			size_t count = strncmp(name, names, len) == 0 && name[len] == '\0'
					       ? list_values(page, found, name, sorted)
					       : 0;

			if (count > 0)
				add_facet(page, list, &facets[i], sorted, count,
					  shown++ < open_count);
		}
	}
}

static bool has_coordinates(const struct catalog_value *found)
{
	return catalog_values_find(values_of(found, "coordinates"), "value", "yes") != NULL;
}

void node_facets_add(struct node_page *page, const struct catalog_value *found)
{
	const struct node_http_search_change all[] = {{"facets", "all"}, {"values", NULL}};
	const char *asked = node_page_parameter(page, "facets");
	struct node_view *list = node_view_list(page->view, "facets"), *more;
	bool is_all = strcmp(asked, "all") == 0, is_site = page->reader.scope != NULL;
	const char *usual = is_site ? NODE_HTTP_API_SITE_FACETS : NODE_HTTP_API_MAIN_FACETS;

	node_view_flag(page->view, "expanded", asked[0] != '\0');
	add_named(page, list, found, asked[0] == '\0' || is_all ? usual : asked, is_all ? 0 : OPEN);
	if (!is_all) {
		node_page_target(page, page->view, "more_filters_url", "/", all, 2);
		return;
	}
	more = node_view_map(page->view, "more_filters");
	add_named(page, node_view_list(more, "facets"), found,
		  is_site ? MORE_SITE_FACETS : MORE_FACETS, 0);
	node_form_add_refine(page, node_view_map(more, "refine"), has_coordinates(found));
}
