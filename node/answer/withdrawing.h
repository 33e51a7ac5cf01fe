/* node/answer/withdrawing.h - withdrawals: those that a request names and, at the end of a
 * publishing run, listings that are missing from the source or are no longer public there.
 *
 * Threads  the writer only.
 */
#ifndef NODE_ANSWER_WITHDRAWING_H
#define NODE_ANSWER_WITHDRAWING_H

#include <stdint.h>

#include "node/answer/control.h"
#include "node/publish/evaluate.h"
#include "node/publish/sign.h"

#define NODE_WITHDRAWING_NAMED_MAX 1000

struct node_withdrawing;

struct node_withdrawing_options {
	const struct node_control_options *control; /* borrowed */
	struct node_evaluation *evaluation;         /* borrowed */
	struct node_signing *signing;               /* borrowed */
	uint64_t live;                              /* of the log before the run */
	bool missing;                               /* withdraw listings missing from the source */
	unsigned percent;                           /* of the listings; more need confirmation */
	bool yes;
};

struct node_withdrawing_counts {
	uint64_t missing;                             /* missing and withdrawn */
	uint64_t kept;                                /* missing but not withdrawn */
	uint64_t hidden[CATALOG_READER_HIDDEN_COUNT]; /* by reason */
	uint64_t refused;                             /* too many to withdraw; set with -EPERM */
};

/* Start tracking withdrawals.  The caller owns *ret_withdrawing.  Returns 0, -ENOMEM, -EIO. */
int node_withdrawing_new(const struct node_withdrawing_options *options,
			 struct node_withdrawing **ret_withdrawing);
void node_withdrawing_free(struct node_withdrawing *withdrawing); /* NULL is allowed */

/* Return whether the run needs to track which listings the source contains. */
bool node_withdrawing_looks(const struct node_withdrawing *withdrawing);

/* Record that the source contains the listing of the entry at index, or a new one (UINT64_MAX). */
void node_withdrawing_seen(struct node_withdrawing *withdrawing, uint64_t index);

/* Record that the current listing id is not public at the source.
 * Returns 0, -ENOSPC, -EIO, -ENOMEM. */
int node_withdrawing_hide(struct node_withdrawing *withdrawing, const char *id,
			  enum catalog_reader_hidden reason);

/* Return a borrowed list of the first NODE_WITHDRAWING_NAMED_MAX ids that are missing from the
 * source.  Call after _settle. */
const struct catalog_value *node_withdrawing_missing(const struct node_withdrawing *withdrawing);

/* Keep the listings that a named source lacks, until its input has had them again.  Call this
 * before _settle, which then finds none missing.  Returns 0, -ENOSPC, -ENOMEM, -EIO. */
int node_withdrawing_keep(struct node_withdrawing *withdrawing, struct node_error *ret_error);

/* Withdraw the missing and hidden listings.  With keep_missing, or if too many are missing,
 * withdraw only the hidden ones.  If too many are hidden, withdraw none.  Everything so far must be
 * committed. Returns 0, -EPERM, -ESTALE, -ENOSPC, -ENOMEM, -EIO. */
int node_withdrawing_settle(struct node_withdrawing *withdrawing, bool keep_missing,
			    struct node_withdrawing_counts *ret_counts,
			    struct node_error *ret_error);

/* Evaluate and sign one item of publish-withdraw {items, [more]} -> {kept}, which commits the run's
 * earlier puts, and then its withdrawals unless more of them follow.  Nothing about its id may be
 * uncommitted.  Returns 0, -EINVAL, -EBADE if it is stale, -ENOENT if there is nothing to withdraw,
 * or as node_withdrawing_settle(). */
int node_withdrawing_item(const struct node_control_options *control,
			  struct node_evaluation *evaluation, struct node_signing *signing,
			  const struct node_item *item, struct node_error *ret_error);

/* Add "withdrawn", "withdrawn_as" and "missing" to a map of catalog/base/map.h. */
void node_withdrawing_add_counts(struct catalog_value **fields,
				 const struct node_withdrawing_counts *counts);

/* Handle the request "withdraw" of node/answer/control.h, outside a run.  The caller owns
 * *ret_answer.  Returns 0, -ENOENT if the id has no current listing, -EINVAL, -EBADE, or as
 * node_publish_begin(). */
int node_withdrawing_one(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
