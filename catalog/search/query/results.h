/* catalog/search/query/results.h - turns a finished search into hits, facets and a cursor. */
#ifndef CATALOG_SEARCH_QUERY_RESULTS_H
#define CATALOG_SEARCH_QUERY_RESULTS_H

#include <stdint.h>

#include "catalog/search/query/search.h"

/* Fill search->found, which must be closed even after a failure. Returns 0, -ENOMEM, -EIO. */
int catalog_index_results_fill(struct catalog_index_search *search);

/* End the list after at most count hits, without a cursor. */
void catalog_index_results_keep(struct catalog_found *found, size_t count);

/* Release what catalog_index_results_fill() has added. */
void catalog_index_results_clear(struct catalog_found *found);

/* The hash that ties a cursor to its query and store. */
uint64_t catalog_index_results_hash(struct catalog_txn *txn, const struct catalog_query *query);

/* Append the best hits of a further pass to the page, and set its cursor. Returns 0, -ENOMEM, -EIO.
 */
int catalog_index_results_add_hits(struct catalog_index_search *search);

/* Append chosen hits, without regard to the limit.  Those that are in matches are moved from there,
 * and the others are marked as similar.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_results_add_chosen(struct catalog_index_search *search,
				     const struct catalog_index_hit *hits, size_t count,
				     struct catalog_found *matches);

/* Make the cursor that continues at the first hit of the current pass. */
void catalog_index_results_start(const struct catalog_index_search *search,
				 struct catalog_index_cursor *ret_cursor);

/* Seek a column of the window that contains a hit.  Returns 0, -EIO. */
int catalog_index_results_seek(const struct catalog_index_search *search,
			       const struct catalog_index_hit *hit, uint8_t kind,
			       struct catalog_index_column *ret_column);

/* Whether a series is shown as its latest full match.  It is not if the order, a number in the
 * query or a place makes its listings differ. */
bool catalog_index_results_prefers_latest(const struct catalog_index_search *search);

#endif
