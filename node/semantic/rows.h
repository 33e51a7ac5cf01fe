/* node/semantic/rows.h - the map from the index's documents to their texts and sign bits.
 *
 * There is one row for each document, in ascending order, so that a search reads the bits
 * sequentially.  Functions that return int return 0 or a negative errno.
 *
 * Threads  one at a time.  Others may read `view` while they hold `lock` for reading.  It is held
 *          for writing only while rows move.
 */
#ifndef NODE_SEMANTIC_ROWS_H
#define NODE_SEMANTIC_ROWS_H

#include <pthread.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/semantic/vectors.h"
#include "node/semantic/texts.h"

enum node_row_state { NODE_ROW_WAITING, NODE_ROW_READY, NODE_ROW_SKIPPED, NODE_ROW_DELETED };

struct node_row {
	uint64_t index; /* of the listing's entry */
	uint32_t text;  /* 0: the entry is unreadable */
	uint16_t queue; /* of its member */
	uint16_t state; /* enum node_row_state */
};

/* A window of the index as it was last compared with the rows. */
struct node_rows_window {
	uint32_t first, end; /* documents, including the gap before the window */
	uint32_t live;
};

/* A zeroed struct is closed. */
struct node_rows {
	struct catalog_vectors view;
	pthread_rwlock_t *lock;
	struct node_texts *texts;
	atomic_bool is_damaged; /* a vector could not be read */
	uint32_t next_doc;      /* all documents below it were examined */
	uint32_t counts[NODE_ROW_DELETED + 1];
	uint64_t changes;
	struct node_mapping table, docs, bits, ready;
	struct node_rows_window *windows;
	size_t window_count;
	struct catalog_buffer entry, listing; /* scratch memory */
	uint16_t queue_count, last_queue;
	struct node_rows_queue {
		uint32_t log;
		uint32_t count;     /* of the log's waiting rows */
		uint32_t first_doc; /* none of them is below it */
	} queues[CATALOG_CHARTER_MEMBERS_MAX];
};

/* The arguments are borrowed.  The caller of either function holds the lock for writing. */
void node_rows_init(struct node_rows *rows, struct node_texts *texts, pthread_rwlock_t *lock);
void node_rows_close(struct node_rows *rows);

/* Borrow a row until the next node_rows_update(). */
struct node_row *node_rows_at(const struct node_rows *rows, uint32_t row);

/* Remove the rows of all deleted documents, and add those of up to count new ones.  Returns -EAGAIN
 * if more remain. */
int node_rows_update(struct node_rows *rows, struct catalog_txn *txn,
		     const struct catalog_index_state *state, uint32_t count);

/* If a waiting row's text is embedded or refused, make the row ready or skipped and return true.
 * The row may also be a skipped one whose text is embedded. */
bool node_rows_resolve(struct node_rows *rows, uint32_t row);

/* Stop waiting for a row whose listing cannot be read. */
void node_rows_skip(struct node_rows *rows, uint32_t row);

/* Read the text of an entry.  Returns 0, -ENOMEM, or -ENOENT unless it is a visible listing. */
int node_rows_read_text(struct node_rows *rows, struct catalog_txn *txn, uint32_t log,
			uint64_t index, struct catalog_passage *ret_passage);

#endif
