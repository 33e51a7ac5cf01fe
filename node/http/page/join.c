#include "node/http/page/join.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/format/contact.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hidden.h"
#include "node/memo.h"

#define LARGE_MEMBERS 50
#define RESCAN_S      5

struct forms {
	struct catalog_hash state; /* of the store when they were counted */
	int64_t counted_s;
	size_t count, first_member;
	char first[CATALOG_DETAILS_URL_BYTES_MAX + 1]; /* the URL of an inbox */
};

static struct node_memo last_forms = NODE_MEMO_OF(struct forms, 1);

/* ret_inbox is "" unless the member accepts applications.  Returns 0, -ENOMEM, -EIO. */
static int read_inbox(struct catalog_txn *txn, const struct catalog_member *member,
		      char ret_inbox[CATALOG_DETAILS_URL_BYTES_MAX + 1])
{
	struct catalog_value *details = NULL, *fields;
	struct catalog_span inbox;
	int r = catalog_details_read(txn, member->index, &details);

	ret_inbox[0] = '\0';
	if (r != 0 || !catalog_value_get_bool(details, "applications") ||
	    (r = catalog_hidden_check(txn, member->index, NULL, NULL)) != 0) {
		catalog_value_free(details);
		return r != CATALOG_HIDDEN_ERROR ? r : 0;
	}
	fields = catalog_map_of("details", details);
	catalog_map_text(&fields, "standing", catalog_change_standing_word(member->standing));
	inbox = catalog_contact_for_applications(fields);
	(void)snprintf(ret_inbox, CATALOG_DETAILS_URL_BYTES_MAX + 1, "%.*s", (int)inbox.len,
		       (const char *)inbox.bytes); /* it fits */
	r = fields != NULL ? 0 : -ENOMEM;
	catalog_value_free(fields);
	return r;
}

static struct node_view *add_form(const struct node_page *page, struct node_view *parent,
				  const char *key, const char *inbox)
{
	struct node_view *view = node_view_map(parent, key);

	node_view_print(view, "url", "%s/apply?lang=%s", inbox, page->words->tag);
	return view;
}

/* Reading the details of all members after every write would slow down the pages of a large
 * federation.  There, another member's new form may appear a little late, but one that has closed
 * is never linked. */
static bool are_current(const struct node_page *page, struct catalog_txn *txn,
			const struct forms *forms, const struct catalog_hash *state)
{
	const struct catalog_charter *charter = page->reader.charter;
	const struct catalog_member *member = NULL;
	char inbox[sizeof forms->first];

	if (catalog_hash_equal(&forms->state, state))
		return true;
	if (catalog_charter_member_count(charter) < LARGE_MEMBERS ||
	    llabs(page->now_s - forms->counted_s) >= RESCAN_S)
		return false;
	if (forms->count > 0)
		member = catalog_charter_member_at(charter, forms->first_member);
	else if (page->reader.member != NULL)
		member = catalog_charter_member_named(charter, page->reader.member);
	return member == NULL ||
	       (read_inbox(txn, member, inbox) == 0 && strcmp(inbox, forms->first) == 0);
}

/* Count the forms, and add them to list unless that is NULL.  Without a readable store, the page
 * is shown without them. */
static struct forms find_forms(const struct node_page *page, struct node_view *list)
{
	const struct catalog_charter *charter = page->reader.charter;
	struct forms forms = {0};
	struct catalog_hash state;
	struct catalog_txn *txn;
	bool is_known;
	int r = 0;

	if (page->reader.store == NULL || catalog_store_begin(page->reader.store, &txn) != 0)
		return forms;
	node_memo_key(txn, "", 0, &state);
	is_known = list == NULL &&
		   node_memo_get(&last_forms, catalog_charter_head(charter), &forms) &&
		   are_current(page, txn, &forms, &state);
	if (!is_known)
		forms = (struct forms){.state = state, .counted_s = page->now_s};
	for (size_t i = 0; r == 0 && !is_known && i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		char inbox[sizeof forms.first];

		r = read_inbox(txn, member, inbox);
		if (inbox[0] != '\0' && forms.count++ == 0) {
			memcpy(forms.first, inbox, sizeof inbox);
			forms.first_member = i;
		}
		if (inbox[0] != '\0')
			node_view_text(add_form(page, list, NULL, inbox), "title", member->title);
	}
	catalog_store_end(txn);
	if (r == 0 && !is_known)
		node_memo_put(&last_forms, catalog_charter_head(charter), &forms);
	return forms;
}

void node_join_add_link(const struct node_page *page, struct node_view *parent)
{
	struct forms forms = find_forms(page, NULL);

	if (forms.count > 0)
		node_view_flag(add_form(page, parent, "join", forms.first), "several",
			       forms.count > 1);
}

void node_join_add_forms(const struct node_page *page)
{
	(void)find_forms(page, node_view_list(page->view, "application_forms"));
}
