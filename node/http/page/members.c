#include "node/http/page/members.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/value_get.h"
#include "node/fields.h"
#include "node/http/page/facets.h"
#include "node/http/page/facts.h"
#include "node/http/page/hits.h"
#include "node/http/page/map.h"
#include "node/http/page/names.h"
#include "node/http/page/say.h"
#include "node/http/page/trust.h"

#define TOGETHER_MAX 150 /* members in one table; of more, countries come first */
#define VALUES       8   /* of a member's facets */

/* --- groups ------------------------------------------------------------------------------- */

struct row {
	const struct catalog_value *member;
	const char *country;
};

static int compare_rows(const void *a, const void *b)
{
	const struct row *one = a, *other = b;
	int order = strcmp(one->country, other->country);

	return order != 0 ? order
			  : strcasecmp(catalog_value_get_text(one->member, "title"),
				       catalog_value_get_text(other->member, "title"));
}

static bool is_among(const struct catalog_value *member, const char *country, const char *sector)
{
	return (country == NULL ||
		strcasecmp(catalog_value_get_text(member, "country"), country) == 0) &&
	       (sector == NULL ||
		strcasecmp(catalog_value_get_text(member, "sector"), sector) == 0);
}

/* The members that are asked for, by country.  The caller frees them; NULL when out of memory. */
static struct row *sort_members(const struct catalog_value *members, const char *country,
				const char *sector, size_t *ret_count)
{
	size_t all = catalog_value_count(members), count = 0;
	struct row *rows = calloc(all + 1, sizeof *rows);

	for (size_t i = 0; i < all && rows != NULL; i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);

		if (is_among(member, country, sector))
			rows[count++] =
				(struct row){member, catalog_value_get_text(member, "country")};
	}
	if (rows != NULL)
		qsort(rows, count, sizeof *rows, compare_rows);
	*ret_count = count;
	return rows;
}

/* How many rows from i on are of one country. */
static size_t group_len(const struct row *rows, size_t count, size_t i)
{
	size_t end = i;

	while (end < count && strcmp(rows[end].country, rows[i].country) == 0)
		end++;
	return end - i;
}

/* Where the members are. */
static void write_map(struct node_page *page, const struct row *rows, size_t count)
{
	struct catalog_value *values = catalog_value_new_list();

	for (size_t i = 0, len; i < count; i += len) {
		struct node_fields fields;

		len = group_len(rows, count, i);
		node_fields_init(&fields);
		node_fields_text(&fields, "value", rows[i].country);
		node_fields_count(&fields, "count", len);
		if (values == NULL || node_fields_append(&fields, values) != 0)
			page->html.failed = -ENOMEM;
	}
	node_map_countries(page, values, "/members?country=");
	catalog_value_free(values);
}

/* --- tables ------------------------------------------------------------------------------- */

static void write_country(struct node_page *page, const char *country)
{
	if (country[0] != '\0')
		node_names_write(page, "country", country);
	else
		node_say_words(page, "No country");
}

/* A row; the first of a country has its name, which stands for all below it. */
static void write_member(struct node_page *page, const struct catalog_value *member, size_t rows)
{
	const char *sector = catalog_value_get_text(member, "sector"),
		   *newest = catalog_value_get_text(member, "newest");

	node_html_raw(&page->html, "<tr>");
	if (rows > 0) {
		node_html_raw(&page->html, "<th scope=\"rowgroup\" rowspan=\"");
		node_html_print(&page->html, "%zu", rows);
		node_html_raw(&page->html, "\">");
		write_country(page, catalog_value_get_text(member, "country"));
		node_html_raw(&page->html, "</th>");
	}
	node_html_raw(&page->html, "<th scope=\"row\">");
	node_page_member(page, catalog_value_get_text(member, "name"));
	node_html_raw(&page->html, "</th><td>");
	node_names_write(page, "sector", sector);
	node_html_raw(&page->html, "</td><td class=\"num\">");
	node_page_number(page, catalog_value_get_int(member, "live", 0));
	node_html_raw(&page->html, "</td><td>");
	if (newest[0] != '\0')
		NODE_SAY(page, "{date}", NODE_SAY_DATE("date", newest));
	node_html_raw(&page->html, "</td><td>");
	node_trust_state(page, member);
	node_html_raw(&page->html, "</td></tr>\n");
}

static void begin_column(struct node_page *page, const char *markup, const char *english)
{
	node_html_raw(&page->html, markup);
	node_say_words(page, english);
	node_html_raw(&page->html, "</th>");
}

static void write_table(struct node_page *page, const struct row *rows, size_t count)
{
	node_html_raw(&page->html, "<div class=\"scroll\" tabindex=\"0\"><table class=\"members\">"
				   "<thead><tr>");
	begin_column(page, "<th scope=\"col\">", NODE_WORDS("Country"));
	begin_column(page, "<th scope=\"col\">", NODE_WORDS("Member"));
	begin_column(page, "<th scope=\"col\">", NODE_WORDS("Sector"));
	begin_column(page, "<th scope=\"col\" class=\"num\">", NODE_WORDS("Datasets"));
	begin_column(page, "<th scope=\"col\">", NODE_WORDS("Last change"));
	begin_column(page, "<th scope=\"col\">", NODE_WORDS("Its catalogue here"));
	node_html_raw(&page->html, "</tr></thead>\n");
	for (size_t i = 0, len; i < count; i += len) {
		len = group_len(rows, count, i);
		node_html_raw(&page->html, "<tbody>");
		for (size_t k = 0; k < len; k++)
			write_member(page, rows[i + k].member, k == 0 ? len : 0);
		node_html_raw(&page->html, "</tbody>\n");
	}
	node_html_raw(&page->html, "</table></div>\n");
}

/* Countries to choose from, where all members are too many for a page. */
static void write_countries(struct node_page *page, const struct row *rows, size_t count)
{
	node_html_raw(&page->html, "<ul class=\"values columns\">\n");
	for (size_t i = 0, len; i < count; i += len) {
		char target[64];

		len = group_len(rows, count, i);
		(void)snprintf(target, sizeof target, "/members?country=%s",
			       rows[i].country); /* two letters */
		node_html_raw(&page->html, "<li><a");
		node_page_href(page, target);
		node_html_raw(&page->html, ">");
		write_country(page, rows[i].country);
		node_html_raw(&page->html, "</a> <span class=\"num\">");
		node_page_number(page, (int64_t)len);
		node_html_raw(&page->html, "</span></li>\n");
	}
	node_html_raw(&page->html, "</ul>\n");
}

static void end_sector(struct node_page *page, const struct catalog_value *members,
		       const char *sector)
{
	int64_t count = 0;

	for (size_t i = 0; i < catalog_value_count(members); i++)
		count += is_among(catalog_value_at(members, i, NULL), NULL, sector);
	node_html_raw(&page->html, "</a> <span class=\"num\">");
	node_page_number(page, count);
	node_html_raw(&page->html, "</span></li>\n");
}

/* The sectors that members are of, each of which shows its own. */
static void write_sectors(struct node_page *page, const struct catalog_value *members,
			  const char *chosen)
{
	struct catalog_value *seen = catalog_value_new_map();

	node_html_raw(&page->html, "<ul class=\"values\">\n<li><a");
	node_page_href(page, "/members");
	node_html_raw(&page->html, chosen == NULL ? " class=\"on\" aria-current=\"true\">" : ">");
	node_say_words(page, "All sectors");
	end_sector(page, members, NULL);
	for (size_t i = 0; i < catalog_value_count(members) && seen != NULL; i++) {
		const char *sector =
			catalog_value_get_text(catalog_value_at(members, i, NULL), "sector");

		if (sector[0] == '\0' || catalog_value_get(seen, sector) != NULL ||
		    catalog_value_count(seen) >= 30)
			continue;
		if (catalog_value_set(seen, sector, catalog_value_new_null()) != 0)
			page->html.failed = -ENOMEM;
		node_html_raw(&page->html, "<li><a href=\"/members?sector=");
		node_html_segment(&page->html, sector);
		node_page_keep_lang(page, "&amp;");
		node_html_raw(&page->html, chosen != NULL && strcasecmp(chosen, sector) == 0
						   ? "\" class=\"on\" aria-current=\"true\">"
						   : "\">");
		node_names_write(page, "sector", sector);
		end_sector(page, members, sector);
	}
	node_html_raw(&page->html, "</ul>\n");
	catalog_value_free(seen);
}

void node_members_write(struct node_page *page, const struct catalog_value *status,
			const char *country, const char *sector)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	struct catalog_buffer title = {0};
	struct row *rows;
	size_t count;

	rows = sort_members(members, country, sector, &count);
	if (rows == NULL || node_say_plain(page, "Members", NULL, &title) != 0 ||
	    catalog_buffer_append(&title, "", 1) != 0) {
		page->html.failed = -ENOMEM;
		goto out;
	}
	node_page_begin(page, NODE_PAGE_OTHER, (const char *)title.bytes);
	node_trust_warn(page, status);
	node_html_raw(&page->html, "<div class=\"beside\"><div><h1>");
	node_say_count(page, "{count} member", "{count} members", (int64_t)count);
	node_html_raw(&page->html, "</h1>\n");
	write_sectors(page, members, sector);
	node_html_raw(&page->html, "</div>\n");
	if (country == NULL)
		write_map(page, rows, count);
	node_html_raw(&page->html, "</div>\n");
	if (count > TOGETHER_MAX && country == NULL)
		write_countries(page, rows, count);
	else if (count > 0)
		write_table(page, rows, count < 2 * TOGETHER_MAX ? count : 2 * TOGETHER_MAX);
	node_page_end(page);
out:
	catalog_buffer_close(&title);
	free(rows);
}

/* --- one ---------------------------------------------------------------------------------- */

static void write_facet(struct node_page *page, const char *english, const char *member,
			const char *name, const struct catalog_value *found)
{
	const struct catalog_value *values =
		catalog_value_get(catalog_value_get(found, "facets"), name);

	if (catalog_value_count(values) == 0)
		return;
	node_html_raw(&page->html, "<section><h3>");
	node_say_words(page, english);
	node_html_raw(&page->html, "</h3>\n<ul class=\"values\">\n");
	for (size_t i = 0; i < catalog_value_count(values) && i < VALUES; i++) {
		const struct catalog_value *one = catalog_value_at(values, i, NULL);

		node_html_raw(&page->html, "<li><a href=\"/?member=");
		node_html_segment(&page->html, member);
		node_html_raw(&page->html, "&amp;");
		node_html_raw(&page->html, name);
		node_html_raw(&page->html, "=");
		node_html_segment(&page->html, catalog_value_get_text(one, "value"));
		node_page_keep_lang(page, "&amp;");
		node_html_raw(&page->html, "\">");
		node_names_write(page, name, catalog_value_get_text(one, "value"));
		node_html_raw(&page->html, "</a> <span class=\"num\">");
		node_page_number(page, catalog_value_get_int(one, "count", 0));
		node_html_raw(&page->html, "</span></li>\n");
	}
	node_html_raw(&page->html, "</ul></section>\n");
}

static void write_contact(struct node_page *page, const struct catalog_value *newest)
{
	const struct catalog_value *listing = catalog_value_get(newest, "listing");

	if (catalog_value_count(catalog_value_get(listing, "contact")) == 0)
		return;
	node_html_raw(&page->html, "<section><h3>");
	node_say_words(page, "Contact");
	node_html_raw(&page->html, "</h3>\n");
	node_facts_contacts(page, catalog_value_get(listing, "contact"));
	node_html_raw(&page->html, "<p class=\"soft\">");
	node_say_words(page, "As its newest dataset names it.");
	node_html_raw(&page->html, "</p></section>\n");
}

static void write_follow(struct node_page *page, const char *name)
{
	static const char *const feeds[][2] = {{"/feed.atom?member=", "Atom"},
					       {"/feed.json?member=", "JSON Feed"}};

	node_html_raw(&page->html, "<section><h3>");
	node_say_words(page, "Follow what is new");
	node_html_raw(&page->html, "</h3>\n<p class=\"take\">");
	for (size_t i = 0; i < 2; i++) {
		node_html_raw(&page->html, "<a href=\"");
		node_html_raw(&page->html, feeds[i][0]);
		node_html_segment(&page->html, name);
		node_html_raw(&page->html, "\">");
		node_html_raw(&page->html, feeds[i][1]);
		node_html_raw(&page->html, "</a> ");
	}
	node_html_raw(&page->html, "</p></section>\n");
}

/* What identifies the member, for who checks. */
static void write_key(struct node_page *page, const struct catalog_value *member)
{
	char log[CATALOG_MEMBER_NAME_BYTES_MAX + 24];

	(void)snprintf(log, sizeof log, "/log/%s/checkpoint",
		       catalog_value_get_text(member, "name")); /* it fits */
	node_html_raw(&page->html, "<section><h3>");
	node_say_words(page, "Signature");
	node_html_raw(&page->html, "</h3>\n<p>");
	NODE_SAY(page,
		 "Everything it lists is signed with the key <code>{key}</code>, and can be "
		 "audited in "
		 "<log>its log</log>.",
		 NODE_SAY_MARK("code", "code"),
		 NODE_SAY_TEXT("key", catalog_value_get_text(member, "fingerprint")),
		 NODE_SAY_LINK("log", log));
	node_html_raw(&page->html, "</p></section>\n");
}

void node_members_write_one(struct node_page *page, const struct catalog_value *member,
			    const struct catalog_value *found, const struct catalog_value *newest)
{
	const char *name = catalog_value_get_text(member, "name"),
		   *title = catalog_value_get_text(member, "title"),
		   *sector = catalog_value_get_text(member, "sector"),
		   *changed = catalog_value_get_text(member, "newest");

	node_page_begin(page, NODE_PAGE_OTHER, title);
	node_html_raw(&page->html, "<p class=\"above\">");
	write_country(page, catalog_value_get_text(member, "country"));
	if (sector[0] != '\0') {
		node_html_raw(&page->html, " <span>");
		node_names_write(page, "sector", sector);
		node_html_raw(&page->html, "</span>");
	}
	node_html_raw(&page->html, "</p>\n<h1><bdi>");
	node_html_text(&page->html, title);
	node_html_raw(&page->html, "</bdi></h1>\n<p class=\"below\">");
	node_trust_state(page, member);
	if (changed[0] != '\0') {
		node_html_raw(&page->html, " <span>");
		NODE_SAY(page, "last change {ago}", NODE_SAY_AGO("ago", changed));
		node_html_raw(&page->html, "</span>");
	}
	node_html_raw(&page->html,
		      "</p>\n<div class=\"found\">\n<div class=\"results own\">\n<h2><a");
	node_page_href_search(page, "member", name);
	node_html_raw(&page->html, ">");
	node_say_count(page, "{count} dataset", "{count} datasets",
		       catalog_value_get_int(member, "live", 0));
	node_html_raw(&page->html, "</a></h2>\n");
	node_hits_write(page, catalog_value_get(found, "hits"));
	if (catalog_value_get_text(found, "cursor")[0] != '\0') {
		node_html_raw(&page->html, "<p><a class=\"button\"");
		node_page_href_search(page, "member", name);
		node_html_raw(&page->html, ">");
		node_say_words(page, "Show all");
		node_html_raw(&page->html, "</a></p>\n");
	}
	node_html_raw(&page->html, "</div>\n<aside class=\"about\"><h2 class=\"unseen\">");
	node_say_words(page, "About this member");
	node_html_raw(&page->html, "</h2>\n");
	write_facet(page, NODE_WORDS("Theme"), name, "theme", found);
	write_facet(page, NODE_WORDS("Format"), name, "format", found);
	write_facet(page, NODE_WORDS("May I use it?"), name, "use", found);
	write_facet(page, NODE_WORDS("Licence"), name, "licence", found);
	write_contact(page, newest);
	write_follow(page, name);
	if (changed[0] != '\0')
		write_key(page, member);
	node_html_raw(&page->html, "</aside>\n</div>\n");
	node_page_end(page);
}
