/* catalog/search/mention/years.h - reads years, ranges of years and decades in running text. */
#ifndef CATALOG_SEARCH_MENTION_YEARS_H
#define CATALOG_SEARCH_MENTION_YEARS_H

#include <stddef.h>

#include "catalog/search/mention/folded.h"
#include "catalog/search/mention/mention.h"

struct catalog_years {
	size_t start, end; /* in the folded text */
	int from, to;
};

/* Read the period whose first number, or word such as "sixties", starts at a position.  The period
 * may start earlier, with a word such as "since".  Returns whether there is one. */
bool catalog_years_read(const struct catalog_folded *text, size_t at,
			const struct catalog_mention_options *options,
			struct catalog_years *ret_years);

#endif
