/* catalog/search/index/derive.h - the countries and years that a listing's titles name, which stand
 * in for those that it does not state.  The listing itself is never changed. */
#ifndef CATALOG_SEARCH_INDEX_DERIVE_H
#define CATALOG_SEARCH_INDEX_DERIVE_H

#include "catalog/base/value.h"
#include "catalog/search/index/facet.h"
#include "catalog/search/mention/mention.h"

/* Read the titles of a listing of a member in member_country ("" if it has none).  The result has
 * no countries if the listing states one. */
void catalog_index_derive_coverage(const struct catalog_value *listing, const char *member_country,
				   struct catalog_mention_coverage *ret_coverage);

/* Set the period in numbers to the years of coverage, unless it has a period. */
void catalog_index_derive_period(const struct catalog_mention_coverage *coverage,
				 struct catalog_index_numbers *numbers);

#endif
