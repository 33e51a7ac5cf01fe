#include "node/http/page/coverage.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/csv.h"
#include "catalog/vocabulary/region.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/base/value_get.h"
#include "node/http/page/names.h"
#include "node/http/page/say.h"

#define ROWS_MAX 60 /* of one page */

/* Parts of the world that are chosen from, as catalog/vocabulary/region.h has them. */
static const char *const regions[] = {"Least developed countries",
				      "Northern Africa",
				      "Western Africa",
				      "Middle Africa",
				      "Eastern Africa",
				      "Southern Africa",
				      "Western Asia",
				      "Central Asia",
				      "Southern Asia",
				      "South-eastern Asia",
				      "Eastern Asia",
				      "Oceania",
				      "Caribbean",
				      "Central America",
				      "South America",
				      "Northern America",
				      "Europe"};

static bool is_in(const char *country, const char *region)
{
	const char *names[CATALOG_REGION_OF_COUNTRY_MAX];
	int n = catalog_region_find(country, names);

	for (int i = 0; i < n; i++)
		if (strcasecmp(names[i], region) == 0)
			return true;
	return false;
}

static int compare(const void *a, const void *b)
{
	const struct catalog_value *const *one = a, *const *other = b;
	int64_t more = catalog_value_get_int(*other, "datasets", 0) -
		       catalog_value_get_int(*one, "datasets", 0);

	return more != 0 ? (more > 0 ? 1 : -1)
			 : strcmp(catalog_value_get_text(*one, "country"),
				  catalog_value_get_text(*other, "country"));
}

/* The countries of a region, or those that something is about, the most first. */
static size_t choose(const struct catalog_value *countries, const char *region,
		     const struct catalog_value **ret_rows)
{
	size_t count = 0;

	for (size_t i = 0; i < catalog_value_count(countries); i++) {
		const struct catalog_value *one = catalog_value_at(countries, i, NULL);

		if (region != NULL ? is_in(catalog_value_get_text(one, "country"), region)
				   : catalog_value_get_int(one, "datasets", 0) > 0)
			ret_rows[count++] = one;
	}
	qsort(ret_rows, count, sizeof *ret_rows, compare);
	return count < ROWS_MAX ? count : ROWS_MAX;
}

/* --- the page ----------------------------------------------------------------------------- */

static void write_regions(struct node_page *page, const char *chosen)
{
	node_html_raw(&page->html, "<p class=\"orders\"><a");
	node_page_href(page, "/coverage");
	node_html_raw(&page->html, chosen == NULL ? " aria-current=\"true\">" : ">");
	node_say_words(page, "Most datasets");
	node_html_raw(&page->html, "</a> ");
	for (size_t i = 0; i < sizeof regions / sizeof regions[0]; i++) {
		node_html_raw(&page->html, "<a href=\"/coverage?region=");
		node_html_segment(&page->html, regions[i]);
		node_page_keep_lang(page, "&amp;");
		node_html_raw(&page->html, chosen != NULL && strcasecmp(chosen, regions[i]) == 0
						   ? "\" aria-current=\"true\">"
						   : "\">");
		node_names_write(page, "region", regions[i]);
		node_html_raw(&page->html, "</a> ");
	}
	node_html_raw(&page->html, "</p>\n");
}

/* How dark a figure's cell is: 1 to 4. */
static int shade_of(int64_t number)
{
	return number < 10 ? 1 : number < 100 ? 2 : number < 1000 ? 3 : 4;
}

static void write_cell(struct node_page *page, const char *country, const char *industry,
		       int64_t number)
{
	static const char *const cells[] = {"", "<td class=\"s1\">", "<td class=\"s2\">",
					    "<td class=\"s3\">", "<td class=\"s4\">"};

	if (number == 0) {
		node_html_raw(&page->html, "<td>");
		return;
	}
	node_html_raw(&page->html, cells[shade_of(number)]);
	node_html_raw(&page->html, "<a href=\"/?country=");
	node_html_raw(&page->html, country);
	node_html_raw(&page->html, industry != NULL ? "&amp;theme=" : "");
	node_html_raw(&page->html, industry != NULL ? industry : "");
	node_page_keep_lang(page, "&amp;");
	node_html_raw(&page->html, "\">");
	node_page_number(page, number);
	node_html_raw(&page->html, "</a>");
}

static void write_row(struct node_page *page, const struct catalog_value *one)
{
	const struct catalog_value *industries = catalog_value_get(one, "industries");
	const char *country = catalog_value_get_text(one, "country");

	node_html_raw(&page->html, "<tr><th scope=\"row\">");
	node_names_write(page, "country", country);
	write_cell(page, country, NULL, catalog_value_get_int(one, "datasets", 0));
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++) {
		const char *industry = catalog_theme_industry(i)->name;

		write_cell(page, country, industry, catalog_value_get_int(industries, industry, 0));
	}
	node_html_raw(&page->html, "\n");
}

static void write_table(struct node_page *page, const struct catalog_value *const *rows,
			size_t count)
{
	node_html_raw(&page->html, "<div class=\"scroll\" tabindex=\"0\"><table class=\"coverage\">"
				   "<thead><tr><th scope=\"col\">");
	node_say_words(page, "Country");
	node_html_raw(&page->html, "<th scope=\"col\"><span>");
	node_say_words(page, "Datasets");
	node_html_raw(&page->html, "</span>");
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++) {
		node_html_raw(&page->html, "<th scope=\"col\"><span>");
		node_html_text(&page->html,
			       node_words_text(page->words, catalog_theme_industry(i)->title));
		node_html_raw(&page->html, "</span>");
	}
	node_html_raw(&page->html, "</thead>\n<tbody>\n");
	for (size_t i = 0; i < count; i++)
		write_row(page, rows[i]);
	node_html_raw(&page->html, "</tbody></table></div>\n");
}

void node_coverage_write(struct node_page *page, const struct catalog_value *coverage,
			 const char *region)
{
	const struct catalog_value *countries = catalog_value_get(coverage, "countries");
	const struct catalog_value **rows =
		calloc(catalog_value_count(countries) + 1, sizeof(const struct catalog_value *));
	struct catalog_buffer title = {0};
	size_t count;

	if (rows == NULL || node_say_plain(page, "Coverage", NULL, &title) != 0 ||
	    catalog_buffer_append(&title, "", 1) != 0) {
		page->html.failed = -ENOMEM;
		goto out;
	}
	count = choose(countries, region, rows);
	node_page_begin(page, NODE_PAGE_OTHER, (const char *)title.bytes);
	node_html_raw(&page->html, "<h1>");
	node_say_words(page, "What there is, and what is missing");
	node_html_raw(&page->html, "</h1>\n<p class=\"lead\">");
	node_say_words(page, "Datasets about each country, by industry. An empty cell is a gap "
			     "that somebody could "
			     "fill.");
	node_html_raw(&page->html, "</p>\n");
	write_regions(page, region);
	if (catalog_value_get_bool(coverage, "partial")) {
		node_html_raw(&page->html, "<p class=\"notice\">");
		node_say_words(
			page,
			"This node is still making its search index: there may be more. Ask again "
			"in a few minutes.");
		node_html_raw(&page->html, "</p>\n");
	}
	write_table(page, rows, count);
	node_html_raw(&page->html, "<p>");
	NODE_SAY(page,
		 "<csv>All countries as CSV</csv>, the same at every node that holds the same "
		 "catalogue.",
		 NODE_SAY_LINK("csv", "/coverage.csv"));
	node_html_raw(&page->html, "</p>\n<p class=\"soft\">");
	node_say_words(page, "Datasets that name no theme count in the first column only.");
	node_html_raw(&page->html, "</p>\n");
	node_page_end(page);
out:
	catalog_buffer_close(&title);
	free(rows);
}

/* --- the table for spreadsheets ----------------------------------------------------------- */

int node_coverage_write_csv(const struct catalog_value *coverage, struct catalog_buffer *buffer)
{
	const struct catalog_value *countries = catalog_value_get(coverage, "countries");
	const char *cells[3 + CATALOG_THEME_INDUSTRIES] = {"country", "least_developed",
							   "datasets"};
	const size_t count = sizeof cells / sizeof *cells;
	char numbers[sizeof cells / sizeof *cells][sizeof "-9223372036854775808"];
	int r;

	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES; i++)
		cells[3 + i] = catalog_theme_industry(i)->name;
	r = catalog_csv_row(cells, count, CATALOG_CSV_QUOTE_TEXT, buffer);
	for (size_t i = 0; i < catalog_value_count(countries) && r == 0; i++) {
		const struct catalog_value *one = catalog_value_at(countries, i, NULL);
		const struct catalog_value *industries = catalog_value_get(one, "industries");

		cells[0] = catalog_value_get_text(one, "country");
		cells[1] = catalog_value_get_bool(one, "least_developed") ? "yes" : "no";
		for (size_t k = 2; k < count; k++) {
			const char *key = k == 2 ? "datasets" : catalog_theme_industry(k - 3)->name;

			(void)snprintf(numbers[k], sizeof numbers[k], "%" PRId64,
				       catalog_value_get_int(k == 2 ? one : industries, key, 0));
			cells[k] = numbers[k];
		}
		r = catalog_csv_row(cells, count, CATALOG_CSV_QUOTE_TEXT, buffer);
	}
	return r;
}
