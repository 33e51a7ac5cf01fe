/* catalog/search/query/phrase.c - the two rarest words are looked for together: where they stand as
 * far from one another as in the phrase, which is in few of the documents that have both, the
 * others are looked for as well. */
#include "catalog/search/query/phrase.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define WORDS_MAX CATALOG_INDEX_QUERY_WORDS_MAX
#define STRETCH   1024      /* slots */
#define NONE      UINT8_MAX /* a block has fewer postings */
#define RARE      8         /* times as many documents have the next: then it is sought in */

struct phrase {
	struct catalog_index_hands *hands;
	const struct catalog_index_leaf *leaf;
	struct catalog_index_state_of *state;
	size_t order[WORDS_MAX];    /* of the words, the rarest first */
	uint32_t places[WORDS_MAX]; /* of the document at hand in their blocks */
	struct catalog_index_positions positions[WORDS_MAX];
};

static struct catalog_index_hand *hand_of(const struct phrase *phrase, size_t word)
{
	return &phrase->hands->hands[phrase->state->first + word];
}

static void sort_words(struct phrase *phrase)
{
	for (size_t i = 0; i < phrase->leaf->count; i++) {
		uint32_t count = hand_of(phrase, i)->list->count;
		size_t at = i;

		for (; at > 0 && hand_of(phrase, phrase->order[at - 1])->list->count > count; at--)
			phrase->order[at] = phrase->order[at - 1];
		phrase->order[at] = i;
	}
}

static int add_slot(struct catalog_index_state_of *state, uint32_t slot, float sum)
{
	if (state->slot_count == state->slot_room) {
		size_t room = state->slot_room * 2 + 64;
		uint32_t *slots = reallocarray(state->slots, room, sizeof *slots);
		float *sums;

		if (slots == NULL)
			return -ENOMEM;
		state->slots = slots;
		sums = reallocarray(state->sums, room, sizeof *sums);
		if (sums == NULL)
			return -ENOMEM;
		state->sums = sums;
		state->slot_room = room;
	}
	state->slots[state->slot_count] = slot;
	state->sums[state->slot_count++] = sum;
	return 0;
}

/* Whether all words stand one after the other: each is sought where the first is, plus its place
 * among them, until all agree. */
static bool is_phrase(const struct phrase *phrase)
{
	struct catalog_index_places words[WORDS_MAX];
	size_t count = phrase->leaf->count;
	uint32_t start = 0;

	for (size_t i = 0; i < count; i++) {
		words[i] = catalog_index_positions_begin(&phrase->positions[i]);
		if (!catalog_index_positions_next(&words[i]))
			return false;
	}
	for (size_t i = 0, agreed = 0; agreed < count; i = i + 1 == count ? 0 : i + 1) {
		while (words[i].position < start + i)
			if (!catalog_index_positions_next(&words[i]))
				return false;
		if (words[i].position == start + i) {
			agreed++;
		} else {
			start = words[i].position - (uint32_t)i;
			agreed = 1;
		}
	}
	return true;
}

/* Add a document that has the phrase, unless that is in another field. */
static int take(struct phrase *phrase, uint32_t slot)
{
	uint8_t asked = phrase->leaf->fields, fields = UINT8_MAX;
	float sum = INFINITY;

	for (size_t i = 0; i < phrase->leaf->count; i++) {
		const struct catalog_index_block *block = &hand_of(phrase, i)->walk->block;
		float own = phrase->hands->sums[block->impacts[phrase->places[i]]];

		fields &= asked != 0 ? block->fields[phrase->places[i]] : UINT8_MAX;
		sum = own < sum ? own : sum;
	}
	return asked != 0 && (fields & asked) == 0 ? 0 : add_slot(phrase->state, slot, sum);
}

/* Go to the first document at or after *slot that has a word; false at the end. */
static bool seek(struct phrase *phrase, size_t word, uint32_t *slot)
{
	struct catalog_index_hand *hand = hand_of(phrase, word);

	if (!catalog_index_leaf_seek(phrase->hands, hand, *slot, &phrase->places[word]))
		return false;
	*slot = hand->walk->block.slots[phrase->places[word]];
	return true;
}

static bool get_positions(struct phrase *phrase, size_t word)
{
	return catalog_index_walk_positions(hand_of(phrase, word)->walk, phrase->places[word],
					    &phrase->positions[word]);
}

/* Whether the two rarest words stand as in the phrase in the document at hand. */
static bool is_pair(const struct phrase *phrase)
{
	size_t one = phrase->order[0], other = phrase->order[1];
	size_t first = one < other ? one : other, second = one < other ? other : one;

	return catalog_index_positions_follow(&phrase->positions[first], &phrase->positions[second],
					      (uint32_t)(second - first));
}

/* Whether the other words are in the document of a pair, and all one after the other. */
static bool has_rest(struct phrase *phrase, uint32_t slot)
{
	for (size_t i = 2; i < phrase->leaf->count; i++) {
		uint32_t own = slot;

		if (!seek(phrase, phrase->order[i], &own) || own != slot ||
		    !get_positions(phrase, phrase->order[i]))
			return false;
	}
	return phrase->leaf->count <= 2 || is_phrase(phrase);
}

/* Take a document in which the two rarest words stand as in the phrase, if the others do. */
static int take_pair(struct phrase *phrase, uint32_t slot)
{
	return has_rest(phrase, slot) ? take(phrase, slot) : 0;
}

/* --- a word that is much rarer than the next ------------------------------------------------ */

/* Look for each of its documents in the list of the next. */
static int seek_pairs(struct phrase *phrase)
{
	size_t one = phrase->order[0], other = phrase->order[1];
	const struct catalog_index_hands *hands = phrase->hands;
	int r = 0;

	for (uint32_t slot = 0, own; r == 0 && hands->read <= hands->postings_max;) {
		if (!seek(phrase, one, &slot))
			break;
		own = slot;
		if (phrase->leaf->count > 1 && !seek(phrase, other, &slot))
			break;
		if (slot != own)
			continue;
		if (phrase->leaf->count == 1)
			r = take(phrase, slot);
		else if (get_positions(phrase, one) && get_positions(phrase, other) &&
			 is_pair(phrase))
			r = take_pair(phrase, slot);
		slot++;
	}
	return r;
}

/* --- two words that are in many ------------------------------------------------------------ */

/* A list that is read block by block. */
struct run {
	struct catalog_index_walk *walk;
	uint32_t place;                           /* in the walk's block */
	uint32_t tails[CATALOG_INDEX_LIST_BLOCK]; /* where those of its positions begin */
};

/* Go to the block that has the first document at or after slot, unless there are some left in the
 * one at hand.  False at the end, or if the list has no positions. */
static bool fill(struct catalog_index_hands *hands, struct run *run, uint32_t slot)
{
	struct catalog_index_walk *walk = run->walk;

	if (run->place < walk->block.count && walk->block.slots[walk->block.count - 1] >= slot)
		return true;
	run->place = 0;
	return catalog_index_walk_seek(walk, slot, &hands->read) &&
	       catalog_index_walk_open_positions(walk) &&
	       catalog_index_positions_find(&walk->positions, run->tails);
}

/* Where the documents that both blocks have are in them, from their places on: of a stretch those
 * of one are noted by slot, and those of the other looked up.  To compare them in turn would be a
 * branch for each that nothing foresees. */
static size_t find_both(struct run *a, struct run *b,
			uint8_t ret_both[CATALOG_INDEX_LIST_BLOCK + 1][2])
{
	const struct catalog_index_block *in_a = &a->walk->block, *in_b = &b->walk->block;
	uint32_t first = in_a->slots[a->place], last, i = a->place, k;
	uint8_t noted[STRETCH];
	size_t count = 0;

	memset(noted, NONE, sizeof noted);
	for (; i < in_a->count && in_a->slots[i] - first < STRETCH; i++)
		noted[in_a->slots[i] - first] = (uint8_t)i;
	last = in_a->slots[i - 1];
	k = catalog_index_leaf_place(in_b, b->place, first);
	for (; k < in_b->count && in_b->slots[k] <= last; k++) {
		uint8_t place = noted[in_b->slots[k] - first];

		ret_both[count][0] = place;
		ret_both[count][1] = (uint8_t)k;
		count += place != NONE;
	}
	/* What is behind the other's block is compared with the next. */
	a->place = k < in_b->count
			   ? i
			   : catalog_index_leaf_place(in_a, a->place, in_b->slots[k - 1] + 1);
	b->place = k;
	return count;
}

static bool place_at(struct phrase *phrase, size_t word, const struct run *run, uint8_t place)
{
	phrase->places[word] = place;
	return catalog_index_positions_at(&run->walk->positions, run->tails, place,
					  &phrase->positions[word]);
}

/* Read both lists to the end. */
static int merge_pairs(struct phrase *phrase)
{
	size_t one = phrase->order[0], other = phrase->order[1];
	struct catalog_index_hands *hands = phrase->hands;
	struct run a = {.walk = hand_of(phrase, one)->walk};
	struct run b = {.walk = hand_of(phrase, other)->walk};
	uint8_t both[CATALOG_INDEX_LIST_BLOCK + 1][2];
	int r = 0;

	for (uint32_t slot = 0; r == 0 && hands->read <= hands->postings_max;) {
		size_t count;

		if (!fill(hands, &a, slot) || !fill(hands, &b, a.walk->block.slots[a.place]))
			break;
		count = find_both(&a, &b, both);
		for (size_t i = 0; r == 0 && i < count; i++) {
			if (!place_at(phrase, one, &a, both[i][0]) ||
			    !place_at(phrase, other, &b, both[i][1]))
				return -EIO;
			if (is_pair(phrase))
				r = take_pair(phrase, a.walk->block.slots[both[i][0]]);
		}
		if (b.place < b.walk->block.count)
			slot = b.walk->block.slots[b.place];
	}
	return r;
}

int catalog_index_phrase_find(struct catalog_index_hands *hands,
			      const struct catalog_index_leaf *leaf,
			      struct catalog_index_state_of *state)
{
	struct phrase phrase = {.hands = hands, .leaf = leaf, .state = state};
	bool rare;
	int r;

	if (leaf->count == 0)
		return 0;
	sort_words(&phrase);
	rare = leaf->count == 1 || hand_of(&phrase, phrase.order[0])->list->count <
					   hand_of(&phrase, phrase.order[1])->list->count / RARE;
	r = rare ? seek_pairs(&phrase) : merge_pairs(&phrase);
	for (size_t i = 0; r == 0 && i < leaf->count; i++)
		r = hand_of(&phrase, i)->walk->error;
	return r == 0 && hands->read > hands->postings_max ? -ENOSPC : r;
}
