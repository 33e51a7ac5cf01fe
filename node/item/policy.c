#include "node/item/policy.h"

#include "catalog/base/value_get.h"

struct node_policy node_policy_decode(const struct catalog_value *request,
				      const struct catalog_value *settings, bool has_public_portal)
{
	const struct catalog_value *chooser =
		catalog_value_get(request, "absent_terms") != NULL ? request : settings;

	return (struct node_policy){
		.is_review = catalog_value_get_bool(request, "review"),
		.is_verified = catalog_value_get_bool(request, "verified"),
		.erases_older = catalog_value_get_bool(request, "erase_older"),
		.permits_duplicates = catalog_value_get_bool(request, "yes"),
		.only_restricts = catalog_value_get_bool(request, "only_restrict"),
		.absence_removes = catalog_value_has(chooser, "absent_terms", "remove"),
		.is_from_portal = catalog_value_get(request, "from_portal") != NULL
					  ? catalog_value_get_bool(request, "from_portal")
					  : has_public_portal};
}
