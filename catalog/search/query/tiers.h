/* catalog/search/query/tiers.h - the order of relevance that people get.
 *
 * Results are ordered by group, and within a group by score, or by rank (rank.h):
 *
 *	1. full matches whose title has all typed words	"Truck rates in Germany"
 *	2. other full matches				"Lkw-Tarife", which covers Germany
 *	3. full matches by a stated region only,	"Truck rates", which covers Europe
 *	   or by the member's country or name only	a German member's "Truck rates"
 *	4. those that state only other regions		a German member's "Truck rates" for Asia
 *	5. the closest matches				"Truck drivers"
 *
 * The first four are the tiers of a hit that is `whole`.  A search by words separates 1 from 2
 * only if it uses translations, because its scores already prefer titles otherwise.
 *
 * The closest matches are the partial ones and the accidents.  An accident is one of fewer than ten
 * full matches, and scores under half of the best partial match.  That bar is known only after the
 * first pass, so a search with an accident makes a second one, and its cursor carries the bar.
 */
#ifndef CATALOG_SEARCH_QUERY_TIERS_H
#define CATALOG_SEARCH_QUERY_TIERS_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/best.h"
#include "catalog/search/query/plan.h"

struct catalog_index_search;

struct catalog_index_tiers {
	bool is_on;
	bool has_accidents; /* the query can have any */
	float bar;          /* a full match below this score is an accident */
	/* Of the current pass, while it has fewer than CATALOG_INDEX_ENOUGH full matches: */
	double best_partial, full[CATALOG_INDEX_ENOUGH];
	size_t full_count;
	/* The full matches of the current window that have the typed words in a title. */
	uint64_t titled[CATALOG_INDEX_LIST_WINDOW_WORDS];
};

/* Whether a text is one word that is written like a code or an address, such as "XK-4471". */
bool catalog_index_tiers_is_identifier(const char *text);

/* Record the leaves of the required words, before concepts or relaxing rearrange the plan. */
void catalog_index_tiers_note_words(struct catalog_index_plan *plan);

/* Set plan->in_title, unless it is set, the plan is full, or no words were recorded. */
void catalog_index_tiers_plan_titles(struct catalog_index_plan *plan);

/* Set up search->tiers, once the plan is final. */
void catalog_index_tiers_init(struct catalog_index_search *search);

/* Whether the scores of all full matches and of the best partial match are still needed. */
bool catalog_index_tiers_is_watching(const struct catalog_index_search *search);

/* Begin a window that has been matched.  Returns 0, -EIO. */
int catalog_index_tiers_window(struct catalog_index_search *search, uint32_t window,
			       const uint16_t *slots, size_t count);

/* Give a hit of that window its group.  On entry, hit->whole says whether it is a full match. */
void catalog_index_tiers_assign(struct catalog_index_search *search, struct catalog_index_hit *hit);

/* After a pass, set the bar unless a cursor gave it, and return the number of accidents. */
uint64_t catalog_index_tiers_settle(struct catalog_index_search *search);

/* Whether a score includes the bonus of a title that equals the query. */
bool catalog_index_tiers_is_exact(const struct catalog_index_search *search, double score);

#endif
