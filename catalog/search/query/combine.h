/* catalog/search/query/combine.h - chooses the first hits of a semantic search:
 *
 *	rank = word score / best word score + 0.2 * z
 *
 * z is the listing's cosine with the query, in standard deviations above that of evenly spaced
 * listings, so the weight does not depend on the model.  The candidates are the first hits of the
 * word search, and the listings with the nearest sign bits, whose word score is 0.
 */
#ifndef CATALOG_SEARCH_QUERY_COMBINE_H
#define CATALOG_SEARCH_QUERY_COMBINE_H

#include "catalog/search/query/admission.h"

#define CATALOG_INDEX_COMBINE_HITS 50 /* of the word search */

/* Choose for a finished word search whose query has vectors.  None is chosen if the search must use
 * words alone.  Returns 0, -EIO. */
int catalog_index_combine_choose(const struct catalog_index_admission *admission,
				 struct catalog_index_chosen *ret_chosen);

#endif
