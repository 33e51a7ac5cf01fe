/* node/answer/display.h - tells readers that a listing is hidden or unavailable, and how many
 * listings are hidden.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_DISPLAY_H
#define NODE_ANSWER_DISPLAY_H

#include "catalog/ledger/hiding/display.h"
#include "catalog/ledger/log/hole.h"
#include "node/answer/control.h"

/* Whether a request has "own" and is about this node's member.  Such a request ignores the hiding
 * rules.  No HTTP route sets "own" without a token. */
bool node_display_is_own(const struct node_control_options *options,
			 const struct catalog_value *request, const struct catalog_member *member);

/* catalog_display_read(), or catalog_log_read() if is_own. */
int node_display_read(struct catalog_txn *txn, uint32_t log, uint64_t index, bool is_own,
		      struct catalog_buffer *buffer);

/* Check that a listing may be shown, whether or not it has arrived; with id NULL, that the member
 * is not hidden.  Returns 0, or CATALOG_HIDDEN_ERROR or -EIO with a message. */
int node_display_check(struct catalog_txn *txn, uint32_t log, const char *id,
		       struct node_error *ret_error);

/* The same for the listing of an entry.  An entry that is not stored passes. */
int node_display_check_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
			     struct node_error *ret_error);

#define NODE_DISPLAY_UNAVAILABLE                                                                   \
	"unavailable" /* the kind of CATALOG_HOLE_ERROR, and its code in JSON */

/* Check that a listing is no hole.  Returns 0, or CATALOG_HOLE_ERROR or -EIO with a message. */
int node_display_check_text(struct catalog_txn *txn, const struct catalog_member *member,
			    const char *id, struct node_error *ret_error);

/* Whether the entry at index is a withdrawal with a reason that a revoked erasure had removed.
 * Such a reason stays private.  Returns 1, 0, -ENOMEM, -EIO. */
int node_display_has_erased_reason(struct catalog_txn *txn, uint32_t log, uint64_t index,
				   const struct catalog_entry *entry);

/* List up to `most` ids of the current withdrawals that have such a reason.  The caller owns
 * *ret_ids, also after a failure.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int node_display_erased_reasons(struct catalog_txn *txn, uint32_t log, size_t most,
					      struct catalog_value **ret_ids);

/* catalog_stored_withdrawal() without such a reason.  The caller owns *ret_fields. */
int node_display_withdrawal(struct catalog_txn *txn, uint32_t log, uint64_t index,
			    const struct catalog_entry *entry, struct catalog_value **ret_fields);

/* Read reason and is_delisted from an error of the two checks.  Returns false for other errors. */
bool node_display_cause(const struct node_error *error, struct catalog_hidden *ret_hidden);

/* "council" or "operator". */
const char *node_display_decider(const struct catalog_hidden *hidden);

/* Answer the request "hidden-counts". */
int node_display_counts(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

/* The number of listings shown, of a status ("listings") or one of its members ("live"). */
uint64_t node_display_shown(const struct catalog_value *map, const char *key);

#endif
