/* node/source/derived.h - values that are computed from other parts of a listing: scan results
 * (catalog/model/scanned.h) and machine translations (catalog/model/translations.h). They are not
 * edits, and last until their input changes. Pure functions.
 */
#ifndef NODE_SOURCE_DERIVED_H
#define NODE_SOURCE_DERIVED_H

#include <stddef.h>

#include "catalog/base/value.h"

/* A file may be scanned if both its listing and its distribution are public. */
bool node_derived_is_public_listing(const struct catalog_value *listing);
bool node_derived_is_public_file(const struct catalog_value *distribution);

/* Whether a distribution has the URL of an attached file (catalog/vocabulary/attached.h). */
bool node_derived_is_attached(const struct catalog_value *distribution);

bool node_derived_any(const struct catalog_value *listing);

/* Remove all derived values. Returns 0, -ENOMEM. */
int node_derived_strip(struct catalog_value *listing);

/* Replace the derived values of listing with those of previous, which may be NULL. A file keeps its
 * scan results if it is public, its URL, size and dates (the dataset's, if it has none) are the
 * same, and no new checksum contradicts them. A translation is kept if its original is the same.
 * Translations, then columns and then whole results are left out to keep the listing within
 * bytes_max. An attached file keeps its own results, or else those of previous, as long as they
 * have its checksum. Returns 0, -ENOMEM. */
int node_derived_carry(struct catalog_value *listing, const struct catalog_value *previous,
		       size_t bytes_max);

/* As node_derived_carry(), in a copy that the caller owns.  *ret_copy is NULL if nothing changes,
 * or if the listing is invalid.  bytes_max is the charter's limit, or 0.  The second function takes
 * the values from an encoded version, which may be empty.  Return 0, -ENOMEM. */
int node_derived_replace(const struct catalog_value *listing, const struct catalog_value *previous,
			 size_t bytes_max, struct catalog_value **ret_copy);
int node_derived_keep(const struct catalog_value *listing, struct catalog_span current,
		      size_t bytes_max, struct catalog_value **ret_copy);

/* No scan repeats the profile of an attached file, so copy each one of from that the checksum in
 * given does not contradict. given may be listing itself. Returns 0, -ENOMEM. */
int node_derived_carry_profiles(struct catalog_value *listing, const struct catalog_value *given,
				const struct catalog_value *from);

/* As node_derived_carry(), for translations alone. */
int node_derived_carry_translations(struct catalog_value *listing,
				    const struct catalog_value *previous, size_t bytes_max);

#endif
