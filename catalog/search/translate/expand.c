#include "catalog/search/translate/expand.h"

#include <errno.h>
#include <math.h>
#include <string.h>
#include <unicode/utf8.h>

#include "catalog/search/index/ending.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/query/compound.h"
#include "catalog/search/query/filter.h"
#include "catalog/search/query/prepared.h"
#include "catalog/search/query/relax.h"
#include "catalog/search/translate/language.h"
#include "catalog/search/translate/senses.h"
#include "catalog/search/translate/synonyms.h"
#include "catalog/search/translate/translate.h"

#define NONE CATALOG_INDEX_PLAN_NONE
#define STEM 0.8f /* weight of another form of a translation */

/* Score factors for matches in the main list. */
#define TRANSLATED 0.15f
/* With a place or language filter, or if no listing has the word. */
#define TRANSLATED_ABROAD 0.6f
/* A translated title must be able to outrank a typed word in a description. */
#define TRANSLATED_ON_PAGE 0.85f
#define LATER              0.85f
#define SYNONYM            0.5f

#define GROUP_LEAVES_MAX 96 /* the rest are kept for spelling, compounds and the title */

/* --- rarity ----------------------------------------------------------------------------------- */

/* Weights each query word in each language: the fewer listings in that language contain one of
 * its translations, the higher the weight.
 *
 * "Foreign" is common in a catalogue of American securities, while "ausländisch" is rare among
 * German towns. The weights are normalised to the same sum in every language, so that no
 * language ranks higher for having rarer words or fewer listings.
 *
 * No side effects. */

struct rarity {
	struct {
		char language[CATALOG_WORDS_TABLE_TAG_BYTES];
		float words[CATALOG_WORDS_TRANSLATE_WORDS_MAX]; /* per query word; above 0 */
	} spoken[CATALOG_WORDS_LANGUAGE_MAX];
	size_t count;
};

#define LEAST 0.3f /* of the average in a language */

/* Count the listings that are in a language. */
static int count_spoken(struct catalog_index_prepared *question, const char *language,
			uint64_t *ret_count)
{
	struct catalog_buffer values = {0};
	int r = catalog_index_filter_read(question->txn, question->state, question->text,
					  CATALOG_INDEX_FACET_LANGUAGE, language, strlen(language),
					  &values);
	size_t len;

	*ret_count = 0;
	for (size_t at = 0; r == 0 && at < values.len; at += 2 + len) {
		len = values.bytes[at] | (size_t)values.bytes[at + 1] << 8;
		for (size_t s = 0; r == 0 && s < question->state->count; s++) {
			struct catalog_index_list list = {.count = 0};

			r = catalog_index_terms_find(
				question->cursor, question->state->segments[s].id,
				(struct catalog_span){values.bytes + at + 2, len}, &list);
			*ret_count += list.count;
			r = r == -ENOENT ? 0 : r;
		}
	}
	catalog_buffer_close(&values);
	return r;
}

/* How rare a word is among the listings of a language; 0 if it means nothing there. */
static float weigh_word(const struct catalog_words_meant *meant, size_t count, const char *language,
			size_t nth, double spoken)
{
	double found = 0;

	for (size_t i = 0; i < count; i++)
		if (nth >= meant[i].first && nth < meant[i].first + meant[i].count &&
		    strcmp(meant[i].language, language) == 0)
			found += (double)meant[i].found * (double)meant[i].weight;
	if (found <= 0)
		return 0;
	found = fmin(found, spoken);
	return (float)log(1 + (spoken - found + 0.5) / (found + 0.5));
}

/* Let the words tell as much together in each language as they do on average. */
static void level(struct rarity *rarity, size_t words)
{
	float sums[CATALOG_WORDS_LANGUAGE_MAX] = {0}, sum = 0;
	size_t known[CATALOG_WORDS_LANGUAGE_MAX] = {0}, all = 0;

	for (size_t i = 0; i < rarity->count; i++) {
		for (size_t w = 0; w < words; w++) {
			sums[i] += rarity->spoken[i].words[w];
			known[i] += rarity->spoken[i].words[w] > 0;
		}
		sum += sums[i];
		all += known[i];
	}
	for (size_t i = 0; i < rarity->count; i++)
		for (size_t w = 0; w < words; w++) {
			float *own = &rarity->spoken[i].words[w];

			*own = fmaxf(LEAST, sums[i] > 0 ? *own * (float)known[i] / sums[i] : 1) *
			       (all > 0 ? sum / (float)all : 1);
		}
}

/* Weight the words of a query, given their number and their translations meant[0..count).
 * Returns 0, -ENOMEM, -EIO. */
static int rarity_weigh(struct catalog_index_prepared *question, size_t words,
			const struct catalog_words_meant *meant, size_t count,
			struct rarity *ret_rarity)
{
	struct rarity *rarity = ret_rarity;

	rarity->count = 0;
	for (size_t i = 0; i < count; i++) {
		const char *language = meant[i].language;
		uint64_t spoken;
		size_t at = 0;
		int r;

		while (at < rarity->count && strcmp(rarity->spoken[at].language, language) != 0)
			at++;
		if (at < rarity->count || at == CATALOG_WORDS_LANGUAGE_MAX)
			continue;
		r = count_spoken(question, language, &spoken);
		if (r != 0)
			return r;
		rarity->count++;
		memcpy(rarity->spoken[at].language, language, sizeof meant[i].language);
		for (size_t w = 0; w < words; w++)
			rarity->spoken[at].words[w] =
				weigh_word(meant, count, language, w, (double)spoken);
	}
	level(rarity, words);
	return 0;
}

/* Return the weight of the nth word in a language for which it was computed. */
static float rarity_of(const struct rarity *rarity, const char *language, size_t nth)
{
	for (size_t i = 0; i < rarity->count; i++)
		if (strcmp(rarity->spoken[i].language, language) == 0)
			return rarity->spoken[i].words[nth];
	return 1; /* nobody asks */
}

/* --- expansion -------------------------------------------------------------------------------- */

static const struct catalog_index_leaf *
leaf_of(const struct catalog_index_plan *plan, const struct catalog_words_topics *words, size_t nth)
{
	return &plan->leaves[plan->nodes[words->nodes[nth]].leaf];
}

/* --- rewriting the plan ------------------------------------------------------------------- */

static uint16_t new_node(struct catalog_index_plan *plan, enum catalog_index_node_kind kind,
			 uint16_t child)
{
	if (plan->node_count == CATALOG_INDEX_PLAN_NODES_MAX)
		return NONE;
	plan->nodes[plan->node_count] = (struct catalog_index_node){
		.kind = kind, .leaf = NONE, .child = child, .next = NONE};
	return plan->node_count++;
}

static uint16_t new_leaf(struct catalog_index_plan *plan, const struct catalog_index_leaf *leaf)
{
	uint16_t node;

	if (plan->leaf_count == CATALOG_INDEX_PLAN_LEAVES_MAX)
		return NONE;
	node = new_node(plan, CATALOG_INDEX_NODE_LEAF, NONE);
	if (node == NONE)
		return NONE;
	plan->leaves[plan->leaf_count] = *leaf;
	plan->nodes[node].leaf = plan->leaf_count++;
	return node;
}

/* Exclude listings that match a node and all of its following siblings. */
static bool leave_out(struct catalog_index_plan *plan, uint16_t node)
{
	uint16_t last = plan->nodes[plan->root].child;
	bool several = node != NONE && plan->nodes[node].next != NONE;

	if (several)
		node = new_node(plan, CATALOG_INDEX_NODE_AND, node);
	if (node != NONE)
		node = new_node(plan, CATALOG_INDEX_NODE_NOT, node);
	if (node == NONE)
		return false;
	while (plan->nodes[last].next != NONE)
		last = plan->nodes[last].next;
	plan->nodes[last].next = node;
	return true;
}

/* Exclude listings that have all the words as typed: they are in the main list. */
static bool leave_out_whole(struct catalog_index_plan *plan,
			    const struct catalog_words_topics *words)
{
	uint16_t first = NONE;

	for (size_t i = words->question.count; i > 0; i--) {
		struct catalog_index_leaf copy = *leaf_of(plan, words, i - 1);
		uint16_t node;

		if (copy.small)
			continue;
		copy.scored = false;
		copy.quoted = true;
		node = new_leaf(plan, &copy);
		if (node == NONE)
			return false;
		plan->nodes[node].next = first;
		first = node;
	}
	return first == NONE || leave_out(plan, first);
}

static int leave_out_language(struct catalog_index_prepared *question,
			      struct catalog_index_text *text, const char *language)
{
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_index_leaf leaf = {.kind = CATALOG_INDEX_LEAF_VALUE,
					  .facet = CATALOG_INDEX_FACET_LANGUAGE,
					  .first = plan->term_count};
	uint16_t node = new_leaf(plan, &leaf);

	if (node == NONE || !leave_out(plan, node))
		return -E2BIG;
	return catalog_index_filter_read(question->txn, question->state, text,
					 CATALOG_INDEX_FACET_LANGUAGE, language, strlen(language),
					 &plan->leaves[plan->nodes[node].leaf].values);
}

/* Whether a translation covers the nth word of the query. */
static bool is_of(const struct catalog_words_meant *meant, size_t nth)
{
	return nth >= meant->first && nth < meant->first + meant->count;
}

/* The listing languages in which a word counts: its own language, or any if the index does not
 * distinguish that language. */
static uint32_t spoken_in(const char *language)
{
	uint32_t languages = catalog_index_text_language(language);

	return languages != 0 ? languages : CATALOG_INDEX_PLAN_ANYWHERE;
}

/* Like spoken_in(), for a translation of the nth word.  English also counts in languages that have
 * no translation, as "malaria" does in Swahili. */
static uint32_t heard_in(const struct catalog_words_topics *widen, size_t nth, const char *language)
{
	uint32_t languages = spoken_in(language), others = 0;

	if (strcmp(language, CATALOG_WORDS_SENSES_ENGLISH) != 0)
		return languages;
	for (size_t i = 0; i < widen->count; i++)
		if (is_of(&widen->meant[i], nth))
			others |= catalog_index_text_language(widen->meant[i].language);
	return languages | ~others;
}

static int add_word(struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
		    const struct catalog_words_word *word, float weight, uint32_t languages)
{
	size_t own = leaf->count;
	int r = catalog_index_plan_add_term_of(
		plan, leaf, (struct catalog_span){(const uint8_t *)word->form, strlen(word->form)},
		weight, languages);

	if (r == 0 && strcmp(word->form, word->stem) != 0)
		r = catalog_index_plan_add_term_of(
			plan, leaf,
			(struct catalog_span){(const uint8_t *)word->stem, strlen(word->stem)},
			STEM * weight, languages);
	/* A match inside a longer word is slightly less relevant: "land price" in "land price
	 * tax". */
	for (size_t i = leaf->first + own;
	     word->is_dense && strlen(word->form) > U8_MAX_LENGTH && i < leaf->first + leaf->count;
	     i++)
		plan->terms[i].weights[CATALOG_INDEX_TERMS_FORMS - 1] *= CATALOG_INDEX_PLAN_PART;
	return r;
}

/* Add the compounds that contain a translation: "Unfall" also finds "Verkehrsunfall". */
static int add_compounds(const struct catalog_words_topics *widen,
			 struct catalog_index_prepared *question, struct catalog_index_leaf *leaf,
			 const struct catalog_words_meant *meant)
{
	uint32_t languages = catalog_index_text_language(meant->language) &
			     (meant->begins ? UINT32_MAX : catalog_index_ending_languages());
	const char *word = meant->terms[0].stem, *partners[CATALOG_WORDS_TRANSLATE_MAX + 1];
	size_t count = 0;
	int r;

	if (languages == 0 || !meant->is_word)
		return 0;
	for (size_t i = 0; i < widen->count; i++)
		if (!is_of(&widen->meant[i], meant->first) && widen->meant[i].term_count == 1 &&
		    strcmp(widen->meant[i].language, meant->language) == 0)
			partners[count++] = widen->meant[i].terms[0].stem;
	partners[count] = NULL;
	leaf->found = 1; /* non-zero, so that compounds count only in their language */
	r = catalog_index_compound_add_of(
		question->txn, question->text, question->state, &question->plan, leaf,
		(struct catalog_span){(const uint8_t *)word, strlen(word)}, languages, partners);
	/* A short word has many compounds, so let them lower its rarity. */
	for (size_t i = leaf->first; i < leaf->first + leaf->count; i++)
		question->plan.terms[i].is_compound = false;
	return r;
}

/* Add an empty word or phrase leaf, based on `like`.  Returns its node, or NONE. */
static uint16_t add_leaf(struct catalog_index_plan *plan, const struct catalog_index_leaf *like,
			 enum catalog_index_leaf_kind kind)
{
	struct catalog_index_leaf leaf = *like;

	leaf.kind = kind;
	leaf.first = plan->term_count;
	leaf.count = 0;
	leaf.quoted = true;
	leaf.scored = false;
	return new_leaf(plan, &leaf);
}

/* Add a translation as an exact phrase. */
static int add_phrase(struct catalog_index_plan *plan, const struct catalog_index_leaf *like,
		      const struct catalog_words_meant *meant, uint16_t *ret_node)
{
	uint16_t node = add_leaf(plan, like, CATALOG_INDEX_LEAF_PHRASE);
	struct catalog_index_leaf *leaf;
	int r = 0;

	if (node == NONE)
		return -E2BIG;
	leaf = &plan->leaves[plan->nodes[node].leaf];
	for (size_t i = 0; r == 0 && i < meant->term_count; i++)
		r = catalog_index_plan_add_term(
			plan, leaf,
			(struct catalog_span){(const uint8_t *)meant->terms[i].form,
					      strlen(meant->terms[i].form)},
			CATALOG_INDEX_PLAN_WORD);
	for (size_t i = leaf->first; i < leaf->first + leaf->count; i++)
		for (size_t f = 1; f < CATALOG_INDEX_TERMS_FORMS; f++)
			plan->terms[i].weights[f] = 0;
	*ret_node = node;
	return r;
}

/* Prepend an alternative match for a word.  The word's node becomes an OR that scores its best
 * child. */
static int add_way(struct catalog_index_plan *plan, uint16_t word, uint16_t way)
{
	uint16_t own;

	if (plan->nodes[word].kind != CATALOG_INDEX_NODE_OR) {
		own = new_node(plan, CATALOG_INDEX_NODE_LEAF, NONE);
		if (own == NONE)
			return -E2BIG;
		plan->nodes[own].leaf = plan->nodes[word].leaf;
		plan->nodes[word].kind = CATALOG_INDEX_NODE_OR;
		plan->nodes[word].is_word = true;
		plan->nodes[word].by_best = true;
		plan->nodes[word].child = own;
	}
	plan->nodes[way].next = plan->nodes[word].child;
	plan->nodes[word].child = way;
	return 0;
}

/* Let a word match its one-word translations into a language. */
static int add_words(const struct catalog_words_topics *widen, size_t nth, const char *language,
		     struct catalog_index_prepared *question, uint16_t word, float rarity)
{
	struct catalog_index_plan *plan = &question->plan;
	const struct catalog_index_leaf like = plan->leaves[plan->nodes[word].leaf];
	uint16_t node = add_leaf(plan, &like, CATALOG_INDEX_LEAF_WORD);
	struct catalog_index_leaf *leaf;
	int r = node != NONE ? add_way(plan, word, node) : -E2BIG;

	if (r != 0)
		return r;
	leaf = &plan->leaves[plan->nodes[node].leaf];
	leaf->scored = true;
	leaf->rarity = rarity;
	for (size_t i = 0; r == 0 && i < widen->count; i++) {
		const struct catalog_words_meant *meant = &widen->meant[i];

		if (!is_of(meant, nth) || meant->term_count != 1 ||
		    strcmp(meant->language, language) != 0)
			continue;
		r = add_word(plan, leaf, &meant->terms[0], meant->weight,
			     heard_in(widen, nth, language));
		if (r == 0)
			r = add_compounds(widen, question, leaf, meant);
	}
	return r;
}

/* Make a node for a multi-word translation, all of whose words are required. */
static int make_group(struct catalog_index_plan *plan, const struct catalog_words_meant *meant,
		      uint16_t word, float rarity, uint16_t *ret_group)
{
	const struct catalog_index_leaf like = plan->leaves[plan->nodes[word].leaf];
	uint16_t first = NONE;
	int r = meant->is_phrase ? add_phrase(plan, &like, meant, &first) : 0;

	for (size_t i = 0; r == 0 && i < meant->term_count; i++) {
		struct catalog_index_leaf *leaf;
		uint16_t node;

		if (meant->is_phrase && i != meant->rarest)
			continue;
		node = add_leaf(plan, &like, CATALOG_INDEX_LEAF_WORD);
		if (node == NONE)
			return -E2BIG;
		leaf = &plan->leaves[plan->nodes[node].leaf];
		leaf->scored = true;
		leaf->rarity = meant->is_phrase ? rarity : rarity / (float)meant->term_count;
		r = add_word(plan, leaf, &meant->terms[i], meant->weight,
			     spoken_in(meant->language));
		for (size_t k = leaf->first; meant->is_phrase && k < leaf->first + leaf->count; k++)
			plan->terms[k].weights[CATALOG_INDEX_TERMS_FORMS - 1] = 0;
		plan->nodes[node].next = first;
		first = node;
	}
	*ret_group = r == 0 ? new_node(plan, CATALOG_INDEX_NODE_AND, first) : NONE;
	return r == 0 && *ret_group == NONE ? -E2BIG : r;
}

/* Whether an earlier one-word translation into the same language has added this one already. */
static bool is_added(const struct catalog_words_topics *widen, size_t nth, size_t place)
{
	const struct catalog_words_meant *meant = widen->meant;

	for (size_t i = 0; i < place; i++)
		if (is_of(&meant[i], nth) && meant[i].term_count == 1 &&
		    strcmp(meant[i].language, meant[place].language) == 0)
			return true;
	return false;
}

/* Whether the nth word has a translation that counts. A word that is a stop word only in another
 * language becomes an ordinary word: "bei" is a price in Swahili. */
static bool is_translated(const struct catalog_words_topics *widen, size_t nth,
			  struct catalog_index_plan *plan)
{
	struct catalog_index_node *node = &plan->nodes[widen->nodes[nth]];
	struct catalog_index_leaf *leaf = &plan->leaves[node->leaf];
	bool any = false;

	for (size_t i = 0; i < widen->count; i++)
		any = any || is_of(&widen->meant[i], nth);
	if (any && leaf->small && !widen->question.words[nth].is_small)
		leaf->small = node->optional = false;
	return any && !leaf->small;
}

/* Replace a word with its translations, and those of phrases that it is in. */
static int replace_word(const struct catalog_words_topics *widen, size_t nth,
			const struct rarity *rarity, struct catalog_index_prepared *question)
{
	struct catalog_index_plan *plan = &question->plan;
	uint16_t word = widen->nodes[nth], group;
	struct catalog_index_leaf *leaf = &plan->leaves[plan->nodes[word].leaf];
	const char *form = widen->question.words[nth].form;
	bool any = is_translated(widen, nth, plan);
	int r = 0;

	leaf->first = plan->term_count;
	leaf->count = 0;
	leaf->scored = !leaf->small;
	leaf->quoted = true; /* disables spelling correction */
	if (!any)            /* probably a name */
		return catalog_index_plan_add_term(
			plan, leaf, (struct catalog_span){(const uint8_t *)form, strlen(form)},
			CATALOG_INDEX_PLAN_WORD);
	for (size_t i = 0; r == 0 && i < widen->count; i++) {
		const struct catalog_words_meant *meant = &widen->meant[i];
		float own = rarity_of(rarity, meant->language, nth);

		if (!is_of(meant, nth))
			continue;
		if (meant->term_count > 1) {
			r = make_group(plan, meant, word, own, &group);
			r = r == 0 ? add_way(plan, word, group) : r;
		} else if (!is_added(widen, nth, i)) {
			r = add_words(widen, nth, meant->language, question, word, own);
		}
	}
	return r;
}

/* Require any of the words instead of all: translations are uncertain, and scores rank the
 * results. */
static void need_any(struct catalog_index_plan *plan, const struct catalog_words_topics *words)
{
	uint16_t first = NONE, last = NONE, rest = NONE, end = NONE, next, either;

	for (uint16_t at = plan->nodes[plan->root].child; at != NONE; at = next) {
		bool is_word = false;

		next = plan->nodes[at].next;
		plan->nodes[at].next = NONE;
		for (size_t i = 0; i < words->question.count; i++)
			is_word = is_word || (words->nodes[i] == at && !plan->nodes[at].optional);
		if ((is_word ? first : rest) == NONE)
			*(is_word ? &first : &rest) = at;
		else
			plan->nodes[is_word ? last : end].next = at;
		*(is_word ? &last : &end) = at;
	}
	either = first != NONE && plan->nodes[first].next != NONE
			 ? new_node(plan, CATALOG_INDEX_NODE_OR, first)
			 : first;
	if (either == NONE) { /* no room, or no word: keep all required */
		either = first != NONE ? first : rest;
		if (first != NONE)
			plan->nodes[last].next = rest;
	} else {
		plan->nodes[either].next = rest;
	}
	plan->nodes[plan->root].child = either;
}

/* Whether any word has synonyms in the query's own language. */
static bool has_own(const struct catalog_words_topics *widen)
{
	for (size_t i = 0; i < widen->count; i++)
		if (strcmp(widen->meant[i].language, widen->question.language) == 0)
			return true;
	return false;
}

int catalog_words_expand_others(void *arg, struct catalog_index_prepared *question)
{
	struct catalog_words_topics *widen = arg;
	struct catalog_index_plan *plan = &question->plan;
	struct rarity rarity;
	int r = catalog_words_topics_find(widen, question, NULL, 0);

	if (r != 0 || widen->count == 0)
		return r != 0 ? r : -ENODATA;
	plan->own = 0;
	/* Listings in other languages lack the query's stop words, even in a strict query. */
	if (!question->query->lenient)
		catalog_index_relax_small(plan, plan->root);
	if (!leave_out_whole(plan, widen))
		return -ENODATA;
	if (!has_own(widen))
		r = leave_out_language(question, question->text, widen->question.language);
	if (r == 0)
		r = rarity_weigh(question, widen->question.count, widen->meant, widen->count,
				 &rarity);
	for (size_t i = 0; r == 0 && i < widen->question.count; i++)
		r = replace_word(widen, i, &rarity, question);
	plan->guessed = true;
	if (r == 0 || r == -E2BIG)
		need_any(plan, widen);
	return r == -E2BIG ? 0 : r; /* too long a query uses fewer translations */
}

/* --- the main list ------------------------------------------------------------------------ */

/* The one-word translations of a word share four leaves, whatever their languages. */
enum tier { TIER_FIRST, TIER_LATER, TIER_EQUIVALENT, TIER_SYNONYM, TIERS };

static enum tier tier_of(const struct catalog_words_meant *meant)
{
	if (meant->is_synonym && meant->is_built_in)
		return TIER_EQUIVALENT;
	return meant->is_synonym ? TIER_SYNONYM : meant->place == 0 ? TIER_FIRST : TIER_LATER;
}

static int add_concept_way(const struct catalog_words_topics *widen, size_t nth, enum tier tier,
			   struct catalog_index_prepared *question, uint16_t node)
{
	struct catalog_index_plan *plan = &question->plan;
	float factor = leaf_of(plan, widen, nth)->found == 0 || plan->concepts.has_place ||
				       plan->concepts.promotes
			       ? TRANSLATED_ABROAD
			       : TRANSLATED;

	if (question->raises_translations)
		factor = TRANSLATED_ON_PAGE;
	/* The vocabulary's synonym replaces a word that no listing has. */
	if (tier == TIER_EQUIVALENT && leaf_of(plan, widen, nth)->found == 0)
		return catalog_index_concept_add_way(plan, widen->nodes[nth],
						     CATALOG_INDEX_WAY_TRANSLATION, node, 1);
	if (tier == TIER_EQUIVALENT || tier == TIER_SYNONYM)
		return catalog_index_concept_add_way(plan, widen->nodes[nth],
						     CATALOG_INDEX_WAY_SYNONYM, node, SYNONYM);
	return catalog_index_concept_add_way(plan, widen->nodes[nth], CATALOG_INDEX_WAY_TRANSLATION,
					     node, tier == TIER_FIRST ? factor : factor * LATER);
}

/* Add the leaf of a tier's one-word translations of the nth word, if there are any. */
static int add_tier(const struct catalog_words_topics *widen, size_t nth, enum tier tier,
		    struct catalog_index_prepared *question)
{
	struct catalog_index_plan *plan = &question->plan;
	uint16_t word = widen->nodes[nth], node = NONE;
	struct catalog_index_leaf *leaf = NULL;
	int r = 0;

	for (size_t i = 0; r == 0 && i < widen->count; i++) {
		const struct catalog_words_meant *meant = &widen->meant[i];

		if (!is_of(meant, nth) || meant->term_count != 1 || tier_of(meant) != tier)
			continue;
		if (leaf == NULL) {
			node = add_leaf(plan, leaf_of(plan, widen, nth), CATALOG_INDEX_LEAF_WORD);
			if (node == NONE)
				return -E2BIG;
			leaf = &plan->leaves[plan->nodes[node].leaf];
			leaf->scored = true;
			leaf->rarity = 1;
		}
		r = add_word(plan, leaf, &meant->terms[0], meant->weight,
			     heard_in(widen, nth, meant->language));
		if (r == 0)
			r = add_compounds(widen, question, leaf, meant);
	}
	if (r != 0 || leaf == NULL)
		return r;
	r = add_concept_way(widen, nth, tier, question, node);
	if (r == 0 && tier == TIER_FIRST &&
	    catalog_index_concept_is_capitalised(plan, plan->nodes[word].leaf))
		r = catalog_index_concept_add_name(plan, word, CATALOG_INDEX_WAY_TRANSLATED_NAME,
						   plan->nodes[node].leaf);
	return r;
}

/* Add the translations of the nth word that have several words. */
static int add_groups(const struct catalog_words_topics *widen, size_t nth,
		      struct catalog_index_prepared *question)
{
	struct catalog_index_plan *plan = &question->plan;
	struct catalog_index_leaf *leaf = &plan->leaves[plan->nodes[widen->nodes[nth]].leaf];
	int r = 0;

	for (size_t i = 0; r == 0 && i < widen->count; i++) {
		const struct catalog_words_meant *meant = &widen->meant[i];
		uint16_t group;

		if (!is_of(meant, nth) || meant->term_count == 1)
			continue;
		r = plan->leaf_count < GROUP_LEAVES_MAX
			    ? make_group(plan, meant, widen->nodes[nth], 1, &group)
			    : -E2BIG;
		if (r == 0)
			r = add_concept_way(widen, nth, tier_of(meant), question, group);
	}
	/* A word that listings have keeps its own rarity, and so the order of its matches. */
	for (size_t i = 0; i < widen->count && leaf->found < CATALOG_WORDS_SYNONYMS_RARE; i++)
		if (is_of(&widen->meant[i], nth) && widen->meant[i].found > leaf->translated)
			leaf->translated = widen->meant[i].found;
	return r == -E2BIG ? 0 : r;
}

/* Whether the query is only places, periods and stop words.  Stop words alone do not identify a
 * language: "the" in "the Netherlands" would be read as French for tea. */
static bool lacks_topic(const struct catalog_index_plan *plan,
			const struct catalog_words_topics *widen)
{
	for (size_t i = 0; i < widen->question.count; i++)
		if (!leaf_of(plan, widen, i)->small)
			return false;
	return plan->concepts.mention_count > 0;
}

int catalog_words_expand_plan(void *arg, struct catalog_index_prepared *question)
{
	struct catalog_words_topics *widen = arg;
	struct catalog_index_plan *plan = &question->plan;
	uint32_t english = catalog_index_text_language("en");
	int r = catalog_words_topics_find(widen, question, NULL, 0);

	if (r == 0 && lacks_topic(plan, widen))
		widen->count = 0;
	if (r != 0 || widen->count == 0)
		return r;
	if (!question->query->lenient)
		catalog_index_relax_small(plan, plan->root);
	/* For an English reader and query, no translation is in a preferred language. */
	plan->concepts.reader =
		question->query->lang != NULL ? question->query->languages : english;
	plan->concepts.has_reader =
		question->query->for_reader &&
		(plan->concepts.reader != english || strcmp(widen->question.language, "en") != 0);
	if (question->query->values[CATALOG_INDEX_FACET_LANGUAGE] != NULL) {
		plan->concepts.promotes = true;
		plan->own = 0;
	}
	for (size_t i = 0; r == 0 && i < widen->question.count; i++)
		for (int tier = 0; r == 0 && tier < TIERS && is_translated(widen, i, plan); tier++)
			r = add_tier(widen, i, (enum tier)tier, question);
	for (size_t i = 0; r == 0 && i < widen->question.count; i++)
		if (is_translated(widen, i, plan))
			r = add_groups(widen, i, question);
	return r == -E2BIG ? 0 : r; /* too long a query uses fewer translations */
}
