#include "catalog/search/query/prepared.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/ending.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/query/compound.h"
#include "catalog/search/query/guess_language.h"
#include "catalog/search/query/joined.h"
#include "catalog/search/query/mentions.h"
#include "catalog/search/query/optional.h"
#include "catalog/search/query/typo.h"
#include "catalog/search/index/verbatim.h"

#define FORMS CATALOG_INDEX_TERMS_FORMS

/* The lists of a term in all segments.  A query looks its terms up several times as it grows. */
struct catalog_index_looked_up {
	struct catalog_index_looked_up *next;
	size_t len;
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	struct catalog_index_list lists[][FORMS];
};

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
	int r = catalog_index_joined_add(question, &changed);

	if (r == 0 && changed)
		r = look_again(question);
	if (r == 0 && compounding != 0)
		r = catalog_index_compound_add(question->txn, question->text, question->state,
					       &question->plan, compounding, &changed);
	if (r == 0 && changed)
		r = look_again(question);
	if (r == 0)
		r = catalog_index_joined_divide(question, &changed);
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
		r = catalog_index_guess_language_guess(question);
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
	int r = make_plan(question, &typos, ret_why);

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
