/* node/answer/compare.h - compares listings with the member's log without publishing them, and
 * reads earlier versions.  Both requests only read, so they do not wait for a publishing run.
 *
 * compare  {[items: [{id, [listing], [exact], [scanned]}]], [prefix], [created]} ->
 *          {member, live, prefixes: [text],
 *          results: [{id, state: "absent"|"listed"|
 *          "withdrawn"|"erased", [entry], [prev], [before_erasure], [older], [outcome: "new"|
 *          "changed"|"unchanged"|"rejected"], [problem: {path, found, expected}], [old],
 *          [listing], [lost]}]}.
 *          What publish-put would do with each item; without a listing, only the state of its id.
 *          The id of a result is the one that it would be stored under (publishing/alias.h),
 *          unless exact.  entry is the newest entry about that id, and prev the one before.  If
 *          entry is a put and prev an erasing withdrawal, before_erasure is the one before that.
 *          older is true if erase_older would erase anything.  old is the current listing, unless
 *          the item is unchanged; "old": false in the request omits it.  created is the number of
 *          new listings in earlier requests, which count towards the charter's limit.  An item with
 *          "unticked": true does not count.  If the response would be too large, there are fewer
 *          results than items.
 *          lost is true if a cut-off has left the listed id without a text.
 *          listing is what would be signed, if scan results
 *          make it differ from the item's (node/answer/scan_results.h); it is omitted like old.
 *          With a source and without items, the response also has stamp.  While that is the same,
 *          an item has the same result, wherever it is among created new listings.  It changes with
 *          every write to the store and every start, and is absent if the charter's limit matters.
 *          For a hosted member, the response also has withdrawn and batches_today.
 *          An item with "restores": true is an earlier version (node/source/restore.h).
 *
 * version  {id, [entry], [member]} -> {listing, entry}.  With member, hiding rules apply.
 *          The member's listing at that entry, or the current
 *          one; not-found if it is no version of that id, or has been erased or pruned.  The
 *          member gets {invalid: why, entry} for an invalid version, and a reader gets an error.
 *
 * Threads  any, several at once.
 */
#ifndef NODE_ANSWER_COMPARE_H
#define NODE_ANSWER_COMPARE_H

#include "catalog/model/listing.h"
#include "node/answer/control.h"

#define NODE_COMPARE_ITEMS_MAX 1000
#define NODE_COMPARE_OLD_BYTES ((size_t)1024 * 1024) /* of a response; the last may go beyond */

/* Whether a listing may be published under a charter, apart from the limit on their number.
 * current is as in catalog_profile_check().  Returns 0, -EBADMSG with the problem, -ENOMEM. */
int node_compare_admit(const struct catalog_charter *charter, const struct catalog_value *listing,
		       struct catalog_span current, struct catalog_problem *ret_problem);

/* The problem of a listing that does not fit in an entry. */
void node_compare_too_large(struct catalog_problem *ret_problem);

/* The caller owns *ret_answer.  Return 0, -ENOKEY, -EINVAL, -ENOENT (version), -ENOMEM, -EIO. */
int node_compare_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);
int node_compare_version(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
