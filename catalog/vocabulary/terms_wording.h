/* catalog/vocabulary/terms_wording.h - a statement of terms (catalog/vocabulary/terms.h) in
 * English.  Pure functions. */
#ifndef CATALOG_VOCABULARY_TERMS_WORDING_H
#define CATALOG_VOCABULARY_TERMS_WORDING_H

#include "catalog/base/value.h"

/* The sentences as a string, without the publisher's own texts unless is_complete.  The caller owns
 * it; NULL when out of memory. */
struct catalog_value *catalog_terms_wording(const struct catalog_value *terms, bool is_complete);

/* catalog_terms_statement() with those sentences as "summary": the "terms" of the API. */
struct catalog_value *catalog_terms_wording_statement(const struct catalog_value *listing);

#endif
