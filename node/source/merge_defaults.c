/* Fills the empty properties of a record with its source's defaults; see merge.h. */
#include "node/source/merge.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/derived.h"
#include "node/source/duties.h"
#include "node/source/gate.h"

#define MARKS                                                                                      \
	CATALOG_TERMS_FEE " " CATALOG_TERMS_CONTRACT " " CATALOG_TERMS_PERSONAL                    \
			  " " CATALOG_TERMS_CLOSED

static bool has_terms(const struct catalog_value *part)
{
	return catalog_value_get(part, "license") != NULL ||
	       catalog_value_get(part, "rights") != NULL ||
	       catalog_value_get(part, "policy") != NULL;
}

static unsigned strictness(const struct catalog_value *part)
{
	return catalog_access_strictness(
		catalog_value_text(catalog_value_get(part, "accessRights")));
}

static bool is_limited(const struct catalog_value *part)
{
	return catalog_access_is_limited(
		catalog_value_text(catalog_value_get(part, "accessRights")));
}

/* Whether the default licence lets anyone pass data on, and is therefore meant for the open rows.
 */
static bool licenses_open_rows(const struct catalog_value *defaults)
{
	const char *text = catalog_value_get_text(defaults, "license");
	unsigned closed =
		CATALOG_LICENCES_NO_SHARING | CATALOG_LICENCES_ASK | CATALOG_LICENCES_NOTHING;
	struct catalog_licence licence;

	return !is_limited(defaults) &&
	       catalog_licence_text_read(text, strlen(text), &licence) == 0 &&
	       (licence.terms & closed) == 0;
}

/* Copy the members of from that map lacks, except those in a list of words. */
static void fill(int *error, struct catalog_value *map, const struct catalog_value *from,
		 const char *skipped)
{
	for (size_t i = 0; i < catalog_value_count(from); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(from, i, &key);

		if (catalog_value_get(map, key) == NULL && !catalog_one_of_words(key, skipped))
			catalog_map_put(error, map, key, catalog_value_clone(value));
	}
}

static bool is_set(const struct catalog_value *defaults)
{
	return catalog_value_get(defaults, "policy") != NULL ||
	       catalog_terms_is_marked(catalog_value_get(defaults, "extra"));
}

static int fill_record(struct catalog_value *record, const struct catalog_value *defaults)
{
	const struct catalog_value *files = catalog_value_get(record, "distribution");
	bool states_terms = has_terms(record), skips_set;
	struct catalog_value *extra;
	int r = 0;

	if (catalog_value_type(record) != CATALOG_VALUE_MAP ||
	    catalog_value_type(defaults) != CATALOG_VALUE_MAP)
		return 0;
	for (size_t i = 0; i < catalog_value_count(files); i++)
		states_terms |= has_terms(catalog_value_at(files, i, NULL));
	/* Terms with a policy or marks are valid only as a whole. */
	skips_set = is_set(defaults) &&
		    (states_terms || (catalog_value_get(record, "accessRights") != NULL &&
				      strictness(record) != strictness(defaults)));
	fill(&r, record, defaults,
	     skips_set      ? "extra accessRights " NODE_GATE_TERMS
	     : states_terms ? "extra " NODE_GATE_TERMS
	     : is_limited(record) && licenses_open_rows(defaults) ? "extra license"
								  : "extra");
	if (catalog_value_type(catalog_value_get(defaults, "extra")) != CATALOG_VALUE_MAP)
		return r;
	extra = catalog_value_take(record, "extra");
	if (extra == NULL)
		extra = catalog_map_check(&r, catalog_value_new_map());
	if (catalog_value_type(extra) == CATALOG_VALUE_MAP)
		fill(&r, extra, catalog_value_get(defaults, "extra"), skips_set ? MARKS : "");
	if (catalog_value_count(extra) > 0)
		catalog_map_put(&r, record, "extra", extra);
	else
		catalog_value_free(extra);
	return r;
}

/* Whether defaults have a contract, bans or conditions, and are not those of open data. */
static bool suit_fees(const struct catalog_value *defaults)
{
	/* A licence that is no part of closed terms is meant for the open rows. */
	if (catalog_value_get(defaults, "license") != NULL)
		return is_limited(defaults) && is_set(defaults);
	return (is_set(defaults) || has_terms(defaults)) &&
	       (is_limited(defaults) || catalog_value_get(defaults, "accessRights") == NULL);
}

int node_merge_defaults(struct catalog_value *record, const struct catalog_value *defaults)
{
	const char *own =
		catalog_value_get_text(catalog_value_get(record, "extra"), CATALOG_TERMS_FEE);
	char *fee;
	int r;

	if (own[0] == '\0' || !suit_fees(defaults))
		return fill_record(record, defaults);
	fee = strdup(own);
	r = fee != NULL ? node_duties_set_fee(record, "") : -ENOMEM;
	if (r == 0)
		r = fill_record(record, defaults);
	if (r == 0)
		r = node_duties_set_fee(record, fee);
	free(fee);
	return r;
}

int node_merge_defaults_prepare(const struct catalog_value **listing,
				const struct node_base_source *source,
				struct catalog_value **ret_copy)
{
	const struct catalog_value *defaults = source != NULL ? source->defaults : NULL;
	int r;

	if (*listing == NULL || (defaults == NULL && !node_derived_any(*listing)))
		return 0;
	*listing = *ret_copy = catalog_value_clone(*listing);
	r = *ret_copy == NULL ? -ENOMEM : node_derived_strip(*ret_copy);
	return r != 0 || defaults == NULL ? r : node_merge_defaults(*ret_copy, defaults);
}
