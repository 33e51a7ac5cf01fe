/* node/source/duties.h - keeps the policy that a fee or a contract implies in step with them.
 *
 * A fee is stored twice: as text in "extra", and as the duty to pay in "policy".  If a listing
 * takes these two properties from different versions, the duty must follow the fee.  `known` holds
 * the duties of both versions, either of which may be NULL.  Failures are kept in *error.
 */
#ifndef NODE_SOURCE_DUTIES_H
#define NODE_SOURCE_DUTIES_H

#include "catalog/base/value.h"

/* The policy that a listing's fee or contract implies, or NULL.  The caller owns it. */
struct catalog_value *node_duties_of(int *error, const struct catalog_value *listing);

/* Replace the fee and the duty to pay it.  An empty text removes both.  Returns 0, -ENOMEM. */
[[nodiscard]] int node_duties_set_fee(struct catalog_value *listing, const char *fee);

/* Whether a policy is one that some fee or contract implies. */
[[nodiscard]] bool node_duties_is(int *error, const struct catalog_value *policy);

/* A new list of the policies, without the known duties. */
struct catalog_value *node_duties_omit(int *error, const struct catalog_value *policies,
				       struct catalog_value *const known[2]);

/* Replace the known duties in a listing with those of its own fee and contract. */
void node_duties_follow(int *error, struct catalog_value *listing,
			struct catalog_value *const known[2]);

#endif
