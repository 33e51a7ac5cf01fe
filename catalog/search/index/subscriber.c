#include "catalog/search/index/subscriber.h"

#include <assert.h>
#include <errno.h>

#include "catalog/base/value_read.h"
#include "catalog/ledger/log/batch.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/listing.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/batch.h"
#include "catalog/search/index/index.h"
#include "catalog/search/index/later.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/mask.h"
#include "catalog/search/index/words.h"

#define NO_PUT CATALOG_SUBSCRIBER_NO_PUT

static_assert(CATALOG_LOG_TXN_ENTRIES_MAX <= CATALOG_INDEX_BATCH_DOCS_MAX, "one segment each");

/* --- before the transaction ------------------------------------------------------------------- */

int catalog_index_subscriber_gather_one(struct catalog_index_words *words,
					const struct catalog_member *member,
					struct catalog_log_entry *entry,
					struct catalog_buffer *room)
{
	const struct catalog_value *listing;
	uint32_t slot = CATALOG_INDEX_SUBSCRIBER_NO_WORDS;
	int r;

	entry->prepared = words;
	entry->prepared_slot = slot;
	if (entry->kind != CATALOG_ENTRY_PUT)
		return 0;
	r = entry->is_checked
		    ? catalog_value_read(entry->body, CATALOG_LISTING_DEPTH_MAX, room, &listing)
		    : catalog_stored_read(entry->body, CATALOG_LISTING_KNOWN_KEYS, NULL, room,
					  &listing);
	if (r == 0 && (r = catalog_index_words_begin(words, &slot)) == 0 &&
	    (r = catalog_index_words_add(words, member, listing, entry->time_s)) == 0 &&
	    (r = catalog_index_words_add_keys(words, member, entry->bytes, listing)) == 0)
		entry->prepared_slot = slot;
	return r == -EBADMSG || r == -E2BIG ? 0 : r;
}

int catalog_index_subscriber_gather(struct catalog_index_lender *lender,
				    const struct catalog_member *member,
				    struct catalog_log_entry *entries, size_t count,
				    struct catalog_index_words **ret_words)
{
	struct catalog_index_words *words = NULL;
	struct catalog_buffer room = {0};
	int r;

	assert(count <= CATALOG_INDEX_WORDS_SLOTS_MAX);
	r = catalog_index_words_new(lender, count > 0 ? count : 1, &words);
	if (r != 0)
		return r;
	for (size_t i = 0; i < count && r == 0; i++)
		r = catalog_index_subscriber_gather_one(words, member, &entries[i], &room);
	catalog_buffer_close(&room);
	if (r == 0)
		r = catalog_index_words_sort(words);
	if (r == 0) {
		*ret_words = words;
		return 0;
	}
	for (size_t i = 0; i < count; i++)
		entries[i].prepared = NULL;
	catalog_index_words_free(words);
	return r;
}

static int wants_prepared(struct catalog_txn *txn, uint32_t log,
			  const struct catalog_subscriber_load *load, bool *ret_wants)
{
	bool is_deferred = false, has_rules = false;
	int r = catalog_index_later_expect(txn, log, load, &is_deferred);

	if (r == 0)
		r = catalog_hidden_any(txn, log, &has_rules);
	if (r == 0)
		*ret_wants = !is_deferred && !has_rules;
	return r;
}

static void free_words(void *words)
{
	catalog_index_words_free(words);
}

static int prepare(struct catalog_store *store, const struct catalog_member *member,
		   struct catalog_log_entry *entries, size_t count,
		   struct catalog_subscriber_prepared *ret_prepared)
{
	struct catalog_index_words *words = NULL;
	int r = catalog_index_subscriber_gather(catalog_index_lender_of(store), member, entries,
						count, &words);

	if (r == 0)
		*ret_prepared = (struct catalog_subscriber_prepared){
			words, catalog_index_words_bytes(words), free_words};
	return r;
}

/* --- appending -------------------------------------------------------------------------------- */

/* A body that is not a valid listing stays in the log, but is not indexed. */
static int add_body(struct catalog_index_batch *batch, const struct catalog_member *member,
		    uint64_t index, struct catalog_span bytes, struct catalog_span body,
		    int64_t time_s)
{
	struct catalog_value *listing = NULL;
	int r = catalog_stored_decode(body, CATALOG_LISTING_KNOWN_KEYS, &listing);

	if (r == 0 && (r = catalog_index_batch_add(batch, member, index, listing, time_s)) == 0)
		r = catalog_index_batch_add_keys(batch, member, bytes, listing);
	catalog_value_free(listing);
	return r == -EBADMSG || r == -E2BIG ? 0 : r;
}

static int add_entry(struct catalog_index_batch *batch, const struct catalog_member *member,
		     uint64_t index, const struct catalog_log_entry *entry)
{
	if (entry->prepared == NULL || catalog_index_words_are_stale(entry->prepared, member))
		return add_body(batch, member, index, entry->bytes, entry->body, entry->time_s);
	if (entry->prepared_slot == CATALOG_INDEX_SUBSCRIBER_NO_WORDS)
		return 0;
	return catalog_index_batch_add_words(batch, member, index, entry->prepared,
					     entry->prepared_slot);
}

/* For a log with hiding rules.  Prepared words are not used, because their stem counts and
 * languages include every entry that was prepared with this one. */
static int add_if_shown(struct catalog_txn *txn, struct catalog_index_batch *batch,
			const struct catalog_member *member, uint64_t index,
			const struct catalog_log_entry *entry)
{
	int r = catalog_hidden_check_record(txn, member->index, &entry->thing, NULL);

	if (r != 0)
		return r == CATALOG_HIDDEN_ERROR ? 0 : r;
	return add_body(batch, member, index, entry->bytes, entry->body, entry->time_s);
}

/* Entries from the log's mark on are not in the index yet, and are left to the catch-up. */
static int append(struct catalog_txn *txn, void **update, const struct catalog_member *member,
		  const struct catalog_subscriber_load *load,
		  const struct catalog_subscriber_change *changes, size_t count)
{
	struct catalog_index_batch *batch = *update;
	struct catalog_index_later_mark mark;
	bool has_rules = false;
	int r = catalog_index_later_begin(txn, member->index, load, &mark);

	if (r == 0)
		r = catalog_hidden_any(txn, member->index, &has_rules);
	for (size_t i = 0; i < count && r == 0; i++) {
		const struct catalog_subscriber_change *change = &changes[i];
		bool adds = change->new_index != NO_PUT && mark.indexed == CATALOG_INDEX_LATER_ALL;
		bool removes = change->old_index != NO_PUT && change->old_index < mark.indexed;

		if ((adds || removes) && batch == NULL)
			r = catalog_index_batch_new(txn, &batch);
		if (r == 0 && removes)
			r = catalog_index_batch_remove(batch, member->index, change->old_index);
		if (r == 0 && adds && has_rules)
			r = add_if_shown(txn, batch, member, change->new_index, change->entry);
		else if (r == 0 && adds)
			r = add_entry(batch, member, change->new_index, change->entry);
	}
	*update = batch;
	return r;
}

static int finish(void *update)
{
	return catalog_index_batch_finish(update);
}

static void free_update(void *update)
{
	catalog_index_batch_free(update);
}

/* --- rolling back ----------------------------------------------------------------------------- */

int catalog_index_subscriber_add_stored(struct catalog_txn *txn, struct catalog_index_batch *batch,
					const struct catalog_member *member, uint64_t index)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = catalog_log_read(txn, member->index, index, &bytes);

	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
		r = -EIO; /* it was valid when it was appended */
	if (r == 0)
		r = catalog_hidden_check(txn, member->index, entry.id, NULL);
	if (r == 0)
		r = add_body(batch, member, index, catalog_buffer_span(&bytes), entry.body,
			     entry.time_s);
	catalog_buffer_close(&bytes);
	return r == -EBADMSG || r == -E2BIG || r == -ENOENT || r == CATALOG_HIDDEN_ERROR ? 0 : r;
}

static int roll_back(struct catalog_txn *txn, const struct catalog_member *member, uint64_t size,
		     const struct catalog_subscriber_change *changes, size_t count)
{
	struct catalog_index_later_mark mark;
	int r = catalog_index_later_get(txn, member->index, &mark);

	for (size_t at = 0; at < count && r == 0;) {
		struct catalog_index_batch *batch = NULL;
		size_t end = at + CATALOG_INDEX_BATCH_DOCS_MAX / 2;

		r = catalog_index_batch_new(txn, &batch);
		for (; r == 0 && at < count && at < end; at++) {
			const struct catalog_subscriber_change *change = &changes[at];

			if (change->old_index != NO_PUT)
				r = catalog_index_batch_remove(batch, member->index,
							       change->old_index);
			if (r == 0 && change->new_index != NO_PUT &&
			    change->new_index < mark.indexed)
				r = catalog_index_subscriber_add_stored(txn, batch, member,
									change->new_index);
		}
		if (r == 0)
			r = catalog_index_batch_finish(batch);
		catalog_index_batch_free(batch);
	}
	return r == 0 ? catalog_index_later_back(txn, member->index, size) : r;
}

/* --- hiding ----------------------------------------------------------------------------------- */

/* Remove or add at most CATALOG_INDEX_BATCH_DOCS_MAX listings.  No merge may run before a purge: it
 * would drop the hidden documents, but only estimate what they added to the counts of stems. */
static int change_visibility(struct catalog_txn *txn, const struct catalog_member *member,
			     const struct catalog_subscriber_visibility *listings, size_t count,
			     bool is_purged)
{
	struct catalog_index_batch *batch = NULL;
	struct catalog_index_later_mark mark;
	int r = catalog_index_later_get(txn, member->index, &mark);

	if (r == 0)
		r = catalog_index_batch_new(txn, &batch);
	for (size_t i = 0; i < count && r == 0; i++) {
		if (listings[i].is_hidden)
			r = catalog_index_batch_remove(batch, member->index, listings[i].index);
		else if (listings[i].index < mark.indexed)
			r = catalog_index_subscriber_add_stored(txn, batch, member,
								listings[i].index);
		r = r == -EEXIST ? 0 : r;
	}
	if (r == 0)
		r = is_purged ? catalog_index_batch_finish_unmerged(batch)
			      : catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

static int hide(struct catalog_txn *txn, const struct catalog_member *member,
		const struct catalog_subscriber_visibility *listings, size_t count)
{
	bool hides = count == 0, is_readable = false; /* without listings: a withdrawn one */
	uint64_t generation;
	int r = catalog_index_mask_generation(txn, &generation);

	for (size_t i = 0; i < count; i++)
		hides = hides || listings[i].is_hidden;
	if (r == 0 && hides)
		r = catalog_index_mask_set_generation(txn, generation + 1);
	if (r == 0)
		r = catalog_index_is_readable(txn, &is_readable);
	if (r != 0 || !is_readable) /* it is not searched, and will be emptied and rebuilt */
		return r;
	for (size_t at = 0, n; at < count && r == 0; at += n) {
		n = count - at < CATALOG_INDEX_BATCH_DOCS_MAX ? count - at
							      : CATALOG_INDEX_BATCH_DOCS_MAX;
		r = change_visibility(txn, member, listings + at, n, hides);
	}
	return r == 0 && hides ? catalog_index_mask_purge(txn, member) : r;
}

const struct catalog_subscriber catalog_index_subscriber = {
	.wants_prepared = wants_prepared,
	.prepare = prepare,
	.append = append,
	.finish = finish,
	.free_update = free_update,
	.roll_back = roll_back,
	.hide = hide,
};
