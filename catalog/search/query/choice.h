/* catalog/search/query/choice.h - of several ways to meet a word, the best alone counts: what each
 * is worth in the documents of a window, where sums would prefer those that say the same twice.
 *
 * Scores are kept beside a set of those that are set, as in catalog/search/query/match.
 *
 * Threads  each struct one at a time.
 */
#ifndef CATALOG_SEARCH_QUERY_CHOICE_H
#define CATALOG_SEARCH_QUERY_CHOICE_H

#include <stdint.h>

#include "catalog/search/lists/list.h"

struct catalog_index_choice {
	uint64_t scored_before[CATALOG_INDEX_LIST_WINDOW_WORDS];
	uint64_t has[CATALOG_INDEX_LIST_WINDOW_WORDS];
	float before[CATALOG_INDEX_LIST_WINDOW], best[CATALOG_INDEX_LIST_WINDOW];
};

/* Put the scores aside that other words gave; none are set then. */
void catalog_index_choice_begin(struct catalog_index_choice *choice, const float *scores,
				uint64_t *scored);

/* Keep what one way gave to those that meet it, where it is the best by now; none are set then. */
void catalog_index_choice_take(struct catalog_index_choice *choice, const uint64_t *met,
			       const float *scores, uint64_t *scored);

/* Add the best to what was put aside. */
void catalog_index_choice_end(const struct catalog_index_choice *choice, float *scores,
			      uint64_t *scored);

#endif
