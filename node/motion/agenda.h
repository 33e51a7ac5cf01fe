/* node/motion/agenda.h - counts the open motions for the status and the metrics.
 *
 * Threads  any.
 */
#ifndef NODE_MOTION_AGENDA_H
#define NODE_MOTION_AGENDA_H

#include "catalog/base/value.h"
#include "catalog/ledger/council/motion.h"

/* Whether a member, which may be NULL, has a council seat and may use it. */
bool node_agenda_is_voter(const struct catalog_charter *charter,
			  const struct catalog_member *member);

/* Whether a member's vote counts, or will be repeated automatically after renumbering.  Returns 0,
 * -ENOMEM, -EIO. */
int node_agenda_has_voted(struct catalog_txn *txn, const struct catalog_charter *charter,
			  const struct catalog_motion *motion, uint32_t member,
			  bool *ret_has_voted);

/* Add waiting_for to a map: if is_approved, the names of the members whose nodes have not answered
 * the latest ballot, and otherwise an empty list.  The map is dropped on failure. */
void node_agenda_add_awaited(struct catalog_value **fields, struct catalog_txn *txn,
			     const struct catalog_charter *charter, bool is_approved);

/* {open, expires|null, waiting, waiting_expires|null}: the number and earliest expiry of the open
 * motions, and of those that member can still vote for.  {approved, approved_since|null,
 * waiting_for} describe the open motions with enough votes, each dated by its last vote, or else
 * one that has lapsed during its later ballots.  The value is null if the logs cannot be read.  The
 * caller owns it; NULL when out of memory. */
struct catalog_value *node_agenda_count(struct catalog_store *store,
					const struct catalog_charter *charter,
					const struct catalog_member *member, int64_t now_s);

#endif
