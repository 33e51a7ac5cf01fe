/* catalog/search/query/guess_language.c - guesses the language of a query from the listings that
 * contain its words.  A possible stop word of another language ("dem" in "DEM Kenya") is ignored,
 * unless there is no other word.  One block of a word's longest list is a sufficient sample. */
#include "catalog/search/query/guess_language.h"

#include <string.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/lists/walk.h"

#define FORMS     CATALOG_INDEX_TERMS_FORMS
#define WINDOW    CATALOG_INDEX_LIST_WINDOW
#define LANGUAGES 32
#define BLOCKS    8    /* sampled per list when checking a language */
#define FOREIGN   32   /* reject a language with under 1 in this many listings */
#define SHARE     0.5f /* of the leading language's votes, for another to be included */

/* Count the listings of a block by language.  A multilingual listing counts for each. */
static int count_languages(struct catalog_index_prepared *question,
			   const struct catalog_index_segment *segment,
			   const struct catalog_index_block *block, uint32_t counts[LANGUAGES])
{
	struct catalog_index_column column;
	uint32_t opened = UINT32_MAX;

	for (uint32_t i = 0; i < block->count; i++) {
		uint32_t slot = block->slots[i], set;

		if (slot / WINDOW != opened) {
			int r = catalog_index_columns_get(
				question->txn, segment->id, slot / WINDOW,
				CATALOG_INDEX_COLUMNS_LANGUAGES,
				catalog_index_segment_window_slots(segment->slots, slot / WINDOW),
				&column);

			if (r != 0)
				return r;
			opened = slot / WINDOW;
		}
		set = catalog_index_columns_languages(&column, slot % WINDOW);
		for (uint32_t left = set; left != 0; left &= left - 1)
			counts[__builtin_ctz(left)]++;
	}
	return 0;
}

/* Add the share of each language among listings that have a word as it was typed. */
static int ask_word(struct catalog_index_prepared *question, size_t term, float votes[LANGUAGES])
{
	const struct catalog_index_list *longest = NULL;
	const struct catalog_index_segment *segment = NULL;
	struct catalog_index_walk walk;
	uint32_t counts[LANGUAGES] = {0}, sum = 0;
	uint64_t read = 0;
	int r;

	for (size_t s = 0; s < question->state->count; s++) {
		const struct catalog_index_list *list =
			&catalog_index_prepared_lists(question, s)[term * FORMS];

		if (list->count > (longest == NULL ? 0 : longest->count)) {
			longest = list;
			segment = &question->state->segments[s];
		}
	}
	if (longest == NULL)
		return 0;
	catalog_index_walk_open(&walk, longest, question->cursor, segment->id);
	if (!catalog_index_walk_seek(&walk, 0, &read))
		return walk.error;
	r = count_languages(question, segment, &walk.block, counts);
	for (size_t i = 0; i < LANGUAGES; i++)
		sum += counts[i];
	for (size_t i = 0; r == 0 && sum > 0 && i < LANGUAGES; i++)
		votes[i] += (float)counts[i] / (float)sum;
	return r;
}

/* The first leaf at or after `from` that is a word to look for; leaf_count if none is. */
static size_t next_word(const struct catalog_index_plan *plan, size_t from)
{
	while (from < plan->leaf_count &&
	       (plan->leaves[from].kind != CATALOG_INDEX_LEAF_WORD || !plan->leaves[from].scored ||
		plan->leaves[from].count == 0))
		from++;
	return from;
}

/* Collect the votes of the possible stop words, or of the other words. */
static int ask_words(struct catalog_index_prepared *question, bool small, float votes[LANGUAGES])
{
	const struct catalog_index_plan *plan = &question->plan;
	int r = 0;

	for (size_t l = next_word(plan, 0); r == 0 && l < plan->leaf_count;
	     l = next_word(plan, l + 1)) {
		size_t first = plan->leaves[l].first;
		const struct catalog_index_term *typed = &plan->terms[first];

		if (catalog_index_detect_is_small((struct catalog_span){typed->bytes, typed->len},
						  0) == small)
			r = ask_word(question, first, votes);
	}
	return r;
}

/* Count the listings that have a word as typed, in blocks sampled across each list: in total, and
 * in the given languages. */
static int count_spoken(struct catalog_index_prepared *question, size_t term, uint32_t languages,
			uint64_t *all, uint64_t *own)
{
	for (size_t s = 0; s < question->state->count; s++) {
		const struct catalog_index_segment *segment = &question->state->segments[s];
		const struct catalog_index_list *list =
			&catalog_index_prepared_lists(question, s)[term * FORMS];
		uint32_t counts[LANGUAGES] = {0}, step = segment->slots / BLOCKS;
		struct catalog_index_walk walk;
		uint64_t read = 0;

		if (list->count == 0)
			continue;
		catalog_index_walk_open(&walk, list, question->cursor, segment->id);
		for (uint32_t i = 0; i < BLOCKS && catalog_index_walk_seek(&walk, step * i, &read);
		     i++) {
			int r = count_languages(question, segment, &walk.block, counts);

			if (r != 0)
				return r;
			*all += walk.block.count; /* `read` includes skipped blocks */
		}
		if (walk.error != 0)
			return walk.error;
		for (uint32_t left = languages; left != 0; left &= left - 1)
			*own += counts[__builtin_ctz(left)];
	}
	return 0;
}

/* Drop the user's languages if the query's words occur almost only in listings in other languages:
 * "malaria cases" on a French page should not match "cas". */
static int doubt_asker(struct catalog_index_prepared *question)
{
	struct catalog_index_plan *plan = &question->plan;
	uint64_t all = 0, own = 0;
	int r = 0;

	for (size_t l = next_word(plan, 0); r == 0 && l < plan->leaf_count;
	     l = next_word(plan, l + 1))
		r = count_spoken(question, plan->leaves[l].first, question->query->languages, &all,
				 &own);
	if (r == 0 && own * FOREIGN < all)
		plan->asked &= ~question->query->languages;
	return r;
}

int catalog_index_guess_language_guess(struct catalog_index_prepared *question)
{
	uint32_t told = question->plan.asked, own = question->query->languages;
	float votes[LANGUAGES] = {0}, most = 0;
	int r = 0;

	for (int small = 0; r == 0 && most <= 0 && small < 2; small++) {
		r = ask_words(question, small != 0, votes);
		for (size_t i = 0; i < LANGUAGES; i++)
			most = votes[i] > most ? votes[i] : most;
	}
	for (size_t i = 0; r == 0 && most > 0 && i < LANGUAGES; i++)
		if (votes[i] >= most * SHARE)
			question->plan.asked |= UINT32_C(1) << i;
	/* Stop words identify the language reliably, so check only without them. */
	if (r == 0 && own != 0 && told == own && (question->plan.asked & ~own) != 0 &&
	    catalog_index_detect_language((struct catalog_span){
		    (const uint8_t *)question->query->text, strlen(question->query->text)}) == 0)
		r = doubt_asker(question);
	return r;
}
