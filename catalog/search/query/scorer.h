/* catalog/search/query/scorer.h - matches and scores the concepts of a question in one window:
 *
 *	score = sum(weight * worth) * sqrt(coverage) * (0.65 if places are named and none is met)
 *
 * The worth of a place or period is scaled by the share of the topic that the listing covers.
 *
 * Partial matches that cannot reach a given score are found but not scored (MaxScore).
 */
#ifndef CATALOG_SEARCH_QUERY_SCORER_H
#define CATALOG_SEARCH_QUERY_SCORER_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/query/leaf.h"

/* Sets of a window's slots. They are valid only for the slots that match. */
struct catalog_index_grades {
	uint64_t full[CATALOG_INDEX_LIST_WINDOW_WORDS];       /* meet every concept */
	uint64_t on_topic[CATALOG_INDEX_LIST_WINDOW_WORDS];   /* meet every topic word */
	uint64_t translated[CATALOG_INDEX_LIST_WINDOW_WORDS]; /* need a translation or synonym */
	uint64_t regional[CATALOG_INDEX_LIST_WINDOW_WORDS];   /* by a region or the member */
	uint64_t elsewhere[CATALOG_INDEX_LIST_WINDOW_WORDS];  /* name only other regions */
	uint64_t strong[CATALOG_INDEX_LIST_WINDOW_WORDS]; /* full, and rank above partial matches */
	/* Of each concept; in a relaxed plan without concepts, met is of each required word. */
	uint64_t met[CATALOG_INDEX_CONCEPTS_MAX][CATALOG_INDEX_LIST_WINDOW_WORDS];
	/* Met only by a translation or synonym, or by a country that is only the member's. */
	uint64_t indirect[CATALOG_INDEX_CONCEPTS_MAX][CATALOG_INDEX_LIST_WINDOW_WORDS];
};

struct catalog_index_scorer {
	/* Set by the caller. */
	struct catalog_index_hands *hands;
	/* Find which of the needed slots meet a node, and add its scores. Returns 0, -EIO. */
	int (*evaluate)(void *arg, uint16_t node, uint32_t window, const uint64_t *need,
			uint64_t *bits);
	void *arg;
	float *scores;                /* that evaluate adds to */
	uint64_t *scored;             /* the slots whose scores are valid */
	struct catalog_buffer *trace; /* explains the score of a single needed slot; or NULL */
	float floor;                  /* partial matches below this need no score; 0: all do */
	bool is_pruned;               /* only the candidates get a score; clear it after a window */

	uint64_t candidates[CATALOG_INDEX_LIST_WINDOW_WORDS];
	float last_score; /* of the traced slot */
	struct catalog_index_grades grades;
	uint16_t listed[CATALOG_INDEX_LIST_WINDOW]; /* the slots of the loop in progress */
	/* The sums of the slots in use are stored together, to fit in the processor's cache. */
	uint16_t places[CATALOG_INDEX_LIST_WINDOW]; /* in slots, whose first element stays 0 */
	uint32_t slot_count;                        /* set it to 0 before the first window */
	struct catalog_index_scorer_slot {
		uint32_t at;
		float sum, coverage;
		float topic;    /* the topic words' part of coverage */
		float evidence; /* the topics' sum without the factors of translations */
		float best, best_coverage, best_evidence; /* of the concept in progress */
	} slots[CATALOG_INDEX_LIST_WINDOW + 2];
};

/* Find which of the needed slots match, grade them, and replace their scores with the final ones.
 * Returns 0, -EIO, -ENOMEM. */
int catalog_index_scorer_window(struct catalog_index_scorer *scorer, uint32_t window,
				const uint64_t *need, uint64_t *bits);

/* Return the weight of a concept in the formula above. */
float catalog_index_scorer_weight(const struct catalog_index_plan *plan,
				  const struct catalog_index_concept *concept);

/* Return the slots of bits that need a score: bits itself, or room, which is then filled. */
const uint64_t *catalog_index_scorer_candidates(const struct catalog_index_scorer *scorer,
						const uint64_t *bits, uint64_t *room);

#endif
