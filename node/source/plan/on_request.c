#include "node/source/plan/on_request.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/layout/layout.h"

/* Whether a deciding column publishes some rows without giving their access. */
static bool has_gap(const struct catalog_value *column)
{
	const struct catalog_value *values = catalog_value_get(column, "values");

	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const struct catalog_value *terms =
			catalog_value_get(catalog_value_at(values, i, NULL), "terms");

		if (terms != NULL && catalog_value_get(terms, "access") == NULL)
			return true;
	}
	return catalog_value_count(values) == 0 ||
	       catalog_values_find(values, "meaning", "none") != NULL ||
	       catalog_values_find(values, "meaning", "") != NULL;
}

bool node_on_request_is_offered(const struct catalog_value *plan)
{
	const struct catalog_value *deciding = catalog_value_get(plan, "deciding");

	for (size_t i = 0; i < catalog_value_count(deciding); i++)
		if (!has_gap(catalog_value_at(deciding, i, NULL)))
			return false;
	return !node_layout_gives(catalog_value_get(plan, "layout"), "accessRights");
}

bool node_on_request_yields(const struct catalog_value *plan,
			    const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");

	for (size_t i = 0; i < catalog_value_count(columns); i++)
		if (catalog_value_get_bool(catalog_value_at(columns, i, NULL), "gives_access"))
			return true;
	return catalog_value_count(catalog_value_get(plan, "deciding")) > 0;
}

bool node_on_request_is_proposed(const struct catalog_value *plan,
				 const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	bool has_fee = false;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const struct catalog_value *column = catalog_value_at(columns, i, NULL);
		const char *key = catalog_value_get_text(column, "key");
		const char *target = node_layout_target(catalog_value_get(plan, "layout"), key);

		if (target == NULL ||
		    catalog_value_count(catalog_value_get(column, "samples")) == 0)
			continue;
		if (strstr(target, "license") != NULL)
			return false;
		has_fee |= strcmp(target, "fee") == 0;
	}
	return has_fee && node_on_request_is_offered(plan);
}

static bool is_limited(const struct catalog_value *part)
{
	return catalog_access_is_limited(
		catalog_value_text(catalog_value_get(part, "accessRights")));
}

bool node_on_request_is_default(const struct catalog_value *settings)
{
	return is_limited(catalog_value_get(settings, "defaults"));
}

int node_on_request_mark_layout(struct catalog_value *settings)
{
	struct catalog_value *layout =
		settings != NULL ? catalog_value_take(settings, "layout") : NULL;
	int r = 0;

	if (layout == NULL)
		return 0;
	if (node_on_request_is_default(settings) && node_layout_is_closed(layout))
		catalog_map_put(&r, layout, "on_request", catalog_value_new_bool(true));
	else if (catalog_value_type(layout) == CATALOG_VALUE_MAP)
		catalog_value_free(catalog_value_take(layout, "on_request"));
	catalog_map_put(&r, settings, "layout", layout);
	return r;
}

bool node_on_request_has_licence(const struct catalog_value *listing)
{
	const char *text = catalog_value_get_text(listing, "license");
	const char *conditions = catalog_terms_conditions(listing);
	struct catalog_licence licence;
	bool is_closed =
		is_limited(listing) ||
		catalog_value_get(catalog_value_get(listing, "extra"), CATALOG_TERMS_FEE) != NULL;

	if (text[0] == '\0' || (!is_closed && catalog_value_get(listing, "rights") == NULL) ||
	    catalog_licence_read(text, strlen(text), &licence) != 0)
		return false;
	if (!catalog_licence_is_open(licence.terms))
		return is_closed && strncmp(licence.name, "CC", 2) == 0;
	return is_closed || catalog_restriction_is_said(conditions) ||
	       catalog_restriction_is_of_commerce(conditions);
}
