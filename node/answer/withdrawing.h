/* node/answer/withdrawing.h - withdrawals: those that a request names and, at the end of a
 * publishing run, listings that are missing from the source or are no longer public there.
 *
 * Threads  the writer only.
 */
#ifndef NODE_ANSWER_WITHDRAWING_H
#define NODE_ANSWER_WITHDRAWING_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/ledger/publish/publisher.h"
#include "catalog/format/build/hidden.h"
#include "node/answer/control.h"

#define NODE_WITHDRAWING_NAMED_MAX  1000
#define NODE_WITHDRAWING_REASON_MAX 1000 /* bytes */

struct node_withdrawing;

struct node_withdrawing_options {
	const struct node_control_options *control; /* borrowed */
	const char *prefix;                         /* of the source's ids; "": none; copied */
	uint64_t size, live;                        /* of the log before the run */
	bool missing;                               /* withdraw what the source no longer has */
	unsigned percent;                           /* of the listings; more need a yes */
	bool yes, dry;
};

struct node_withdrawing_counts {
	uint64_t missing;                             /* that were withdrawn */
	uint64_t kept;                                /* that are missing, and were not */
	uint64_t hidden[CATALOG_READER_HIDDEN_COUNT]; /* by reason */
};

/* The caller owns *ret_withdrawing.  Returns 0, -ENOMEM, -EIO. */
int node_withdrawing_new(const struct node_withdrawing_options *options,
			 struct node_withdrawing **ret_withdrawing);
void node_withdrawing_free(struct node_withdrawing *withdrawing); /* NULL is allowed */

/* The prefix of the run's ids, "" if there is none; borrowed. */
const char *node_withdrawing_prefix(const struct node_withdrawing *withdrawing);

/* Whether it wants to know what the source has. */
bool node_withdrawing_looks(const struct node_withdrawing *withdrawing);

/* The source has what the entry at index is about, or something new (UINT64_MAX). */
void node_withdrawing_seen(struct node_withdrawing *withdrawing, uint64_t index);

/* The source does not show the current listing id to the public.  Returns 0, -ENOSPC, -EIO,
 * -ENOMEM. */
int node_withdrawing_hide(struct node_withdrawing *withdrawing, const char *id,
			  enum catalog_reader_hidden reason);

/* After settle: ids that the source no longer has, the first NODE_WITHDRAWING_NAMED_MAX; a list,
 * borrowed. */
const struct catalog_value *node_withdrawing_missing(const struct node_withdrawing *withdrawing);

/* Withdraw them with publisher, which has nothing pending; or nothing at all if they are too many.
 * With keep_missing, only those that are hidden.  Returns 0, -EPERM, -ESTALE, -ENOSPC, -ENOMEM,
 * -EIO. */
int node_withdrawing_settle(struct node_withdrawing *withdrawing,
			    struct catalog_publisher *publisher, bool keep_missing,
			    struct node_withdrawing_counts *ret_counts,
			    struct node_error *ret_error);

/* The reason that is signed for a listing that its source hides; for CATALOG_READER_SHOWN, for one
 * that is missing. */
const char *node_withdrawing_reason(enum catalog_reader_hidden hidden);

/* publish-withdraw {items: [{id, [reason], [erase], [expected_entry]}]} -> {kept}.  Commits the
 * run's earlier puts, checks all items, and withdraws them in common batches.
 *
 * publisher has nothing pending.  Returns 0, -EINVAL, -EBADE (node/answer/expected.h), -ENOENT if
 * there is nothing to withdraw under an id, or as node_withdrawing_settle(). */
int node_withdrawing_items(const struct node_withdrawing *withdrawing,
			   struct catalog_publisher *publisher, const struct catalog_value *items,
			   struct node_error *ret_error);

/* Add "withdrawn", "withdrawn_as" and "missing" to a map of catalog/base/map.h. */
void node_withdrawing_add_counts(struct catalog_value **fields,
				 const struct node_withdrawing_counts *counts);

/* The request "withdraw" of node/answer/control.h, outside a run.  The caller owns *ret_answer.
 * Returns 0, -ENOENT if the id has no current listing, -EINVAL, -EBADE, or as node_publish_begin().
 */
int node_withdrawing_one(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
