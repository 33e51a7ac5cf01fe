/* node/source/restore.h - the limits of restoring an earlier version, which no choice overrides: it
 * brings back no erased text, omitted column or private row.
 *
 * Functions return 0, -ENOMEM, -EIO and, if they write, -ENOSPC.
 */
#ifndef NODE_SOURCE_RESTORE_H
#define NODE_SOURCE_RESTORE_H

#include "node/source/step.h"

/* Call this when the settings replace `old`.  For each property whose column they omit, remember
 * the size of the log, because the layout forgets the column's target. */
[[nodiscard]] int node_restore_note_omitted(struct node_source *source, struct catalog_txn *txn,
					    const struct catalog_value *old);

/* The guard: a property that must not return stays as it is. */
[[nodiscard]] int node_restore_withhold(struct node_source_step *step);

/* After the later guards, reject a withheld dataset, and a version that would lose a restriction.
 * Otherwise list the paths of the withheld properties in merged.reset. */
[[nodiscard]] int node_restore_finish(struct node_source_step *step);

#endif
