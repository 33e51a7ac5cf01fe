/* catalog/ledger/publish/equivalent.h - compares two listings, ignoring insignificant order.
 *
 * The lists of a listing (keywords, themes, distributions) and RDF statements are sets, and many
 * sources export them in a different order each time. Order matters only in coordinates, nested
 * lists and JSON-LD's "@list".
 */
#ifndef CATALOG_LEDGER_PUBLISH_EQUIVALENT_H
#define CATALOG_LEDGER_PUBLISH_EQUIVALENT_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

enum catalog_equivalence {
	CATALOG_EQUIVALENT_NOT,
	/* They differ only in the notations in "original".  That is no change, except for a run
	 * that erases older versions. */
	CATALOG_EQUIVALENT_RENOTATED,
	CATALOG_EQUIVALENT_FULLY,
};

/* Compare two listings as catalog_value_encode() writes them; bytes that are no such value are the
 * same as their copy only.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_equivalent_compare(struct catalog_span a, struct catalog_span b,
					     enum catalog_equivalence *ret_equivalence);

/* The same for a caller to which notations do not matter. */
[[nodiscard]] int catalog_equivalent_listing(struct catalog_span a, struct catalog_span b,
					     bool *ret_same);

/* Whether `was`, the member of "original" with this path, is another notation of the date or number
 * that listing has there. */
[[nodiscard]] bool catalog_equivalent_is_notation(const struct catalog_value *listing,
						  const char *path,
						  const struct catalog_value *was);

/* Append the bytes by which a member of the map at path is compared; none if it is insignificant.
 * Sources store hashes of them (node/source/base.h), so a change here makes listings look edited.
 * Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_equivalent_member(const char *path, const char *key,
					    const struct catalog_value *value,
					    struct catalog_buffer *out);

/* Releases up to 0.10.0 repeated a policy's first prohibited purpose in a further rule, the guard.
 * Return a copy of a listing's policies without it, for comparisons; NULL if they have none. */
struct catalog_value *catalog_equivalent_without_guard(int *error,
						       const struct catalog_value *policies);

#endif
