/* node/semantic/cache.h - the node's vectors: mapped files outside the store and the backup.
 *
 * Threads  any, several at once.
 */
#ifndef NODE_SEMANTIC_CACHE_H
#define NODE_SEMANTIC_CACHE_H

#include <stdint.h>

#include "catalog/search/semantic/vectors.h"
#include "catalog/store/store.h"

struct node_cache;

struct node_cache_status {
	size_t dimensions; /* 0 until the service has answered for the first time */
	uint64_t embedded; /* listings that have a vector */
	uint64_t pending;  /* listings that await one; never 0 before all listings were examined */
	uint64_t skipped;  /* listings whose text the service refused */
	uint64_t bytes;    /* on disk */
	uint64_t revision; /* changes whenever a search could give another result */
};

/* Count for the index that txn sees.  This is cheap enough for every request. */
void node_cache_status(struct node_cache *cache, struct catalog_txn *txn,
		       struct node_cache_status *ret_status);

/* Borrow the vectors until node_cache_end().  Returns NULL if there are none for the index that txn
 * sees, or if they have other dimensions than the query. */
const struct catalog_vectors *node_cache_begin(struct node_cache *cache, struct catalog_txn *txn,
					       const struct catalog_vector *query);
void node_cache_end(struct node_cache *cache, const struct catalog_vectors *vectors);

#endif
