#include "node/http/page/federation/members.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/membership.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hidden.h"
#include "node/answer/answer.h"
#include "node/answer/display.h"
#include "catalog/model/listing.h"
#include "node/answer/trust.h"
#include "node/http/page/dataset/facts.h"
#include "node/http/page/mailto.h"
#include "node/http/page/map.h"
#include "node/http/page/member_search.h"
#include "node/http/page/names.h"
#include "node/http/page/order.h"
#include "node/http/page/trust.h"

#define LETTERS 26

/* The name in a second language; "" if there is none or the member is hidden. */
static int read_other_title(struct catalog_txn *txn, const struct catalog_member *member,
			    char ret_title[CATALOG_CHARTER_TITLE_BYTES_MAX + 1])
{
	struct catalog_value *details = NULL;
	int r = catalog_details_read(txn, member->index, &details);
	const char *title = catalog_value_get_text(details, "other_title");

	if (r == 0 && title[0] != '\0')
		r = catalog_hidden_check(txn, member->index, NULL, NULL);
	memcpy(ret_title, r == 0 ? title : "", r == 0 ? strlen(title) + 1 : 1);
	catalog_value_free(details);
	return r == CATALOG_HIDDEN_ERROR ? 0 : r;
}

/* Add the data of by.html, the number of visible datasets, and any problem. */
static int add_member(struct node_page *page, struct catalog_txn *txn, struct node_view *parent,
		      const char *key, const struct catalog_member *member, const char *other_title)
{
	struct node_view *view = node_names_add_member(page, parent, key, member->name);
	struct catalog_log_status status;
	int64_t count;
	int r = node_trust_count_visible(txn, member, &status, &count);

	if (r != 0)
		return r;
	node_view_text(view, "other_title", other_title);
	node_view_number(view, "count", count);
	node_view_flag(view, "has_data", count > 0);
	return node_trust_add_problem(page, view, txn, member, &status);
}

/* --- all members -------------------------------------------------------------------------- */

/* counts has the number of members for each code from AA to ZZ. */
static void add_map(struct node_page *page, const unsigned counts[LETTERS * LETTERS])
{
	struct catalog_value *values = catalog_value_new_list();

	for (int i = 0; i < LETTERS * LETTERS; i++) {
		const char code[] = {(char)('A' + i / LETTERS), (char)('A' + i % LETTERS), '\0'};
		struct catalog_value *fields;

		if (counts[i] == 0)
			continue;
		fields = catalog_map_new();
		catalog_map_text(&fields, "value", code);
		catalog_map_count(&fields, "count", counts[i]);
		if (values == NULL || catalog_map_append(&fields, values) != 0)
			node_view_fail(page->view);
	}
	if (catalog_value_count(values) > 1) {
		node_view_count(page->view, "countries", (int64_t)catalog_value_count(values));
		node_view_flag(node_map_add_countries(page, page->view, values), "of_members",
			       true);
	}
	catalog_value_free(values);
}

/* Add a parameter under its name, and return it; "" if it is absent. */
static const char *add_parameter(struct node_page *page, const char *name)
{
	const char *value = node_http_request_parameter(page->reader.request, name);

	node_view_text(page->view, name, value);
	return value != NULL ? value : "";
}

static int add_members(struct node_page *page, struct catalog_txn *txn)
{
	const char *country = add_parameter(page, "country"), *text = add_parameter(page, "q");
	const char *sector = add_parameter(page, "sector");
	struct node_view *list = node_view_list(page->view, "members");
	unsigned counts[LETTERS * LETTERS] = {0}, count = 0;
	struct catalog_folded query;
	int r = 0;

	text += strspn(text, " ");
	catalog_folded_init(&query, (struct catalog_span){(const uint8_t *)text, strlen(text)});
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(page->reader.charter); i++) {
		const struct catalog_member *member =
			catalog_charter_member_at(page->reader.charter, i);
		const char *code = member->country;
		char other[CATALOG_CHARTER_TITLE_BYTES_MAX + 1];

		r = read_other_title(txn, member, other);
		if (r != 0 || catalog_membership_is_former(page->reader.charter, member) ||
		    (country[0] != '\0' && strcasecmp(code, country) != 0) ||
		    (sector[0] != '\0' && strcasecmp(node_names_sector(page, member->sector),
						     node_names_sector(page, sector)) != 0) ||
		    (text[0] != '\0' && strcasecmp(code, text) != 0 &&
		     !node_member_search_matches(page, &query, member, other)))
			continue;
		r = add_member(page, txn, list, NULL, member, other);
		count++;
		if (code[0] >= 'A' && code[0] <= 'Z' && code[1] >= 'A' && code[1] <= 'Z')
			counts[(code[0] - 'A') * LETTERS + code[1] - 'A']++;
	}
	node_order_by_number(page, list, "has_data", "title");
	node_view_number(page->view, "count", count);
	node_names_add(page, page->view, "sector_name", "sector", sector);
	node_names_add(page, page->view, "country_name", "country", country);
	node_view_flag(page->view, "filtered",
		       country[0] != '\0' || sector[0] != '\0' || text[0] != '\0');
	add_map(page, counts);
	return r;
}

int node_members_write(struct node_page *page, struct node_error *ret_error)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(page->reader.store, &txn);

	if (r == 0) {
		r = add_members(page, txn);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_answer_failed(ret_error, r, "members");
	node_view_flag(page->view, "has_search", true);
	node_page_render(page, "members", node_words_text(page->words, NODE_WORDS("Members")));
	return 0;
}

/* --- one member --------------------------------------------------------------------------- */

/* The description is plain text, with a paragraph for each line. */
static void add_details(struct node_page *page, const struct catalog_value *details)
{
	const char *tag = NULL, *contact = catalog_value_get_text(details, "contact");
	const char *text =
		catalog_listing_text(catalog_value_get(details, "description"), page->texts, &tag);
	struct node_view *view = node_view_map(page->view, "details");
	struct node_view *paragraphs = node_view_list(view, "paragraphs");

	node_view_copy(view, details, "contact homepage url");
	node_mailto_add(view, contact);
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
	node_view_flag(view, "custody", catalog_value_get_bool(hosting, "custody"));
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
		    catalog_value_get_bool(member, "former"))
			continue;
		view = node_view_map(list, NULL);
		node_view_copy(view, member, "name title");
		node_view_number(view, "count", (int64_t)node_display_shown(member, "live"));
	}
	node_order_by_name(page, list, "title");
}

void node_members_write_one(struct node_page *page, const struct catalog_value *members,
			    const struct catalog_value *member, const struct catalog_value *newest)
{
	const char *sector = catalog_value_get_text(member, "sector");
	struct node_view *view = page->view;

	node_view_text(view, "key", catalog_value_get_text(member, "fingerprint"));
	if (strcasecmp(sector, "general") != 0)
		node_names_add_sector(page, view, "sector", sector);
	node_view_flag(view, "has_log", catalog_value_get_int(member, "entries", 0) > 0);
	node_view_number(view, "count", (int64_t)node_display_shown(member, "live"));
	add_details(page, catalog_value_get(member, "details"));
	add_hosting(page, member);
	add_hosted(page, members, catalog_value_get_text(member, "name"));
	node_facts_add_contacts(view,
				catalog_value_get(catalog_value_get(newest, "listing"), "contact"));
	node_page_render(page, "member", node_words_text(page->words, NODE_WORDS("About")));
}
