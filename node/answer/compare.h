/* node/answer/compare.h - compares listings with the member's log without publishing them, and
 * reads earlier versions.  Both requests only read, so they do not wait for a publishing run.
 *
 * compare  {[items: node/item/item.h], [source], [prefix], [created], [old], the options of
 *          node/item/policy.h} -> {member, live, prefixes: [text], results: node/item/outcome.h}.
 *          The outcome that each item would have in a run.  created is the number of new listings
 * in earlier requests, which count towards the limits.  "old": false omits the current listings. If
 * the response would be too large, there are fewer results than items. With a source and without
 * items, the response also has stamp.  While that is the same, an item has the same result,
 * wherever it is among created new listings.  It changes with every write to the store and every
 * start, and is absent if the charter's limit matters. For a hosted member, the response also has
 * withdrawn and batches_today.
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

#include "node/answer/control.h"

#define NODE_COMPARE_ITEMS_MAX 1000
#define NODE_COMPARE_OLD_BYTES ((size_t)1024 * 1024) /* of a response; the last may go beyond */

/* The caller owns *ret_answer.  Return 0, -ENOKEY, -EINVAL, -ENOENT (version), -ENOMEM, -EIO. */
int node_compare_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);
int node_compare_version(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
