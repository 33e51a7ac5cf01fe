/* catalog/ledger/council/latest.h - later cut-offs, which keep a member's changes during the vote
 * on its suspension or expulsion.
 *
 * If a motion ends with the change "latest", the council may adopt it without that change and with
 * larger cut-offs.  This never applies to a motion with a rotation, whose later entries may be a
 * thief's, with a readmission, or with an incoming council key, which signs the motion itself.
 */
#ifndef CATALOG_LEDGER_COUNCIL_LATEST_H
#define CATALOG_LEDGER_COUNCIL_LATEST_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Append "latest" to the encoded changes of a new motion and increment *count, if the changes
 * permit it.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_latest_append(const struct catalog_charter *charter,
					struct catalog_buffer *changes, size_t *count);

/* Whether a motion for the next number may be adopted with later cut-offs. */
[[nodiscard]] bool catalog_latest_applies(const struct catalog_charter *charter,
					  const struct catalog_amendment *motion);

struct catalog_latest_members {
	size_t count;
	uint32_t indexes[CATALOG_CHARTER_MEMBERS_MAX];
};

/* List the members whose cut-off in an open motion may move.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_latest_list(struct catalog_store *store,
				      const struct catalog_charter *charter, int64_t now_s,
				      struct catalog_latest_members *ret_members);

/* Append the body of such a motion with the newest complete checkpoints as its cut-offs.  changes
 * are the motion's, or those of an amendment that matches it.  Their cut-offs stay if they are
 * larger, or if the log is faulty.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_latest_write(struct catalog_txn *txn,
				       const struct catalog_charter *charter,
				       const struct catalog_amendment *motion,
				       struct catalog_span changes, struct catalog_buffer *body);

/* The sum of the cut-offs in changes, which are as above.  If the motion's cut-offs cannot move, no
 * other ballot can keep more, and the result is UINT64_MAX. */
uint64_t catalog_latest_reach(const struct catalog_charter *charter,
			      const struct catalog_amendment *motion, struct catalog_span changes);

/* Whether amendment is motion without its final "latest", and with equal or larger cut-offs. */
[[nodiscard]] bool catalog_latest_matches(const struct catalog_amendment *motion,
					  const struct catalog_amendment *amendment);

#endif
