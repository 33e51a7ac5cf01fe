#include "node/source/duties.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/terms_policy.h"

struct catalog_value *node_duties_of(int *error, const struct catalog_value *listing)
{
	struct catalog_value *terms = catalog_map_check(error, catalog_terms_read(listing));
	struct catalog_value *duties = catalog_terms_policy_duties(error, terms);

	catalog_value_free(terms);
	return duties;
}

int node_duties_set_fee(struct catalog_value *listing, const char *fee)
{
	struct catalog_value *terms = catalog_terms_read(listing);
	int r;

	catalog_map_text(&terms, "access", ""); /* it stays as it is */
	catalog_map_text(&terms, "fee", fee);
	r = terms != NULL ? catalog_terms_write(listing, terms) : -ENOMEM;
	catalog_value_free(terms);
	return r;
}

bool node_duties_is(int *error, const struct catalog_value *policy)
{
	enum { FEE = 1, CONTRACT = 2 };
	bool is = false;

	for (unsigned marks = FEE; marks <= (FEE | CONTRACT); marks++) {
		struct catalog_value *terms = catalog_map_new(), *duties;

		catalog_map_optional(&terms, "fee", (marks & FEE) != 0 ? "any" : NULL);
		catalog_map_bool(&terms, "contract", (marks & CONTRACT) != 0);
		duties = catalog_terms_policy_duties(error, catalog_map_check(error, terms));
		is |= catalog_values_match(policy, duties);
		catalog_value_free(duties);
		catalog_value_free(terms);
	}
	return is;
}

struct catalog_value *node_duties_omit(int *error, const struct catalog_value *policies,
				       struct catalog_value *const known[2])
{
	struct catalog_value *rest = catalog_map_check(error, catalog_value_new_list());

	for (size_t i = 0; i < catalog_value_count(policies); i++) {
		const struct catalog_value *policy = catalog_value_at(policies, i, NULL);

		if (!catalog_values_match(policy, known[0]) &&
		    !catalog_values_match(policy, known[1]))
			catalog_map_push(error, rest, catalog_value_clone(policy));
	}
	return rest;
}

void node_duties_follow(int *error, struct catalog_value *listing,
			struct catalog_value *const known[2])
{
	struct catalog_value *duties = node_duties_of(error, listing);
	struct catalog_value *policies =
		node_duties_omit(error, catalog_value_get(listing, "policy"), known);

	if (duties != NULL)
		catalog_map_push(error, policies, duties);
	catalog_value_free(catalog_value_take(listing, "policy"));
	if (catalog_value_count(policies) > 0)
		catalog_map_put(error, listing, "policy", policies);
	else
		catalog_value_free(policies);
}
