/* node/source/index.h - finds the ids whose records may match a title, description and link.
 *
 * A bucket lists the ids with one title or link.  When it is full, further ids go to the buckets of
 * pairs of keys, so a value that many rows share does not make a search slow.
 * Functions return 0, -ENOMEM, -EIO and, if they write, -ENOSPC.
 */
#ifndef NODE_SOURCE_INDEX_H
#define NODE_SOURCE_INDEX_H

#include "node/source/base.h"
#include "node/source/store.h"

struct node_index {
	struct catalog_txn *txn;
	uint32_t log;
	enum node_source_part part; /* NODE_SOURCE_ROW_INDEX or NODE_SOURCE_ERASED_INDEX */
};

/* The numbers of titles, descriptions and links that both have.  They match if more are the same.
 */
struct node_index_likeness {
	unsigned same, different;
};
struct node_index_likeness node_index_compare(const struct node_base_keys *a,
					      const struct node_base_keys *b);
bool node_index_matches(const struct node_base_keys *a, const struct node_base_keys *b);

/* Clear the link and the description of keys if NODE_BASE_COMMON listings in one of their buckets
 * have them. */
int node_index_drop_common(const struct node_index *index, struct node_base_keys *keys);

int node_index_add(const struct node_index *index, const char *id,
		   const struct node_base_keys *keys);

/* Call this before the base of a row is replaced.  Either may be empty, and only old may be
 * borrowed from the transaction. */
int node_index_update(struct catalog_txn *txn, uint32_t log, const char *id,
		      struct catalog_span old, struct catalog_span base);

/* Visit candidates, possibly twice, until visit returns non-zero.  It must not write. */
int node_index_each(const struct node_index *index, const struct node_base_keys *keys,
		    int (*visit)(void *arg, const char *id), void *arg);

#endif
