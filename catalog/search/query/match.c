/* catalog/search/query/match.c - term at a time within a window, not document at a time: the inner
 * loops are over unpacked blocks without a branch for each list that might have the document, and
 * bits answer "how many" as a by-product.  Skipping by largest impact would save scoring but not
 * counting, and the count is promised to be exact.
 * Of conditions that must all be met the rarest in the segment comes first, and what is decided
 * already ("need") goes down the tree: where few documents are left, lists are sought in instead of
 * read.  A word's sums become scores only after the next word has said which of them matter. */
#include "catalog/search/query/match.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/index/bits.h"
#include "catalog/search/query/choice.h"
#include "catalog/search/query/few.h"
#include "catalog/search/index/impact.h"
#include "catalog/search/query/leaf.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/query/number.h"
#include "catalog/search/query/sums.h"
#include "catalog/search/query/threshold.h"

#define WINDOW       CATALOG_INDEX_LIST_WINDOW
#define WINDOW_WORDS CATALOG_INDEX_LIST_WINDOW_WORDS
#define FORMS        CATALOG_INDEX_TERMS_FORMS

struct catalog_index_match {
	struct catalog_index_lender *lender; /* of its own memory */
	struct catalog_index_hands hands;
	struct catalog_index_few few;  /* instead of all else, where it is there */
	uint64_t scored[WINDOW_WORDS]; /* slots that have a score in this window; others' are old */
	uint64_t whole[WINDOW_WORDS];  /* slots that meet all of a node with tiers */
	/* What a leaf's words are worth in each slot that has them, of two leaves at a time. */
	float sums[2][WINDOW];
	float scores[WINDOW];
	uint16_t slots[WINDOW]; /* while scores are added */
	struct catalog_index_choice choice;    /* of the node that counts by its best child */
	const struct catalog_index_leaf *lone; /* see catalog_index_match_lone() */
	const float *lone_sums;                /* in this window */
	uint32_t aside;                        /* facets whose filters are, as bits */
	bool has_members;                      /* all filters are evaluated before the text */
	bool has_words;                        /* otherwise all scores stay 0 */
	struct catalog_index_thresholds thresholds;
	struct catalog_index_scorer scorer;
};

static int node_window(struct catalog_index_match *match, uint16_t nth, uint32_t window,
		       const uint64_t *need, uint64_t *bits);

static int way_window(void *match, uint16_t nth, uint32_t window, const uint64_t *need,
		      uint64_t *bits)
{
	return node_window(match, nth, window, need, bits);
}

static bool has_sums(const struct catalog_index_leaf *leaf)
{
	return leaf->kind == CATALOG_INDEX_LEAF_WORD || leaf->kind == CATALOG_INDEX_LEAF_PHRASE;
}

static const struct catalog_index_leaf *find_lone(const struct catalog_index_plan *plan)
{
	const struct catalog_index_leaf *found = NULL;
	size_t words = 0;

	for (size_t i = 0; i < plan->leaf_count; i++)
		words += has_sums(&plan->leaves[i]);
	for (uint16_t at = plan->nodes[plan->root].child; at != CATALOG_INDEX_PLAN_NONE;
	     at = plan->nodes[at].next) {
		const struct catalog_index_node *node = &plan->nodes[at];

		if (node->kind == CATALOG_INDEX_NODE_LEAF && !node->optional &&
		    has_sums(&plan->leaves[node->leaf]) && plan->leaves[node->leaf].scored)
			found = &plan->leaves[node->leaf];
	}
	return words == 1 && plan->concepts.count == 0 ? found : NULL;
}

int catalog_index_match_new(struct catalog_txn *txn, const struct catalog_index_plan *plan,
			    uint64_t postings_max, struct catalog_index_match **ret_match)
{
	struct catalog_index_lender *lender = catalog_index_lender_of(catalog_store_of(txn));
	struct catalog_index_match *match = catalog_index_lender_take_room(lender, sizeof *match);
	int r;

	if (match == NULL)
		return -ENOMEM;
	/* Sums and scores need no clearing: bits tell which are set. */
	match->few = (struct catalog_index_few){0};
	match->lender = lender;
	match->aside = 0;
	match->has_members = false;
	match->lone = find_lone(plan);
	match->has_words = plan->term_count > 0 || plan->concepts.count > 0;
	if (!match->has_words)
		memset(match->scores, 0, sizeof match->scores);
	match->lone_sums = match->sums[0];
	match->scorer.hands = &match->hands;
	match->scorer.evaluate = way_window;
	match->scorer.arg = match;
	match->scorer.scores = match->scores;
	match->scorer.scored = match->scored;
	match->scorer.trace = NULL;
	match->scorer.is_pruned = false;
	match->scorer.slot_count = 0;
	match->scorer.floor = 0;
	match->thresholds = (struct catalog_index_thresholds){0};
	r = catalog_index_leaf_open(&match->hands, txn, plan, postings_max);
	if (r != 0) {
		catalog_index_match_free(match);
		return r;
	}
	*ret_match = match;
	return 0;
}

void catalog_index_match_free(struct catalog_index_match *match)
{
	if (match == NULL)
		return;
	catalog_index_few_close(&match->few);
	catalog_index_leaf_close(&match->hands);
	catalog_index_lender_leave_room(match->lender, match);
}

const float *catalog_index_match_scores(const struct catalog_index_match *match)
{
	return match->lone != NULL ? match->lone_sums : match->scores;
}

const struct catalog_index_leaf *catalog_index_match_lone(const struct catalog_index_match *match)
{
	return match->lone;
}

const uint64_t *catalog_index_match_whole(const struct catalog_index_match *match)
{
	return match->hands.plan->concepts.count > 0 ? match->scorer.grades.full : match->whole;
}

const struct catalog_index_grades *
catalog_index_match_grades(const struct catalog_index_match *match)
{
	return match->hands.plan->concepts.count > 0 ? &match->scorer.grades : NULL;
}

const uint64_t *catalog_index_match_met(const struct catalog_index_match *match, size_t nth)
{
	return match->scorer.grades.met[nth];
}

int catalog_index_match_begin(struct catalog_index_match *match,
			      const struct catalog_index_segment *segment,
			      const struct catalog_index_list *lists)
{
	int r = catalog_index_leaf_begin(&match->hands, segment, lists);

	memset(match->whole, 0xff, sizeof match->whole);
	return r == 0 && !match->has_members ? catalog_index_few_find(&match->few, &match->hands)
					     : r;
}

void catalog_index_match_expect_members(struct catalog_index_match *match)
{
	match->has_members = true;
}

bool catalog_index_match_has_few(const struct catalog_index_match *match)
{
	return match->few.is_there;
}

int catalog_index_match_few(struct catalog_index_match *match, uint32_t window,
			    uint16_t ret_slots[CATALOG_INDEX_LIST_WINDOW], size_t *ret_count)
{
	const struct catalog_index_few *few = &match->few;
	const struct catalog_index_segment *segment = match->hands.segment;
	uint64_t dead[WINDOW_WORDS] = {0};
	size_t kept = 0, count;
	int r = catalog_index_segment_dead(match->hands.txn, segment, window, dead);

	if (r != 0)
		return r;
	count = catalog_index_few_slots(few, window, match->lone != NULL ? few->sums : few->scores,
					ret_slots, match->scores);
	match->lone_sums = match->scores;
	for (size_t i = 0; i < count; i++) {
		ret_slots[kept] = ret_slots[i];
		kept += (dead[ret_slots[i] / 64] >> ret_slots[i] % 64 & 1) == 0;
	}
	*ret_count = kept;
	return 0;
}

void catalog_index_match_set_aside(struct catalog_index_match *match, uint32_t facets)
{
	match->aside = facets;
}

void catalog_index_match_set_floors(struct catalog_index_match *match,
				    struct catalog_index_floors floors)
{
	match->scorer.floor = floors.partial;
	if (floors.all > match->thresholds.score || floors.all < match->thresholds.score)
		catalog_index_threshold_find(match->hands.plan, floors.all, &match->thresholds);
}

static bool is_aside(const struct catalog_index_match *match, const struct catalog_index_node *node)
{
	return node->filter > 0 && (match->aside >> (node->filter - 1) & 1) != 0;
}

uint32_t catalog_index_match_next(struct catalog_index_match *match, uint32_t from)
{
	const struct catalog_index_plan *plan = match->hands.plan;
	uint32_t windows = (match->hands.segment->slots + WINDOW - 1) / WINDOW;
	bool moved = true;

	if (match->few.is_there)
		from = catalog_index_few_next(&match->few, from);
	while (!match->few.is_there && moved && from < windows) {
		moved = false;
		for (uint16_t at = plan->nodes[plan->root].child;
		     at != CATALOG_INDEX_PLAN_NONE && from < windows; at = plan->nodes[at].next) {
			const struct catalog_index_node *node = &plan->nodes[at];
			uint32_t next;

			if (node->kind != CATALOG_INDEX_NODE_LEAF || node->optional ||
			    is_aside(match, node))
				continue;
			next = catalog_index_leaf_next(&match->hands, node->leaf, from);
			moved = moved || next > from;
			from = next;
		}
	}
	return from < windows ? from : UINT32_MAX;
}

/* --- one window -------------------------------------------------------------------------- */

static void set(uint64_t *bits, uint32_t at)
{
	bits[at / 64] |= UINT64_C(1) << at % 64;
}

/* Clear the bits of the slots whose sums are below least. */
static void keep_above(struct catalog_index_match *match, float least, const float *sums,
		       uint64_t *bits)
{
	size_t count;

	(void)catalog_index_bits_list(bits, WINDOW, match->slots, &count); /* room for all */
	memset(bits, 0, WINDOW_WORDS * sizeof *bits);
	for (size_t i = 0; i < count; i++)
		if (sums[match->slots[i]] >= least)
			set(bits, match->slots[i]);
}

/* Turn the sums of the documents in bits into scores. */
static void add_scores(struct catalog_index_match *match, const struct catalog_index_leaf *leaf,
		       const float *sums, const uint64_t *bits)
{
	float *scores = match->scores;
	CATALOG_SCRATCH uint64_t room[WINDOW_WORDS];
	size_t count;

	if (leaf == match->lone) {
		match->lone_sums = sums;
		return;
	}
	if (!leaf->scored || catalog_index_bits_are_none(bits))
		return;
	bits = catalog_index_scorer_candidates(&match->scorer, bits, room);
	(void)catalog_index_bits_list(bits, WINDOW, match->slots, &count); /* room for all */
	for (size_t i = 0; i < count; i++) {
		uint16_t at = match->slots[i];
		float before = (match->scored[at / 64] >> at % 64 & 1) != 0 ? scores[at] : 0;

		scores[at] = before + catalog_index_leaf_score(leaf, sums[at]);
	}
	catalog_index_bits_or(match->scored, bits);
}

/* Which of those needed meet a leaf; a word or phrase leaves what it is worth in sums. */
static int leaf_window(struct catalog_index_match *match, uint16_t nth, uint32_t window,
		       const uint64_t *need, uint64_t *bits, float *sums)
{
	const struct catalog_index_leaf *leaf = &match->hands.plan->leaves[nth];
	struct catalog_index_state_of *state = &match->hands.states[nth];
	float least = has_sums(leaf) ? match->thresholds.sums[nth] : 0;
	int r = 0;

	memset(bits, 0, WINDOW_WORDS * sizeof *bits);
	if (isinf(least))
		return 0;
	switch (leaf->kind) {
	case CATALOG_INDEX_LEAF_WORD:
		r = catalog_index_sums_word_window(&match->hands, leaf, state, window, need, bits,
						   sums);
		break;
	case CATALOG_INDEX_LEAF_PHRASE:
		catalog_index_sums_phrase_window(state, window, bits, sums);
		break;
	case CATALOG_INDEX_LEAF_PREFIX:
		memcpy(bits, state->bits + (size_t)window * WINDOW_WORDS,
		       WINDOW_WORDS * sizeof *bits);
		break;
	case CATALOG_INDEX_LEAF_VALUE:
		for (size_t i = 0; r == 0 && i < state->plain_count; i++)
			if (!catalog_index_list_plain_bits(&state->plains[i], window, bits))
				r = -EIO;
		break;
	case CATALOG_INDEX_LEAF_ISSUED:
	case CATALOG_INDEX_LEAF_MODIFIED:
	case CATALOG_INDEX_LEAF_TIME:
	case CATALOG_INDEX_LEAF_UNSTATED:
	case CATALOG_INDEX_LEAF_BBOX:
		r = catalog_index_number_window(match->hands.txn, match->hands.segment, leaf,
						window, need, bits);
		break;
	}
	catalog_index_bits_and(bits, need);
	if (least > 0)
		keep_above(match, least, sums, bits);
	return r;
}

static int scored_window(struct catalog_index_match *match, uint16_t nth, uint32_t window,
			 const uint64_t *need, uint64_t *bits)
{
	const struct catalog_index_leaf *leaf = &match->hands.plan->leaves[nth];
	int r = leaf_window(match, nth, window, need, bits, match->sums[0]);

	/* A preferred value is worth as much in every listing that has it. */
	if (leaf->kind == CATALOG_INDEX_LEAF_VALUE && leaf->scored)
		for (uint32_t i = 0; i < WINDOW_WORDS; i++)
			for (uint64_t left = bits[i]; left != 0; left &= left - 1)
				match->sums[0][i * 64 + (uint32_t)__builtin_ctzll(left)] =
					CATALOG_INDEX_IMPACT_K1;
	if (r == 0 && (has_sums(leaf) || leaf->kind == CATALOG_INDEX_LEAF_VALUE))
		add_scores(match, leaf, match->sums[0], bits);
	return r;
}

/* About how many documents of the segment meet a node. */
static uint64_t guess(const struct catalog_index_match *match,
		      const struct catalog_index_node *node)
{
	const struct catalog_index_state_of *state;

	if (node->kind != CATALOG_INDEX_NODE_LEAF)
		return UINT64_MAX;
	state = &match->hands.states[node->leaf];
	switch (match->hands.plan->leaves[node->leaf].kind) {
	case CATALOG_INDEX_LEAF_WORD:
	case CATALOG_INDEX_LEAF_VALUE: return state->postings;
	case CATALOG_INDEX_LEAF_PHRASE: return state->slot_count;
	case CATALOG_INDEX_LEAF_PREFIX: return match->hands.segment->slots / 4;
	case CATALOG_INDEX_LEAF_ISSUED:
	case CATALOG_INDEX_LEAF_MODIFIED:
	case CATALOG_INDEX_LEAF_TIME:
	case CATALOG_INDEX_LEAF_UNSTATED:
	case CATALOG_INDEX_LEAF_BBOX: break;
	}
	return UINT64_MAX; /* each document is looked at */
}

/* The children that must be met, the rarest first. */
static size_t sort_children(const struct catalog_index_match *match, uint16_t first,
			    uint16_t ret_order[CATALOG_INDEX_PLAN_NODES_MAX])
{
	const struct catalog_index_node *nodes = match->hands.plan->nodes;
	size_t count = 0;

	for (uint16_t child = first; child != CATALOG_INDEX_PLAN_NONE; child = nodes[child].next) {
		uint64_t own = guess(match, &nodes[child]);
		size_t at;

		if (nodes[child].optional || is_aside(match, &nodes[child]) ||
		    (match->has_members && nodes[child].is_filter))
			continue;
		for (at = count++; at > 0 && guess(match, &nodes[ret_order[at - 1]]) > own; at--)
			ret_order[at] = ret_order[at - 1];
		ret_order[at] = child;
	}
	return count;
}

static int and_window(struct catalog_index_match *match, uint16_t first, uint32_t window,
		      const uint64_t *need, uint64_t *bits)
{
	const struct catalog_index_node *nodes = match->hands.plan->nodes;
	const struct catalog_index_leaf *last = NULL; /* whose sums are still to be scores */
	uint16_t order[CATALOG_INDEX_PLAN_NODES_MAX];
	size_t count = sort_children(match, first, order), own = 0; /* which sums */
	CATALOG_SCRATCH uint64_t met[WINDOW_WORDS], room[WINDOW_WORDS];
	int r = 0;

	memcpy(bits, need, sizeof met);
	for (size_t i = 0; r == 0 && i < count && !catalog_index_bits_are_none(bits); i++) {
		const struct catalog_index_node *node = &nodes[order[i]];
		const struct catalog_index_leaf *leaf =
			node->kind == CATALOG_INDEX_NODE_LEAF
				? &match->hands.plan->leaves[node->leaf]
				: NULL;

		if (leaf != NULL) {
			r = leaf_window(match, node->leaf, window, bits, met, match->sums[own]);
		} else {
			if (last != NULL) /* a node uses the sums */
				add_scores(match, last, match->sums[1 - own], bits);
			last = NULL;
			r = node_window(match, order[i], window, bits, met);
		}
		memcpy(bits, met, sizeof met);
		if (leaf == NULL || !has_sums(leaf))
			continue;
		if (last != NULL)
			add_scores(match, last, match->sums[1 - own], bits);
		last = leaf;
		own = 1 - own;
	}
	if (r == 0 && last != NULL)
		add_scores(match, last, match->sums[1 - own], bits);
	for (uint16_t at = first; r == 0 && at != CATALOG_INDEX_PLAN_NONE; at = nodes[at].next)
		if (nodes[at].optional && !catalog_index_bits_are_none(bits))
			r = node_window(match, at, window,
					catalog_index_scorer_candidates(&match->scorer, bits, room), met);
	return r;
}

/* Which of those needed meet a node; the depth of the tree is bounded by that of the query. */
static int node_window(struct catalog_index_match *match, uint16_t nth, uint32_t window,
		       const uint64_t *need, uint64_t *bits)
{
	const struct catalog_index_node *nodes = match->hands.plan->nodes, *node = &nodes[nth];
	struct catalog_index_choice *choice = node->by_best ? &match->choice : NULL;
	CATALOG_SCRATCH uint64_t own[WINDOW_WORDS];
	size_t words = 0;
	int r = 0;

	switch (node->kind) {
	case CATALOG_INDEX_NODE_ALL: memcpy(bits, need, sizeof own); return 0;
	case CATALOG_INDEX_NODE_LEAF: return scored_window(match, node->leaf, window, need, bits);
	case CATALOG_INDEX_NODE_AND: return and_window(match, node->child, window, need, bits);
	case CATALOG_INDEX_NODE_OR:
		memset(bits, 0, sizeof own);
		if (choice != NULL)
			catalog_index_choice_begin(choice, match->scores, match->scored);
		for (uint16_t at = node->child; r == 0 && at != CATALOG_INDEX_PLAN_NONE;
		     at = nodes[at].next) {
			if (match->thresholds.is_minor[at])
				continue;
			r = node_window(match, at, window, need, own);
			if (choice != NULL)
				catalog_index_choice_take(choice, own, match->scores,
							  match->scored);
			catalog_index_bits_or(bits, own);
			if (!node->tiers || nodes[at].optional)
				continue;
			catalog_index_bits_and(match->whole, own);
			if (words < CATALOG_INDEX_CONCEPTS_MAX)
				memcpy(match->scorer.grades.met[words++], own, sizeof own);
		}
		if (choice != NULL) { /* a minor child is never the best of a hit */
			catalog_index_choice_end(choice, match->scores, match->scored);
			return r;
		}
		for (uint16_t at = node->child; r == 0 && at != CATALOG_INDEX_PLAN_NONE;
		     at = nodes[at].next)
			if (match->thresholds.is_minor[at] && !catalog_index_bits_are_none(bits))
				r = node_window(match, at, window, bits, own);
		return r;
	case CATALOG_INDEX_NODE_CONCEPTS:
		return catalog_index_scorer_window(&match->scorer, window, need, bits);
	case CATALOG_INDEX_NODE_NOT:
		r = node_window(match, node->child, window, need, own);
		memcpy(bits, need, sizeof own);
		catalog_index_bits_remove(bits, own);
		return r;
	}
	return r;
}

/* Keep the live slots of a window. */
static int keep_live(const struct catalog_index_match *match, uint32_t window, uint64_t *need)
{
	uint64_t dead[WINDOW_WORDS] = {0};
	uint32_t slots = catalog_index_segment_window_slots(match->hands.segment->slots, window);
	int r = catalog_index_segment_dead(match->hands.txn, match->hands.segment, window, dead);

	catalog_index_bits_remove(need, dead);
	catalog_index_bits_keep_first(need, slots);
	return r;
}

static int match_needed(struct catalog_index_match *match, uint32_t window, const uint64_t *need,
			uint64_t *ret_bits)
{
	int r;

	memset(match->whole, 0xff, sizeof match->whole);
	if (match->few.is_there) {
		catalog_index_few_window(&match->few, window, ret_bits,
					 match->lone != NULL ? match->few.sums : match->few.scores,
					 match->scores);
		match->lone_sums = match->scores;
		catalog_index_bits_and(ret_bits, need);
		return 0;
	}
	memset(match->scored, 0, sizeof match->scored);
	r = node_window(match, match->hands.plan->root, window, need, ret_bits);
	match->scorer.is_pruned = false;
	/* Matches without a word, and those below the floor, score 0. */
	for (uint32_t i = 0; r == 0 && match->has_words && match->lone == NULL && i < WINDOW_WORDS; i++)
		for (uint64_t left = ret_bits[i] & ~match->scored[i]; left != 0; left &= left - 1)
			match->scores[i * 64 + (uint32_t)__builtin_ctzll(left)] = 0;
	return r == 0 && match->hands.read > match->hands.postings_max ? -ENOSPC : r;
}

int catalog_index_match_window(struct catalog_index_match *match, uint32_t window,
			       uint64_t ret_bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	uint64_t need[WINDOW_WORDS];
	int r = keep_live(match, window, memset(need, 0xff, sizeof need));

	return r == 0 ? match_needed(match, window, need, ret_bits) : r;
}

int catalog_index_match_members(struct catalog_index_match *match, uint32_t window,
				uint64_t members[CATALOG_INDEX_LIST_WINDOW_WORDS],
				uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	const struct catalog_index_plan *plan = match->hands.plan;
	uint64_t need[WINDOW_WORDS];
	int r = keep_live(match, window, bits);

	assert(match->has_members);
	for (uint16_t at = plan->nodes[plan->root].child; r == 0 && at != CATALOG_INDEX_PLAN_NONE;
	     at = plan->nodes[at].next)
		if (plan->nodes[at].is_filter && !is_aside(match, &plan->nodes[at]))
			r = node_window(match, at, window, memcpy(need, bits, sizeof need), bits);
	catalog_index_bits_and(members, bits);
	if (r == 0)
		r = match_needed(match, window, memcpy(need, bits, sizeof need), bits);
	catalog_index_bits_remove(members, bits);
	catalog_index_bits_or(bits, members);
	catalog_index_bits_remove(match->whole, members);
	if (plan->concepts.count > 0)
		catalog_index_bits_remove(match->scorer.grades.full, members);
	for (uint32_t i = 0; i < WINDOW_WORDS; i++)
		for (uint64_t left = members[i]; left != 0; left &= left - 1) {
			uint32_t at = i * 64 + (uint32_t)__builtin_ctzll(left);

			match->scores[at] = match->sums[0][at] = match->sums[1][at] = 0;
		}
	return r;
}

int catalog_index_match_filter(struct catalog_index_match *match, int facet, uint32_t window,
			       const uint64_t need[CATALOG_INDEX_LIST_WINDOW_WORDS],
			       uint64_t ret_bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	const struct catalog_index_plan *plan = match->hands.plan;
	uint16_t at = plan->nodes[plan->root].child;

	while (plan->nodes[at].filter != 1 + facet) {
		at = plan->nodes[at].next;
		assert(at != CATALOG_INDEX_PLAN_NONE);
	}
	return leaf_window(match, plan->nodes[at].leaf, window, need, ret_bits, match->sums[0]);
}

int catalog_index_match_node(struct catalog_index_match *match, uint16_t node, uint32_t window,
			     const uint64_t *need, uint64_t *ret_bits)
{
	memset(match->scored, 0, sizeof match->scored);
	return node_window(match, node, window, need, ret_bits);
}

int catalog_index_match_trace(struct catalog_index_match *match,
			      const struct catalog_index_segment *segment,
			      const struct catalog_index_list *lists, uint32_t slot,
			      struct catalog_buffer *trace)
{
	uint64_t bits[WINDOW_WORDS], need[WINDOW_WORDS] = {0};
	int r = catalog_index_leaf_begin(&match->hands, segment, lists);

	catalog_index_match_set_floors(match, (struct catalog_index_floors){0});
	set(need, slot % WINDOW);
	memset(match->scored, 0, sizeof match->scored);
	match->scorer.trace = trace;
	if (r == 0)
		r = node_window(match, match->hands.plan->root, slot / WINDOW, need, bits);
	match->scorer.trace = NULL;
	if (r != 0 || match->scores[slot % WINDOW] <= match->scorer.last_score)
		return r;
	return catalog_buffer_print(trace, " + %.3f (optional words, format and exact title)",
				    (double)(match->scores[slot % WINDOW] - match->scorer.last_score));
}

int catalog_index_match_explain(struct catalog_index_match *match,
				const struct catalog_index_segment *segment,
				const struct catalog_index_list *lists, uint32_t slot,
				float gives[CATALOG_INDEX_PLAN_LEAVES_MAX])
{
	uint64_t bits[WINDOW_WORDS], need[WINDOW_WORDS] = {0};
	int r = catalog_index_leaf_begin(&match->hands, segment, lists);

	catalog_index_match_set_floors(match, (struct catalog_index_floors){0});
	match->lone = NULL; /* each has scores of its own here */
	memset(gives, 0, CATALOG_INDEX_PLAN_LEAVES_MAX * sizeof *gives);
	set(need, slot % WINDOW);
	for (uint16_t i = 0; r == 0 && i < match->hands.plan->leaf_count; i++) {
		if (!match->hands.plan->leaves[i].scored)
			continue;
		memset(match->scored, 0, sizeof match->scored);
		r = scored_window(match, i, slot / WINDOW, need, bits);
		gives[i] = r == 0 && !catalog_index_bits_are_none(bits)
				   ? match->scores[slot % WINDOW]
				   : 0;
	}
	return r;
}
