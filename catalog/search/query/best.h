/* catalog/search/query/best.h - keeps the top results of a search.
 *
 * A small number is kept in a min-heap. For a large number, results are appended to a buffer, and
 * the worse half is discarded whenever it fills.
 */
#ifndef CATALOG_SEARCH_QUERY_BEST_H
#define CATALOG_SEARCH_QUERY_BEST_H

#include <stddef.h>
#include <stdint.h>

/* Of a full match (catalog/search/query/tiers.h); the highest comes first. */
enum catalog_index_tier {
	CATALOG_INDEX_TIER_ELSEWHERE = -2,
	CATALOG_INDEX_TIER_REGION,
	CATALOG_INDEX_TIER_USUAL,
	CATALOG_INDEX_TIER_TITLE,
};

struct catalog_index_hit {
	double key;
	bool whole;       /* matches all words; ranked first */
	int8_t tier;      /* enum catalog_index_tier */
	bool is_foreign;  /* in none of the user's languages */
	bool translated;  /* as in struct catalog_hit */
	uint32_t segment; /* index in the state */
	uint32_t slot;
	uint32_t title;             /* hash (catalog/search/index/verbatim); 0: unknown */
	uint64_t missing, indirect; /* a bit for each concept (catalog/search/query/missing.h) */
};

struct catalog_index_best {
	struct catalog_index_hit *hits; /* room + spare elements; owned by the caller */
	uint32_t *titles; /* likewise; keeps only the best hit per title; NULL: keep all */
	size_t count, room;
	size_t spare; /* extra buffer capacity; 0: use a heap, which titles requires */
	bool is_full; /* the worse hits in the buffer have been discarded */
};

/* Keep a hit if it may be among the top `room` hits.  Returns whether it may. */
bool catalog_index_best_keep(struct catalog_index_best *best, const struct catalog_index_hit *hit);

/* Return the worst of the top `room` hits; NULL if there are fewer or it is not yet known. */
static inline const struct catalog_index_hit *
catalog_index_best_least(const struct catalog_index_best *best)
{
	return best->is_full || (best->spare == 0 && best->count == best->room) ? &best->hits[0]
										: NULL;
}

/* Reduce to the top `room` hits and sort them from index `from` onwards, best first.  Better hits
 * precede them in any order.  No hit may be added afterwards. */
void catalog_index_best_sort(struct catalog_index_best *best, size_t from);

#endif
