/* catalog/ledger/chunk/hash.h - hashes of the subtrees that a chunk is part of. */
#ifndef CATALOG_LEDGER_CHUNK_HASH_H
#define CATALOG_LEDGER_CHUNK_HASH_H

#include <stdint.h>

#include "catalog/ledger/chunk/chunk.h"
#include "catalog/base/hash.h"
#include "catalog/ledger/proof/merkle.h"

/* Hash of the chunk's own subtree, cut off at the size it names: what comes before `from` by our
 * own tree, which `read` reads, the rest by the chunk.  Returns 0, -EAGAIN if ours was pruned
 * there, -EIO. */
int catalog_chunk_hash_subtree(const struct catalog_chunk *chunk, catalog_merkle_read read,
			       void *arg, struct catalog_hash *ret_hash);

/* Hash of a node inside of it.  Returns 0, -ENOENT if it is inside of a pruned subtree, likewise.
 */
int catalog_chunk_hash_node(const struct catalog_chunk *chunk, catalog_merkle_read read, void *arg,
			    unsigned level, uint64_t index, struct catalog_hash *ret_hash);

#endif
