/* catalog/search/query/sums.c - the inner scoring loops of a search, over unpacked blocks.  If few
 * slots are needed, they seek in the lists instead of scanning them. */
#include "catalog/search/query/sums.h"

#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/index/bits.h"

#define WINDOW       CATALOG_INDEX_LIST_WINDOW
#define WINDOW_WORDS CATALOG_INDEX_LIST_WINDOW_WORDS
#define SEEK_COST    8 /* cost of one seek, in scanned postings */
#define SEEKS_MAX    1024
#define FEW_NEEDED   (WINDOW / 4) /* below this many needed slots, filter postings first */
#define MANY         512 /* postings per window from which two bitmaps are used alternately */

/* How to score postings in a window. */
struct choice {
	uint8_t fields;        /* bit mask of the requested fields; 0: any */
	const float *sums;     /* by impact */
	const uint8_t *spoken; /* each listing's language set; NULL: weights[0] applies to all */
	float weights[UINT8_MAX + 1]; /* by language set; 0: no match */
};

/* Add a word's score to a slot.  The first list that has the slot initialises it. */
static inline void add(uint64_t *bits, float *sums, uint32_t at, float sum)
{
	uint64_t bit = UINT64_C(1) << at % 64;

	sums[at] = (bits[at / 64] & bit) != 0 ? sums[at] + sum : sum;
	bits[at / 64] |= bit;
}

/* Add the matching postings in a range of a block, for needed slots only.  These are selected
 * first, without an unpredictable branch. */
static void add_needed(const struct catalog_index_block *block, uint32_t from, uint32_t to,
		       uint32_t start, const struct choice *choice, const uint64_t *need,
		       uint64_t *bits, float *sums)
{
	uint8_t picked[CATALOG_INDEX_LIST_BLOCK] = {0};
	size_t count = 0;

	for (uint32_t i = from; i < to; i++) {
		uint32_t at = block->slots[i] - start;

		picked[count] = (uint8_t)i;
		count += need[at / 64] >> at % 64 & 1;
	}
	for (size_t k = 0; k < count; k++) {
		uint32_t i = picked[k], at = block->slots[i] - start;
		float weight = choice->weights[choice->spoken != NULL ? choice->spoken[at] : 0];

		if (weight > 0 && (choice->fields == 0 || (block->fields[i] & choice->fields) != 0))
			add(bits, sums, at, choice->sums[block->impacts[i]] * weight);
	}
}

/* Add all postings in a range of a block, without unpredictable branches.  bits has the slots set
 * by other lists.  This list's slots go alternately to odd and even, which may both be bits. */
static void add_all(const struct catalog_index_block *block, uint32_t from, uint32_t to,
		    uint32_t start, const struct choice *choice, const uint64_t *bits,
		    uint64_t *odd, uint64_t *even, float *sums)
{
	const float *worth = choice->sums, weight = choice->weights[0];

	for (uint32_t i = from; i < to; i++) {
		uint32_t at = block->slots[i] - start, before;
		uint64_t *own = i % 2 != 0 ? odd : even;
		float sum;

		memcpy(&before, &sums[at], sizeof before);
		before &= -(uint32_t)(bits[at / 64] >> at % 64 & 1); /* 0 if no list had the slot */
		memcpy(&sum, &before, sizeof sum);
		sums[at] = sum + worth[block->impacts[i]] * weight;
		own[at / 64] |= UINT64_C(1) << at % 64;
	}
}

/* Like add_all(), with weights that depend on the language.  A zero weight sets no bit. */
static void add_spoken(const struct catalog_index_block *block, uint32_t from, uint32_t to,
		       uint32_t start, const struct choice *choice, const uint64_t *bits,
		       uint64_t *odd, uint64_t *even, float *sums)
{
	for (uint32_t i = from; i < to; i++)
		__builtin_prefetch(&choice->spoken[block->slots[i] - start]);
	for (uint32_t i = from; i < to; i++) {
		uint32_t at = block->slots[i] - start, before;
		uint64_t *own = i % 2 != 0 ? odd : even;
		float sum, weight = choice->weights[choice->spoken[at]];

		memcpy(&before, &sums[at], sizeof before);
		before &= -(uint32_t)(bits[at / 64] >> at % 64 & 1); /* 0 if no list had the slot */
		memcpy(&sum, &before, sizeof sum);
		sums[at] = sum + choice->sums[block->impacts[i]] * weight;
		own[at / 64] |= (uint64_t)(weight > 0) << at % 64;
	}
}

/* Like add_all(), for the first list, which has no earlier scores to add to. */
static void add_first(const struct catalog_index_block *block, uint32_t from, uint32_t to,
		      uint32_t start, const struct choice *choice, uint64_t *odd, uint64_t *even,
		      float *sums)
{
	const float *worth = choice->sums, weight = choice->weights[0];

	for (uint32_t i = from; i < to; i++) {
		uint32_t at = block->slots[i] - start;
		uint64_t *own = i % 2 != 0 ? odd : even;

		sums[at] = worth[block->impacts[i]] * weight;
		own[at / 64] |= UINT64_C(1) << at % 64;
	}
}

static void end_turns(uint64_t odd[WINDOW_WORDS], uint64_t even[WINDOW_WORDS], uint64_t *bits)
{
	for (size_t i = 0; i < WINDOW_WORDS; i++)
		bits[i] |= odd[i] | even[i];
	memset(odd, 0, WINDOW_WORDS * sizeof *odd);
	memset(even, 0, WINDOW_WORDS * sizeof *even);
}

static uint64_t windows_of(const struct catalog_index_hands *hands)
{
	return (hands->segment->slots + WINDOW - 1) / WINDOW;
}

static int choose(struct catalog_index_hands *hands, const struct catalog_index_hand *hand,
		  uint32_t window, struct choice *choice)
{
	const struct catalog_index_column *spoken = &hands->spoken;
	bool kinds[UINT8_MAX + 1];
	size_t count;
	int r;

	choice->sums = hands->sums;
	choice->spoken = NULL;
	choice->weights[0] = hand->weight + hand->more;
	if (hand->more <= 0)
		return 0;
	r = catalog_index_leaf_open_spoken(hands, window);
	if (r != 0)
		return r;
	if (spoken->none) {
		choice->weights[0] = hand->weight + (hand->unsaid ? hand->more : 0);
		return 0;
	}
	if (!catalog_index_columns_kinds(spoken, hand->languages, hand->unsaid, kinds, &count))
		return 0;
	choice->spoken = spoken->ids;
	memset(choice->weights, 0, sizeof choice->weights);
	for (size_t i = 0; i < count; i++)
		choice->weights[i] = hand->weight + (kinds[i] ? hand->more : 0);
	return 0;
}

/* Scan a list's postings in a window: all of them, or with few_needed only the needed ones. */
static int take_all(struct catalog_index_hands *hands, struct catalog_index_hand *hand,
		    uint8_t fields, uint32_t start, const uint64_t *need, bool few_needed,
		    bool first, uint64_t *bits, float *sums)
{
	bool many = hand->list->count / windows_of(hands) >= MANY;
	uint64_t *odd = many ? hands->turns[0] : bits, *even = many ? hands->turns[1] : bits;
	struct catalog_index_walk *walk = hand->walk;
	uint32_t place, end = start + WINDOW, from = start;
	struct choice choice;
	int r;

	if (!catalog_index_leaf_seek(hands, hand, from, &place) || walk->block.slots[place] >= end)
		return walk->error;
	choice.fields = fields;
	r = choose(hands, hand, start / WINDOW, &choice);
	if (r != 0 || (choice.spoken == NULL && choice.weights[0] <= 0))
		return r; /* an error, or no weight in this window */
	while (catalog_index_leaf_seek(hands, hand, from, &place)) {
		const struct catalog_index_block *block = &walk->block;
		uint32_t stop = block->slots[block->count - 1] < end
					? block->count
					: catalog_index_leaf_place(block, place, end);

		if (fields != 0 || few_needed)
			add_needed(block, place, stop, start, &choice, need, bits, sums);
		else if (choice.spoken != NULL)
			add_spoken(block, place, stop, start, &choice, bits, odd, even, sums);
		else if (first)
			add_first(block, place, stop, start, &choice, odd, even, sums);
		else
			add_all(block, place, stop, start, &choice, bits, odd, even, sums);
		if (stop < block->count)
			break;
		from = block->slots[block->count - 1] + 1;
	}
	if (many)
		end_turns(odd, even, bits);
	return walk->error;
}

/* Like take_all(), but seek to each of a few documents. */
static int take_few(struct catalog_index_hands *hands, struct catalog_index_hand *hand,
		    uint8_t fields, uint32_t start, const uint16_t *few, size_t count,
		    uint64_t *bits, float *to)
{
	const struct catalog_index_block *block = &hand->walk->block;
	int r;

	for (size_t i = 0; i < count; i++) {
		uint32_t place;
		float weight;

		if (!catalog_index_leaf_seek(hands, hand, start + few[i], &place))
			return hand->walk->error;
		if (block->slots[place] != start + few[i] ||
		    (fields != 0 && (block->fields[place] & fields) == 0))
			continue;
		r = catalog_index_leaf_weight(hands, hand, start + few[i], &weight);
		if (r != 0)
			return r;
		if (weight > 0)
			add(bits, to, few[i], weight * hands->sums[block->impacts[place]]);
	}
	return 0;
}

/* Whether a list is already at or after end, as most are in most windows. */
static bool is_beyond(const struct catalog_index_hand *hand, uint32_t end)
{
	const struct catalog_index_block *block = &hand->walk->block;

	if (hand->walk->ended)
		return hand->walk->error == 0;
	return block->count > 0 && hand->place < block->count && block->slots[hand->place] >= end;
}

int catalog_index_sums_word_window(struct catalog_index_hands *hands,
				   const struct catalog_index_leaf *leaf,
				   struct catalog_index_state_of *state, uint32_t window,
				   const uint64_t *need, uint64_t *bits, float *sums)
{
	uint64_t windows = windows_of(hands);
	uint32_t start = window * WINDOW;
	uint64_t needed = need[0] == UINT64_MAX ? WINDOW : catalog_index_bits_count(need);
	CATALOG_SCRATCH uint16_t few[SEEKS_MAX];
	size_t count = 0;
	bool is_first = true;
	int r = 0;

	if (needed <= SEEKS_MAX && needed * SEEK_COST < state->postings / windows)
		(void)catalog_index_bits_list(need, SEEKS_MAX, few, &count); /* they all fit */
	for (size_t i = 0; r == 0 && i < state->count; i++) {
		struct catalog_index_hand *hand = &hands->hands[state->first + i];

		if (is_beyond(hand, start + WINDOW))
			continue;
		if (count > 0 && count * SEEK_COST < hand->list->count / windows)
			r = take_few(hands, hand, leaf->fields, start, few, count, bits, sums);
		else
			r = take_all(hands, hand, leaf->fields, start, need, needed < FEW_NEEDED,
				     is_first, bits, sums);
		is_first = false;
	}
	return r;
}

void catalog_index_sums_phrase_window(struct catalog_index_state_of *state, uint32_t window,
				      uint64_t *bits, float *sums)
{
	uint32_t start = window * WINDOW;

	for (; state->slot_next < state->slot_count &&
	       state->slots[state->slot_next] < start + WINDOW;
	     state->slot_next++)
		if (state->slots[state->slot_next] >= start)
			add(bits, sums, state->slots[state->slot_next] - start,
			    state->sums[state->slot_next]);
}
