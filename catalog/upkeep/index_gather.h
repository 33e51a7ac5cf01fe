/* catalog/upkeep/index_gather.h - adds stored listings to the search index, on all processors.
 *
 * Tokenizing needs no store, and is most of the work.  So the caller's thread reads the entries,
 * each thread tokenizes one consecutive share, and the caller's thread adds the shares in order.
 * The index is the same for any number of threads.
 */
#ifndef CATALOG_UPKEEP_INDEX_GATHER_H
#define CATALOG_UPKEEP_INDEX_GATHER_H

#include "catalog/search/index/batch.h"

/* With more threads, writing would be the limit. */
constexpr size_t CATALOG_INDEX_GATHER_THREADS_MAX = 4;

/* The number of threads that tokenize during a rebuild or a first synchronisation: one for each
 * processor that this process may use, up to the limit. */
size_t catalog_index_gather_threads(void);

struct catalog_index_gather_listing {
	const struct catalog_member *member;
	uint64_t index; /* of a current put entry */
};

/* Inside catalog_store_write(): replace at most CATALOG_INDEX_BATCH_DOCS_MAX listings in the index,
 * as one segment.  Hidden, erased and invalid ones are only removed.  Returns as batch.h. */
[[nodiscard]] int catalog_index_gather_redo(struct catalog_txn *txn,
					    const struct catalog_index_gather_listing *listings,
					    size_t count, size_t threads);

#endif
