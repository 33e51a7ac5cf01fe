/* node/source/restore.h - the limits of restoring an earlier version, which no choice overrides: it
 * brings back no erased text, omitted column or private row.
 *
 * Functions return 0, -ENOMEM, -EIO and, if they write, -ENOSPC.
 */
#ifndef NODE_SOURCE_RESTORE_H
#define NODE_SOURCE_RESTORE_H

#include "node/source/gate_record.h"

/* Call this when the settings replace `old`.  For each property whose column they omit, remember
 * the size of the log, because the layout forgets the column's target. */
[[nodiscard]] int node_restore_note_omitted(struct node_source *source, struct catalog_txn *txn,
					    const struct catalog_value *old);

/* As node_gate_record(), for an item with "restores".  A property that must not return stays as it
 * is, and is listed in merged.reset.  A withheld dataset is invalid, and so is a version that
 * would lose a restriction. */
[[nodiscard]] int node_restore_record(struct node_source_step *step,
				      const struct catalog_value *listing);

#endif
