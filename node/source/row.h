/* node/source/row.h - what is stored about each id of a source: its owner, hold and base.
 *
 * A base refers to the entry that was the newest about its id when it was stored.  If that entry
 * has left the log, the previous base applies, so that a revoked change is not taken for an edit.
 * Results are borrowed from the transaction.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_ROW_H
#define NODE_SOURCE_ROW_H

#include "catalog/format/build/hidden.h"
#include "catalog/model/entry.h"
#include "node/item/reason.h"
#include "node/source/store.h"

struct node_source_version {
	uint64_t index; /* of the entry, or CATALOG_ENTRY_PREV_NONE */
	uint64_t mark;  /* distinguishes entries that have had this index */
	struct catalog_span base;
};

struct node_source_row {
	const char *source; /* "": none; the source may have been removed */
	enum node_reason hold;
	bool is_released; /* the entry of versions[0] does not hold the id */
	bool is_moved;    /* moved here or kept, so it is not missing until the input has it */
	const char *column, *value;             /* that caused the hold, or "" */
	struct node_source_version versions[2]; /* newest first */
};

/* An id's row together with what the log says about it. */
struct node_source_state {
	struct node_source_row row;
	enum node_reason hold;             /* in effect */
	struct node_source_version valid;  /* the newest version that was not revoked */
	uint64_t index, mark, prev;        /* of the newest entry */
	bool is_put, is_listed, is_erased; /* a put is listed unless its text is gone */
	bool is_hole;                      /* it is current without a text, and neither of those */
	bool is_undone;                    /* Undo withdrew it */
	bool was_private;                  /* its source withdrew it as private */
	struct catalog_span body;          /* of the listing, in the scratch buffer */
};

#define NODE_SOURCE_REFUSED '-' /* precedes a refused path in `like` */

/* A record that waits for confirmation at the gate. */
struct node_source_waiting {
	enum node_reason reason; /* of its hold or conflict; NONE: nothing waits */
	const char *like;        /* the matching id, or a line for each answered path, or "" */
	uint64_t hash;           /* of the record; 0 if it is unknown */
};

/* Read one, or append it to a queue of rows.  part is NODE_SOURCE_WAITING or its plain variant. */
int node_source_row_waiting(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			    const char *id, struct node_source_waiting *ret_waiting);
int node_source_row_queue_waiting(enum node_source_part part, const char *id,
				  const struct node_source_waiting *waiting,
				  struct catalog_buffer *queue);

/* The reason with which a source withdraws a listing that it hides or, for CATALOG_READER_SHOWN,
 * lacks.  Such a withdrawal does not hold the id. */
const char *node_source_row_reason(enum catalog_reader_hidden hidden);

/* The reason with which Undo withdraws a listing that was new.  It holds nothing either. */
#define NODE_SOURCE_UNDONE "its publication was undone"

/* Whether the decoded body of a withdrawal holds its id. */
[[nodiscard]] bool node_source_row_is_hold(const struct catalog_value *withdrawal);

/* Whether a signed reason is a source's for this cause, in the words of any release. */
bool node_source_row_is_reason(const char *reason, enum catalog_reader_hidden hidden);

/* Consume one encoded row, which borrows the bytes. */
int node_source_row_decode(struct catalog_span *rest, struct node_source_row *row);

/* Also returns -ENOENT, with an empty row. */
int node_source_row_get(struct catalog_txn *txn, uint32_t log, const char *id,
			struct node_source_row *ret_row);

/* As node_source_store_each(). */
typedef int node_source_row_visit(void *arg, const char *id, const struct node_source_row *row);
int node_source_row_each(struct catalog_txn *txn, uint32_t log, const char *after,
			 node_source_row_visit *visit, void *arg);

int node_source_row_state(struct catalog_txn *txn, uint32_t log, const char *id,
			  struct catalog_buffer *scratch, struct node_source_state *ret_state);

/* Decode the listing, or its version before a withdrawal; NULL if there is none.  The caller owns
 * it. */
int node_source_row_listing(struct catalog_txn *txn, uint32_t log,
			    const struct node_source_state *state,
			    struct catalog_value **ret_listing);

/* Find the id that a current entry is about, and its row, which may be empty. */
int node_source_row_at(struct catalog_txn *txn, uint32_t log, uint64_t index,
		       struct catalog_buffer *scratch, char ret_id[CATALOG_ID_BYTES_MAX + 1],
		       struct node_source_row *ret_row);

/* The hold of an id that has one (node/answer/source.h), which the caller owns; NULL when out of
 * memory.  The second function adds any hold to a map of catalog/base/map.h. */
struct catalog_value *node_source_row_hold(const struct node_source_state *state);
void node_source_row_add_hold(const struct node_source_state *state, struct catalog_value **fields);

/* Replace the hold of a row.  It borrows the texts, unless they are too long to be stored. */
void node_source_row_set_hold(struct node_source_row *row, enum node_reason hold,
			      const char *column, const char *value);

/* Add "source" and "hold" if the id belongs to a source that has not been removed. */
int node_source_row_describe(struct catalog_txn *txn, uint32_t log, const char *id,
			     struct catalog_value **fields);

/* Append a row to a queue.  Of its versions, only the first base is used. */
int node_source_row_queue(const char *id, const struct node_source_row *row,
			  struct catalog_buffer *queue);

/* Store the rows of a queue, after their entries.  Also returns -ENOSPC. */
int node_source_row_store(struct catalog_txn *txn, uint32_t log, struct catalog_span queue);

/* Delete a row.  Also returns -ENOSPC. */
int node_source_row_delete(struct catalog_txn *txn, uint32_t log, const char *id);

#endif
