/* catalog/ledger/council/votes.c - keeps approving a motion separate from signing its amendment.
 *
 * Anybody who collects a threshold of signatures on an amendment can adopt it.  If votes were
 * such signatures, two popular motions for amendment 7 could both be adopted, on different
 * nodes.  A seat's vote therefore signs APPROVAL_DOMAIN and the motion's hash.
 * It proves the member's consent, but is useless in an amendment.  The seats sign the amendment
 * later, after the ballots have chosen one motion (rounds.c).
 *
 * A motion that changes the council needs the thresholds of both councils.  For example, if A, B
 * and C (threshold 2) are replaced by A, B and D (threshold 3), then A and B give approvals,
 * which count in both councils.  D has no seat yet, so it signs the amendment itself.
 *
 * Invariants:
 * - A key counts once in each council, however many votes it has signed.
 * - An invalid vote is ignored, and does not invalidate the other votes.
 */
#include "catalog/ledger/council/votes.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/log/log.h"

#define APPROVAL_DOMAIN "fedcat-approval-v1"

/* The bytes that an approval signs. */
struct approval {
	char domain[sizeof APPROVAL_DOMAIN];
	struct catalog_hash motion;
};

static_assert(sizeof(struct approval) == sizeof APPROVAL_DOMAIN + 32, "it has no padding");

bool catalog_votes_has_seat(const struct catalog_council *council, const struct catalog_key *key)
{
	for (size_t i = 0; i < council->count; i++)
		if (memcmp(&council->keys[i], key, sizeof *key) == 0)
			return true;
	return false;
}

bool catalog_votes_has_key(const struct catalog_amendment *motion, const struct catalog_key *key)
{
	for (size_t i = 0; i < motion->signature_count; i++)
		if (memcmp(&motion->signatures[i].key, key, sizeof *key) == 0)
			return true;
	return false;
}

enum catalog_entry_kind catalog_votes_sign(const struct catalog_charter *charter,
					   const struct catalog_hash *hash,
					   const struct catalog_secret *secret,
					   struct catalog_signature *ret_vote)
{
	const struct approval approval = {APPROVAL_DOMAIN, *hash};

	(void)crypto_sign_ed25519_sk_to_pk(ret_vote->key.bytes, secret->bytes); /* always 0 */
	if (!catalog_votes_has_seat(catalog_charter_council(charter), &ret_vote->key)) {
		catalog_amendment_sign(hash, secret, ret_vote);
		return CATALOG_ENTRY_VOTE;
	}
	(void)crypto_sign_detached(ret_vote->bytes, NULL, (const uint8_t *)&approval,
				   sizeof approval, secret->bytes); /* always 0 */
	return CATALOG_ENTRY_APPROVAL;
}

/* A seat with an older version signs the amendment itself, which also counts as its approval. */
static bool is_valid(const struct catalog_charter *charter, const struct catalog_hash *hash,
		     const struct catalog_signature *vote)
{
	const struct approval approval = {APPROVAL_DOMAIN, *hash};

	if (catalog_votes_has_seat(catalog_charter_council(charter), &vote->key) &&
	    crypto_sign_verify_detached(vote->bytes, (const uint8_t *)&approval, sizeof approval,
					vote->key.bytes) == 0)
		return true;
	return catalog_amendment_verify(hash, vote) == 0;
}

void catalog_votes_council(const struct catalog_charter *charter, struct catalog_span changes,
			   struct catalog_council *ret_council)
{
	struct catalog_change change;

	*ret_council = *catalog_charter_council(charter);
	while (catalog_amendment_next(&changes, &change, NULL) == 0)
		if (change.verb == CATALOG_CHANGE_COUNCIL)
			*ret_council = change.as.council;
}

bool catalog_votes_is_asked(const struct catalog_charter *charter,
			    const struct catalog_amendment *motion, const struct catalog_key *key)
{
	struct catalog_council proposed;

	if (catalog_votes_has_seat(catalog_charter_council(charter), key))
		return true;
	catalog_votes_council(charter, motion->changes, &proposed);
	return catalog_votes_has_seat(&proposed, key);
}

int catalog_votes_judge(const struct catalog_charter *charter, struct catalog_amendment *motion,
			struct catalog_charter_tally *ret_tally,
			char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	size_t count = motion->signature_count;
	struct catalog_council proposed;
	int r;

	motion->signature_count = 0;
	r = catalog_charter_judge(charter, motion, ret_tally, ret_why);
	catalog_votes_council(charter, motion->changes, &proposed);
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_signature vote = motion->signatures[i];
		bool is_current =
			catalog_votes_has_seat(catalog_charter_council(charter), &vote.key);
		bool is_proposed = catalog_votes_has_seat(&proposed, &vote.key);

		if ((!is_current && !is_proposed) || catalog_votes_has_key(motion, &vote.key) ||
		    !is_valid(charter, &motion->hash, &vote))
			continue;
		motion->signatures[motion->signature_count++] = vote;
		if (is_current)
			ret_tally->signed_count++;
		if (is_proposed && ret_tally->is_council_changed)
			ret_tally->new_signed_count++;
	}
	return r;
}

/* Add a key's vote from a member's log, if there is a valid one. */
static int add_vote(struct catalog_txn *txn, const struct catalog_charter *charter, uint32_t log,
		    const struct catalog_key *key, const char *suffix,
		    struct catalog_amendment *motion)
{
	struct catalog_buffer bytes = {0};
	struct catalog_signature vote;
	struct catalog_entry entry;
	struct catalog_hash hash;
	int r;

	if (catalog_votes_has_key(motion, key))
		return 0;
	r = catalog_motion_read_vote(txn, log, &motion->hash, suffix, &bytes, &entry);
	if (r == 0 && catalog_motion_decode_vote(entry.body, &hash, &vote) == 0 &&
	    catalog_hash_equal(&hash, &motion->hash) && memcmp(&vote.key, key, sizeof *key) == 0 &&
	    is_valid(charter, &hash, &vote)) {
		/* There is room for every key of two councils. */
		assert(motion->signature_count < (size_t)CATALOG_AMENDMENT_SIGNATURES_MAX);
		motion->signatures[motion->signature_count++] = vote;
	}
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 0 : r;
}

static int add_votes(struct catalog_txn *txn, const struct catalog_charter *charter,
		     const struct catalog_council *council, struct catalog_amendment *motion)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < council->count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(charter, &council->keys[i]);

		if (member != NULL)
			r = add_vote(txn, charter, member->index, &council->keys[i], "", motion);
	}
	return r;
}

int catalog_votes_gather(struct catalog_txn *txn, const struct catalog_charter *charter,
			 struct catalog_span body, struct catalog_amendment *ret_motion)
{
	struct catalog_council proposed;
	struct catalog_change change;
	struct catalog_span changes;
	int r = catalog_amendment_decode_body(body, ret_motion);

	if (r != 0)
		return r;
	changes = ret_motion->changes;
	catalog_votes_council(charter, changes, &proposed);
	r = add_votes(txn, charter, catalog_charter_council(charter), ret_motion);
	while (r == 0 && catalog_amendment_next(&changes, &change, NULL) == 0)
		if (change.verb == CATALOG_CHANGE_ROTATE &&
		    catalog_votes_has_seat(&proposed, &change.as.move.key))
			r = add_vote(txn, charter, change.as.move.member, &change.as.move.key,
				     CATALOG_MOTION_NEW, ret_motion);
	return r != 0 ? r : add_votes(txn, charter, &proposed, ret_motion);
}

int catalog_votes_approve(struct catalog_txn *txn, const struct catalog_charter *charter,
			  const struct catalog_motion *motion, int64_t now_s,
			  struct catalog_amendment *ret_motion)
{
	struct catalog_charter_tally tally;
	int r;

	if (catalog_motion_state(charter, motion, now_s) != CATALOG_MOTION_OPEN)
		return 0;
	r = catalog_votes_gather(txn, charter, motion->body, ret_motion);
	if (r == 0 && ret_motion->signature_count < catalog_charter_council(charter)->threshold)
		return 0; /* judging it would copy the charter */
	if (r == 0)
		r = catalog_votes_judge(charter, ret_motion, &tally, NULL);
	if (r != 0)
		return r == -ENOMEM || r == -EIO ? r : 0;
	return catalog_charter_tally_is_full(&tally) ? 1 : 0;
}
