/* catalog/search/translate/senses.c - finds candidate translations.  English is the pivot language,
 * because most dictionaries have it on one side.  Senses that more languages share are more
 * likely. */
#include "catalog/search/translate/senses.h"

#include <ctype.h>
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <unicode/uchar.h>

#include "catalog/base/utf8.h"
#include "catalog/search/translate/parts.h"

#define ENGLISH     CATALOG_WORDS_SENSES_ENGLISH
#define FRENCH      "fr" /* whose plurals keep the accents */
#define GERMAN      "de" /* whose nouns have capitals */
#define OTHER       0.2f /* weight of a word whose accents differ from those typed */
#define OWN         2.0f /* weight of direct English, relative to English via others */
#define DIRECT      2.0f /* weight of a translation without a pivot */
#define AROUND      0.7f /* weight of a translation through a pivot other than English */
#define SURE        0.3f /* minimum weight (of 1) of a reliable direct translation */
#define ASTRAY      0.5f /* factor for a pivot translation that no direct one confirms */
#define LEAST       0.3f /* minimum weight, relative to the best English sense */
#define SYNONYM     0.7f /* weight of an English synonym */
#define TRIED       4    /* senses of each of two words tried when composing a phrase */
#define LOOKED_AT   8    /* translations examined per word and language */
#define GREAT_MAX   3    /* maximum content words in a phrase translated word by word */
#define SPOKEN_MAX  16   /* languages */
#define DENSE       0xe2 /* lowest UTF-8 lead byte of scripts without spaces, approximately */
#define DENSE_BYTES 6    /* minimum word length in those scripts: one character is ambiguous */

int catalog_words_senses_read(struct catalog_words_senses *senses, const char *language,
			      const char *text, struct catalog_words_phrase *ret_phrase)
{
	return catalog_words_phrase_read(senses->text, language,
					 (struct catalog_span){(const uint8_t *)text, strlen(text)},
					 ret_phrase);
}

/* Take the best English candidates from a sorted pool. */
static size_t take_steps(const struct catalog_words_pool *pool,
			 struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS])
{
	size_t count = 0;

	for (size_t i = 0; i < pool->count && count < CATALOG_WORDS_SENSES_STEPS; i++) {
		const struct catalog_words_candidate *item = &pool->items[i];

		if (strcmp(item->language, ENGLISH) != 0)
			continue;
		if (count > 0 && item->weight < LEAST * steps[0].weight)
			break;
		memcpy(steps[count].text, item->text, sizeof item->text);
		steps[count++].weight = item->weight;
	}
	return count;
}

/* Add the English for the best translation into each other language.  Senses that more languages
 * share are more likely. */
static int step_aside(struct catalog_words_senses *senses)
{
	struct catalog_words_phrase phrase;
	const char *before = "";
	int r = 0;

	for (size_t i = 0; r == 0 && i < senses->from.count; i++) {
		const struct catalog_words_candidate *item = &senses->from.items[i];

		if (strcmp(item->language, before) == 0)
			continue; /* only the best of each language */
		before = item->language;
		if (strcmp(before, ENGLISH) == 0)
			continue;
		r = catalog_words_senses_read(senses, item->language, item->text, &phrase);
		if (r == 0)
			r = catalog_words_pool_look_up(&senses->to, senses->table, item->language,
						       &phrase, ENGLISH, 1);
		r = r == -ENOENT || r == -E2BIG ? 0 : r;
	}
	return r;
}

/* Whether a word equals the typed text except for the ending. */
static bool are_alike(struct catalog_span typed, const char *word)
{
	size_t len = strlen(word), least = len < typed.len ? len : typed.len, same = 0;

	while (same < least && tolower(typed.bytes[same]) == tolower((unsigned char)word[same]))
		same++;
	return same == least ||
	       (same + 2 >= least && typed.bytes[same] < 0x80 && (uint8_t)word[same] < 0x80);
}

/* The table stores words without accents, so that unaccented queries find them.  Typed accents are
 * significant, though: "marchés" means markets, not walks.  Back-translation distinguishes the
 * two. */
static int heed_accents(struct catalog_words_senses *senses, struct catalog_span typed)
{
	bool has = false;
	int r = 0;

	for (size_t i = 0; i < typed.len; i++)
		has = has || typed.bytes[i] >= 0x80;
	for (size_t i = 0; r == 0 && has && i < senses->from.count; i++) {
		struct catalog_words_candidate *item = &senses->from.items[i];
		struct catalog_words_phrase phrase;
		float best = 0, alike = 0;

		senses->back.count = 0;
		r = catalog_words_senses_read(senses, item->language, item->text, &phrase);
		if (r == 0)
			r = catalog_words_pool_look_up(&senses->back, senses->table, item->language,
						       &phrase, senses->language, 1);
		for (size_t k = 0; r == 0 && k < senses->back.count; k++) {
			const struct catalog_words_candidate *own = &senses->back.items[k];

			best = fmaxf(best, own->weight);
			if (are_alike(typed, own->text))
				alike = fmaxf(alike, own->weight);
		}
		if (best > 0)
			item->weight *= fmaxf(OTHER, alike / best);
		r = r == -ENOENT || r == -E2BIG ? 0 : r;
	}
	return r;
}

int catalog_words_senses_step(struct catalog_words_senses *senses,
			      const struct catalog_words_phrase *phrase, struct catalog_span typed,
			      struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS],
			      size_t *ret_count)
{
	const char *language = senses->language;
	float best = 0;
	int r;

	senses->from.count = senses->to.count = 0;
	if (strcmp(language, ENGLISH) == 0) {
		memcpy(steps[0].text, phrase->form, sizeof steps[0].text);
		steps[0].weight = 1;
		*ret_count = 1;
		return 0;
	}
	r = catalog_words_pool_look_up(&senses->from, senses->table, language, phrase, "", 1);
	if (r == 0 && strcmp(language, FRENCH) == 0)
		r = heed_accents(senses, typed);
	catalog_words_pool_sort(&senses->from);
	for (size_t i = 0; r == 0 && i < senses->from.count; i++) {
		const struct catalog_words_candidate *item = &senses->from.items[i];

		if (strcmp(item->language, ENGLISH) != 0)
			continue;
		best = best > 0 ? best : item->weight; /* the first is the best */
		catalog_words_pool_add(&senses->to, ENGLISH, item->text, OWN * item->weight / best);
	}
	if (r == 0)
		r = step_aside(senses);
	catalog_words_pool_sort(&senses->to);
	*ret_count = take_steps(&senses->to, steps);
	return r;
}

static bool begins_small(const char *text)
{
	uint32_t first;

	return catalog_utf8_next(text, strlen(text), &first) > 0 && u_islower((UChar32)first);
}

int catalog_words_senses_is_adjective(struct catalog_words_senses *senses,
				      const struct catalog_words_word *word,
				      const struct catalog_words_step *step, bool *ret_is)
{
	struct catalog_words_phrase phrase;
	float small = 0, capital = 0;
	int r = strcmp(senses->language, GERMAN) == 0
			? catalog_words_senses_read(senses, ENGLISH, step->text, &phrase)
			: -ENOENT;

	senses->back.count = 0;
	if (r == 0)
		r = catalog_words_pool_look_up(&senses->back, senses->table, ENGLISH, &phrase,
					       GERMAN, 1);
	for (size_t i = 0; r == 0 && i < senses->back.count; i++) {
		const struct catalog_words_candidate *item = &senses->back.items[i];

		r = catalog_words_senses_read(senses, GERMAN, item->text, &phrase);
		if (r == 0 && strcmp(phrase.form, word->form) == 0)
			*(begins_small(item->text) ? &small : &capital) += item->weight;
		r = r == -ENOENT || r == -E2BIG ? 0 : r;
	}
	if (r != 0 && r != -ENOENT && r != -E2BIG)
		return r;
	*ret_is = small > capital;
	return 0;
}

bool catalog_words_senses_is_whole(const struct catalog_words_senses *senses)
{
	const char *before = "";

	for (size_t i = 0; i < senses->from.count; i++) {
		const struct catalog_words_candidate *item = &senses->from.items[i];

		if (strcmp(item->language, before) != 0 && (uint8_t)item->text[0] < DENSE &&
		    strchr(item->text, ' ') == NULL)
			return true;
		before = item->language; /* only the best of each language */
	}
	return false;
}

/* Translate the best translations of an English word back into English. */
static int come_back(struct catalog_words_senses *senses, const char *word)
{
	struct catalog_words_phrase phrase;
	const char *before = "";
	int r = catalog_words_senses_read(senses, ENGLISH, word, &phrase);

	senses->to.count = senses->back.count = 0;
	if (r == 0)
		r = catalog_words_pool_look_up(&senses->to, senses->table, ENGLISH, &phrase, "", 1);
	catalog_words_pool_sort(&senses->to);
	for (size_t i = 0; r == 0 && i < senses->to.count; i++) {
		const struct catalog_words_candidate *item = &senses->to.items[i];

		if (strcmp(item->language, before) == 0)
			continue; /* only the best of each language */
		before = item->language;
		r = catalog_words_senses_read(senses, item->language, item->text, &phrase);
		if (r == 0)
			r = catalog_words_pool_look_up(&senses->back, senses->table, item->language,
						       &phrase, ENGLISH, 1);
		r = r == -ENOENT || r == -E2BIG ? 0 : r;
	}
	catalog_words_pool_sort(&senses->back);
	return r == -ENOENT || r == -E2BIG ? 0 : r;
}

/* Whether a single word would replace a phrase, and so be more ambiguous: a "pool" may be of water,
 * cars or money, and "car registration" is not any "licence". */
static bool is_vaguer(const char *phrase, const char *word)
{
	return strchr(phrase, ' ') != NULL && strchr(word, ' ') == NULL;
}

int catalog_words_senses_add_synonyms(struct catalog_words_senses *senses,
				      struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS],
				      size_t *count)
{
	struct catalog_words_step others[CATALOG_WORDS_SENSES_STEPS];
	int r = *count > 0 ? come_back(senses, steps[0].text) : 0;
	size_t other_count = *count > 0 ? take_steps(&senses->back, others) : 0;

	for (size_t i = 0; r == 0 && i < other_count && *count < CATALOG_WORDS_SENSES_STEPS; i++) {
		bool known = is_vaguer(steps[0].text, others[i].text);

		for (size_t k = 0; k < *count; k++)
			known = known || strcasecmp(steps[k].text, others[i].text) == 0;
		if (known)
			continue;
		steps[*count] = others[i];
		steps[(*count)++].weight *= SYNONYM * steps[0].weight / others[0].weight;
	}
	return r;
}

/* A word-by-word translation of an English phrase into one language. */
struct spoken {
	char language[CATALOG_WORDS_TABLE_TAG_BYTES];
	char text[2 * CATALOG_WORDS_TABLE_TEXT_BYTES];
	size_t words;
};

/* Choose the most likely of a word's translations into one language, items[0..count), by weight and
 * frequency in listings.  *ret_item is NULL if no listing has any. */
static int likeliest(struct catalog_words_senses *senses,
		     const struct catalog_words_candidate *items, size_t count,
		     const struct catalog_words_candidate **ret_item)
{
	float best = 0;

	*ret_item = NULL;
	for (size_t i = 0; i < count && i < LOOKED_AT; i++) {
		struct catalog_words_phrase phrase;
		uint64_t found = 0;
		float weight;
		int r;

		if ((uint8_t)items[i].text[0] >= DENSE && strlen(items[i].text) < DENSE_BYTES)
			continue;
		r = catalog_words_senses_read(senses, items[i].language, items[i].text, &phrase);
		if (r == 0 && phrase.count == 1)
			r = catalog_words_frequency_count(senses->found, &phrase.words[0], &found);
		if (r != 0 && r != -ENOENT && r != -E2BIG)
			return r;
		weight = items[i].weight * log1pf((float)found);
		if (weight > best) {
			best = weight;
			*ret_item = &items[i];
		}
	}
	return 0;
}

/* In each language, append the most likely translation of a word to those of the previous words. */
static int join_words(struct catalog_words_senses *senses, size_t nth,
		      struct spoken spoken[SPOKEN_MAX], size_t *count)
{
	const struct catalog_words_pool *pool = &senses->back;

	for (size_t i = 0, next; i < pool->count; i = next) {
		const char *language = pool->items[i].language;
		const struct catalog_words_candidate *item;
		size_t at = 0, len;
		int r;

		for (next = i;
		     next < pool->count && strcmp(pool->items[next].language, language) == 0;)
			next++;
		r = likeliest(senses, &pool->items[i], next - i, &item);
		if (r != 0)
			return r;
		if (item == NULL)
			continue;
		while (at < *count && strcmp(spoken[at].language, language) != 0)
			at++;
		if (at == *count && (nth > 0 || at == SPOKEN_MAX))
			continue;
		if (at == *count) {
			memcpy(spoken[at].language, language, sizeof spoken[at].language);
			spoken[at].text[0] = '\0';
			spoken[at].words = 0;
			++*count;
		}
		len = strlen(spoken[at].text);
		if (spoken[at].words == nth &&
		    len + strlen(item->text) + 1 < CATALOG_WORDS_TABLE_TEXT_BYTES)
			spoken[at].words +=
				snprintf(spoken[at].text + len, sizeof spoken[at].text - len,
					 "%s%s", nth > 0 ? " " : "", item->text) > 0;
	}
	return 0;
}

int catalog_words_senses_by_words(struct catalog_words_senses *senses,
				  const struct catalog_words_step *step)
{
	struct catalog_words_phrase phrase, word;
	struct spoken spoken[SPOKEN_MAX];
	size_t count = 0, nth = 0;
	int r = catalog_words_senses_read(senses, ENGLISH, step->text, &phrase);

	if (r != 0 || phrase.great < 2 || phrase.great > GREAT_MAX)
		return r == -ENOENT || r == -E2BIG ? 0 : r;
	for (size_t i = 0; r == 0 && i < phrase.count; i++) {
		if (phrase.words[i].is_small)
			continue;
		senses->back.count = 0;
		r = catalog_words_phrase_join(&phrase.words[i], 1, &word);
		if (r == 0)
			r = catalog_words_pool_look_up(&senses->back, senses->table, ENGLISH, &word,
						       senses->only, 1);
		catalog_words_pool_sort(&senses->back);
		if (r == 0)
			r = join_words(senses, nth++, spoken, &count);
	}
	senses->to.count = 0;
	for (size_t i = 0; r == 0 && i < count; i++)
		if (spoken[i].words == nth && strcmp(spoken[i].language, senses->language) != 0)
			catalog_words_pool_add(&senses->to, spoken[i].language, spoken[i].text, 1);
	catalog_words_pool_sort(&senses->to);
	return r;
}

/* Whether the dictionaries have a reliable direct translation into item's language, but item is not
 * among the direct ones. */
static bool is_astray(const struct catalog_words_senses *senses,
		      const struct catalog_words_candidate *item)
{
	bool others = false;

	for (size_t i = 0; i < senses->from.count; i++) {
		const struct catalog_words_candidate *direct = &senses->from.items[i];

		if (strcmp(direct->language, item->language) != 0)
			continue;
		if (strcasecmp(direct->text, item->text) == 0)
			return false;
		others = others || direct->weight >= SURE;
	}
	return others;
}

/* Penalise unrelated senses of the English pivot: "piscines" are pools, but not "Einsatz". */
static void doubt_others(struct catalog_words_senses *senses)
{
	for (size_t i = 0; i < senses->to.count; i++) {
		struct catalog_words_candidate *item = &senses->to.items[i];

		if (strcmp(item->language, ENGLISH) != 0 && is_astray(senses, item))
			item->weight *= ASTRAY;
	}
}

/* Whether any of the first `count` candidates of a pool is in a language. */
static bool has_language(const struct catalog_words_pool *pool, size_t count, const char *language)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(pool->items[i].language, language) == 0)
			return true;
	return false;
}

/* Pivot through languages other than English, for phrases or words that the English dictionaries
 * lack: "escola primária", "école primaire", "Grundschule"; "biodiversité", "Biodiversität".  The
 * best translation into each language is looked up, for the languages that have none yet. */
static int go_around(struct catalog_words_senses *senses)
{
	size_t own = senses->to.count;
	const char *before = "";
	bool is_new = false;
	int r = 0;

	senses->back.count = 0;
	for (size_t i = 0; r == 0 && i < senses->from.count; i++) {
		const struct catalog_words_candidate *item = &senses->from.items[i];
		struct catalog_words_phrase phrase;

		if (strcmp(item->language, before) == 0)
			continue;
		before = item->language;
		r = catalog_words_senses_read(senses, item->language, item->text, &phrase);
		if (r == 0)
			r = catalog_words_pool_look_up(&senses->back, senses->table, item->language,
						       &phrase, senses->only, AROUND);
		r = r == -ENOENT || r == -E2BIG ? 0 : r;
	}
	for (size_t i = 0; i < senses->back.count; i++) {
		const struct catalog_words_candidate *item = &senses->back.items[i];

		if (i == 0 || strcmp(item->language, item[-1].language) != 0)
			is_new = !has_language(&senses->to, own, item->language);
		if (is_new)
			catalog_words_pool_add(&senses->to, item->language, item->text,
					       item->weight);
	}
	return r;
}

/* Like go_around(), for an English phrase, which must first be looked up in all languages.  With
 * is_looked_up, senses->to has just that result. */
static int go_around_english(struct catalog_words_senses *senses, const char *text,
			     bool is_looked_up)
{
	struct catalog_words_phrase phrase;
	int r = 0;

	if (is_looked_up) {
		for (size_t i = 0; i < senses->to.count; i++)
			catalog_words_pool_add(&senses->from, senses->to.items[i].language,
					       senses->to.items[i].text,
					       senses->to.items[i].weight);
	} else if ((r = catalog_words_senses_read(senses, ENGLISH, text, &phrase)) == 0) {
		r = catalog_words_pool_look_up(&senses->from, senses->table, ENGLISH, &phrase, "",
					       1);
	}
	catalog_words_pool_sort(&senses->from);
	if (r == 0)
		r = go_around(senses);
	senses->from.count = 0;
	return r == -ENOENT || r == -E2BIG ? 0 : r;
}

int catalog_words_senses_go_on(struct catalog_words_senses *senses,
			       const struct catalog_words_step *steps, size_t count)
{
	const char *only = senses->only;
	float best = count > 0 ? steps[0].weight : 1;
	struct catalog_words_phrase phrase;
	int r = 0;

	senses->to.count = 0;
	for (size_t i = 0, first = 0; i < senses->from.count; i++) {
		const struct catalog_words_candidate *item = &senses->from.items[i];

		if (strcmp(item->language, senses->from.items[first].language) != 0)
			first = i; /* the best of its language */
		if (only[0] == '\0' || strcmp(only, item->language) == 0)
			catalog_words_pool_add(&senses->to, item->language, item->text,
					       DIRECT * item->weight /
						       senses->from.items[first].weight);
	}
	for (size_t i = 0; r == 0 && i < count; i++) {
		if (strcmp(senses->language, ENGLISH) != 0 &&
		    (only[0] == '\0' || strcmp(only, ENGLISH) == 0))
			catalog_words_pool_add(&senses->to, ENGLISH, steps[i].text,
					       steps[i].weight / best);
		if (strcmp(only, ENGLISH) == 0)
			continue;
		r = catalog_words_senses_read(senses, ENGLISH, steps[i].text, &phrase);
		if (r == 0)
			r = catalog_words_pool_look_up(&senses->to, senses->table, ENGLISH, &phrase,
						       only, steps[i].weight / best);
		r = r == -ENOENT || r == -E2BIG ? 0 : r;
	}
	if (r == 0 &&
	    (count == 0 || only[0] == '\0' || !has_language(&senses->to, senses->to.count, only)))
		r = count > 0 && strcmp(senses->language, ENGLISH) == 0
			    ? go_around_english(senses, steps[0].text,
						count == 1 && only[0] == '\0' &&
							senses->from.count == 0)
			    : go_around(senses);
	doubt_others(senses);
	if (r == 0)
		r = catalog_words_parts_add_common(&senses->to, senses->table, senses->text);
	catalog_words_pool_sort(&senses->to);
	return r;
}

int catalog_words_senses_compose(struct catalog_words_senses *senses,
				 const struct catalog_words_step *first, size_t first_count,
				 const struct catalog_words_step *next, size_t next_count,
				 struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS],
				 size_t *ret_count)
{
	struct catalog_words_phrase phrase;
	struct catalog_words_pool *pool = &senses->to;
	size_t count = 0;
	int r = 0;

	for (size_t i = 0; i < first_count && i < TRIED; i++)
		for (size_t k = 0; k < next_count && k + i < TRIED; k++)
			for (int order = 0;
			     r == 0 && order < 2 && count < CATALOG_WORDS_SENSES_STEPS; order++) {
				const struct catalog_words_step *a = &first[i], *b = &next[k];
				char text[2 * CATALOG_WORDS_TABLE_TEXT_BYTES];

				(void)snprintf(text, sizeof text, "%s %s",
					       order == 0 ? b->text : a->text,
					       order == 0 ? a->text : b->text); /* it fits */
				pool->count = 0;
				if (strlen(text) >= CATALOG_WORDS_TABLE_TEXT_BYTES ||
				    catalog_words_senses_read(senses, ENGLISH, text, &phrase) != 0)
					continue;
				r = catalog_words_pool_look_up(pool, senses->table, ENGLISH,
							       &phrase, "", 1);
				if (r != 0 || pool->count == 0)
					continue;
				memcpy(steps[count].text, text, CATALOG_WORDS_TABLE_TEXT_BYTES);
				steps[count++].weight = a->weight * b->weight;
			}
	*ret_count = count;
	return r;
}
