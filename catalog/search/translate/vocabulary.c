#include "catalog/search/translate/vocabulary.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/base/one_of.h"
#include "catalog/search/translate/pair.h"
#include "catalog/search/translate/synonyms.h"
#include "catalog/search/translate/terms.h"

#define LEAST       0.45f /* of the likeliest concept: "animation" has the stem of "animals" */
#define COMPOUNDING "de zh ja ko"
#define PART_BYTES  4 /* at least: four letters, or two characters */
#define REST_BYTES  3
#define CLITICS     "وبلفك" /* and, with, for, so, like */
#define LETTER      2       /* bytes in Arabic */
#define FIRST_PART  0.7f    /* weight of the start of a compound */
#define LAST_PART   0.5f

struct choice {
	struct catalog_words_senses *senses;
	uint32_t languages;
	const char *stems; /* of the query words, if synonyms are wanted; else NULL */
	struct catalog_words_meant *meant;
	size_t count;
};

/* Fill senses->to with the terms of a phrase's concepts, by language, with weights up to 1. */
static int find_phrase(struct catalog_words_senses *senses,
		       const struct catalog_words_phrase *phrase)
{
	const struct catalog_words_table *table = senses->table->vocabulary;
	struct catalog_words_pool *concepts = &senses->back;
	struct catalog_words_phrase key;
	int r;

	concepts->count = senses->to.count = 0;
	r = catalog_words_pool_look_up(concepts, table, senses->language, phrase, "", 1);
	if (r == 0 && catalog_words_pair_plural(senses->text, senses->language, phrase, &key) == 0)
		r = catalog_words_pool_look_up(concepts, table, senses->language, &key, "", 1);
	catalog_words_pool_sort(concepts);
	key.form[0] = '\0';
	for (size_t i = 0; r == 0 && i < concepts->count; i++) {
		float share = concepts->items[i].weight / concepts->items[0].weight;

		if (share < LEAST)
			break;
		memcpy(key.stems, concepts->items[i].text, sizeof key.stems);
		/* Doubled, because the lookup averages the two directions of a dictionary. */
		r = catalog_words_pool_look_up(&senses->to, table, "", &key, senses->only,
					       2 * share);
	}
	catalog_words_pool_sort(&senses->to);
	/* Later synonyms are less usual, but nearly as reliable. */
	for (size_t i = 0; i < senses->to.count; i++)
		senses->to.items[i].weight = fminf(1, powf(senses->to.items[i].weight, 0.25f));
	return r;
}

static int find_text(struct catalog_words_senses *senses, const char *text, size_t len)
{
	struct catalog_words_phrase phrase;
	int r = catalog_words_phrase_read(senses->text, senses->language,
					  (struct catalog_span){(const uint8_t *)text, len},
					  &phrase);

	if (r == 0 && !phrase.words[0].is_small)
		return find_phrase(senses, &phrase);
	return r == -ENOMEM ? r : 0;
}

/* Look up the longest known start or end of a compound.  An Arabic word without its clitic counts
 * as its start. */
static int find_part(struct catalog_words_senses *senses, const struct catalog_words_word *word,
		     bool is_start)
{
	const char *form = word->form;
	size_t len = strlen(form);
	int r = 0;

	senses->to.count = 0;
	if (is_start && len > 3 * LETTER && memmem(CLITICS, strlen(CLITICS), form, LETTER) != NULL)
		return find_text(senses, form + LETTER, len - LETTER);
	/* Words in hiragana are grammatical, not compounds. */
	if (!catalog_one_of_words(senses->language, COMPOUNDING) ||
	    (strcmp(form, "ぁ") >= 0 && strcmp(form, "ァ") < 0))
		return 0;
	for (size_t cut = REST_BYTES; r == 0 && senses->to.count == 0 && cut + PART_BYTES <= len;
	     cut++)
		if (!U8_IS_TRAIL(form[is_start ? len - cut : cut]))
			r = find_text(senses, is_start ? form : form + cut, len - cut);
	return r;
}

/* Whether to search for terms of a language.  Without Portuguese listings, "água" would only be
 * mistaken for the Spanish word. */
static bool is_wanted(const struct choice *choice, const char *language)
{
	uint32_t bit = catalog_index_text_language(language);

	if (strcmp(language, choice->senses->language) == 0)
		return choice->stems != NULL;
	if (strcmp(language, "ja") == 0)
		bit = CATALOG_WORDS_VOCABULARY_JAPANESE;
	return bit == 0 || (bit & choice->languages) != 0;
}

/* Keep the candidates that listings have. */
static int choose(struct choice *choice, float weight)
{
	const struct catalog_words_pool *pool = &choice->senses->to;
	size_t first = choice->count;

	for (size_t i = 0; i < pool->count && choice->count < CATALOG_WORDS_TRANSLATE_MAX; i++) {
		const struct catalog_words_candidate *item = &pool->items[i];
		struct catalog_words_meant *meant = &choice->meant[choice->count];
		int r;

		if (!is_wanted(choice, item->language))
			continue;
		*meant = (struct catalog_words_meant){.is_built_in = true, .is_loose = weight < 1};
		r = catalog_words_terms_find(choice->senses, item, choice->stems, false, meant,
					     &meant->found);
		if (r != 0)
			return r;
		for (const struct catalog_words_meant *other = choice->meant + first; other < meant;
		     other++) {
			if (strcmp(other->language, item->language) != 0)
				continue;
			meant->place = other->place + !catalog_words_terms_are_one(other, meant);
			if (catalog_words_terms_are_same(other, meant))
				meant->found = 0;
		}
		meant->weight = item->weight * weight;
		memcpy(meant->language, item->language, sizeof meant->language);
		memcpy(meant->text, item->text, sizeof meant->text);
		choice->count += meant->found > 0 && meant->place < CATALOG_WORDS_TRANSLATE_EACH;
	}
	return 0;
}

int catalog_words_vocabulary_find(struct catalog_words_senses *senses, uint32_t languages,
				  const struct catalog_words_word *words, size_t count,
				  struct catalog_words_meant *ret_meant, size_t *ret_count)
{
	struct choice choice = {.senses = senses, .languages = languages, .meant = ret_meant};
	struct catalog_words_phrase phrase = {.count = count};
	uint64_t found = 0;
	bool is_unknown;
	int r = catalog_words_phrase_join(words, count, &phrase);

	/* Chinese words differ by region, however common they are. */
	if (r == 0 && count == 1 && !words->is_dense)
		r = catalog_words_frequency_count(senses->found, words, &found);
	choice.stems = found < CATALOG_WORDS_SYNONYMS_RARE ? phrase.stems : NULL;
	senses->is_vocabulary = true;
	if (r == 0)
		r = find_phrase(senses, &phrase);
	/* The spaces in Korean compounds are optional. */
	if (r == 0 && count > 1 && senses->back.count == 0 && strcmp(senses->language, "ko") == 0) {
		for (char *space; (space = strchr(phrase.form, ' ')) != NULL;)
			memmove(space, space + 1, strlen(space));
		r = find_text(senses, phrase.form, strlen(phrase.form));
	}
	/* A word that neither listings nor the vocabulary have may be the initials of a term. */
	if (r == 0 && count == 1 && found == 0 && senses->back.count == 0 && !words->is_dense) {
		(void)snprintf(phrase.stems, sizeof phrase.stems, ".%s", words->form); /* it fits */
		r = find_phrase(senses, &phrase);
	}
	is_unknown = senses->back.count == 0 && count == 1;
	if (r == 0)
		r = choose(&choice, 1);
	for (int part = 0; r == 0 && is_unknown && part < 2; part++) {
		r = find_part(senses, words, part == 0);
		if (r == 0)
			r = choose(&choice, part == 0 ? FIRST_PART : LAST_PART);
	}
	senses->is_vocabulary = false;
	*ret_count = choice.count;
	return r;
}
