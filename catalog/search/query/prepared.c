#include "catalog/search/query/prepared.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unicode/utf8.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/index/ending.h"
#include "catalog/search/index/verbatim.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/lists/walk.h"
#include "catalog/search/query/compound.h"
#include "catalog/search/query/mentions.h"
#include "catalog/search/query/optional.h"
#include "catalog/search/query/tiers.h"
#include "catalog/search/query/typo.h"
#include "catalog/search/text/detect.h"

#define FORMS CATALOG_INDEX_TERMS_FORMS

/* The lists of a term in all segments.  A query looks its terms up several times as it grows. */
struct catalog_index_looked_up {
	struct catalog_index_looked_up *next;
	size_t len;
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	struct catalog_index_list lists[][FORMS];
};

/* --- the language of the query ---------------------------------------------------------------- */

/* Infers the language of a query from the listings that contain its words, when neither the
 * client nor stop words identify it.
 *
 * A possible stop word of another language ("dem" in "DEM Kenya") is ignored, unless there is no
 * other word.  One block of a word's longest list is a sufficient sample. */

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

/* Add to question->plan.asked what the listings tell; it stays if they tell nothing.  The lists are
 * looked up.  Returns 0, -EIO. */
static int guess_language(struct catalog_index_prepared *question)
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

/* --- words written together or apart ---------------------------------------------------------- */

/* Matches words written together or apart: "open street map" finds OpenStreetMap, and "landuse"
 * finds land use. */

#define NONE   CATALOG_INDEX_PLAN_NONE
#define MOST   3  /* words that are joined */
#define JOINED 5  /* bytes of what they are together */
#define LEAST  6  /* bytes of a word that is taken apart */
#define PART   3  /* bytes of either part of it */
#define FEW    10 /* listings that have such a word */

/* The same of a word that no listing has. */
#define SHORT      5
#define SHORT_PART 2
#define WAYS       3 /* in which it is taken apart */

/* The same of a word in Chinese characters, of three bytes each. */
#define CHINESE_LEAST 12
#define CHINESE_PART  6

/* The leaf of a word that has no quotes around it and no field before it; NULL if it is none. */
static struct catalog_index_leaf *word_of(struct catalog_index_plan *plan, uint16_t node)
{
	struct catalog_index_leaf *leaf = NULL;

	if (node != NONE && plan->nodes[node].kind == CATALOG_INDEX_NODE_LEAF)
		leaf = &plan->leaves[plan->nodes[node].leaf];
	return leaf != NULL && leaf->kind == CATALOG_INDEX_LEAF_WORD && leaf->scored &&
			       !leaf->quoted && !leaf->small && leaf->fields == 0 && leaf->count > 0
		       ? leaf
		       : NULL;
}

static bool is_chinese(uint8_t first)
{
	return first >= 0xe3 && first <= 0xe9;
}

/* Whether a listing has a word as it was typed; of Chinese also in the other script. */
static int is_there(const struct catalog_index_prepared *question, struct catalog_span word,
		    bool *ret_is)
{
	struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];
	int r = 0;

	*ret_is = false;
	for (size_t s = question->state->count; r == 0 && !*ret_is && s > 0; s--) {
		r = catalog_index_terms_find_forms(
			question->cursor, question->state->segments[s - 1].id, word, lists);
		*ret_is = r == 0 &&
			  (lists[0].count > 0 || (is_chinese(word.bytes[0]) && lists[1].count > 0));
	}
	return r;
}

/* "2.5" is two words, of which the first may belong to what stands before it: "PM2.5". */
static uint16_t first_of(const struct catalog_index_plan *plan, uint16_t node)
{
	return plan->nodes[node].kind == CATALOG_INDEX_NODE_AND ? plan->nodes[node].child : node;
}

/* Whether a word begins with a letter and has a digit, as short names of things do: "h5n1". */
static bool is_code(const uint8_t *bytes, size_t len)
{
	size_t at = 0;

	while (at < len && bytes[at] > '9')
		at++;
	return at > 0 && at < len;
}

/* Join the words of a node and its neighbours, one after the other. */
static int join(struct catalog_index_prepared *question, uint16_t first, bool *changed)
{
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_index_leaf *leaves[MOST];
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t count = 0, len = 0;
	int r = 0;

	for (uint16_t at = first; r == 0 && count < MOST && at != NONE; at = plan->nodes[at].next) {
		struct catalog_index_leaf *leaf =
			word_of(plan, count > 0 ? first_of(plan, at) : at);
		const struct catalog_index_term *typed;
		bool is = false;

		if (leaf == NULL)
			break;
		typed = &plan->terms[leaf->first];
		if (len + typed->len > sizeof bytes)
			break;
		memcpy(bytes + len, typed->bytes, typed->len);
		len += typed->len;
		leaves[count++] = leaf;
		if (count > 1 && (len >= JOINED || is_code(bytes, len)))
			r = is_there(question, (struct catalog_span){bytes, len}, &is);
		for (size_t i = 0; r == 0 && is && i < count; i++)
			r = catalog_index_plan_add_term(plan, leaves[i],
							(struct catalog_span){bytes, len},
							CATALOG_INDEX_PLAN_WORD);
		*changed = *changed || is;
	}
	return r;
}

/* Expand two or three adjacent words to their concatenation, if a listing contains it.
 * Returns 0, -ENOMEM, -EIO. */
static int joined_add(struct catalog_index_prepared *question, bool *ret_changed)
{
	const struct catalog_index_plan *plan = &question->plan;
	int r = 0;

	*ret_changed = false;
	for (uint16_t at = plan->nodes[plan->root].child; r == 0 && at != NONE;
	     at = plan->nodes[at].next)
		r = join(question, at, ret_changed);
	return r == -E2BIG ? 0 : r; /* then without the rest */
}

/* Whether a word can be divided before a byte: within no character, and no number. */
static bool is_between(const struct catalog_index_term *word, size_t at)
{
	return !U8_IS_TRAIL(word->bytes[at]) &&
	       (word->bytes[at - 1] > '9' || word->bytes[at] > '9');
}

/* Where a word can be divided so that listings have both parts as words, the nearest to its middle
 * first.  Of one that is nowhere the parts may be shorter, and several ways are kept, as only a
 * search tells which stand together: "danang" is Da Nang, though "dan" and "ang" are words. */
static int find_parts(const struct catalog_index_prepared *question,
		      const struct catalog_index_term *word, uint64_t found, size_t ret_ats[WAYS],
		      size_t *ret_count)
{
	bool chinese = is_chinese(word->bytes[0]);
	size_t least = chinese ? CHINESE_PART : found == 0 ? SHORT_PART : PART;
	size_t middle = word->len / 2, most = chinese || found > 0 ? 1 : WAYS, count = 0;

	for (size_t n = 1; count < most && n / 2 + least <= word->len - middle; n++) {
		size_t at = n % 2 == 0 ? middle + n / 2 : middle - n / 2;
		struct catalog_span first = {word->bytes, at},
				    second = {word->bytes + at, word->len - at};
		bool is = false;
		int r = at < least || !is_between(word, at) ? 0 : is_there(question, first, &is);

		if (r == 0 && is)
			r = is_there(question, second, &is);
		if (r != 0)
			return r;
		if (is)
			ret_ats[count++] = at;
	}
	*ret_count = count;
	return 0;
}

/* Whether a word may be two: of Chinese characters, or of small letters of ASCII; if it is nowhere,
 * also with digits after the first. */
static bool may_be_two(const struct catalog_index_term *word, uint64_t found)
{
	bool digit = false;

	if (is_chinese(word->bytes[0]))
		return word->len >= CHINESE_LEAST;
	for (size_t i = 0; i < word->len; i++) {
		if (word->bytes[i] > 'z' || (word->bytes[i] < 'a' && (i == 0 || found > 0)))
			return false;
		digit = digit || word->bytes[i] <= '9';
	}
	return digit || word->len >= (found == 0 ? SHORT : LEAST);
}

/* Let a word be met by two: one after the other, but for Chinese, where others may stand between:
 * 營養午餐. */
static int divide(struct catalog_index_prepared *question, uint16_t node, size_t at)
{
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_index_term word = plan->terms[plan->leaves[plan->nodes[node].leaf].first];
	int r;

	if (is_chinese(word.bytes[0]))
		return catalog_index_plan_add_parts(
			plan, question->text, node, (struct catalog_span){word.bytes, at},
			(struct catalog_span){word.bytes + at, word.len - at}, 0);
	r = catalog_index_plan_add_apart(plan, node, at);
	if (r == 0)
		plan->leaves[plan->leaf_count - 1].divided = true;
	return r;
}

/* Expand a rare word to two consecutive words whose concatenation it is.  Returns as above. */
static int joined_divide(struct catalog_index_prepared *question, bool *ret_changed)
{
	struct catalog_index_plan *plan = &question->plan;
	int r = 0;

	*ret_changed = false;
	for (uint16_t node = plan->nodes[plan->root].child; r == 0 && node != NONE;
	     node = plan->nodes[node].next) {
		const struct catalog_index_leaf *leaf = word_of(plan, node);
		size_t ats[WAYS], count = 0;
		uint16_t own = node;

		if (leaf == NULL || leaf->found >= FEW ||
		    !may_be_two(&plan->terms[leaf->first], leaf->found))
			continue;
		r = find_parts(question, &plan->terms[leaf->first], leaf->found, ats, &count);
		for (size_t i = 0; r == 0 && i < count; i++) {
			r = divide(question, own, ats[i]);
			own = plan->nodes[own].child; /* the word itself */
			*ret_changed = true;
		}
	}
	return r == -E2BIG ? 0 : r; /* then without the rest */
}

/* --- the prepared query ----------------------------------------------------------------------- */

static int find_term(struct catalog_index_prepared *question, const struct catalog_index_term *term,
		     const struct catalog_index_looked_up **ret_found)
{
	const struct catalog_index_state *state = question->state;
	struct catalog_index_looked_up *found = question->looked_up;
	int r = 0;

	while (found != NULL &&
	       (found->len != term->len || memcmp(found->bytes, term->bytes, term->len) != 0))
		found = found->next;
	*ret_found = found;
	if (found != NULL)
		return 0;
	found = malloc(sizeof *found + state->count * sizeof *found->lists);
	if (found == NULL)
		return -ENOMEM;
	found->next = question->looked_up;
	found->len = term->len;
	memcpy(found->bytes, term->bytes, term->len);
	for (size_t s = 0; r == 0 && s < state->count; s++)
		r = catalog_index_terms_find_forms(question->cursor, state->segments[s].id,
						   (struct catalog_span){term->bytes, term->len},
						   found->lists[s]);
	if (r == 0)
		*ret_found = question->looked_up = found;
	else
		free(found);
	return r;
}

/* Set the lists for the forms of a term that have a weight. */
static int look_up_term(struct catalog_index_prepared *question, size_t nth)
{
	const struct catalog_index_term *term = &question->plan.terms[nth];
	const struct catalog_index_looked_up *found;
	size_t each = question->plan.term_count * FORMS;
	int r = find_term(question, term, &found);

	for (size_t s = 0; r == 0 && s < question->state->count; s++)
		for (size_t f = 0; f < FORMS; f++)
			if (term->weights[f] > 0 && found->lists[s][f].count > 0)
				question->lists[s * each + nth * FORMS + f] = found->lists[s][f];
	return r;
}

int catalog_index_prepared_look_up(struct catalog_index_prepared *question)
{
	const struct catalog_index_plan *plan = &question->plan;
	int r = 0;

	free(question->lists);
	question->lists = calloc(question->state->count * plan->term_count * FORMS + 1,
				 sizeof *question->lists);
	if (question->lists == NULL)
		return -ENOMEM;
	for (size_t l = 0; l < plan->leaf_count; l++) {
		const struct catalog_index_leaf *leaf = &plan->leaves[l];

		if (leaf->kind == CATALOG_INDEX_LEAF_WORD ||
		    leaf->kind == CATALOG_INDEX_LEAF_PHRASE)
			for (size_t i = 0; r == 0 && i < leaf->count; i++)
				r = look_up_term(question, leaf->first + i);
	}
	return r;
}

/* Whether any listing has a title, by its term. */
static int has_title(const struct catalog_index_prepared *question, struct catalog_span term,
		     bool *ret_has)
{
	struct catalog_index_list lists[FORMS];
	int r = 0;

	*ret_has = false;
	for (size_t s = 0; r == 0 && !*ret_has && s < question->state->count; s++) {
		r = catalog_index_terms_find_forms(question->cursor,
						   question->state->segments[s].id, term, lists);
		*ret_has = r == 0 && lists[FORMS - 1].count > 0;
	}
	return r;
}

const struct catalog_index_list *
catalog_index_prepared_lists(const struct catalog_index_prepared *question, size_t segment)
{
	return question->lists + segment * question->plan.term_count * FORMS;
}

/* --- word rarity -------------------------------------------------------------------------- */

/* How many documents have a form of a term. */
static uint64_t form_of(const struct catalog_index_prepared *question, size_t term, size_t form)
{
	uint64_t found = 0;

	for (size_t s = 0; s < question->state->count; s++)
		found += catalog_index_prepared_lists(question, s)[term * FORMS + form].count;
	return found;
}

/* The same, summed over all weighted forms. */
static uint64_t found_of(const struct catalog_index_prepared *question, size_t term)
{
	uint64_t found = 0;

	for (size_t f = 0; f < FORMS; f++)
		found += form_of(question, term, f);
	return found;
}

/* Estimate how many documents have a word.  Documents with the typed form are also indexed under
 * its normalised form, if that differs, so the overlap is subtracted. */
static uint64_t found_of_word(const struct catalog_index_prepared *question,
			      const struct catalog_index_leaf *leaf)
{
	uint64_t found = 0, twice = 0, typed = form_of(question, leaf->first, 0);

	for (size_t i = leaf->first; i < leaf->first + leaf->count; i++) {
		const struct catalog_index_term *term = &question->plan.terms[i];
		uint64_t same;

		if (term->is_compound)
			continue;
		found += found_of(question, i);
		if (i == leaf->first || term->languages[1] != CATALOG_INDEX_PLAN_ANYWHERE)
			continue;
		same = form_of(question, i, 1);
		twice += same < typed ? same : typed;
	}
	return found - twice;
}

static float idf_of(uint64_t docs, uint64_t found)
{
	double n = (double)(found < docs ? found : docs);

	return (float)log(1 + ((double)docs - n + 0.5) / (n + 0.5));
}

static uint64_t docs_of(const struct catalog_index_state *state)
{
	uint64_t docs = 0;

	for (size_t s = 0; s < state->count; s++)
		docs += state->segments[s].slots;
	return docs;
}

static void weigh(struct catalog_index_prepared *question)
{
	struct catalog_index_plan *plan = &question->plan;
	uint64_t docs = docs_of(question->state);

	for (size_t l = 0; l < plan->leaf_count; l++) {
		struct catalog_index_leaf *leaf = &plan->leaves[l];

		leaf->found = leaf->typed = 0;
		leaf->idf =
			leaf->kind == CATALOG_INDEX_LEAF_VALUE && leaf->scored ? leaf->rarity : 0;
		if (leaf->kind != CATALOG_INDEX_LEAF_WORD &&
		    leaf->kind != CATALOG_INDEX_LEAF_PHRASE)
			continue;
		for (size_t i = leaf->first; i < leaf->first + leaf->count; i++) {
			uint64_t found = found_of(question, i);
			float idf =
				leaf->kind == CATALOG_INDEX_LEAF_PHRASE ? idf_of(docs, found) : 0;

			leaf->found += found;
			/* The parts of a split word together count as one word. */
			leaf->idf = leaf->divided ? fmaxf(leaf->idf, idf) : leaf->idf + idf;
		}
		if (leaf->rarity > 0)
			leaf->idf = leaf->rarity;
		if (leaf->kind == CATALOG_INDEX_LEAF_PHRASE)
			continue;
		leaf->typed = leaf->count > 0 ? form_of(question, leaf->first, 0) : 0;
		if (leaf->rarity <= 0)
			leaf->idf = idf_of(docs, found_of_word(question, leaf));
		if (leaf->small)
			leaf->idf *= CATALOG_INDEX_PLAN_SMALL;
		if (leaf->meant > 0)
			leaf->idf *= CATALOG_INDEX_PLAN_GUESS;
		if (leaf->title)
			leaf->idf = CATALOG_INDEX_PLAN_TITLE;
	}
}

/* --- query expansion ---------------------------------------------------------------------- */

static int look_again(struct catalog_index_prepared *question)
{
	int r = catalog_index_prepared_look_up(question);

	if (r == 0)
		weigh(question);
	return r;
}

/* If a word occurs as typed, keep only its stems in the query's languages.  Stems in other
 * languages are different words: "silver" must not match "Silvester". */
static void take_asked(struct catalog_index_prepared *question)
{
	struct catalog_index_plan *plan = &question->plan;

	for (size_t l = 0; l < plan->leaf_count; l++) {
		const struct catalog_index_leaf *leaf = &plan->leaves[l];

		if (leaf->kind != CATALOG_INDEX_LEAF_WORD || leaf->count == 0 ||
		    form_of(question, leaf->first, 0) == 0)
			continue;
		for (size_t i = leaf->first; i < leaf->first + leaf->count; i++)
			for (size_t f = 0; f < FORMS; f++) {
				struct catalog_index_term *term = &plan->terms[i];

				if (term->languages[f] == CATALOG_INDEX_PLAN_ANYWHERE)
					continue;
				term->languages[f] &= plan->asked;
				if (term->languages[f] == 0)
					term->weights[f] = 0;
			}
	}
}

/* Correct words that match nothing, and match compounds by their parts. */
static int help(struct catalog_index_prepared *question, struct catalog_index_typos *typos)
{
	uint32_t compounding =
		catalog_index_ending_languages() &
		(question->plan.asked != 0 ? question->plan.asked : question->state->languages);
	uint32_t others = catalog_index_ending_languages() & question->state->languages;
	bool changed = false;
	int r = joined_add(question, &changed);

	if (r == 0 && changed)
		r = look_again(question);
	if (r == 0 && compounding != 0)
		r = catalog_index_compound_add(question->txn, question->text, question->state,
					       &question->plan, compounding, &changed);
	if (r == 0 && changed)
		r = look_again(question);
	if (r == 0)
		r = joined_divide(question, &changed);
	if (r == 0 && changed)
		r = look_again(question);
	if (r == 0)
		r = catalog_index_typo_correct(question, typos, &changed);
	if (r == 0 && changed)
		r = look_again(question);
	/* A word that still matches nothing may be a compound in another language than the
	 * user's. */
	if (r != 0 || compounding != 0 || others == 0)
		return r;
	r = catalog_index_compound_add(question->txn, question->text, question->state,
				       &question->plan, others, &changed);
	return r == 0 && changed ? look_again(question) : r;
}

/* Few queries equal a title, so only those pay for the title term. */
static int look_for_title(struct catalog_index_prepared *question,
			  const struct catalog_index_cursor *from)
{
	struct catalog_span asked = {(const uint8_t *)question->query->text,
				     strlen(question->query->text)};
	uint8_t term[CATALOG_INDEX_VERBATIM_TITLE_BYTES];
	uint32_t title;
	int r;

	if (question->query->sort != CATALOG_QUERY_RELEVANCE || !question->query->lenient)
		return 0;
	r = catalog_index_verbatim_title(question->text, asked, &title);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	catalog_index_verbatim_title_term(title, term);
	if (from != NULL) /* keep the first page's decision, even if the index has changed */
		question->titled = from->titled;
	else
		r = has_title(question, (struct catalog_span){term, sizeof term},
			      &question->titled);
	if (r != 0 || !question->titled)
		return r;
	r = catalog_index_plan_add_title(&question->plan, (struct catalog_span){term, sizeof term},
					 question->query->text);
	if (r == -E2BIG) { /* too long a query omits the title term */
		question->titled = false;
		return 0;
	}
	return r == 0 ? look_again(question) : r;
}

/* --- all ---------------------------------------------------------------------------------- */

/* Add places, periods and translations. */
static int understand(struct catalog_index_prepared *question)
{
	const struct catalog_query *query = question->query;
	uint16_t leaves = question->plan.leaf_count;
	int r = query->recognise ? catalog_index_mentions_add(question) : 0;

	if (r == 0 && query->widen != NULL)
		r = query->widen(query->widen_arg, question);
	return r == 0 && question->plan.leaf_count > leaves ? look_again(question) : r;
}

/* Make the plan of question->query, and expand its words. */
static int make_plan(struct catalog_index_prepared *question, struct catalog_index_typos *typos,
		     const char **ret_why)
{
	/* Texts without a declared language have English stems. */
	uint32_t languages = question->state->languages | catalog_index_text_language("en");
	int r = catalog_index_plan_make(question->txn, question->state, question->text, languages,
					question->query, &question->plan, ret_why);

	if (r == 0 && question->cursor == NULL)
		r = catalog_store_cursor_open(question->txn, CATALOG_TABLE_POSTINGS,
					      &question->cursor);
	if (r == 0)
		r = catalog_index_prepared_look_up(question);
	if (r == 0 && question->query->lenient)
		r = guess_language(question);
	if (r != 0)
		return r;
	if (question->query->lenient && question->plan.asked != 0)
		take_asked(question);
	catalog_index_plan_take_small(&question->plan, question->query);
	weigh(question);
	if (question->query->rarest) /* the words come from a listing, and need no correction */
		return 0;
	if (question->query->lenient) {
		r = catalog_index_optional_mark(question);
		weigh(question);
	}
	if (r == 0)
		r = understand(question);
	return r == 0 && question->query->lenient ? help(question, typos) : r;
}

int catalog_index_prepared_open(struct catalog_index_prepared *question,
				const struct catalog_index_cursor *from, const char **ret_why)
{
	const struct catalog_query *query = question->query;
	struct catalog_query corrected = *query;
	struct catalog_index_typos typos = {.count = 0};
	int r;

	r = make_plan(question, &typos, ret_why);
	if (r == 0 && typos.count > 0) {
		corrected.text = question->corrected;
		question->query = &corrected;
		catalog_index_plan_close(&question->plan);
		r = make_plan(question, &typos, ret_why);
	}
	if (r == 0 && !query->rarest)
		r = look_for_title(question, from);
	question->query = query;
	if (r != 0 || query->rarest)
		return r;
	catalog_index_tiers_note_words(&question->plan);
	r = catalog_index_concept_finish(&question->plan, docs_of(question->state));
	if (r != 0)
		*ret_why = "the query is too complex; remove some words";
	return r;
}

void catalog_index_prepared_close(struct catalog_index_prepared *question)
{
	if (question->cursor != NULL)
		catalog_store_cursor_close(question->cursor);
	question->cursor = NULL;
	while (question->looked_up != NULL) {
		struct catalog_index_looked_up *next = question->looked_up->next;

		free(question->looked_up);
		question->looked_up = next;
	}
	catalog_index_plan_close(&question->plan);
	free(question->lists);
	free(question->meant);
	free(question->corrected);
	free(question->understood);
	question->understood = NULL;
	question->lists = NULL;
	question->meant = question->corrected = NULL;
}
