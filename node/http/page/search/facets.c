#include "node/http/page/search/facets.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/facets.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/use.h"
#include "node/http/page/names.h"
#include "node/http/page/order.h"

#define SHOWN    5  /* values of a facet */
#define MORE     8  /* and behind a click; more are on a page of their own */
#define OPEN     5  /* facets that one sees the values of at once */
#define YEARS    40 /* of a histogram */
#define YEAR_MAX 2200

static const struct facet {
	const char *name, *title;
} facets[] = {
#define FACET(number, id, name, title, ...) {name, title},
	CATALOG_INDEX_FACETS(FACET)
#undef FACET
};
#define FACETS (sizeof facets / sizeof facets[0])

/* The order of the facets on the page; any other follows. */
static const char *const useful[] = {"country", "year",     "format", "use",     "publisher",
				     "theme",   "language", "member", "licence", "frequency",
				     "keyword", "region",   "access", "sector"};
#define USEFUL (sizeof useful / sizeof useful[0])
#define PLACES (2 * (USEFUL + 1))

/* --- what is chosen ----------------------------------------------------------------------- */

/* What a use was asked for, without the answer before it, in the reader's words: of "no:research in
 * KE", "research, Kenya". */
static const char *question_of(struct node_page *page, const char *usage,
			       char room[NODE_LOCALE_NAME_BYTES])
{
	const char *colon = strchr(usage, ':'), *purpose, *country;
	struct catalog_odrl_question question;
	struct catalog_use_text text = {0};
	char name[NODE_LOCALE_NAME_BYTES];
	int len;

	usage = colon != NULL ? colon + 1 : usage;
	if (catalog_use_question(usage, &text, &question) != 0)
		return usage;
	purpose = node_words_text(page->words, text.purpose);
	country = node_names_of(page, "country", text.country, name);
	len = snprintf(room, NODE_LOCALE_NAME_BYTES, "%s%s%s", purpose,
		       purpose[0] != '\0' && country[0] != '\0' ? " \302\267 " : "", country);
	return len < NODE_LOCALE_NAME_BYTES ? room : usage;
}

/* "1990..2000" as people write it. */
static const char *period_of(const char *time, char room[NODE_LOCALE_NAME_BYTES])
{
	const char *dots = strstr(time, "..");

	if (dots == NULL || strlen(time) + 8 > NODE_LOCALE_NAME_BYTES)
		return time;
	(void)snprintf(room, NODE_LOCALE_NAME_BYTES, "%.*s \342\200\223 %s", (int)(dots - time),
		       time, dots + 2); /* it fits */
	return room;
}

/* One value that is searched by, and the search with the rest of them, one a line; NULL: none. */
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
		value = ""; /* its key tells nobody anything */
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
	node_view_flag(view, "numeric", is_number);
}

/* Each value of a facet. */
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

void node_facets_add_values(struct node_page *page, struct node_view *list,
			    const struct catalog_value *found, const char *name, size_t max_count)
{
	const struct catalog_value *values =
		catalog_value_get(catalog_value_get(found, "facets"), name);

	for (size_t i = 0; i < catalog_value_count(values) && i < max_count; i++) {
		const struct catalog_value *one = catalog_value_at(values, i, NULL);
		const struct node_http_search_change with = {name,
							     catalog_value_get_text(one, "value")};
		struct node_view *view = add_value(page, list, name, one);

		if (page->search != NULL) /* keep the filters of the home page */
			node_page_target(page, view, "search_url", "/", &with, 1);
	}
	node_order_by_count(page, list, "name");
}

/* --- years -------------------------------------------------------------------------------- */

struct year {
	long year;
	int64_t count;
};

static int compare_years(const void *a, const void *b)
{
	return (int)(((const struct year *)a)->year - ((const struct year *)b)->year);
}

static void add_bar(const struct node_page *page, struct node_view *bars, const struct year *year,
		    long x, double height)
{
	char value[24];
	const struct node_http_search_change with = {"year", value};
	struct node_view *view = node_view_map(bars, NULL);

	(void)snprintf(value, sizeof value, "%ld", year->year); /* it fits */
	node_page_target(page, view, "url", "/", &with, 1);
	node_view_print(view, "x", "%ld", x);
	node_view_print(view, "y", "%.3g", 30 - height);
	node_view_print(view, "height", "%.3g", height);
	node_view_print(view, "tip", "%s: %lld", value, (long long)year->count);
}

static void add_year(struct node_page *page, struct node_view *view, const char *key, long year)
{
	char value[24];

	(void)snprintf(value, sizeof value, "%ld", year); /* it fits */
	node_names_add(page, view, key, "year", value);
}

/* A histogram of the newest YEARS years. */
static void add_years(struct node_page *page, struct node_view *view,
		      const struct catalog_value *values)
{
	struct node_view *bars;
	struct year years[YEARS * 2];
	double largest = 1;
	size_t count = 0, first = 0;

	for (size_t i = 0; i < catalog_value_count(values) && count < YEARS * 2; i++) {
		const struct catalog_value *one = catalog_value_at(values, i, NULL);
		long year = strtol(catalog_value_get_text(one, "value"), NULL, 10);

		if (year > 0 && year < YEAR_MAX)
			years[count++] =
				(struct year){year, catalog_value_get_int(one, "count", 0)};
	}
	if (count < 3)
		return;
	qsort(years, count, sizeof years[0], compare_years);
	while (years[first].year + YEARS <= years[count - 1].year)
		first++;
	for (size_t i = first; i < count; i++)
		largest = (double)years[i].count > largest ? (double)years[i].count : largest;
	view = node_view_map(view, "years");
	node_view_print(view, "width", "%ld", 5 * (years[count - 1].year - years[first].year + 1));
	bars = node_view_list(view, "bars");
	for (size_t i = first; i < count; i++)
		add_bar(page, bars, &years[i], 5 * (years[i].year - years[first].year),
			1 + 29 * (double)years[i].count / largest);
	add_year(page, view, "first", years[first].year);
	add_year(page, view, "last", years[count - 1].year);
}

/* --- the list of facets ------------------------------------------------------------------- */

static const struct catalog_value *values_of(const struct catalog_value *found,
					     const struct facet *facet)
{
	return catalog_value_get(catalog_value_get(found, "facets"), facet->name);
}

/* The number of listings that the facets count. */
static int64_t counted(const struct catalog_value *found)
{
	int64_t total = catalog_value_get_int(found, "total", 0);

	return total > 0 ? total : catalog_value_get_int(found, "more", 0);
}

/* Whether a facet's values narrow anything down: what everything has alike does not. */
static bool narrows(const struct node_page *page, const struct catalog_value *found,
		    const struct facet *facet)
{
	const struct catalog_value *values = values_of(found, facet);
	int64_t total = counted(found);

	return catalog_value_count(values) > 1 ||
	       (catalog_value_count(values) == 1 && !node_page_is_given(page, facet->name) &&
		catalog_value_get_int(catalog_value_first(values), "count", 0) != total);
}

/* Values beyond the first few are folded, or, if there are many, on a page of this facet alone. */
static void add_facet(struct node_page *page, struct node_view *view, const struct facet *facet,
		      const struct catalog_value *values)
{
	const struct node_http_search_change alone[] = {{"facets", facet->name},
							{"values", "1000"}};
	bool is_alone = strcmp(node_page_parameter(page, "facets"), facet->name) == 0;
	struct node_view *shown = node_view_list(view, "values");
	struct node_view *folded = node_view_list(view, "folded");
	size_t count = catalog_value_count(values);

	node_page_label(page, view, "label", facet->title);
	if (strcmp(facet->name, "year") == 0)
		add_years(page, view, values);
	if (count > MORE && !is_alone) {
		node_page_target(page, view, "all_url", "/", alone, 2);
		count = SHOWN;
	}
	for (size_t i = 0; i < count; i++)
		add_toggle(page, i < SHOWN || is_alone ? shown : folded, facet->name,
			   catalog_value_at(values, i, NULL));
	if (strcmp(facet->name, "year") == 0)
		return;
	if (is_alone)
		node_order_by_name(page, shown, "name");
	else
		node_order_by_count(page, shown, "name");
	node_order_by_count(page, folded, "name");
}

/* Whether three quarters of the results have no value for a facet. */
static bool is_sparse(const struct catalog_value *found, const struct facet *facet)
{
	const struct catalog_value *values = values_of(found, facet);
	int64_t stated = 0;

	for (size_t i = 0; i < catalog_value_count(values); i++)
		stated += catalog_value_get_int(catalog_value_at(values, i, NULL), "count", 0);
	return 4 * stated < counted(found);
}

/* A facet's place in the list, less than PLACES: first those that people choose data by, and last
 * those that say little about these results. */
static size_t place_of(const struct catalog_value *found, const struct facet *facet)
{
	size_t place = 0;

	while (place < USEFUL && strcmp(useful[place], facet->name) != 0)
		place++;
	return is_sparse(found, facet) ? USEFUL + 1 + place : place;
}

void node_facets_add(struct node_page *page, const struct catalog_value *found)
{
	struct node_view *list = node_view_list(page->view, "facets");
	size_t places[FACETS], added = 0;

	for (size_t i = 0; i < FACETS; i++)
		places[i] = narrows(page, found, &facets[i]) ? place_of(found, &facets[i]) : PLACES;
	for (size_t place = 0; place < PLACES; place++) {
		for (size_t i = 0; i < FACETS; i++) {
			struct node_view *view;

			if (places[i] != place)
				continue;
			view = node_view_map(list, NULL);
			node_view_flag(view, "open",
				       added++ < OPEN || node_page_is_given(page, facets[i].name));
			add_facet(page, view, &facets[i], values_of(found, &facets[i]));
		}
	}
	node_view_flag(page->view, "one_facet", added == 1 && node_page_is_given(page, "facets"));
}
