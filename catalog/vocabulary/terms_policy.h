/* catalog/vocabulary/terms_policy.h - the ODRL form of terms, for catalog/vocabulary/terms.c.
 *
 * One policy has the purposes and countries, and another has the duties.  Every limit is a
 * prohibition or an obligation, because a narrow permission does not limit an open licence.
 * Failures are kept in *error, as in catalog/base/map.h.  Pure functions.
 */
#ifndef CATALOG_VOCABULARY_TERMS_POLICY_H
#define CATALOG_VOCABULARY_TERMS_POLICY_H

#include "catalog/base/value.h"

/* The nth purpose as a key of terms, and as it is named in policies and queries. */
const char *catalog_terms_policy_key(size_t n);
const char *catalog_terms_policy_purpose(size_t n);

/* Add the purposes and countries of a policy to terms.  Returns false, and adds nothing, unless
 * they express all of it. */
bool catalog_terms_policy_read(int *error, const struct catalog_value *policy,
			       struct catalog_value *terms);

/* The policy for the purposes and countries, or for the fee and contract.  The caller owns it;
 * NULL if the terms need none. */
struct catalog_value *catalog_terms_policy_rules(int *error, const struct catalog_value *terms);
struct catalog_value *catalog_terms_policy_duties(int *error, const struct catalog_value *terms);

/* Set the countries of terms to the codes and groups in a list, less those in another, unless
 * none is left. */
void catalog_terms_policy_countries(int *error, struct catalog_value *terms, const char *rule,
				    const struct catalog_value *codes,
				    const struct catalog_value *less);

#endif
