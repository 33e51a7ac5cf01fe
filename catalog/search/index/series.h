/* catalog/search/index/series.h - identifies a series: the listings of one member that have equal
 * terms, and titles that differ only by year. */
#ifndef CATALOG_SEARCH_INDEX_SERIES_H
#define CATALOG_SEARCH_INDEX_SERIES_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/search/index/facet.h"
#include "catalog/search/text/text.h"

/* Set numbers->series and numbers->years if the listing's first title names a year or a closed
 * range of years.  Of several, the latest counts.  Returns 0, -ENOMEM. */
int catalog_index_series_read(struct catalog_index_text *text, const struct catalog_member *member,
			      const struct catalog_value *listing,
			      struct catalog_index_numbers *numbers);

#endif
