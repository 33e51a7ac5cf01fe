#include "node/answer/mentions.h"

#include <errno.h>
#include <stdlib.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/listing.h"
#include "catalog/model/stored.h"
#include "node/answer/answer.h"
#include "node/answer/cleared.h"
#include "node/budget.h"
#include "node/source/mentions.h"
#include "node/source/phrase.h"

/* Returns whether the entry has the text. */
static bool search_entry(struct node_mentions *mentions, struct catalog_txn *txn, uint32_t log,
			 uint64_t index, const struct catalog_entry *entry)
{
	const char *title = NULL, *place = "entries";
	struct catalog_value *body = NULL;
	bool is_in_id = node_mentions_in_text(mentions, entry->id);
	uint64_t newest = index;

	if (is_in_id)
		node_mentions_note(mentions, "ids", entry->id, entry->id);
	if ((entry->kind == CATALOG_ENTRY_PUT
		     ? catalog_stored_decode(entry->body, CATALOG_LISTING_KNOWN_KEYS, &body)
		     : catalog_value_decode(entry->body, &body)) != 0)
		node_mentions_fail(mentions, catalog_stored_texts(entry->body, &body));
	if (!node_mentions_in(mentions, body, false)) {
		catalog_value_free(body);
		return is_in_id;
	}
	if (entry->kind == CATALOG_ENTRY_PUT) {
		place = "datasets";
		title = catalog_listing_text(catalog_value_get(body, "title"), NULL, NULL);
	} else if (entry->kind == CATALOG_ENTRY_WITHDRAW) {
		place = "reasons";
	} else if (entry->kind == CATALOG_ENTRY_MEMBER) {
		(void)catalog_log_find(txn, log, entry->kind, entry->id, &newest,
				       NULL); /* or it counts as current */
		place = newest == index ? "details" : "earlier-details";
	}
	if (catalog_entry_is_listing(entry->kind))
		node_mentions_note(mentions, place, entry->id, title != NULL ? title : entry->id);
	else
		node_mentions_note(mentions, place, "", "");
	catalog_value_free(body);
	return true;
}

static void search_log(struct node_mentions *mentions, struct catalog_txn *txn, uint32_t log,
		       const char *phrase)
{
	struct catalog_buffer bytes = {0};
	struct node_cleared cleared;
	struct catalog_entry entry;
	int r = 0;

	node_cleared_take(txn, log, NODE_CLEARED_ENTRIES, phrase, &cleared);
	for (uint64_t index = 0; r == 0 && (r = catalog_log_next(txn, log, index, &index)) == 0;
	     index++) {
		if (node_cleared_has(&cleared, index))
			continue;
		bytes.len = 0;
		r = node_budget_is_spent() ? -ECANCELED : catalog_log_read(txn, log, index, &bytes);
		if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
			r = -EIO;
		if (r == 0 && entry.kind != CATALOG_ENTRY_STATE &&
		    !search_entry(mentions, txn, log, index, &entry) && mentions->error == 0)
			node_cleared_add(&cleared, index);
		r = r == -ENOENT ? 0 : r;
	}
	node_cleared_return(&cleared);
	node_mentions_fail(mentions, r == -ENOENT ? 0 : r);
	catalog_buffer_close(&bytes);
}

static void add_stored(struct node_mentions *mentions, struct catalog_txn *txn, uint32_t log)
{
	struct catalog_buffer *all = &mentions->fingerprints;
	char *digits;

	node_mentions_fail(mentions, node_phrase_load(txn, log, all));
	digits = malloc(2 * all->len + 1);
	catalog_map_put(&mentions->error, mentions->found, "phrase",
			digits == NULL ? NULL
				       : catalog_value_new_string(sodium_bin2hex(
						 digits, 2 * all->len + 1, all->bytes, all->len)));
	free(digits);
}

int node_mentions_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct node_mentions mentions;
	struct catalog_txn *txn;
	int r;

	if (options->member == NULL)
		return node_error_set(ret_error, -ENOKEY, "this node has no member");
	r = node_answer_begin(options, &txn, "mentions", ret_error);
	if (r != 0)
		return r;
	node_mentions_init(&mentions, catalog_value_get_text(request, "phrase"));
	if (catalog_value_get(request, "phrase") == NULL) {
		add_stored(&mentions, txn, options->member->index);
	} else if (mentions.error == 0) {
		search_log(&mentions, txn, options->member->index,
			   catalog_value_get_text(request, "phrase"));
		node_mentions_visit_sources(&mentions, txn, options->member->index, false);
	}
	catalog_store_end(txn);
	if (mentions.error == 0)
		mentions.error = catalog_map_close(&mentions.found, ret_answer);
	r = node_mentions_close(&mentions);
	if (r == -EINVAL)
		return node_error_set(ret_error, r, "phrase is not a list of fingerprints");
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "mentions");
}
