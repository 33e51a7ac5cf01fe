/* node/semantic/cache.h - the node's vectors: mapped files outside the store and the backup.
 *
 * README.md describes the files.
 *
 * Threads  any, several at once, to read; one at a time for the functions under "Maintenance".
 */
#ifndef NODE_SEMANTIC_CACHE_H
#define NODE_SEMANTIC_CACHE_H

#include <stdint.h>

#include "catalog/search/semantic/passage.h"
#include "catalog/search/semantic/vectors.h"
#include "catalog/store/store.h"
#include "node/log.h"

#define NODE_CACHE_DIR "vectors"

struct node_cache;

struct node_cache_status {
	size_t dimensions; /* 0 until the service has answered for the first time */
	uint64_t embedded; /* listings that have a vector */
	uint64_t pending;  /* listings that await one; never 0 before all listings were examined */
	uint64_t skipped;  /* listings whose text the service has failed to embed */
	uint64_t bytes;    /* on disk */
	uint64_t revision; /* changes whenever a search could give another result */
};

/* Create a cache for a node directory.  No file is opened until node_cache_update().  The store and
 * the log, which may be NULL, are borrowed.  Returns 0, -ENOMEM. */
int node_cache_new(const char *dir, struct catalog_store *store, struct node_log *log,
		   struct node_cache **ret_cache);
void node_cache_free(struct node_cache *cache); /* NULL is allowed */

/* Count for the index that txn sees.  This is cheap enough for every request. */
void node_cache_status(struct node_cache *cache, struct catalog_txn *txn,
		       struct node_cache_status *ret_status);

/* Borrow the vectors until node_cache_end().  Returns NULL if there are none for the index that txn
 * sees, or if they have other dimensions than the query.  A thread borrows them once at a time. */
const struct catalog_vectors *node_cache_begin(struct node_cache *cache, struct catalog_txn *txn,
					       const struct catalog_vector *query);
void node_cache_end(struct node_cache *cache, const struct catalog_vectors *vectors);

/* --- Maintenance.  These open their own transactions, and return 0 or a negative errno. ------- */

/* Return whether node_cache_update() has work.  This is cheap. */
bool node_cache_is_due(struct node_cache *cache, const struct catalog_vector *fingerprint);

/* Do a few milliseconds of work: load the file, follow the index, and overwrite unused vectors.
 * The cache is emptied if the fingerprint, which may be NULL, is another model's.  Returns -EAGAIN
 * if work remains. */
int node_cache_update(struct node_cache *cache, const struct catalog_vector *fingerprint);

/* After an update that returned 0, choose up to count_max distinct texts that await a vector.
 * Members take turns.  Returns -EAGAIN if it has found none yet, but must be called again. */
int node_cache_take(struct node_cache *cache, size_t count_max,
		    struct catalog_passage *ret_passages, size_t *ret_count);

/* Start a pass over the skipped listings.  Whenever no text awaits a vector, node_cache_take() then
 * returns their texts, one at a time.  They count as skipped until they have a vector. */
void node_cache_retry(struct node_cache *cache);

/* Store the vector of a text.  A text that no longer needs one is ignored. */
int node_cache_put(struct node_cache *cache, const struct catalog_passage *passage,
		   const struct catalog_vector *vector);

/* Record that a request with this text failed.  After the first failure, node_cache_take() returns
 * the text only on its own.  After the second, its listings are skipped, and this returns 1. */
int node_cache_fail(struct node_cache *cache, const struct catalog_passage *passage);

/* Return a number that changes with each hiding, erasure or restore. */
uint64_t node_cache_stamp(struct catalog_txn *txn);

/* For a process that has no cache open: act on hidings and erasures since the last update.  With an
 * embedder, unused vectors are overwritten, which reads every listing.  Without one, or if that
 * fails, the cache is deleted. */
int node_cache_purge(const char *dir, struct catalog_store *store, bool has_embedder);

#endif
