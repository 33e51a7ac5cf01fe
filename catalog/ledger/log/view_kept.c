#include "catalog/ledger/log/view_kept.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/ledger/proof/trie.h"

struct catalog_span catalog_view_kept_of(struct catalog_view_kept_key *key, uint32_t log,
					 unsigned bit, const struct catalog_hash *below)
{
	uint8_t *at = catalog_number_put(key->bytes, log, 4);
	size_t len = (bit + 7) / 8;

	*at++ = (uint8_t)bit;
	memcpy(at, below->bytes, len);
	if (bit % 8 != 0)
		at[len - 1] &= (uint8_t)(0xff << (8 - bit % 8));
	return (struct catalog_span){key->bytes, 5 + len};
}

/* --- all at once ------------------------------------------------------------------------ */

/* The left subtrees that wait for their right ones, while the rows go by in order: each forks at a
 * higher bit than the one before it, so there are at most as many as a key has bits. */
struct pending {
	struct catalog_hash hash;
	struct catalog_hash below; /* a key of the subtree */
	uint64_t leaves;
	unsigned bit; /* at which it parts from the next row */
};

struct catalog_view_kept_sweep {
	struct catalog_txn *txn;
	uint32_t log;
	enum catalog_view_kept_act act;
	struct pending stack[256];
	size_t count;
	struct pending current; /* what ends at the row before */
};

int catalog_view_kept_sweep_new(struct catalog_txn *txn, uint32_t log,
				enum catalog_view_kept_act act,
				struct catalog_view_kept_sweep **ret_sweep)
{
	struct catalog_view_kept_sweep *sweep = calloc(1, sizeof *sweep);

	if (sweep == NULL)
		return -ENOMEM;
	sweep->txn = txn;
	sweep->log = log;
	sweep->act = act;
	*ret_sweep = sweep;
	return 0;
}

void catalog_view_kept_sweep_free(struct catalog_view_kept_sweep *sweep)
{
	free(sweep);
}

/* Join the left subtree on top of the stack with the current one. */
static int join(struct catalog_view_kept_sweep *sweep)
{
	const struct pending *left = &sweep->stack[--sweep->count];
	struct pending *current = &sweep->current;
	struct catalog_view_kept_key bytes;
	struct catalog_span key, value;
	int r;

	catalog_trie_hash_node(left->bit, &left->hash, &current->hash, &current->hash);
	current->leaves += left->leaves;
	if (current->leaves <= CATALOG_VIEW_KEPT_ABOVE)
		return 0;
	key = catalog_view_kept_of(&bytes, sweep->log, left->bit, &current->below);
	if (sweep->act == CATALOG_VIEW_KEPT_PUT)
		return catalog_store_put(
			sweep->txn, CATALOG_TABLE_TRIE, key,
			(struct catalog_span){current->hash.bytes, sizeof current->hash});
	r = catalog_store_get(sweep->txn, CATALOG_TABLE_TRIE, key, &value);
	if (r == -ENOENT || (r == 0 && (value.len != sizeof current->hash ||
					memcmp(value.bytes, &current->hash, value.len) != 0)))
		return -EPROTO;
	return r;
}

int catalog_view_kept_sweep_add(struct catalog_view_kept_sweep *sweep,
				const struct catalog_view_row *row)
{
	struct catalog_trie_leaf leaf = {row->thing, row->index};

	if (sweep->current.leaves > 0) {
		unsigned bit = catalog_trie_fork(&sweep->current.below, &row->thing);

		while (sweep->count > 0 && sweep->stack[sweep->count - 1].bit > bit) {
			int r = join(sweep);

			if (r != 0)
				return r;
		}
		sweep->current.bit = bit;
		sweep->stack[sweep->count++] = sweep->current;
	}
	catalog_trie_hash_leaf(&leaf, &sweep->current.hash);
	sweep->current.below = row->thing;
	sweep->current.leaves = 1;
	return 0;
}

int catalog_view_kept_sweep_end(struct catalog_view_kept_sweep *sweep,
				struct catalog_hash *ret_hash)
{
	while (sweep->count > 0) {
		int r = join(sweep);

		if (r != 0)
			return r;
	}
	if (sweep->current.leaves > 0)
		*ret_hash = sweep->current.hash;
	else
		catalog_trie_hash_empty(ret_hash);
	return 0;
}
