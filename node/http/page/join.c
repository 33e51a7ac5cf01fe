#include "node/http/page/join.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/format/contact.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hidden.h"
#include "node/memo.h"

struct forms {
	size_t count;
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

/* Count the forms, and add them to list unless that is NULL.  Without a readable store, the page
 * is shown without them. */
static struct forms find_forms(const struct node_page *page, struct node_view *list)
{
	const struct catalog_charter *charter = page->reader.charter;
	struct forms forms = {0};
	struct catalog_hash key;
	struct catalog_txn *txn;
	bool is_known;
	int r = 0;

	if (page->reader.store == NULL || catalog_store_begin(page->reader.store, &txn) != 0)
		return forms;
	node_memo_key(txn, catalog_charter_head(charter), sizeof(struct catalog_hash), &key);
	is_known = list == NULL && node_memo_get(&last_forms, &key, &forms);
	for (size_t i = 0; r == 0 && !is_known && i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		char inbox[sizeof forms.first];

		r = read_inbox(txn, member, inbox);
		if (inbox[0] != '\0' && forms.count++ == 0)
			memcpy(forms.first, inbox, sizeof inbox);
		if (inbox[0] != '\0')
			node_view_text(add_form(page, list, NULL, inbox), "title", member->title);
	}
	catalog_store_end(txn);
	if (r == 0 && !is_known)
		node_memo_put(&last_forms, &key, &forms);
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
