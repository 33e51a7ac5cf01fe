/* tests/fuzz/odd_listing.h - makes a valid listing with unusual values from any bytes.
 *
 * The first byte selects a listing of peer_entry_seeds.h.  The others describe changes: a path in
 * the listing, and a value that is built from the keys and texts that the product reads.  A change
 * that makes the listing invalid is undone.  An input that is itself a valid listing in JSON is
 * used as it is, so the corpus can be read by people.
 */
#ifndef TESTS_FUZZ_ODD_LISTING_H
#define TESTS_FUZZ_ODD_LISTING_H

#include "catalog/base/value.h"

/* The caller owns the result. */
struct catalog_value *odd_listing_new(struct catalog_span input);

#endif
