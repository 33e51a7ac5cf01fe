#include "node/http/page/federation/members.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/format/contact.h"
#include "node/answer/display.h"
#include "catalog/model/listing.h"
#include "node/answer/trust.h"
#include "node/http/page/search/facets.h"
#include "node/http/page/dataset/facts.h"
#include "node/http/page/search/hits.h"
#include "node/http/page/map.h"
#include "node/http/page/names.h"
#include "node/http/page/order.h"
#include "node/http/page/dataset/report.h"
#include "node/http/page/trust.h"

#define TOGETHER_MAX 150 /* members in one table; of more, countries come first */
#define SECTORS_MAX  30
#define VALUES       8 /* of a member's facets */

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
static void add_map(struct node_page *page, const struct row *rows, size_t count)
{
	struct catalog_value *values = catalog_value_new_list();

	for (size_t i = 0, len; i < count; i += len) {
		struct catalog_value *fields;

		len = group_len(rows, count, i);
		fields = catalog_map_new();
		catalog_map_text(&fields, "value", rows[i].country);
		catalog_map_count(&fields, "count", len);
		if (values == NULL || catalog_map_append(&fields, values) != 0)
			node_view_fail(page->view);
	}
	node_view_flag(node_map_add_countries(page, page->view, values), "of_members", true);
	catalog_value_free(values);
}

/* --- all members -------------------------------------------------------------------------- */

static void add_row(struct node_page *page, struct node_view *list,
		    const struct catalog_value *member)
{
	struct node_view *view = node_view_map(list, NULL);

	node_page_member(page, view, "member", catalog_value_get_text(member, "name"));
	node_names_add(page, view, "sector", "sector", catalog_value_get_text(member, "sector"));
	node_view_number(view, "live", (int64_t)node_display_shown(member, "live"));
	node_view_time(view, "newest", NODE_VIEW_DATE, catalog_value_get_text(member, "newest"));
	node_trust_add_state(view, member);
}

/* The table of members, by country. */
static void add_groups(struct node_page *page, const struct row *rows, size_t count)
{
	struct node_view *groups = node_view_list(page->view, "groups");

	for (size_t i = 0, len; i < count; i += len) {
		struct node_view *group = node_view_map(groups, NULL);
		struct node_view *list = node_view_list(group, "rows");

		len = group_len(rows, count, i);
		node_names_add(page, group, "country", "country", rows[i].country);
		node_view_print(group, "span", "%zu", len);
		for (size_t k = 0; k < len; k++)
			add_row(page, list, rows[i + k].member);
		node_order_by_name(page, list, "member.title");
	}
	node_order_by_name(page, groups, "country");
}

/* Countries to choose from, where all members are too many for a page. */
static void add_countries(struct node_page *page, const struct row *rows, size_t count)
{
	struct node_view *list = node_view_list(page->view, "countries");

	for (size_t i = 0, len; i < count; i += len) {
		struct node_view *view = node_view_map(list, NULL);

		len = group_len(rows, count, i);
		node_view_text(view, "code", rows[i].country);
		node_names_add(page, view, "country", "country", rows[i].country);
		node_view_number(view, "count", (int64_t)len);
	}
	node_order_by_name(page, list, "country");
}

static void add_sectors(struct node_page *page, const struct catalog_value *members,
			const char *chosen)
{
	struct node_view *list = node_view_list(page->view, "sectors");
	const char *seen[SECTORS_MAX];
	size_t seen_count = 0, all = catalog_value_count(members);

	node_view_number(page->view, "total", (int64_t)all);
	node_view_flag(page->view, "filtered", chosen != NULL);
	for (size_t i = 0; i < all && seen_count < SECTORS_MAX; i++) {
		const char *sector =
			catalog_value_get_text(catalog_value_at(members, i, NULL), "sector");
		bool is_new = sector[0] != '\0';
		struct node_view *view;
		int64_t count = 0;

		for (size_t k = 0; k < seen_count && is_new; k++)
			is_new = strcmp(seen[k], sector) != 0;
		if (!is_new)
			continue;
		seen[seen_count++] = sector;
		for (size_t k = 0; k < all; k++)
			count += is_among(catalog_value_at(members, k, NULL), NULL, sector);
		view = node_view_map(list, NULL);
		node_view_text(view, "value", sector);
		node_names_add(page, view, "name", "sector", sector);
		node_view_flag(view, "current", chosen != NULL && strcasecmp(chosen, sector) == 0);
		node_view_number(view, "count", count);
	}
	node_order_by_name(page, list, "name");
}

void node_members_write(struct node_page *page, const struct catalog_value *status,
			const char *country, const char *sector)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	size_t count;
	struct row *rows = sort_members(members, country, sector, &count);

	if (rows == NULL) {
		page->html.failed = -ENOMEM;
		return;
	}
	node_view_number(page->view, "count", (int64_t)count);
	add_sectors(page, members, sector);
	if (country == NULL)
		add_map(page, rows, count);
	if (count > TOGETHER_MAX && country == NULL)
		add_countries(page, rows, count);
	else
		add_groups(page, rows, count < 2 * TOGETHER_MAX ? count : 2 * TOGETHER_MAX);
	node_page_render(page, "members", node_words_text(page->words, NODE_WORDS("Members")));
	free(rows);
}

/* --- one member --------------------------------------------------------------------------- */

static void add_facets(struct node_page *page, const struct catalog_value *found)
{
	static const char *const facets[][2] = {{"theme", NODE_WORDS("Theme")},
						{"format", NODE_WORDS("Format")},
						{"use", NODE_WORDS("Terms of use")},
						{"licence", NODE_WORDS("Licence")}};
	struct node_view *list = node_view_list(page->view, "facets");

	for (size_t i = 0; i < sizeof facets / sizeof facets[0]; i++) {
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "facet", facets[i][0]);
		node_page_label(page, view, "label", facets[i][1]);
		node_facets_add_values(page, node_view_list(view, "values"), found, facets[i][0],
				       VALUES);
	}
}

/* The description is plain text, with a paragraph for each line. */
static void add_details(struct node_page *page, const struct catalog_value *details)
{
	const char *tag = NULL, *contact = catalog_value_get_text(details, "contact");
	const char *text =
		catalog_listing_text(catalog_value_get(details, "description"), page->texts, &tag);
	struct node_view *view = node_view_map(page->view, "details");
	struct node_view *paragraphs = node_view_list(view, "paragraphs");

	node_view_copy(view, details, "contact homepage url");
	node_report_add_mailto(view, contact);
	node_page_lang(view, tag);
	while (text != NULL && *text != '\0') {
		size_t len = strcspn(text, "\n");

		if (len > 0)
			node_view_text_n(paragraphs, NULL, text, len);
		text += len + (text[len] != '\0');
	}
}

/* A host that is no member is named as text, unless the member's details are hidden. */
static void add_hosting(struct node_page *page, const struct catalog_value *member)
{
	const struct catalog_value *hosting = catalog_value_get(member, "hosting");
	struct node_view *view;

	if (!node_trust_is_hosted(member))
		return;
	view = node_view_map(page->view, "hosting");
	node_page_member(page, view, "host", catalog_value_get_text(hosting, "host"));
	node_view_text(view, "stated",
		       catalog_value_get_text(catalog_value_get(member, "details"), "host"));
	node_view_number(view, "count", catalog_value_get_int(hosting, "interval", 0));
}

/* The members that name this one as their host. */
static void add_hosted(struct node_page *page, const struct catalog_value *members,
		       const char *name)
{
	struct node_view *list = node_view_list(page->view, "hosted");

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const struct catalog_value *hosting = catalog_value_get(member, "hosting");
		struct node_view *view;

		if (strcmp(catalog_value_get_text(hosting, "host"), name) != 0 ||
		    strcmp(catalog_value_get_text(member, "standing"), "expelled") == 0)
			continue;
		view = node_view_map(list, NULL);
		node_view_copy(view, member, "name title");
		node_view_number(view, "count", (int64_t)node_display_shown(member, "live"));
	}
	node_order_by_name(page, list, "title");
}

void node_members_write_one(struct node_page *page, const struct catalog_value *members,
			    const struct catalog_value *member, const struct catalog_value *found,
			    const struct catalog_value *newest)
{
	struct node_view *view = page->view;

	node_view_text(view, "member", catalog_value_get_text(member, "name"));
	node_view_text(view, "key", catalog_value_get_text(member, "fingerprint"));
	node_names_add(page, view, "country", "country", catalog_value_get_text(member, "country"));
	node_names_add(page, view, "sector", "sector", catalog_value_get_text(member, "sector"));
	node_view_time(view, "ago", NODE_VIEW_AGO, catalog_value_get_text(member, "newest"));
	node_view_number(view, "count", (int64_t)node_display_shown(member, "live"));
	node_view_count(view, "hidden", catalog_value_get_int(member, "hidden", 0));
	node_view_text(view, "reason", catalog_value_get_text(member, "hidden_reason"));
	node_view_text(view, "by", catalog_value_get_text(member, "hidden_by"));
	node_trust_add_state(view, member);
	node_hits_add(page, view, catalog_value_get(found, "hits"));
	node_view_flag(view, "has_more", catalog_value_get_text(found, "cursor")[0] != '\0');
	add_facets(page, found);
	add_details(page, catalog_value_get(member, "details"));
	add_hosting(page, member);
	add_hosted(page, members, catalog_value_get_text(member, "name"));
	node_facts_add_contacts(view,
				catalog_value_get(catalog_value_get(newest, "listing"), "contact"));
	node_page_render(page, "member", catalog_value_get_text(member, "title"));
}

void node_members_add_application_forms(struct node_page *page, const struct catalog_value *members)
{
	struct node_view *list = node_view_list(page->view, "application_forms");

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		struct catalog_span inbox = catalog_contact_for_applications(member);
		struct node_view *view;

		if (inbox.len == 0)
			continue;
		view = node_view_map(list, NULL);
		node_view_copy(view, member, "title");
		node_view_print(view, "url", "%.*s/apply?lang=%s", (int)inbox.len,
				(const char *)inbox.bytes, page->words->tag);
	}
}
