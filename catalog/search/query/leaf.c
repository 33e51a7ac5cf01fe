/* catalog/search/query/leaf.c - what does not go by windows is found when a segment is begun: a
 * phrase needs positions, which are read only where all of its words are; a prefix is many lists.
 */
#include "catalog/search/query/leaf.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/impact.h"
#include "catalog/search/query/phrase.h"

#define WINDOW       CATALOG_INDEX_LIST_WINDOW
#define WINDOW_WORDS CATALOG_INDEX_LIST_WINDOW_WORDS
#define FORMS        CATALOG_INDEX_TERMS_FORMS

int catalog_index_leaf_open(struct catalog_index_hands *hands, struct catalog_txn *txn,
			    const struct catalog_index_plan *plan, uint64_t postings_max)
{
	memset(hands, 0, sizeof *hands);
	hands->txn = txn;
	hands->plan = plan;
	hands->postings_max = postings_max;
	hands->english = catalog_index_text_language("en");
	hands->sums = catalog_index_impact_sums();
	return catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &hands->cursor);
}

static void end_segment(struct catalog_index_hands *hands)
{
	for (size_t i = 0; i < hands->plan->leaf_count; i++) {
		struct catalog_index_state_of *state = &hands->states[i];

		free(state->slots);
		free(state->sums);
		free(state->bits);
		free(state->plains);
		*state = (struct catalog_index_state_of){0};
	}
	hands->count = 0;
}

void catalog_index_leaf_close(struct catalog_index_hands *hands)
{
	end_segment(hands);
	if (hands->cursor != NULL)
		catalog_store_cursor_close(hands->cursor);
	free(hands->hands);
	free(hands->walks);
	catalog_index_substitute_close(&hands->substitutes);
}

/* --- beginning a segment ----------------------------------------------------------------- */

/* The substitutes for a leaf's terms, which come one after the other. */
static const struct catalog_index_substitute *
substitutes_of(const struct catalog_index_hands *hands, const struct catalog_index_leaf *leaf,
	       size_t *ret_count)
{
	const struct catalog_index_substitutes *all = &hands->substitutes;
	size_t first = 0, end;

	while (first < all->count && all->lists[first].term < leaf->first)
		first++;
	for (end = first; end < all->count && all->lists[end].term < leaf->first + leaf->count;)
		end++;
	*ret_count = end - first;
	return end > first ? all->lists + first : NULL;
}

/* Have a hand for each list that a leaf may have; its terms may be another's, too. */
static int make_room(struct catalog_index_hands *hands)
{
	size_t room = 1, count;

	for (size_t l = 0; l < hands->plan->leaf_count; l++) {
		const struct catalog_index_leaf *leaf = &hands->plan->leaves[l];

		(void)substitutes_of(hands, leaf, &count);
		room += leaf->count * FORMS + count;
	}
	if (room <= hands->room)
		return 0;
	free(hands->hands);
	free(hands->walks);
	hands->room = 0;
	hands->hands = calloc(room, sizeof *hands->hands);
	/* Not cleared: opening a walk sets what is read, and a block is large. */
	hands->walks = malloc(room * sizeof *hands->walks);
	if (hands->hands == NULL || hands->walks == NULL)
		return -ENOMEM;
	hands->room = room;
	return 0;
}

static struct catalog_index_hand *new_hand(struct catalog_index_hands *hands,
					   const struct catalog_index_list *list)
{
	struct catalog_index_hand *hand = &hands->hands[hands->count];

	assert(hands->count < hands->room);
	*hand = (struct catalog_index_hand){.list = list, .walk = &hands->walks[hands->count++]};
	catalog_index_walk_open(hand->walk, list, hands->cursor, hands->segment->id);
	return hand;
}

/* Open a list for a leaf, or add to the hand that has it: what was typed mostly has the stem, too.
 */
static void add_list(struct catalog_index_hands *hands, const struct catalog_index_leaf *leaf,
		     struct catalog_index_state_of *state, const struct catalog_index_list *list,
		     float weight, uint32_t languages, bool unsaid)
{
	struct catalog_index_hand *hand = &hands->hands[state->first];
	const struct catalog_index_hand *end = &hands->hands[hands->count];

	if (leaf->fields != 0 && (list->fields & leaf->fields) == 0)
		return;
	while (hand < end && (hand->more > 0 || !catalog_index_list_is_same(hand->list, list)))
		hand++;
	if (hand == end) {
		hand = new_hand(hands, list);
		hand->walk->block.bare = leaf->fields == 0;
		state->postings += list->count;
	}
	if (languages == UINT32_MAX) {
		hand->weight += weight;
		return;
	}
	hand->more = weight;
	hand->languages = languages;
	hand->unsaid = unsaid;
}

static void begin_word(struct catalog_index_hands *hands, const struct catalog_index_leaf *leaf,
		       struct catalog_index_state_of *state, const struct catalog_index_list *lists)
{
	size_t count;
	const struct catalog_index_substitute *others = substitutes_of(hands, leaf, &count);

	state->first = hands->count;
	for (size_t i = leaf->first; i < leaf->first + leaf->count; i++)
		for (size_t f = 0; f < FORMS; f++) {
			const struct catalog_index_term *term = &hands->plan->terms[i];
			const struct catalog_index_list *list = &lists[FORMS * i + f];

			if (list->count > 0 && !list->plain)
				add_list(hands, leaf, state, list, term->weights[f],
					 term->languages[f], true);
		}
	for (size_t i = 0; i < count; i++) {
		const struct catalog_index_term *term = &hands->plan->terms[others[i].term];

		add_list(hands, leaf, state, &others[i].list, term->weights[others[i].form],
			 term->languages[others[i].form] & others[i].languages,
			 (others[i].languages & hands->english) != 0);
	}
	state->count = hands->count - state->first;
}

int catalog_index_leaf_open_spoken(struct catalog_index_hands *hands, uint32_t window)
{
	int r = 0;

	if (hands->spoken_in != window)
		r = catalog_index_columns_get(
			hands->txn, hands->segment->id, window, CATALOG_INDEX_COLUMNS_LANGUAGES,
			catalog_index_segment_window_slots(hands->segment->slots, window),
			&hands->spoken);
	hands->spoken_in = r == 0 ? window : UINT32_MAX;
	return r;
}

int catalog_index_leaf_weight(struct catalog_index_hands *hands,
			      const struct catalog_index_hand *hand, uint32_t slot,
			      float *ret_weight)
{
	uint32_t set;
	int r;

	*ret_weight = hand->weight;
	if (hand->more <= 0)
		return 0;
	r = catalog_index_leaf_open_spoken(hands, slot / WINDOW);
	if (r != 0 || slot >= hands->segment->slots)
		return r != 0 ? r : -EIO;
	set = catalog_index_columns_languages(&hands->spoken, slot % WINDOW);
	if (set == 0 ? hand->unsaid : (set & hand->languages) != 0)
		*ret_weight += hand->more;
	return 0;
}

uint32_t catalog_index_leaf_place(const struct catalog_index_block *block, uint32_t from,
				  uint32_t slot)
{
	uint32_t step = 1, left;

	/* What is sought is mostly near. */
	while (from + step < block->count && block->slots[from + step - 1] < slot) {
		from += step;
		step *= 2;
	}
	/* Then without a branch on what is compared, which no processor can foresee. */
	for (left = step < block->count - from ? step : block->count - from; left > 0;) {
		uint32_t half = (left + 1) / 2;

		from += block->slots[from + half - 1] < slot ? half : 0;
		left -= half;
	}
	return from;
}

bool catalog_index_leaf_seek(struct catalog_index_hands *hands, struct catalog_index_hand *hand,
			     uint32_t slot, uint32_t *ret_place)
{
	struct catalog_index_walk *walk = hand->walk;

	if (walk->ended)
		return false;
	if (walk->block.count == 0 || walk->block.slots[walk->block.count - 1] < slot) {
		if (!catalog_index_walk_seek(walk, slot, &hands->read))
			return false;
		hand->place = 0;
	}
	hand->place = catalog_index_leaf_place(&walk->block, hand->place, slot);
	*ret_place = hand->place;
	return true;
}

static int begin_phrase(struct catalog_index_hands *hands, const struct catalog_index_leaf *leaf,
			struct catalog_index_state_of *state,
			const struct catalog_index_list *lists)
{
	state->first = hands->count;
	for (size_t i = leaf->first; i < leaf->first + leaf->count; i++) {
		const struct catalog_index_list *list = &lists[FORMS * i];

		if (list->count == 0 || (leaf->fields != 0 && (list->fields & leaf->fields) == 0))
			return 0;
		new_hand(hands, list)->walk->block.bare = leaf->fields == 0;
	}
	return catalog_index_phrase_find(hands, leaf, state);
}

static int begin_prefix(struct catalog_index_hands *hands, const struct catalog_index_leaf *leaf,
			struct catalog_index_state_of *state)
{
	const struct catalog_index_term *term;
	uint32_t windows = (hands->segment->slots + WINDOW - 1) / WINDOW;
	struct catalog_index_reader reader = {0};
	struct catalog_index_walk *walk;
	int r;

	state->bits = calloc(windows, WINDOW / 8);
	if (state->bits == NULL)
		return -ENOMEM;
	if (leaf->count == 0) /* what was typed holds no word */
		return 0;
	term = &hands->plan->terms[leaf->first];
	walk = malloc(sizeof *walk);
	if (walk == NULL)
		return -ENOMEM;
	r = catalog_index_terms_begin(hands->cursor, &reader, hands->segment->id,
				      (struct catalog_span){term->bytes, term->len},
				      CATALOG_INDEX_AT);
	while (r == 0 && reader.term_len >= term->len &&
	       memcmp(reader.term, term->bytes, term->len) == 0) {
		uint32_t from = 0;

		if (reader.term[reader.term_len - 1] != CATALOG_INDEX_TEXT_WORD ||
		    (leaf->fields != 0 && (reader.list.fields & leaf->fields) == 0)) {
			r = catalog_index_terms_next(hands->cursor, &reader);
			continue;
		}
		catalog_index_walk_open(walk, &reader.list, hands->cursor, hands->segment->id);
		while (catalog_index_walk_seek(walk, from, &hands->read)) {
			const struct catalog_index_block *block = &walk->block;

			for (uint32_t i = 0; i < block->count; i++)
				if (block->slots[i] < hands->segment->slots &&
				    (leaf->fields == 0 || (block->fields[i] & leaf->fields) != 0))
					state->bits[block->slots[i] / 64] |=
						UINT64_C(1) << block->slots[i] % 64;
			from = block->slots[block->count - 1] + 1;
		}
		r = walk->error;
		if (r == 0 && hands->read > hands->postings_max)
			r = -ENOSPC;
		hands->read++; /* of the term itself */
		if (r == 0)
			r = catalog_index_terms_next(hands->cursor, &reader);
	}
	catalog_index_terms_end(&reader);
	free(walk);
	return r == -ENOENT ? 0 : r;
}

static int begin_value(struct catalog_index_hands *hands, const struct catalog_index_leaf *leaf,
		       struct catalog_index_state_of *state)
{
	const uint8_t *bytes = leaf->values.bytes;
	size_t count = 0;

	for (size_t at = 0; at < leaf->values.len; count++)
		at += 2 + (size_t)(bytes[at] | bytes[at + 1] << 8);
	state->plains = calloc(count + 1, sizeof *state->plains);
	if (state->plains == NULL)
		return -ENOMEM;
	for (size_t at = 0; at < leaf->values.len;) {
		size_t len = (size_t)(bytes[at] | bytes[at + 1] << 8);
		struct catalog_index_list list;
		int r = catalog_index_terms_find(hands->cursor, hands->segment->id,
						 (struct catalog_span){bytes + at + 2, len}, &list);

		at += 2 + len;
		if (r == -ENOENT)
			continue;
		if (r == 0) {
			state->postings += list.count;
			r = catalog_index_walk_plain(hands->cursor, hands->segment->id, &list,
						     &state->plains[state->plain_count++]);
		}
		if (r != 0)
			return r;
	}
	return 0;
}

int catalog_index_leaf_begin(struct catalog_index_hands *hands,
			     const struct catalog_index_segment *segment,
			     const struct catalog_index_list *lists)
{
	int r;

	end_segment(hands);
	hands->segment = segment;
	hands->spoken_in = UINT32_MAX;
	r = catalog_index_substitute_find(&hands->substitutes, hands->cursor, segment->id,
					  hands->plan, lists);
	if (r == 0)
		r = make_room(hands);
	for (size_t i = 0; r == 0 && i < hands->plan->leaf_count; i++) {
		const struct catalog_index_leaf *leaf = &hands->plan->leaves[i];
		struct catalog_index_state_of *state = &hands->states[i];

		switch (leaf->kind) {
		case CATALOG_INDEX_LEAF_WORD: begin_word(hands, leaf, state, lists); break;
		case CATALOG_INDEX_LEAF_PHRASE: r = begin_phrase(hands, leaf, state, lists); break;
		case CATALOG_INDEX_LEAF_PREFIX: r = begin_prefix(hands, leaf, state); break;
		case CATALOG_INDEX_LEAF_VALUE: r = begin_value(hands, leaf, state); break;
		case CATALOG_INDEX_LEAF_ISSUED:
		case CATALOG_INDEX_LEAF_MODIFIED:
		case CATALOG_INDEX_LEAF_TIME:
		case CATALOG_INDEX_LEAF_UNSTATED:
		case CATALOG_INDEX_LEAF_BBOX: break;
		}
	}
	return r;
}

/* --- which window next ------------------------------------------------------------------- */

/* The first window at or after `from` in which a leaf has something. */
uint32_t catalog_index_leaf_next(struct catalog_index_hands *hands, uint16_t nth, uint32_t from)
{
	const struct catalog_index_leaf *leaf = &hands->plan->leaves[nth];
	struct catalog_index_state_of *state = &hands->states[nth];
	uint32_t best = UINT32_MAX, windows = (hands->segment->slots + WINDOW - 1) / WINDOW, place;

	switch (leaf->kind) {
	case CATALOG_INDEX_LEAF_WORD:
		for (size_t i = 0; i < state->count && best != from; i++) {
			struct catalog_index_hand *hand = &hands->hands[state->first + i];

			if (catalog_index_leaf_seek(hands, hand, from * WINDOW, &place) &&
			    hand->walk->block.slots[place] / WINDOW < best)
				best = hand->walk->block.slots[place] / WINDOW;
		}
		return best;
	case CATALOG_INDEX_LEAF_PHRASE:
		while (state->slot_next < state->slot_count &&
		       state->slots[state->slot_next] / WINDOW < from)
			state->slot_next++;
		return state->slot_next < state->slot_count
			       ? state->slots[state->slot_next] / WINDOW
			       : UINT32_MAX;
	case CATALOG_INDEX_LEAF_PREFIX:
		for (uint32_t w = from; w < windows; w++)
			for (size_t i = 0; i < WINDOW_WORDS; i++)
				if (state->bits[(size_t)w * WINDOW_WORDS + i] != 0)
					return w;
		return UINT32_MAX;
	case CATALOG_INDEX_LEAF_VALUE:
		for (size_t i = 0; i < state->plain_count && best != from; i++) {
			uint32_t w = catalog_index_list_plain_window(&state->plains[i], from);

			best = w < best ? w : best;
		}
		return best;
	case CATALOG_INDEX_LEAF_ISSUED:
	case CATALOG_INDEX_LEAF_MODIFIED:
	case CATALOG_INDEX_LEAF_TIME:
	case CATALOG_INDEX_LEAF_UNSTATED:
	case CATALOG_INDEX_LEAF_BBOX: break;
	}
	return from;
}
