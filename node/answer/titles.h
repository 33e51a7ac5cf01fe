/* node/answer/titles.h - the ids, titles and availability of a log, in memory.
 *
 * Unlike the search index, a table includes hidden and withdrawn listings.  Each use reads only the
 * entries that were added since the last one; a truncated log is read again.  The process keeps the
 * NODE_TITLES_TABLES_MAX tables that were used last.
 *
 * Threads  any.  A table has one user at a time, so members do not wait for each other.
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
	struct catalog_casefold_sieve *sieve; /* of its texts; NULL until a filter allocates it */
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
	uint32_t *slots; /* a hash table of positions, from 1 */
	uint8_t key[16];
	uint64_t size;
	struct catalog_hash root;
	char language[40];
};

/* Wait for the table of a log.  Begin the transaction afterwards, so that it is never older than
 * the table. */
struct node_titles *node_titles_take(uint32_t log);
void node_titles_return(struct node_titles *titles);

/* Bring the table of a log to the state of txn.  Returns 0, -ENOMEM, -EIO. */
int node_titles_read(struct node_titles *titles, struct catalog_txn *txn, uint32_t log);

/* NULL if the id was never published. */
const struct node_title *node_titles_find(const struct node_titles *titles, const char *id);

/* Give every item a key that strcmp() orders by title in a language.  Returns 0, -ENOMEM. */
int node_titles_collate(struct node_titles *titles, const char *language);

#endif
