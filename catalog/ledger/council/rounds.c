/* catalog/ledger/council/rounds.c - lets the seats agree on one amendment, without a leader.
 *
 * The council may approve two motions for the same amendment number.  If the seats signed both,
 * the charter would fork.  They therefore exchange ballots in numbered rounds, and sign only
 * once no other amendment can win.  A ballot is "firm" if a threshold t of the previous round's
 * ballots agreed with it.  For example, with three seats, t = 2 and the approved motions X and
 * Y:
 *
 *   A   round 1, X                 rule 2
 *   B   round 1, Y                 rule 2; it has not received A's ballot
 *   C   round 2, X, firm           rule 2 takes the better one, X; rule 4 counts A and C
 *   A   round 2, X, firm, signed   rule 1 copies C's ballot; rule 3 counts A and C
 *   B   round 2, X, firm, signed   the same; X now has two signatures and is adopted
 *
 * If a round has t ballots but no t of them agree, rule 5 starts another round after a random
 * wait.
 *
 * Invariants:
 * - A seat's round only increases.
 * - A seat signs at most one amendment for each number, and its later ballots all agree with it.
 *
 * The rules are a variant of Ben-Or's protocol.
 *
 * With a majority threshold t, any two sets of t seats overlap, so the firm ballots of one round
 * all agree.  Once t are firm, every seat that leaves the round sees one of them, and later rounds
 * therefore contain no other amendment.  Only then is it safe to sign.
 *
 * Round 1 has no firm ballots, so a seat may enter and leave it with any approved amendment, or not
 * at all.  It uses this freedom in two ways.  It never carries a lapsed motion out of round 1.  And
 * it enters with its own newest cut-offs: if t seats have a change, any t ballots include one that
 * keeps it, which rule 5 then prefers.  The ballots of round 1 may all be for a lapsed motion, so
 * it also prefers its own cut-offs when it joins round 2 without being firm.  Safety depends on
 * none of these choices, so seats with other clocks, or of version 0.5.0, cannot cause rivals.
 */
#include "catalog/ledger/council/rounds.h"

#include <assert.h>
#include <string.h>

#include "catalog/ledger/charter/change.h"

/* A summary of the ballots that a seat counts.  Except for latest, it covers the seat's round. */
struct tally {
	const struct catalog_rounds_ballot *latest; /* has the latest round; own if it is equal */
	const struct catalog_rounds_ballot *agreed; /* t ballots agree with it; or NULL */
	const struct catalog_rounds_ballot *firm;   /* any firm ballot, or NULL */
	const struct catalog_rounds_ballot *best;   /* the preferred one */
	size_t count, firm_like_own;
};

static bool agree(const struct catalog_rounds_ballot *a, const struct catalog_rounds_ballot *b)
{
	return catalog_hash_equal(&a->amendment, &b->amendment);
}

bool catalog_rounds_prefers(const struct catalog_rounds_ballot *a,
			    const struct catalog_rounds_ballot *b)
{
	if (a->is_lapsed != b->is_lapsed)
		return b->is_lapsed;
	if (a->reach != b->reach)
		return a->reach > b->reach;
	return memcmp(&a->amendment, &b->amendment, sizeof a->amendment) < 0;
}

static struct tally count(const struct catalog_rounds *rounds,
			  const struct catalog_rounds_ballot *own)
{
	const struct catalog_rounds_ballot *counted[CATALOG_CHARTER_COUNCIL_MAX] = {own};
	struct tally tally = {.latest = own, .best = own, .count = 1};

	assert(rounds->other_count < CATALOG_CHARTER_COUNCIL_MAX);
	for (size_t i = 0; i < rounds->other_count; i++) {
		const struct catalog_rounds_ballot *other = &rounds->others[i];

		assert(other->round > 0);
		if (own->is_signed && !agree(own, other))
			continue; /* a seat signs once */
		if (other->round > tally.latest->round)
			tally.latest = other;
		if (other->round == own->round)
			counted[tally.count++] = other;
	}
	for (size_t i = 0; i < tally.count; i++) {
		const struct catalog_rounds_ballot *ballot = counted[i];
		size_t agreeing = 0;

		for (size_t k = 0; k < tally.count; k++)
			if (agree(ballot, counted[k]))
				agreeing++;
		if (agreeing >= rounds->threshold)
			tally.agreed = ballot;
		if (ballot->is_firm)
			tally.firm = ballot;
		if (ballot->is_firm && agree(ballot, own))
			tally.firm_like_own++;
		if (catalog_rounds_prefers(ballot, tally.best))
			tally.best = ballot;
	}
	return tally;
}

/* The seat's signature stays as it is. */
static enum catalog_rounds_result become(struct catalog_rounds_ballot *own, uint32_t round,
					 bool is_firm, const struct catalog_rounds_ballot *subject)
{
	struct catalog_rounds_ballot next = *subject;

	assert(round > own->round);
	assert(!own->is_signed || agree(own, subject));
	next.round = round;
	next.is_firm = is_firm;
	next.is_signed = own->is_signed;
	*own = next;
	return CATALOG_ROUNDS_CHANGED;
}

enum catalog_rounds_result catalog_rounds_apply(const struct catalog_rounds *rounds,
						struct catalog_rounds_ballot *own)
{
	struct tally tally = count(rounds, own);
	const struct catalog_rounds_ballot *choice = tally.firm != NULL ? tally.firm : tally.best;
	bool is_free = own->round == 1 && !own->is_signed;

	/* Rule 1: catch up with the latest round. */
	if (tally.latest->round == 2 && !tally.latest->is_firm && own->round < 2 &&
	    !own->is_signed && rounds->first != NULL && rounds->first->reach > tally.latest->reach)
		return become(own, 2, false, rounds->first);
	if (tally.latest != own && tally.latest->round > 1)
		return become(own, tally.latest->round, tally.latest->is_firm, tally.latest);
	/* Rule 2: enter the first round. */
	if (own->round == 0)
		return rounds->first != NULL ? become(own, 1, false, rounds->first)
					     : CATALOG_ROUNDS_UNCHANGED;
	/* Rule 3: sign if t firm ballots agree. */
	if (own->is_firm && tally.firm_like_own >= rounds->threshold) {
		if (own->is_signed || own->is_fatal)
			return CATALOG_ROUNDS_UNCHANGED;
		own->is_signed = true;
		return CATALOG_ROUNDS_CHANGED;
	}
	if (tally.count < rounds->threshold || own->round == CATALOG_ROUNDS_LAST)
		return CATALOG_ROUNDS_UNCHANGED;
	/* Rule 4: become firm if t ballots agree. */
	if (tally.agreed != NULL && !(is_free && tally.agreed->is_lapsed))
		return become(own, own->round + 1, true, tally.agreed);
	/* Rule 5: try again.  After round 1, another seat may have signed a firm ballot. */
	if (is_free && (choice = rounds->first) == NULL)
		return CATALOG_ROUNDS_UNCHANGED;
	if (own->round > rounds->waited_round)
		return CATALOG_ROUNDS_WAIT;
	return become(own, own->round + 1, false, choice);
}
