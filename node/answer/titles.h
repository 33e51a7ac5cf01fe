/* node/answer/titles.h - the ids, titles and availability of a log, in memory.
 *
 * Unlike the search index, a table includes hidden and withdrawn listings.  Each use reads only the
 * entries that were added since the last one; a truncated log is read again.  The process keeps the
 * NODE_TITLES_TABLES_MAX tables that were used last.
 *
 * Threads  one caller at a time for the whole module.
 */
#ifndef NODE_ANSWER_TITLES_H
#define NODE_ANSWER_TITLES_H

#include "catalog/base/value.h"
#include "catalog/ledger/log/log.h"

#define NODE_TITLES_TABLES_MAX 8

struct node_title {
	char *id;                  /* owns the title as well */
	struct catalog_span title; /* the encoded map; empty if erased, pruned or invalid */
	char *sort_key;            /* see node_titles_collate() */
	const char *availability;  /* catalog_use_availability(); "" if withdrawn or invalid */
	uint64_t entry;
	int64_t time_s;
	bool is_withdrawn;
	bool is_invalid; /* the current listing fails catalog_listing_check() */
};

struct node_titles {
	struct node_title *items;
	size_t count;
	/* Private. */
	size_t room, slot_count;
	uint32_t *slots, log; /* a hash table of positions, from 1 */
	uint8_t key[16];
	uint64_t size, last_use;
	struct catalog_hash root;
	char language[40];
};

/* The table as of txn, borrowed until the next call.  Returns 0, -ENOMEM, -EIO. */
int node_titles_read(struct catalog_txn *txn, uint32_t log, struct node_titles **ret_titles);

/* NULL if the id was never published. */
const struct node_title *node_titles_find(const struct node_titles *titles, const char *id);

/* Give every item a key that strcmp() orders by title in a language.  Returns 0, -ENOMEM. */
int node_titles_collate(struct node_titles *titles, const char *language);

#endif
