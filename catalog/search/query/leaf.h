/* catalog/search/query/leaf.h - what the leaves of a plan have in one segment: their lists, opened.
 */
#ifndef CATALOG_SEARCH_QUERY_LEAF_H
#define CATALOG_SEARCH_QUERY_LEAF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/index/impact.h"
#include "catalog/search/query/plan.h"
#include "catalog/search/query/substitute.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/lists/walk.h"

/* One list of a leaf. */
struct catalog_index_hand {
	const struct catalog_index_list *list;
	struct catalog_index_walk *walk;
	float weight;       /* in any listing */
	float more;         /* besides, in listings of some languages: it has a stem there */
	uint32_t languages; /* those */
	bool unsaid;        /* whether also in listings that do not say theirs */
	uint32_t place;     /* in the walk's block, of the last that was sought; nothing wanted is
			       before */
};

/* A leaf in the segment. */
struct catalog_index_state_of {
	size_t first, count; /* its hands */
	uint64_t postings;   /* of them; about how many documents it has */
	/* Found when the segment was begun: documents of a phrase, ascending; bits of a prefix. */
	uint32_t *slots;
	float *sums;
	size_t slot_count, slot_room, slot_next;
	uint64_t *bits;
	struct catalog_index_plain *plains;
	size_t plain_count;
};

struct catalog_index_hands {
	struct catalog_txn *txn;
	struct catalog_cursor *cursor;
	const struct catalog_index_plan *plan;
	const struct catalog_index_segment *segment;
	uint64_t read, postings_max;
	struct catalog_index_hand *hands;
	struct catalog_index_walk *walks;
	size_t room, count;
	struct catalog_index_substitutes substitutes;
	uint32_t english;                   /* the language of texts that do not say theirs */
	uint32_t spoken_in;                 /* the window that spoken is of; UINT32_MAX: none */
	struct catalog_index_column spoken; /* languages of its listings */
	struct catalog_index_state_of states[CATALOG_INDEX_PLAN_LEAVES_MAX];
	const float *sums; /* of impacts */
	/* See add_all() of catalog/search/query/sums; zeros between. */
	uint64_t turns[2][CATALOG_INDEX_LIST_WINDOW_WORDS];
};

/* The plan is borrowed.  End them with _close, also after a failure.  Returns 0, -ENOMEM. */
int catalog_index_leaf_open(struct catalog_index_hands *hands, struct catalog_txn *txn,
			    const struct catalog_index_plan *plan, uint64_t postings_max);
void catalog_index_leaf_close(struct catalog_index_hands *hands);

/* Begin a segment; lists are those of the plan's terms in it (catalog/index_match).
 * Returns 0, -EIO, -ENOMEM, -ENOSPC if the budget of postings is spent. */
int catalog_index_leaf_begin(struct catalog_index_hands *hands,
			     const struct catalog_index_segment *segment,
			     const struct catalog_index_list *lists);

/* Go to the first posting at or after slot, which must not decrease, and which is at *ret_place of
 * the walk's block; false if there is none, or hand->walk->error says why. */
bool catalog_index_leaf_seek(struct catalog_index_hands *hands, struct catalog_index_hand *hand,
			     uint32_t slot, uint32_t *ret_place);

/* The languages of the listings of a window, in hands->spoken.  Returns 0, -EIO. */
int catalog_index_leaf_open_spoken(struct catalog_index_hands *hands, uint32_t window);
/* The weight that a posting of a hand has; 0: it does not count.  Returns 0, -EIO. */
int catalog_index_leaf_weight(struct catalog_index_hands *hands,
			      const struct catalog_index_hand *hand, uint32_t slot,
			      float *ret_weight);

/* The place in a block, at or after `from`, of the first slot at or after slot. */
uint32_t catalog_index_leaf_place(const struct catalog_index_block *block, uint32_t from,
				  uint32_t slot);

/* What a leaf gives to a document in which it is worth sum; rounded so that what leaves give adds
 * up to the same in any order. */
static inline float catalog_index_leaf_score(const struct catalog_index_leaf *leaf, float sum)
{
	float gives =
		leaf->idf * (CATALOG_INDEX_IMPACT_K1 + 1) * sum / (CATALOG_INDEX_IMPACT_K1 + sum);

	return leaf->scored ? gives + 1024 - 1024 : 0; /* to 1/8192, what a float beyond 1024 has */
}

/* A sum below which a leaf gives less than score; rather too small than too large. */
static inline float catalog_index_leaf_least_sum(const struct catalog_index_leaf *leaf,
						 double score)
{
	double most = (double)leaf->idf * (double)(CATALOG_INDEX_IMPACT_K1 + 1);
	double under = score - 1.0 / 4096; /* what is given is rounded to half of that */

	if (under <= 0 || under >= most)
		return 0;
	return (float)((double)CATALOG_INDEX_IMPACT_K1 * under / (most - under) * 0.9999);
}

/* The first window at or after `from` in which a leaf has something; UINT32_MAX if none has. */
uint32_t catalog_index_leaf_next(struct catalog_index_hands *hands, uint16_t nth, uint32_t from);

#endif
