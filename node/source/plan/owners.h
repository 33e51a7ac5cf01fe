/* node/source/plan/owners.h - finds the automatic sources that have the rows of a file.
 *
 * Each record is looked up in the index of rows and under its id, so the work does not depend on
 * the number of sources.
 */
#ifndef NODE_SOURCE_PLAN_OWNERS_H
#define NODE_SOURCE_PLAN_OWNERS_H

#include "node/source/source.h"

/* Compare records, [{keys, [id]}], with the rows of the automatic sources that have a prefix.  The
 * keys are as in base.h, and the ids lack the prefix.  The caller owns the result, a map from the
 * name of each source that has one of these datasets or ids to:
 *
 *   rows         the number of its rows
 *   matches      the records whose dataset it has
 *   ids          the records whose id it has
 *   clashes      those of them whose dataset it lacks
 *   renumbered   those of them whose dataset it has under another id
 *
 * Counts of 0 are left out.  Returns 0, -EINVAL, -ENOMEM, -EIO. */
[[nodiscard]] int node_owners_find(const struct node_source *source, struct catalog_txn *txn,
				   const char *prefix, const struct catalog_value *records,
				   struct catalog_value **ret_owners);

#endif
