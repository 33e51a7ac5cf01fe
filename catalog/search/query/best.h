/* catalog/search/query/best.h - keeps the top results of a search.
 *
 * A small number is kept in a min-heap. For a large number, results are appended to a buffer, and
 * the worse half is discarded whenever it fills.
 */
#ifndef CATALOG_SEARCH_QUERY_BEST_H
#define CATALOG_SEARCH_QUERY_BEST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct catalog_index_hit {
	double key;
	bool whole;       /* has all the words; those come first */
	bool is_foreign;  /* is in none of the asker's languages */
	bool translated;  /* as in struct catalog_hit */
	uint32_t segment; /* place in the state */
	uint32_t slot;
	uint32_t title; /* its number (catalog/search/index/verbatim); 0: not known */
};

struct catalog_index_best {
	struct catalog_index_hit *hits; /* room and spare of them, the owner's */
	uint32_t *titles; /* likewise: then of one title only the best is kept; NULL: all are */
	size_t count, room;
	size_t spare; /* places for those that gather; 0: it is a heap, as titles want it */
	bool is_full; /* of those that gathered the worse went */
};

/* Keep a hit if it may be one of the best room; whether it may. */
bool catalog_index_best_keep(struct catalog_index_best *best, const struct catalog_index_hit *hit);

/* The worst of the best room; NULL while there are fewer, or nobody knows. */
static inline const struct catalog_index_hit *
catalog_index_best_least(const struct catalog_index_best *best)
{
	return best->is_full || (best->spare == 0 && best->count == best->room) ? &best->hits[0]
										: NULL;
}

/* Leave the best room, those from a place on in order, the best first, and before them the better
 * ones in any; nothing is kept afterwards. */
void catalog_index_best_sort(struct catalog_index_best *best, size_t from);

#endif
