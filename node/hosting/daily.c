#include "node/hosting/daily.h"

#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/values.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/newest.h"
#include "catalog/model/stored.h"
#include "node/hosting/limits.h"
#include "node/hosting/list.h"
#include "node/source/gate.h"
#include "node/source/publication.h"

/* The properties that may change together with the terms. */
#define WITH_TERMS NODE_GATE_TERMS " accessRights distribution extra modified"

static bool restricts(const struct catalog_value *old, const struct catalog_value *listing)
{
	size_t old_files = catalog_value_count(catalog_value_get(old, "distribution"));
	size_t files = catalog_value_count(catalog_value_get(listing, "distribution"));
	enum node_gate_direction direction = node_gate_compare(old, listing);

	for (size_t i = 0; i < catalog_value_count(listing); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(listing, i, &key);

		if (!catalog_one_of_words(key, WITH_TERMS) &&
		    !catalog_values_match(value, catalog_value_get(old, key)))
			return false;
	}
	return direction == NODE_GATE_STRICTER ? files <= old_files
					       : direction == NODE_GATE_SAME && files < old_files;
}

bool node_hosting_daily_restricts(struct catalog_span old, struct catalog_span listing)
{
	struct catalog_value *before = NULL, *after = NULL;
	bool is = catalog_stored_decode(old, CATALOG_LISTING_KNOWN_KEYS, &before) == 0 &&
		  catalog_stored_decode(listing, CATALOG_LISTING_KNOWN_KEYS, &after) == 0 &&
		  restricts(before, after);

	catalog_value_free(before);
	catalog_value_free(after);
	return is;
}

static bool erases(const struct catalog_entry *entry)
{
	bool is = false;

	return catalog_entry_erases(entry->kind, entry->body, &is) == 0 && is;
}

/* Judge one entry about a listing.  last is the entry before it in the batch. */
static bool reduces(struct catalog_txn *txn, uint32_t log, const struct catalog_entry *last,
		    const struct catalog_entry *entry)
{
	bool is_pair = entry->kind == CATALOG_ENTRY_PUT && erases(last) &&
		       strcmp(last->id, entry->id) == 0;
	struct catalog_buffer bytes = {0};
	struct catalog_entry old;
	bool is =
		node_publication_entry(txn, log, (is_pair ? last : entry)->prev, &bytes, &old) == 0;
	uint64_t unused;

	if (is && entry->kind == CATALOG_ENTRY_WITHDRAW)
		is = old.kind == CATALOG_ENTRY_PUT || (erases(entry) && !erases(&old));
	else if (is) /* a removal of personal data erases the listing, and puts the rest again */
		is = old.kind == CATALOG_ENTRY_PUT &&
		     (node_hosting_daily_restricts(old.body, entry->body) ||
		      (is_pair &&
		       (entry->body.len < old.body.len ||
			catalog_newest_before_erasure(txn, log, old.prev, &unused) != 0)));
	catalog_buffer_close(&bytes);
	return is;
}

/* Signers add a state, and any changed details, to every batch. */
static int check_exception(struct catalog_txn *txn, uint32_t log,
			   const struct catalog_span *entries, size_t count)
{
	struct catalog_entry last = {0}, entry;
	size_t reductions = 0;

	for (size_t i = 0; i < count; i++, last = entry) {
		if (catalog_entry_decode(entries[i], &entry) != 0)
			return NODE_HOSTING_DAILY_ERROR;
		if (catalog_entry_is_listing(entry.kind) && reduces(txn, log, &last, &entry))
			reductions++;
		else if (entry.kind != CATALOG_ENTRY_STATE && entry.kind != CATALOG_ENTRY_MEMBER)
			return NODE_HOSTING_DAILY_ERROR;
	}
	return reductions > 0 && count - reductions <= 2 ? 0 : NODE_HOSTING_DAILY_ERROR;
}

int node_hosting_daily_check(struct catalog_txn *txn, const struct catalog_member *member,
			     const struct catalog_span *entries, size_t count, int64_t now_s)
{
	struct node_hosting_row row;
	int r = node_hosting_list_get(txn, member->name, &row);

	if (r != 0 || node_hosting_list_batches(&row, now_s) < NODE_HOSTING_BATCHES_MAX)
		return r == -ENOENT ? 0 : r; /* the caller checks the list */
	return check_exception(txn, member->index, entries, count);
}

int node_hosting_daily_predict(struct catalog_txn *txn, const struct catalog_member *member,
			       const struct catalog_span *entries, size_t count, int64_t now_s)
{
	struct catalog_log_status log = {0};
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	size_t batches = 0;
	int r = catalog_log_status(txn, member->index, &log);

	for (uint64_t i = log.size; r == 0 && i-- > 0 && batches < NODE_HOSTING_BATCHES_MAX;) {
		if (node_publication_entry(txn, member->index, i, &bytes, &entry) != 0)
			continue; /* it was erased or pruned, which a state never is */
		if (entry.time_s / NODE_HOSTING_LIST_DAY_S != now_s / NODE_HOSTING_LIST_DAY_S)
			break;
		batches += entry.kind == CATALOG_ENTRY_STATE;
	}
	catalog_buffer_close(&bytes);
	return batches < NODE_HOSTING_BATCHES_MAX
		       ? r
		       : check_exception(txn, member->index, entries, count);
}
