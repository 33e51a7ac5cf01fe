/* catalog/search/index/entry.h - which document of the index an entry of a log is. */
#ifndef CATALOG_SEARCH_INDEX_ENTRY_H
#define CATALOG_SEARCH_INDEX_ENTRY_H

#include <stdint.h>

#include "catalog/store/store.h"

#define CATALOG_INDEX_ENTRY_DOC_MAX (UINT32_MAX - 1)

/* Returns 0, -ENOENT if the entry is none, -EIO. */
int catalog_index_entry_get(struct catalog_txn *txn, uint32_t log, uint64_t index,
			    uint32_t *ret_doc);

/* Move *index to the first indexed entry from there on.  Returns 0, -ENOENT, -ENOMEM, -EIO. */
int catalog_index_entry_next(struct catalog_txn *txn, uint32_t log, uint64_t *index);

/* Reads neighbouring entries in a read transaction.  Set txn, and close cursor at the end. */
struct catalog_index_entry_reader {
	struct catalog_txn *txn;
	struct catalog_cursor *cursor;
	uint32_t log;
	uint64_t group;
	struct catalog_span numbers; /* of that group */
	int error;                   /* -ENOMEM or -EIO; nothing is counted afterwards */
};

/* How many of count entries from index on are indexed, which only current listings are. */
uint64_t catalog_index_entry_count(struct catalog_index_entry_reader *reader, uint32_t log,
				   uint64_t index, uint64_t count);

/* Put the number of an entry's document, which has none; take it away, which is there.  Each
 * returns 0, -ENOSPC, -EIO. */
int catalog_index_entry_put(struct catalog_txn *txn, uint32_t log, uint64_t index, uint32_t doc);
int catalog_index_entry_del(struct catalog_txn *txn, uint32_t log, uint64_t index);

#endif
