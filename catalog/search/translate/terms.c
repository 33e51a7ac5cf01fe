#include "catalog/search/translate/terms.h"

#include <errno.h>
#include <math.h>
#include <string.h>

#include "catalog/search/index/ending.h"

#define BEGIN_LEAST 7    /* minimum stem length for a prefix match in another language */
#define WITHIN      0.4f /* weight of a word that listings have only in compounds */
#define LONGER      0.6f /* factor for each extra word in a translation */
#define RARER       4    /* a word this many times rarer than the others stands for its phrase */
#define DENSE_LEAST 2    /* minimum characters in scripts without spaces: one is ambiguous */

/* Insert a word into the terms of a translation, rarest first.  A long term keeps its rarest words,
 * and a long phrase its start. */
static void put_term(struct catalog_words_meant *meant, uint64_t *founds,
		     const struct catalog_words_word *word, uint64_t found)
{
	size_t at = meant->term_count;

	if (at < CATALOG_WORDS_TRANSLATE_TERMS_MAX)
		meant->term_count++;
	else if (meant->is_phrase || founds[--at] <= found)
		return;
	for (; !meant->is_phrase && at > 0 && founds[at - 1] > found; at--) {
		founds[at] = founds[at - 1];
		meant->terms[at] = meant->terms[at - 1];
	}
	founds[at] = found;
	meant->terms[at] = *word;
}

/* Whether a word of a translation is only a modifier: in German, a lower-case word next to a
 * noun. */
static bool is_remark(const char *language, const struct catalog_words_phrase *phrase, size_t nth)
{
	bool has_noun = false;

	for (size_t i = 0; i < phrase->count; i++)
		has_noun =
			has_noun || (!phrase->words[i].is_lower && phrase->words[i].form[0] > '9');
	return has_noun && phrase->words[nth].is_lower && strcmp(language, "de") == 0;
}

static bool is_compounding(const char *language)
{
	return (catalog_index_text_language(language) & catalog_index_ending_languages()) != 0;
}

/* Whether a phrase has a word of one character, which means little apart from its neighbours. */
static bool has_character(const struct catalog_words_phrase *phrase)
{
	for (size_t i = 0; i < phrase->count; i++)
		if (phrase->words[i].is_dense && strlen(phrase->words[i].form) < 3 * DENSE_LEAST)
			return true;
	return false;
}

/* If one word translates to several, a much rarer one of them is enough ("large cemetery").  This
 * does not apply to the translation of a phrase ("cambio climático"). */
int catalog_words_terms_find(struct catalog_words_senses *senses,
			     const struct catalog_words_candidate *item, const char *unheard,
			     bool alike, struct catalog_words_meant *meant, uint64_t *ret_found)
{
	uint64_t founds[CATALOG_WORDS_TRANSLATE_TERMS_MAX] = {0};
	struct catalog_words_phrase phrase;
	bool within = false;
	int r = catalog_words_senses_read(senses, item->language, item->text, &phrase);

	*ret_found = 0;
	if (r == 0 && !senses->is_vocabulary && phrase.great > CATALOG_WORDS_TRANSLATE_TERMS_MAX)
		r = -E2BIG;
	if (r == 0 && strcmp(item->language, senses->language) == 0 &&
	    strstr(unheard, phrase.stems) != NULL)
		return 0; /* the main list already has these matches */
	meant->is_phrase = r == 0 && phrase.count > 1 && phrase.words[0].is_dense &&
			   strchr(item->text, ' ') == NULL &&
			   (!senses->is_vocabulary || has_character(&phrase));
	for (size_t i = 0; r == 0 && i < phrase.count; i++) {
		const struct catalog_words_word *word = &phrase.words[i];
		uint64_t found;

		if ((word->is_small && phrase.great < phrase.count) ||
		    (phrase.great > 1 && meant->count == 1 && !senses->is_vocabulary &&
		     is_remark(item->language, &phrase, i)))
			continue;
		/* A dictionary's stop word or single character would match almost any listing. */
		if (!senses->is_vocabulary &&
		    (word->is_small || (phrase.count == 1 && has_character(&phrase))))
			return 0;
		r = catalog_words_frequency_count(senses->found, word, &found);
		meant->begins = alike && strlen(word->stem) >= BEGIN_LEAST;
		if (r == 0 && found == 0 && phrase.great == 1 &&
		    (meant->begins || has_character(&phrase) || is_compounding(item->language))) {
			r = catalog_words_frequency_compounds(senses->found, word, &found);
			within = true;
		}
		if (r != 0 || found == 0)
			return r;
		put_term(meant, founds, word, found);
	}
	if (r != 0)
		return r == -ENOENT || r == -E2BIG ? 0 : r;
	meant->is_word = phrase.great == 1 || meant->is_phrase;
	meant->weight = (within ? WITHIN : 1) *
			powf(LONGER, (float)(phrase.great > meant->count && !meant->is_phrase
						     ? phrase.great - meant->count
						     : 0));
	for (size_t i = 0; i < meant->term_count; i++)
		meant->rarest = founds[i] < founds[meant->rarest] ? i : meant->rarest;
	if (!senses->is_vocabulary && !meant->is_phrase && meant->term_count > 1 &&
	    founds[1] >= RARER * founds[0] &&
	    (meant->count == 1 || strchr(item->text, ' ') == NULL))
		meant->term_count = 1;
	*ret_found = founds[meant->rarest];
	return 0;
}

bool catalog_words_terms_are_same(const struct catalog_words_meant *a,
				  const struct catalog_words_meant *b)
{
	for (size_t i = 0; i < a->term_count && i < b->term_count; i++)
		if (strcmp(a->is_phrase ? a->terms[i].form : a->terms[i].stem,
			   a->is_phrase ? b->terms[i].form : b->terms[i].stem) != 0)
			return false;
	return a->term_count == b->term_count;
}

bool catalog_words_terms_are_one(const struct catalog_words_meant *a,
				 const struct catalog_words_meant *b)
{
	char stems[2][CATALOG_WORDS_TRANSLATE_TERMS_MAX * (CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1)];
	const struct catalog_words_meant *both[] = {a, b};

	for (size_t i = 0; i < 2; i++) {
		size_t len = 0;

		if (!both[i]->terms[0].is_dense)
			return false;
		for (size_t k = 0; k < both[i]->term_count; k++) {
			size_t own = strlen(both[i]->terms[k].stem);

			memcpy(stems[i] + len, both[i]->terms[k].stem, own);
			len += own;
		}
		stems[i][len] = '\0';
	}
	return strcmp(stems[0], stems[1]) == 0;
}
