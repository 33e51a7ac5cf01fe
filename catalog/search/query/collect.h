/* catalog/search/query/collect.h - selects the matches of a window that enter the result.
 *
 * Windows are visited newest first, so a later match with an equal score can be dropped.
 */
#ifndef CATALOG_SEARCH_QUERY_COLLECT_H
#define CATALOG_SEARCH_QUERY_COLLECT_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/search.h"

/* Whether full matches precede partial ones, whatever the order and their scores. */
static inline bool catalog_index_collect_has_divider(const struct catalog_index_search *search)
{
	const struct catalog_query *query = search->query;
	bool is_export = query->for_reader && !query->continues && !search->flat &&
			 query->least <= 0 && query->sort == CATALOG_QUERY_RELEVANCE;
	bool is_feed =
		search->set != NULL && !query->for_page && query->sort == CATALOG_QUERY_BY_ENTRY;

	return (search->is_one_list || is_export) && !is_feed &&
	       (search->relaxed || search->plan->concepts.count > 0 ||
		catalog_index_search_has_members(search));
}

/* Collect the newest matches of an unscored window that begins at slot start. */
void catalog_index_collect_newest(struct catalog_index_search *search,
				  const struct catalog_index_part *segment, uint32_t start,
				  const uint64_t *bits);

/* While search->skip is not 0, store a window's matches instead.  Returns 0, -ENOMEM. */
int catalog_index_collect_defer(struct catalog_index_search *search,
				const struct catalog_index_part *segment, uint32_t window,
				const uint64_t *bits);

/* At the end of a segment, skip the newest of the stored matches and collect the next ones. */
void catalog_index_collect_deferred(struct catalog_index_search *search,
				    const struct catalog_index_part *segment);

/* Count the slots of the current window that are full matches, and not only incidentally.  Counting
 * may stop when the search has CATALOG_INDEX_ENOUGH of them; a relaxed search counts all slots. */
uint64_t catalog_index_collect_good(const struct catalog_index_search *search,
				    const uint16_t *slots, size_t count);

/* Collect the best of slots[0..count) of a window, or record their titles if an earlier page
 * returned them.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_collect_best(struct catalog_index_search *search,
			       const struct catalog_index_part *segment, uint32_t window,
			       const uint16_t *slots, size_t count);

#endif
