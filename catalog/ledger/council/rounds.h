/* catalog/ledger/council/rounds.h - the five ballot rules, by which the council's nodes agree on
 * one amendment before they sign it.
 *
 * docs/formats.md specifies the rules, and tests/model/agreement.pml models them.  Change and run
 * the model before changing a rule.
 */
#ifndef CATALOG_LEDGER_COUNCIL_ROUNDS_H
#define CATALOG_LEDGER_COUNCIL_ROUNDS_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/base/hash.h"

#define CATALOG_ROUNDS_LAST UINT32_MAX

struct catalog_rounds_ballot {
	uint32_t round; /* 0: there is no ballot */
	bool is_firm, is_signed;
	struct catalog_hash amendment;
	struct catalog_span content; /* the motion, votes and amendment; the rules only copy it */
	/* The seat's own judgement, which is not part of the entry: */
	uint64_t reach; /* as catalog_latest_reach() */
	bool is_lapsed; /* the motion is not open: it has expired, was replaced, or is unknown */
	bool is_fatal;  /* the amendment would give the seat's member a key that it has lost */
};

/* The input of one seat. */
struct catalog_rounds {
	const struct catalog_rounds_ballot *others; /* valid ballots, at most one for each seat */
	size_t other_count;
	unsigned threshold;
	const struct catalog_rounds_ballot *first; /* the seat's choice in round 1, or NULL */
	uint32_t waited_round;                     /* rule 5 may be applied up to this round */
};

enum catalog_rounds_result {
	CATALOG_ROUNDS_UNCHANGED,
	CATALOG_ROUNDS_CHANGED,
	CATALOG_ROUNDS_WAIT, /* unchanged, because rule 5 matches but the seat has not waited */
};

/* Whether a is a better choice than b: an open motion, then a larger reach, then a smaller hash. */
[[nodiscard]] bool catalog_rounds_prefers(const struct catalog_rounds_ballot *a,
					  const struct catalog_rounds_ballot *b);

/* Apply the first matching rule to the seat's own ballot. */
enum catalog_rounds_result catalog_rounds_apply(const struct catalog_rounds *rounds,
						struct catalog_rounds_ballot *own);

#endif
