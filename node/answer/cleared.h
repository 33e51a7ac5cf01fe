/* node/answer/cleared.h - remembers which entries of a log do not have a text that was searched.
 *
 * "Remove personal data" searches a member's log for its search page, its review and its result.
 * For example, the first search reads 50,000 entries and finds the name in three.  The next reads
 * only those three, and any entries that are new.
 *
 * Invariants
 * - No result is kept, only the absence of a match, and an entry never gains a text.  A log that
 *   was truncated or replaced is recognised by its root, and searched again.
 * - The text is known only by a hash with a random key, in memory.
 * - Any failure only makes the search read everything.
 *
 * Threads  any.  The process keeps the last NODE_CLEARED_MAX searches.
 */
#ifndef NODE_ANSWER_CLEARED_H
#define NODE_ANSWER_CLEARED_H

#include "catalog/ledger/log/log.h"

constexpr size_t NODE_CLEARED_MAX = 32;

/* Searches of different kinds share nothing. */
enum node_cleared_kind { NODE_CLEARED_ENTRIES, NODE_CLEARED_HISTORIES };

/* Its fields are private.  {0} has no entries. */
struct node_cleared {
	uint8_t key[16];
	uint64_t size; /* of the log */
	struct catalog_hash root;
	struct catalog_buffer bits;
};

/* Take what earlier searches for the same text have cleared, and return it with any additions. */
void node_cleared_take(struct catalog_txn *txn, uint32_t log, enum node_cleared_kind kind,
		       const char *text, struct node_cleared *ret_cleared);
void node_cleared_return(struct node_cleared *cleared);

bool node_cleared_has(const struct node_cleared *cleared, uint64_t index);
void node_cleared_add(struct node_cleared *cleared, uint64_t index);

#endif
