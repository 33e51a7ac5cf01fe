/* catalog/ledger/council/votes.h - signs, finds and counts the votes for a motion.
 *
 * A current seat's vote is an approval, which cannot be used in an amendment; only an incoming key
 * signs the amendment itself.  Votes of both kinds are kept in the signatures of a struct
 * catalog_amendment.
 *
 * Threads  any.
 */
#ifndef CATALOG_LEDGER_COUNCIL_VOTES_H
#define CATALOG_LEDGER_COUNCIL_VOTES_H

#include "catalog/ledger/council/motion.h"
#include "catalog/model/entry.h"

/* Whether a council has this key. */
[[nodiscard]] bool catalog_votes_has_seat(const struct catalog_council *council,
					  const struct catalog_key *key);

/* Whether a motion has a vote by this key. */
[[nodiscard]] bool catalog_votes_has_key(const struct catalog_amendment *motion,
					 const struct catalog_key *key);

/* The council after the encoded changes of a motion. */
void catalog_votes_council(const struct catalog_charter *charter, struct catalog_span changes,
			   struct catalog_council *ret_council);

/* Whether a key's vote counts, because the current or the proposed council has the key. */
[[nodiscard]] bool catalog_votes_is_asked(const struct catalog_charter *charter,
					  const struct catalog_amendment *motion,
					  const struct catalog_key *key);

/* Sign a vote for the motion with this hash.  Returns the kind of its entry. */
enum catalog_entry_kind catalog_votes_sign(const struct catalog_charter *charter,
					   const struct catalog_hash *hash,
					   const struct catalog_secret *secret,
					   struct catalog_signature *ret_vote);

/* Like catalog_charter_judge(), for a motion whose signatures are votes.  Invalid and repeated
 * votes are removed.  The motion is approved if the tally is full. */
[[nodiscard]] int catalog_votes_judge(const struct catalog_charter *charter,
				      struct catalog_amendment *motion,
				      struct catalog_charter_tally *ret_tally,
				      char ret_why[CATALOG_CHANGE_WHY_BYTES]);

/* Decode a motion's body, which is borrowed, and add the valid votes from the logs of the current
 * and the proposed council.  Returns 0, -EBADMSG, -E2BIG, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_votes_gather(struct catalog_txn *txn,
				       const struct catalog_charter *charter,
				       struct catalog_span body,
				       struct catalog_amendment *ret_motion);

/* Whether a motion is open and approved; *ret_motion then has its votes.  Returns 1, 0, -ENOMEM,
 * -EIO. */
[[nodiscard]] int catalog_votes_approve(struct catalog_txn *txn,
					const struct catalog_charter *charter,
					const struct catalog_motion *motion, int64_t now_s,
					struct catalog_amendment *ret_motion);

#endif
