#include "node/http/page/facets.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/facets.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/use.h"
#include "node/http/page/names.h"
#include "node/http/page/say.h"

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

/* --- what is chosen ----------------------------------------------------------------------- */

/* What a use was asked for, without the answer before it, in the reader's words: of "no:research in
 * KE", "research, Kenya". */
static const char *question_of(struct node_page *page, const char *usage,
			       char room[NODE_LOCALE_NAME_BYTES])
{
	const char *colon = strchr(usage, ':'), *purpose;
	struct catalog_odrl_question question;
	struct catalog_use_text text = {0};
	char country[NODE_LOCALE_NAME_BYTES];
	int len;

	usage = colon != NULL ? colon + 1 : usage;
	if (catalog_use_question(usage, &text, &question) != 0)
		return usage;
	purpose = node_words_text(page->words, text.purpose);
	if (text.country[0] == '\0' || !node_locale_country(&page->locale, text.country, country))
		(void)snprintf(country, sizeof country, "%s", text.country); /* it fits */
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
static void write_chosen(struct node_page *page, const char *name, const char *title,
			 const char *value, const char *rest)
{
	const struct node_http_search_change without[] = {
		{name, rest}, {strcmp(name, "bbox") == 0 ? "box" : name, rest}};
	bool is_number = strcmp(name, "time") == 0 || strcmp(name, "since") == 0 ||
			 strcmp(name, "bbox") == 0;
	char room[NODE_LOCALE_NAME_BYTES];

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
	node_html_raw(&page->html, "<li><a");
	node_page_href_change(page, "/", without, 2);
	node_say_attribute_with(
		page, "title", NODE_WORDS("Search without {value}"),
		(const struct node_say_place[]){NODE_SAY_TEXT("value", value), {0}});
	node_html_raw(&page->html, "><span>");
	node_say_words(page, title);
	node_html_raw(&page->html, is_number ? "</span> <bdi dir=\"ltr\">" : "</span> <bdi>");
	node_html_text(&page->html, value);
	node_html_raw(&page->html, "</bdi></a></li>\n");
}

/* Each value of a facet. */
static void write_chosen_values(struct node_page *page, const struct facet *facet)
{
	char value[NODE_HTTP_REQUEST_TARGET_MAX], rest[NODE_HTTP_REQUEST_TARGET_MAX];
	const char *lines = node_page_parameter(page, facet->name);

	for (size_t len; *lines != '\0'; lines += len + (lines[len] == '\n')) {
		len = strcspn(lines, "\n");
		(void)snprintf(value, sizeof value, "%.*s", (int)len, lines); /* it fits */
		(void)node_http_search_toggle(page->search, facet->name, value, rest);
		write_chosen(page, facet->name, facet->title, value, rest[0] != '\0' ? rest : NULL);
	}
}

void node_facets_chosen(struct node_page *page)
{
	static const struct facet others[] = {{"usage", NODE_WORDS("May I use it?")},
					      {"since", NODE_WORDS("Changed since")},
					      {"time", NODE_WORDS("Time covered")},
					      {"bbox", NODE_WORDS("Area")},
					      {"like", NODE_WORDS("With the same title")}};
	size_t given = 0;

	for (size_t i = 0; i < FACETS; i++)
		given += node_page_is_given(page, facets[i].name);
	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
		given += node_page_is_given(page, others[i].name);
	if (given == 0)
		return;
	node_html_raw(&page->html, "<ul class=\"chosen\"");
	node_say_attribute(page, "aria-label", "Narrowed down by");
	node_html_raw(&page->html, ">\n");
	for (size_t i = 0; i < FACETS; i++)
		write_chosen_values(page, &facets[i]);
	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
		write_chosen(page, others[i].name, others[i].title,
			     node_page_parameter(page, others[i].name), NULL);
	node_html_raw(&page->html, "</ul>\n");
}

/* --- values ------------------------------------------------------------------------------- */

static void write_count(struct node_page *page, const struct catalog_value *one)
{
	node_html_raw(&page->html, " <span class=\"num\">");
	node_page_number(page, catalog_value_get_int(one, "count", 0));
	node_html_raw(&page->html, "</span></li>\n");
}

/* A value with a link that adds it to those that are searched by, or takes it from them. */
static void write_value(struct node_page *page, const char *name, const struct catalog_value *one)
{
	const char *value = catalog_value_get_text(one, "value");
	char lines[NODE_HTTP_REQUEST_TARGET_MAX];
	bool is_chosen = node_http_search_toggle(page->search, name, value, lines);
	const struct node_http_search_change with[] = {
		{name, lines[0] != '\0' ? lines : NULL}, {"facets", NULL}, {"values", NULL}};

	node_html_raw(&page->html, "<li><a");
	node_page_href_change(page, "/", with, 3);
	node_html_raw(&page->html, is_chosen ? " class=\"on\" aria-current=\"true\">" : ">");
	node_names_write(page, name, value);
	node_html_raw(&page->html, "</a>");
	write_count(page, one);
}

void node_facets_list(struct node_page *page, const char *name, const struct catalog_value *values,
		      size_t max_count)
{
	node_html_raw(&page->html, "<ul class=\"values\">\n");
	for (size_t i = 0; i < catalog_value_count(values) && i < max_count; i++) {
		const struct catalog_value *one = catalog_value_at(values, i, NULL);

		node_html_raw(&page->html, "<li><a");
		node_page_href_search(page, name, catalog_value_get_text(one, "value"));
		node_html_raw(&page->html, ">");
		node_names_write(page, name, catalog_value_get_text(one, "value"));
		node_html_raw(&page->html, "</a>");
		write_count(page, one);
	}
	node_html_raw(&page->html, "</ul>\n");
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

static void write_bar(struct node_page *page, const struct year *year, double x, double height)
{
	char value[24];
	const struct node_http_search_change with = {"year", value};

	(void)snprintf(value, sizeof value, "%ld", year->year); /* it fits */
	node_html_raw(&page->html, "<a tabindex=\"-1\"");
	node_page_href_change(page, "/", &with, 1);
	node_html_raw(&page->html, "><rect x=\"");
	node_html_print(&page->html, "%g", x);
	node_html_raw(&page->html, "\" y=\"");
	node_html_print(&page->html, "%.3g", 30 - height);
	node_html_raw(&page->html, "\" width=\"4\" height=\"");
	node_html_print(&page->html, "%.3g", height);
	node_html_raw(&page->html, "\"/><title>");
	node_html_print(&page->html, "%s: %lld", value, (long long)year->count);
	node_html_raw(&page->html, "</title></a>");
}

static void write_year(struct node_page *page, long year)
{
	char value[24];

	(void)snprintf(value, sizeof value, "%ld", year); /* it fits */
	node_names_write(page, "year", value);
}

/* The years of the answer as bars from the first to the last, or the newest of them.  The same
 * years stand below in a list, so they are not heard twice. */
static void write_years(struct node_page *page, const struct catalog_value *values)
{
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
	node_html_raw(&page->html, "<svg class=\"years\" aria-hidden=\"true\" viewBox=\"0 0 ");
	node_html_print(&page->html, "%ld", 5 * (years[count - 1].year - years[first].year + 1));
	node_html_raw(&page->html, " 30\" preserveAspectRatio=\"none\">");
	for (size_t i = first; i < count; i++)
		write_bar(page, &years[i], 5.0 * (double)(years[i].year - years[first].year),
			  1 + 29 * (double)years[i].count / largest);
	node_html_raw(&page->html, "</svg>\n<p class=\"ends\" aria-hidden=\"true\"><span>");
	write_year(page, years[first].year);
	node_html_raw(&page->html, "</span><span>");
	write_year(page, years[count - 1].year);
	node_html_raw(&page->html, "</span></p>\n");
}

/* --- the list of facets ------------------------------------------------------------------- */

static const struct catalog_value *values_of(const struct catalog_value *found,
					     const struct facet *facet)
{
	return catalog_value_get(catalog_value_get(found, "facets"), facet->name);
}

/* Whether a facet's values narrow anything down: what everything has alike does not. */
static bool narrows(const struct node_page *page, const struct catalog_value *found,
		    const struct facet *facet)
{
	const struct catalog_value *values = values_of(found, facet);
	int64_t total =
		catalog_value_get_int(found, "total", 0) + catalog_value_get_int(found, "more", 0);

	return catalog_value_count(values) > 1 ||
	       (catalog_value_count(values) == 1 && !node_page_is_given(page, facet->name) &&
		catalog_value_get_int(catalog_value_first(values), "count", 0) != total);
}

bool node_facets_any(const struct node_page *page, const struct catalog_value *found)
{
	for (size_t i = 0; i < FACETS; i++)
		if (narrows(page, found, &facets[i]))
			return true;
	return false;
}

/* Values beyond the first few: behind a click, or many on a page of this facet alone. */
static void write_more(struct node_page *page, const struct facet *facet,
		       const struct catalog_value *values)
{
	const struct node_http_search_change alone[] = {{"facets", facet->name},
							{"values", "1000"}};
	size_t count = catalog_value_count(values);

	if (count > MORE) {
		node_html_raw(&page->html, "<p><a");
		node_page_href_change(page, "/", alone, 2);
		node_html_raw(&page->html, ">");
		node_say_words(page, "Show all");
		node_html_raw(&page->html, "</a></p>\n");
		return;
	}
	node_html_raw(&page->html, "<details><summary>");
	node_say_words(page, "More");
	node_html_raw(&page->html, "</summary>\n<ul class=\"values\">\n");
	for (size_t i = SHOWN; i < count; i++)
		write_value(page, facet->name, catalog_value_at(values, i, NULL));
	node_html_raw(&page->html, "</ul></details>\n");
}

static void write_facet(struct node_page *page, const struct facet *facet,
			const struct catalog_value *values, bool is_open)
{
	bool is_alone = strcmp(node_page_parameter(page, "facets"), facet->name) == 0;
	size_t count = catalog_value_count(values);

	node_html_raw(&page->html, is_open ? "<details class=\"facet\" open><summary><h3>"
					   : "<details class=\"facet\"><summary><h3>");
	node_say_words(page, facet->title);
	node_html_raw(&page->html, "</h3></summary>\n");
	if (strcmp(facet->name, "year") == 0)
		write_years(page, values);
	node_html_raw(&page->html, "<ul class=\"values\">\n");
	for (size_t i = 0; i < count && (i < SHOWN || is_alone); i++)
		write_value(page, facet->name, catalog_value_at(values, i, NULL));
	node_html_raw(&page->html, "</ul>\n");
	if (count > SHOWN && !is_alone)
		write_more(page, facet, values);
	node_html_raw(&page->html, "</details>\n");
}

void node_facets_write(struct node_page *page, const struct catalog_value *found)
{
	size_t written = 0;

	node_html_raw(&page->html, "<aside aria-labelledby=\"narrow\">\n<h2 id=\"narrow\">");
	node_say_words(page, "Narrow down");
	node_html_raw(&page->html, "</h2>\n");
	for (size_t i = 0; i < FACETS; i++)
		if (narrows(page, found, &facets[i]))
			write_facet(page, &facets[i], values_of(found, &facets[i]),
				    written++ < OPEN || strcmp(facets[i].name, "year") == 0);
	node_html_raw(&page->html, "</aside>\n");
}
