/* catalog/search/index/subscriber.h - keeps the search index in step with the logs. */
#ifndef CATALOG_SEARCH_INDEX_SUBSCRIBER_H
#define CATALOG_SEARCH_INDEX_SUBSCRIBER_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/log/subscriber.h"

/* The prepared_slot of an entry that is not searchable. */
#define CATALOG_INDEX_SUBSCRIBER_NO_WORDS UINT32_MAX

struct catalog_index_batch;
struct catalog_index_lender;
struct catalog_index_words;

/* The subscriber for catalog_store_open(). */
extern const struct catalog_subscriber catalog_index_subscriber;

/* Tokenize the listings that the entries put (at most CATALOG_LOG_BATCH_ENTRIES_MAX) and set the
 * entries' prepared fields.  A body that is not a valid listing gets no slot.  The caller owns
 * *ret_words, which the entries borrow.  Returns 0, -ENOMEM. */
int catalog_index_subscriber_gather(struct catalog_index_lender *lender,
				    const struct catalog_member *member,
				    struct catalog_log_entry *entries, size_t count,
				    struct catalog_index_words **ret_words);

/* The same for one entry, whose listing is added to words.  room is scratch memory. */
int catalog_index_subscriber_gather_one(struct catalog_index_words *words,
					const struct catalog_member *member,
					struct catalog_log_entry *entry,
					struct catalog_buffer *room);

/* Read a current put entry from its log and add it to a batch, unless it is hidden, erased or not a
 * valid listing.  Returns as catalog_index_batch_add(). */
int catalog_index_subscriber_add_stored(struct catalog_txn *txn, struct catalog_index_batch *batch,
					const struct catalog_member *member, uint64_t index);

#endif
