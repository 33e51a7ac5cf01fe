/* catalog/ledger/charter/delisting.h - the set of listings and members that the council has
 * delisted.
 *
 * The delisting of a member and those of its single listings are independent: removing one leaves
 * the others in force.
 */
#ifndef CATALOG_LEDGER_CHARTER_DELISTING_H
#define CATALOG_LEDGER_CHARTER_DELISTING_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_DELISTING_COUNT_MAX 10000 /* in force at one time */

struct catalog_delisting {
	uint32_t member;    /* its index */
	const char *id;     /* "": all listings of the member */
	const char *reason; /* a result of catalog_delisting_reason() */
	uint64_t amendment; /* the number of the amendment that decided it */
};

/* Sorted by member, then by id.  All zeros is the empty set. */
struct catalog_delisting_set {
	size_t count;
	struct catalog_buffer rows, ids;
};

/* The static copy of "personal-data", "legal", "copyright" or "other"; NULL for any other word. */
const char *catalog_delisting_reason(const char *word);

/* The delisting at i < set->count.  Its id is borrowed from the set. */
struct catalog_delisting catalog_delisting_at(const struct catalog_delisting_set *set, size_t i);

/* Find the delisting of exactly this id, or with "" that of the whole member.  ret_delisting may be
 * NULL. */
[[nodiscard]] bool catalog_delisting_find(const struct catalog_delisting_set *set, uint32_t member,
					  const char *id, struct catalog_delisting *ret_delisting);

/* Add a delisting, or replace its reason.  Returns 0, -EEXIST if it is in the set with the same
 * reason, -E2BIG if the set is full, -ENOMEM. */
[[nodiscard]] int catalog_delisting_add(struct catalog_delisting_set *set,
					const struct catalog_delisting *delisting);

/* Returns whether the delisting was in the set. */
[[nodiscard]] bool catalog_delisting_remove(struct catalog_delisting_set *set, uint32_t member,
					    const char *id);

/* Copy a set into an empty one, which the caller closes even on failure.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_delisting_copy(const struct catalog_delisting_set *set,
					 struct catalog_delisting_set *ret_copy);
void catalog_delisting_close(struct catalog_delisting_set *set);

#endif
