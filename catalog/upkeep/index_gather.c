#include "catalog/upkeep/index_gather.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <sched.h>
#include <stdlib.h>
#include <sys/param.h>

#include "catalog/ledger/hiding/display.h"
#include "catalog/ledger/log/entry.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/subscriber.h"
#include "catalog/search/index/words.h"

static constexpr size_t SHARE_MIN = 16; /* listings that are worth a thread */

struct item {
	struct catalog_index_gather_listing listing;
	size_t at, len; /* of its entry in the bytes that were read */
	uint32_t slot;
};

struct share {
	struct item *items;
	size_t count;
	const uint8_t *bytes;
	struct catalog_index_lender *lender;
	struct catalog_index_words *words;
	pthread_t thread;
	bool has_thread;
	int outcome;
};

size_t catalog_index_gather_threads(void)
{
	cpu_set_t allowed;

	/* This fails only if there are more processors than a set can hold. */
	if (sched_getaffinity(0, sizeof allowed, &allowed) != 0)
		return CATALOG_INDEX_GATHER_THREADS_MAX;
	return MIN((size_t)CPU_COUNT(&allowed), CATALOG_INDEX_GATHER_THREADS_MAX);
}

static void *gather(void *arg)
{
	struct share *share = arg;
	struct catalog_buffer room = {0};
	int r = catalog_index_words_new(share->lender, MAX(share->count, 1), &share->words);

	for (struct item *item = share->items; r == 0 && item < share->items + share->count;
	     item++) {
		struct catalog_log_entry entry;

		catalog_log_entry_decode((struct catalog_span){share->bytes + item->at, item->len},
					 &entry);
		r = catalog_index_subscriber_gather_one(share->words, item->listing.member, &entry,
							&room);
		item->slot = entry.prepared_slot;
	}
	catalog_buffer_close(&room);
	share->outcome = r == 0 ? catalog_index_words_sort(share->words) : r;
	return nullptr;
}

/* The caller's thread takes the first share, and any whose thread does not start. */
static void gather_all(struct share *shares, size_t count)
{
	for (size_t i = 1; i < count; i++)
		shares[i].has_thread =
			pthread_create(&shares[i].thread, nullptr, gather, &shares[i]) == 0;
	for (size_t i = 0; i < count; i++)
		if (shares[i].has_thread)
			(void)pthread_join(shares[i].thread, nullptr); /* it is joinable */
		else
			(void)gather(&shares[i]); /* it sets the outcome */
}

static int add_share(struct catalog_index_batch *batch, const struct share *share)
{
	int r = share->outcome;

	for (const struct item *item = share->items; r == 0 && item < share->items + share->count;
	     item++)
		if (item->slot != CATALOG_INDEX_SUBSCRIBER_NO_WORDS)
			r = catalog_index_batch_add_words(batch, item->listing.member,
							  item->listing.index, share->words,
							  item->slot);
	return r;
}

int catalog_index_gather_redo(struct catalog_txn *txn,
			      const struct catalog_index_gather_listing *listings, size_t count,
			      size_t threads)
{
	struct share shares[CATALOG_INDEX_GATHER_THREADS_MAX] = {0};
	struct item *items = calloc(count + 1, sizeof *items);
	struct catalog_index_batch *batch = nullptr;
	struct catalog_buffer bytes = {0};
	size_t shown = 0;
	int r = items != nullptr ? catalog_index_batch_new(txn, &batch) : -ENOMEM;

	assert(threads >= 1 && threads <= CATALOG_INDEX_GATHER_THREADS_MAX);
	for (size_t i = 0; r == 0 && i < count; i++) {
		uint32_t log = listings[i].member->index;
		size_t at = bytes.len;

		r = catalog_index_batch_remove(batch, log, listings[i].index);
		if (r == 0)
			r = catalog_display_read(txn, log, listings[i].index, &bytes, nullptr);
		if (r == 0)
			items[shown++] = (struct item){listings[i], at, bytes.len - at, 0};
		r = r == -ENOENT || r == CATALOG_HIDDEN_ERROR ? 0 : r;
	}
	threads = r == 0 ? MIN(threads, shown / SHARE_MIN + 1) : 0;
	for (size_t i = 0; i < threads; i++)
		shares[i] =
			(struct share){.items = items + shown * i / threads,
				       .count = shown * (i + 1) / threads - shown * i / threads,
				       .bytes = bytes.bytes,
				       .lender = catalog_index_lender_of(catalog_store_of(txn))};
	gather_all(shares, threads);
	for (size_t i = 0; r == 0 && i < threads; i++)
		r = add_share(batch, &shares[i]);
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	for (size_t i = 0; i < threads; i++)
		catalog_index_words_free(shares[i].words);
	catalog_buffer_close(&bytes);
	free(items);
	return r;
}
