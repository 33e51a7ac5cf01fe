/* node/memo.h - a small cache of fixed-size results, each under the hash of its inputs.
 *
 * Threads  any.
 * Limits   a key has four places, and a new result replaces the oldest in them.
 */
#ifndef NODE_MEMO_H
#define NODE_MEMO_H

#include <pthread.h>

#include "catalog/base/hash.h"
#include "catalog/store/store.h"

struct node_memo {
	pthread_mutex_t mutex;
	uint8_t *entries;  /* each a key and its value */
	uint64_t *serials; /* for each entry, the number of the put that wrote it, or 0 */
	uint64_t puts;
	size_t count, value_bytes;
};

/* The initialiser of a cache of n values at file scope. */
#define NODE_MEMO_OF(type, n)                                                                      \
	{.mutex = PTHREAD_MUTEX_INITIALIZER,                                                       \
	 .count = (n),                                                                             \
	 .value_bytes = sizeof(type),                                                              \
	 .serials = (uint64_t[n]){0},                                                              \
	 .entries = (uint8_t[(n) * (sizeof(struct catalog_hash) + sizeof(type))]){0}}

/* The key of a result that depends only on what a read transaction sees and on len further bytes.
 * Every write to the store, including hiding and erasure, changes it. */
void node_memo_key(struct catalog_txn *txn, const void *bytes, size_t len,
		   struct catalog_hash *ret_key);

/* Both copy the value.  node_memo_get() returns whether there is one. */
bool node_memo_get(struct node_memo *memo, const struct catalog_hash *key, void *ret_value);
void node_memo_put(struct node_memo *memo, const struct catalog_hash *key, const void *value);

#endif
