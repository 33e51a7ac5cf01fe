/* catalog/ledger/chunk/walk.h - what there is to send of a range of a log: entries, and the largest pruned
 * subtrees between them.
 */
#ifndef CATALOG_LEDGER_CHUNK_WALK_H
#define CATALOG_LEDGER_CHUNK_WALK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/chunk/chunk.h"
#include "catalog/base/hash.h"
#include "catalog/store/store.h"

struct catalog_chunk_walk_item {
	uint64_t at;
	unsigned level;
	bool is_entry;
	size_t end;               /* of an entry, in bytes */
	struct catalog_hash hash; /* of a pruned subtree */
};

struct catalog_chunk_walk {
	size_t count, entry_count;
	size_t omitted; /* holes, and entries that the form's check has turned into hashes */
	struct catalog_chunk_walk_item items[CATALOG_CHUNK_LEAVES_MAX + CATALOG_CHUNK_NODES_MAX];
	struct catalog_buffer bytes; /* of the entries, one after the other */
	struct catalog_buffer unpacked; /* of the last one, if they are packed */
	bool is_kept;                /* they are packed, as by catalog_log_read_packed() */
	size_t plain;                /* how many bytes they are unpacked */
	const struct catalog_chunk_form *form;
};

/* Begin one with nothing in it; ended with catalog_chunk_walk_close().  form is borrowed. */
void catalog_chunk_walk_init(struct catalog_chunk_walk *walk,
			     const struct catalog_chunk_form *form);

/* Walk the leaves from from on, to `to` or until there is as much as one chunk may have; at least
 * one item.  If from is inside of what was pruned as a whole, that is the first item, however long
 * it is; *ret_from is where the first item begins, *ret_end the leaf after the last.  Returns 0,
 * -ENOENT if from is not held, -ENOMEM, -EIO. */
int catalog_chunk_walk_gather(struct catalog_txn *txn, uint32_t log, uint64_t from, uint64_t to,
			      struct catalog_chunk_walk *walk, uint64_t *ret_from,
			      uint64_t *ret_end);
void catalog_chunk_walk_close(struct catalog_chunk_walk *walk);

#endif
