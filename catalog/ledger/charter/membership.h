/* catalog/ledger/charter/membership.h - former members, and the dates of joining and leaving.
 *
 * The charter has no change for leaving.  A member has left if it is expelled, or if it is both
 * suspended and wholly delisted for the reason "other":
 *
 *   amendment 4   suspend b                    b is a suspended member
 *   amendment 5   delist b, other              b has left
 *   amendment 6   readmit b, relist b          b has returned
 *
 * Invariants
 * - Only the state after a whole amendment counts, so the order of its changes does not matter.
 * - A member's events start with its admission, and then alternate between leaving and returning.
 * - Their times never decrease, even if a proposer's clock was wrong.
 *
 * Threads  any.
 */
#ifndef CATALOG_LEDGER_CHARTER_MEMBERSHIP_H
#define CATALOG_LEDGER_CHARTER_MEMBERSHIP_H

#include "catalog/ledger/charter/charter.h"

#define CATALOG_MEMBERSHIP_REASON "other" /* of the delisting that ends a membership */

/* member may be NULL, which is no former member. */
[[nodiscard]] bool catalog_membership_is_former(const struct catalog_charter *charter,
						const struct catalog_member *member);

struct catalog_membership_event {
	uint32_t member; /* its index */
	bool has_left;   /* otherwise, it was admitted or has returned */
	int64_t time_s;  /* of the amendment's proposal */
	/* The member's state after the amendment. */
	enum catalog_standing standing;
	const char *reason;         /* of its delisting; NULL: none */
	bool is_moved;              /* the amendment suspends, readmits or expels it */
	const char *earlier_reason; /* of its delisting before it last left; NULL: none */
};

/* In the order of the amendments.  The caller frees items, also after a failure. */
struct catalog_membership_events {
	struct catalog_membership_event *items;
	size_t count;
};

/* Find the events of all amendments.  This decodes the whole charter.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_membership_history(const struct catalog_charter *charter,
					     struct catalog_membership_events *ret_events);

/* Find the events that changes cause as the amendment with this number, or none if they are only
 * admissions.  A number beyond the charter's means the next amendment.   Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_membership_effects(const struct catalog_charter *charter, uint64_t number,
					     struct catalog_span changes,
					     struct catalog_membership_events *ret_events);

/* A member's first or last event; NULL if it has none. */
const struct catalog_membership_event *
catalog_membership_find(const struct catalog_membership_events *events, uint32_t member,
			bool is_last);

#endif
