/* node/answer/source_run.h - a source's part in a publishing run: decides about the items, stores
 * their rows, and reports its questions.
 *
 * Threads  the writer only.  Functions return 0, -ENOSPC, -ENOMEM, -EIO.
 */
#ifndef NODE_ANSWER_SOURCE_RUN_H
#define NODE_ANSWER_SOURCE_RUN_H

#include "catalog/ledger/publish/publisher.h"
#include "node/source/change_list.h"
#include "node/source/source.h"

struct node_source_run {
	struct node_source source;
	struct catalog_store *store;
	bool dry;
	struct catalog_buffer rows;        /* for which nothing was signed */
	struct catalog_buffer unpublished; /* hashes of the input's ids that are not in the log */
	struct catalog_buffer seen;        /* a bit for each entry whose listing had an item */
	uint64_t held, conflicts, loosened, waiting, newly_waiting, rows_waiting, closed_links;
	struct catalog_value *held_ids, *conflict_ids, *loosened_ids, *questions;
	struct catalog_value
		*others; /* the set of the private records' ids that other lists have */
	struct node_change_list changes;
	bool has_opaque_ids;                           /* a record had no identifier */
	char closed_link_id[CATALOG_ID_BYTES_MAX + 1]; /* the first that closed_links counts */
};

/* Save the settings.  The caller has set the first three fields. */
int node_source_run_begin(struct node_source_run *run);
void node_source_run_close(struct node_source_run *run);

/* As node_source_decide(), in its own transaction.  A held row gets a merged listing if it
 * restricts the published one. */
int node_source_run_decide(struct node_source_run *run, const char *id,
			   const struct catalog_value *item, bool needs_listing,
			   struct node_source_decision *ret_decision);

/* Also returns -EPERM if a source is selected and id belongs to another. */
int node_source_run_check_owner(struct node_source_run *run, const char *id);

/* Record a decision that was carried out.  publisher is NULL unless it has appended an entry. */
int node_source_run_record(struct node_source_run *run, const char *id,
			   const struct catalog_value *item,
			   const struct node_source_decision *decision,
			   struct catalog_publisher *publisher);

/* Store the rows for which nothing was signed. */
int node_source_run_flush(struct node_source_run *run);

/* Add the report to the answer of publish-end, and store it as the source's result.  If the input
 * was complete, forget the rows that their visibility held and that it lacks. */
int node_source_run_end(struct node_source_run *run, bool is_complete,
			struct catalog_value **answer);

#endif
