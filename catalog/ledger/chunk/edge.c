#include "catalog/ledger/chunk/edge.h"

#include <assert.h>
#include <errno.h>

#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/log/log.h"

void catalog_chunk_edge_of(const struct catalog_chunk *chunk, struct catalog_chunk_edge *ret_edge)
{
	uint64_t index = chunk->from >> chunk->level, last = (chunk->size - 1) >> chunk->level;
	unsigned level = chunk->level;
	size_t used = 0;

	ret_edge->size = chunk->size;
	ret_edge->held = chunk->to;
	ret_edge->count = 0;
	for (; last > 0; index >>= 1, last >>= 1, level++) {
		if ((index ^ 1) > last)
			continue;
		assert(used < chunk->proof_count); /* the proof was verified */
		if ((index & 1) == 0)
			ret_edge->nodes[ret_edge->count++] = (struct catalog_chunk_edge_node){
				level, index ^ 1, chunk->proof[used]};
		used++;
	}
}

static int find(const struct catalog_chunk_edge *edge, unsigned level, uint64_t index,
		struct catalog_hash *ret_hash)
{
	for (size_t i = 0; i < edge->count; i++) {
		if (edge->nodes[i].level != level || edge->nodes[i].index != index)
			continue;
		*ret_hash = edge->nodes[i].hash;
		return 0;
	}
	return -ENOENT;
}

/* Hash of a node of the checkpoint's tree.  One that spans the edge is that of its halves, of which
 * only one spans it in turn. */
static int hash_node(struct catalog_log_tree *tree, const struct catalog_chunk_edge *edge,
		     unsigned level, uint64_t index, struct catalog_hash *ret_hash)
{
	uint64_t start = index << level, middle, end = (index + 1) << level;
	struct catalog_hash left, right;
	int r;

	if (end <= edge->held)
		return catalog_log_tree_read(tree, level, index, ret_hash);
	if (start >= edge->held)
		return find(edge, level, index, ret_hash);
	assert(level > 0); /* a leaf spans nothing */
	middle = start + ((uint64_t)1 << (level - 1));
	r = hash_node(tree, edge, level - 1, 2 * index, &left);
	if (r != 0)
		return r;
	if (middle >= edge->size) { /* the log ends in its first half, which stands for it */
		*ret_hash = left;
		return 0;
	}
	r = hash_node(tree, edge, level - 1, 2 * index + 1, &right);
	if (r == 0)
		catalog_merkle_node(&left, &right, ret_hash);
	return r;
}

int catalog_chunk_edge_prove(struct catalog_txn *txn, uint32_t log,
			     const struct catalog_chunk_edge *edge, unsigned level, uint64_t index,
			     struct catalog_hash *ret_proof, size_t *ret_count)
{
	struct catalog_log_tree tree = {txn, log};
	uint64_t last = (edge->size - 1) >> level;
	size_t count = 0;
	int r;

	for (; last > 0; index >>= 1, last >>= 1, level++) {
		if ((index ^ 1) > last)
			continue;
		assert(count < CATALOG_MERKLE_PROOF_MAX);
		r = hash_node(&tree, edge, level, index ^ 1, &ret_proof[count]);
		if (r != 0)
			return r;
		count++;
	}
	*ret_count = count;
	return 0;
}
