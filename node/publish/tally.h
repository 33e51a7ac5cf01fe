/* node/publish/tally.h - counts the outcomes of a run, collects its questions, and stores its
 * result.
 *
 * Threads  the writer only.  Functions return 0, -ENOSPC, -ENOMEM, -EIO.
 */
#ifndef NODE_PUBLISH_TALLY_H
#define NODE_PUBLISH_TALLY_H

#include "node/publish/change_list.h"
#include "node/publish/sign.h"
#include "node/source/source.h"

#define NODE_TALLY_NAMED_MAX 1000 /* items of each list */

struct node_tally {
	struct node_source *source;
	struct catalog_store *store;
	bool is_dry;
	struct catalog_buffer unpublished; /* hashes of the input's ids that are not in the log */
	uint64_t held, conflicts, loosened, waiting, newly_waiting, rows_waiting, closed_links;
	struct catalog_value *held_ids, *conflict_ids, *loosened_ids, *questions;
	struct node_change_list changes;
	bool has_opaque_ids;                           /* a record had no identifier */
	char closed_link_id[CATALOG_ID_BYTES_MAX + 1]; /* the first that closed_links counts */
};

/* Save the source's settings.  The caller has set the first three fields. */
int node_tally_begin(struct node_tally *tally);
void node_tally_close(struct node_tally *tally);

/* Add an outcome that was carried out. */
int node_tally_add(struct node_tally *tally, const struct node_item *item,
		   const struct node_outcome *outcome, const struct node_signed *done);

/* Add the report to the answer of publish-end, and store it as the source's result.  If the input
 * was complete, forget the rows that their visibility held and that it lacks. */
int node_tally_end(struct node_tally *tally, bool is_complete, struct catalog_value **answer);

#endif
