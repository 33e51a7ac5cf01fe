/* catalog/ledger/council/ballot.h - encodes, decodes and verifies the body of a ballot entry:
 *
 *   [round, firm, motion, [[key, signature], ...], amendment or nil, signature or nil]
 *
 * The three middle elements are its content, which seats copy from each other.  A ballot's validity
 * depends only on the charter, not on a clock or on other entries.
 */
#ifndef CATALOG_LEDGER_COUNCIL_BALLOT_H
#define CATALOG_LEDGER_COUNCIL_BALLOT_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/council/rounds.h"

#define CATALOG_BALLOT_ID "ballot"
#define CATALOG_BALLOT_BODIES_BYTES_MAX                                                            \
	((size_t)240 * 1024) /* of motion and amendment together                                   \
			      */

/* All spans are borrowed from the decoded bytes. */
struct catalog_ballot {
	struct catalog_rounds_ballot state;
	struct catalog_amendment motion;    /* its signatures are the votes */
	struct catalog_span amendment;      /* the body that the seats sign */
	bool has_later_cut_offs;            /* otherwise, amendment is the motion's body */
	struct catalog_signature signature; /* if state.is_signed; the key is not encoded */
};

/* Append the content for a motion with its votes.  amendment is empty, or the motion's body with
 * later cut-offs.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_ballot_write_content(const struct catalog_amendment *motion,
					       struct catalog_span amendment,
					       struct catalog_buffer *buffer);

/* Append a ballot, signed with secret if state->is_signed.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_ballot_encode(const struct catalog_rounds_ballot *state,
					const struct catalog_secret *secret,
					struct catalog_buffer *buffer);

/* Decode untrusted bytes without verifying them.  Returns 0, -EBADMSG, -E2BIG. */
[[nodiscard]] int catalog_ballot_decode(struct catalog_span bytes,
					struct catalog_ballot *ret_ballot);

/* Verify the content: the amendment may follow the charter, this version understands it, and the
 * votes approve the motion.  Returns 0, -EPROTO, -EKEYREJECTED, -ENOMEM. */
[[nodiscard]] int catalog_ballot_verify(const struct catalog_charter *charter,
					const struct catalog_ballot *ballot);

#endif
