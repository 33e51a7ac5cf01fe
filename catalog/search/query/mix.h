/* catalog/search/query/mix.h - the order of a results page without a query.
 *
 * Listings in the reader's language come first.  Within both groups the members take turns, each
 * with its newest match.  If member A has the matches a3, a2, a1 and B has only b1, which is the
 * oldest of all, the order is a3, b1, a2, a1.
 *
 * A hit's key is minus its turn, and much lower in another language.  Turns are counted from the
 * newest match before the cursor's bound, so they depend neither on later listings nor on the
 * division into segments, and the ordinary cursor continues the order.
 */
#ifndef CATALOG_SEARCH_QUERY_MIX_H
#define CATALOG_SEARCH_QUERY_MIX_H

#include "catalog/search/query/search.h"

/* Set search->mix if the query has this order.  Release it with free().  Returns 0, -ENOMEM, -EIO.
 */
int catalog_index_mix_open(struct catalog_index_search *search);

/* Start a pass over the segments.  mix may be NULL. */
void catalog_index_mix_reset(struct catalog_index_mix *mix);

/* Store the matches of a window until the end of its segment.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_mix_window(struct catalog_index_search *search,
			     const struct catalog_index_same_title_window *groups,
			     const uint16_t *slots, size_t count);

/* Collect the stored matches, as catalog_index_collect_best() does.  Returns 0, -ENOMEM. */
int catalog_index_mix_segment(struct catalog_index_search *search,
			      const struct catalog_index_part *segment);

#endif
