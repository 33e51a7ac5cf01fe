/* catalog/ledger/council/rounds.c - a variant of Ben-Or's protocol.
 *
 * With a majority threshold t, any two sets of t seats overlap, so the firm ballots of one round
 * all agree.  Once t are firm, every seat that leaves the round sees one of them, and later rounds
 * therefore contain no other amendment.  Only then is it safe to sign.
 */
#include "catalog/ledger/council/rounds.h"

#include <assert.h>
#include <string.h>

#include "catalog/ledger/charter/change.h"

/* A summary of the ballots that a seat counts.  Except for latest, it covers the seat's round. */
struct tally {
	const struct catalog_rounds_ballot *latest;   /* has the latest round; own if it is equal */
	const struct catalog_rounds_ballot *agreed;   /* t ballots agree with it; or NULL */
	const struct catalog_rounds_ballot *firm;     /* any firm ballot, or NULL */
	const struct catalog_rounds_ballot *smallest; /* has the smallest hash */
	size_t count, firm_like_own;
};

static bool agree(const struct catalog_rounds_ballot *a, const struct catalog_rounds_ballot *b)
{
	return catalog_hash_equal(&a->amendment, &b->amendment);
}

static struct tally count(const struct catalog_rounds *rounds,
			  const struct catalog_rounds_ballot *own)
{
	const struct catalog_rounds_ballot *counted[CATALOG_CHARTER_COUNCIL_MAX] = {own};
	struct tally tally = {.latest = own, .smallest = own, .count = 1};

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
		if (memcmp(&ballot->amendment, &tally.smallest->amendment, sizeof own->amendment) <
		    0)
			tally.smallest = ballot;
	}
	return tally;
}

/* The seat's signature stays as it is. */
static enum catalog_rounds_result become(struct catalog_rounds_ballot *own, uint32_t round,
					 bool is_firm, const struct catalog_rounds_ballot *subject)
{
	assert(round > own->round);
	assert(!own->is_signed || agree(own, subject));
	*own = (struct catalog_rounds_ballot){round, is_firm, own->is_signed, subject->amendment,
					      subject->content};
	return CATALOG_ROUNDS_CHANGED;
}

enum catalog_rounds_result catalog_rounds_apply(const struct catalog_rounds *rounds,
						struct catalog_rounds_ballot *own)
{
	struct tally tally = count(rounds, own);

	/* Rule 1: catch up with the latest round. */
	if (tally.latest != own)
		return become(own, tally.latest->round, tally.latest->is_firm, tally.latest);
	/* Rule 2: open the first round. */
	if (own->round == 0)
		return rounds->approved != NULL ? become(own, 1, false, rounds->approved)
						: CATALOG_ROUNDS_UNCHANGED;
	/* Rule 3: sign if t firm ballots agree. */
	if (own->is_firm && tally.firm_like_own >= rounds->threshold) {
		if (own->is_signed)
			return CATALOG_ROUNDS_UNCHANGED;
		own->is_signed = true;
		return CATALOG_ROUNDS_CHANGED;
	}
	if (tally.count < rounds->threshold || own->round == CATALOG_ROUNDS_LAST)
		return CATALOG_ROUNDS_UNCHANGED;
	/* Rule 4: become firm if t ballots agree. */
	if (tally.agreed != NULL)
		return become(own, own->round + 1, true, tally.agreed);
	/* Rule 5: try again.  Another seat may have signed a firm ballot's amendment. */
	if (own->round > rounds->waited_round)
		return CATALOG_ROUNDS_WAIT;
	return become(own, own->round + 1, false, tally.firm != NULL ? tally.firm : tally.smallest);
}
