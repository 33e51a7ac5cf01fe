/* catalog/search/query/match.h - a plan carried out on one segment, a window of slots at a time:
 * which documents match, as bits, and what their words are worth.
 *
 * Every step works on whole windows in arrays that fit the processor's caches, so the count of what
 * matches is exact and costs little; nothing is allocated by posting.
 */
#ifndef CATALOG_SEARCH_QUERY_MATCH_H
#define CATALOG_SEARCH_QUERY_MATCH_H

#include "catalog/search/query/plan.h"
#include "catalog/search/query/scorer.h"
#include "catalog/search/index/segment.h"

struct catalog_index_match;

/* A match is made for a plan, whose leaves' idf is set before the first run.  lists are those of
 * the plan's terms in the segment, CATALOG_INDEX_TERMS_FORMS for each (prepared.h). Returns 0,
 * -ENOMEM. */
int catalog_index_match_new(struct catalog_txn *txn, const struct catalog_index_plan *plan,
			    uint64_t postings_max, struct catalog_index_match **ret_match);
void catalog_index_match_free(struct catalog_index_match *match);

/* Begin a segment.  Returns 0, -EIO, -ENOMEM. */
int catalog_index_match_begin(struct catalog_index_match *match,
			      const struct catalog_index_segment *segment,
			      const struct catalog_index_list *lists);

/* Set the filters of some facets (struct catalog_index_node) aside: what matches then meets all but
 * these.  catalog_index_match_filter() tells which of the slots that are needed meet one, in the
 * window at hand.  Returns 0, -EIO. */
void catalog_index_match_set_aside(struct catalog_index_match *match, uint32_t facets);
int catalog_index_match_filter(struct catalog_index_match *match, int facet, uint32_t window,
			       const uint64_t need[CATALOG_INDEX_LIST_WINDOW_WORDS],
			       uint64_t ret_bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);

/* Find which of the needed slots meet a node that the window at hand has not yet evaluated.
 * Windows ascend.  Returns 0, -EIO. */
int catalog_index_match_node(struct catalog_index_match *match, uint16_t node, uint32_t window,
			     const uint64_t *need, uint64_t *ret_bits);

/* The scores that matches need from the next window on; 0: any will do. */
struct catalog_index_floors {
	float partial; /* a partial match of concepts below this may be given a lower score */
	float all;     /* a match below this may not be found; only for plans without concepts */
};
void catalog_index_match_set_floors(struct catalog_index_match *match,
				    struct catalog_index_floors floors);

/* Go to the next window at or after `from` that may have a match; UINT32_MAX at the end. */
uint32_t catalog_index_match_next(struct catalog_index_match *match, uint32_t from);

/* Which of the window's live documents match, in ret_bits; their scores, where bits are set, are
 * then at catalog_index_match_scores() until the next call.  Windows ascend.
 * Returns 0, -EIO, -ENOSPC if the budget of postings is spent. */
int catalog_index_match_window(struct catalog_index_match *match, uint32_t window,
			       uint64_t ret_bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);
const float *catalog_index_match_scores(const struct catalog_index_match *match);
/* Call this before the first segment to use _members() instead of _window() and _next(). */
void catalog_index_match_expect_members(struct catalog_index_match *match);
/* As _window(), among the slots that are set in bits on entry.  Members need only pass the filters.
 * On return, members has those that do without matching the text; they score 0, and are in bits. */
int catalog_index_match_members(struct catalog_index_match *match, uint32_t window,
				uint64_t members[CATALOG_INDEX_LIST_WINDOW_WORDS],
				uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);
/* Whether the segment has so few matches that they are told one by one: then _few() tells those of
 * a window instead of _window(), as its live slots, ascending.  Returns 0, -EIO. */
bool catalog_index_match_has_few(const struct catalog_index_match *match);
int catalog_index_match_few(struct catalog_index_match *match, uint32_t window,
			    uint16_t ret_slots[CATALOG_INDEX_LIST_WINDOW], size_t *ret_count);
/* The leaf that all scores are of, if there is one that all that matches has; else NULL.  Then
 * catalog_index_match_scores() gives its sums, of which catalog_index_leaf_score() makes scores:
 * most need none, because their sum says already that they are not among the best. */
const struct catalog_index_leaf *catalog_index_match_lone(const struct catalog_index_match *match);
/* Which of them have all the words, after catalog_index_relax_words(); others' bits say nothing. */
const uint64_t *catalog_index_match_whole(const struct catalog_index_match *match);
/* Which of them meet the nth concept, or else the nth required word of a relaxed plan. */
const uint64_t *catalog_index_match_met(const struct catalog_index_match *match, size_t nth);
/* How well they meet the plan's concepts; NULL if it has none. */
const struct catalog_index_grades *
catalog_index_match_grades(const struct catalog_index_match *match);

/* Write to the empty buffer trace how the concepts score one slot. The match begins the segment
 * anew. Returns 0, -EIO, -ENOMEM. */
int catalog_index_match_trace(struct catalog_index_match *match,
			      const struct catalog_index_segment *segment,
			      const struct catalog_index_list *lists, uint32_t slot,
			      struct catalog_buffer *trace);

/* What each scored leaf gave to one slot of the segment at hand, after its windows are done (the
 * match begins the segment anew): gives[leaf], 0 if it has none.  Returns 0, -EIO, -ENOMEM. */
int catalog_index_match_explain(struct catalog_index_match *match,
				const struct catalog_index_segment *segment,
				const struct catalog_index_list *lists, uint32_t slot,
				float gives[CATALOG_INDEX_PLAN_LEAVES_MAX]);

#endif
