/* catalog/search/translate/translate.c - selects the most likely translations of a query's words
 * and phrases (catalog/search/translate/senses) that occur in listings. */
#include "catalog/search/translate/translate.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unicode/utf8.h>

#include "catalog/base/scratch.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/query/filter.h"
#include "catalog/search/text/letter.h"
#include "catalog/search/translate/cache.h"
#include "catalog/search/translate/frequency.h"
#include "catalog/search/translate/parts.h"
#include "catalog/search/translate/pool.h"
#include "catalog/search/translate/senses.h"
#include "catalog/search/translate/terms.h"
#include "catalog/search/translate/vocabulary.h"

#define CHINESE     "zh"
#define WORDS_MAX   CATALOG_WORDS_TRANSLATE_WORDS_MAX
#define EACH        CATALOG_WORDS_TRANSLATE_EACH
#define LOOKED_AT   64    /* candidates per language that are looked up in listings */
#define HAD_MAX     32    /* of those, the most that are kept */
#define LEAST       0.3f  /* minimum weight, relative to the language's best */
#define LEAST_KEPT  0.25f /* minimum weight, relative to the best found in listings */
#define COVERED     0.2f  /* weight of a word within a phrase that has a translation */
#define ALIKE       0.1f  /* weight of the English word where a translation exists */
#define ALIKE_LEAST 6     /* its minimum length: shorter words collide with others */
#define VERB        0.5f  /* weight of a non-noun, relative to nouns */
#define FIRST_PART  0.7f  /* weight of a compound's part */
#define LAST_PART   0.4f
#define SECOND      0.5f /* weight next to a translation from the vocabulary or of a whole phrase */
#define SYNONYM     0.5f /* weight of a synonym */
#define CHARACTER   0.3f /* weight of a character in all translations; less if in fewer */
#define RARE        200  /* such a character may occur in at most one listing in this many */
#define FEW         10   /* or always in up to this many */
#define ENOUGH      3    /* listings with a multi-word translation that make parts unnecessary */
#define MANY        100. /* listings above which frequency adds no weight */
#define SPAN_MAX    5    /* words in a dictionary phrase, including stop words */
#define GREAT_MAX   3
#define KNOWN_MAX   512 /* candidates before the best are chosen */
#define SPAN_KNOWN  384 /* candidates for one span */
#define KEY_BYTES   768 /* of a cache key; longer spans are not cached */

struct translating {
	const struct catalog_words_question *question;
	struct catalog_words_frequency found;
	struct catalog_words_senses senses;
	/* The English senses of each word, computed on demand for composing phrases. */
	struct catalog_words_step steps[WORDS_MAX][CATALOG_WORDS_SENSES_STEPS];
	size_t step_counts[WORDS_MAX];
	bool stepped[WORDS_MAX];
	uint32_t languages;  /* of the listings */
	uint64_t rare;       /* a character in more listings is too common */
	bool alike;          /* candidates are cognates, not translations */
	float part;          /* weight factor for the current candidates; 1: full */
	const char *unheard; /* stems that no listing has, so synonyms are tried; or NULL */
	struct catalog_words_meant known[KNOWN_MAX + CATALOG_WORDS_TRANSLATE_MAX + SPAN_KNOWN];
	size_t known_count, span_first; /* span_first: start of the current span's entries */
	size_t span_parts;              /* first entry of a compound's parts; or SIZE_MAX */
};

/* --- shared Chinese characters ---------------------------------------------------------------- */

/* Finds the characters that most Chinese translations of a word share. They serve as stems: a
 * query for fishing (漁撈) should also find fisheries (漁業) and fishing ports (漁港).
 *
 * No side effects. */

#define CHARACTER_MAX 8

struct character {
	struct catalog_words_word word;
	uint64_t found; /* listings that have it, also within words of titles and keywords */
	float share;    /* weighted share of the translations, 0 to 1 */
};

#define LIKELY   0.5f        /* of the weightiest: these are asked */
#define SHARE    0.25f       /* of them, at least */
#define SEEN_MAX 128         /* characters; likely translations have fewer */
#define BYTES    3           /* of a character */
#define LONGEST  (3 * BYTES) /* what is longer is put together, or a saying */
#define FIRST    0x4e00
#define LAST     0x9fff

struct shares {
	struct {
		uint16_t letter; /* simplified */
		float weight;
	} of[SEEN_MAX];
	size_t count;
	float all;
};

/* Count a translation for each of its characters. */
static void add(struct shares *shares, const struct catalog_words_candidate *item)
{
	const uint8_t *text = (const uint8_t *)item->text;
	size_t len = strlen(item->text);

	shares->all += item->weight;
	for (size_t i = 0; i < len;) {
		size_t at = 0;
		uint16_t letter;
		UChar32 c;

		U8_NEXT(text, i, len, c);
		if (c < FIRST || c > LAST)
			continue;
		letter = catalog_index_letter_simplify((uint16_t)c);
		while (at < shares->count && shares->of[at].letter != letter)
			at++;
		if (at == SEEN_MAX)
			return;
		if (at == shares->count) {
			shares->of[at].letter = letter;
			shares->of[at].weight = 0;
			shares->count++;
		}
		shares->of[at].weight += item->weight;
	}
}

/* Count the listings that have a character, alone or within a word. */
static int count_listings(struct catalog_words_frequency *found, struct catalog_span character,
			  uint64_t *ret_count)
{
	int r = 0;

	*ret_count = 0;
	for (size_t i = 0; r == 0 && i < found->count; i++) {
		struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];

		r = catalog_index_terms_find_forms(found->cursor, found->segments[i], character,
						   lists);
		for (size_t f = 0; r == 0 && f < CATALOG_INDEX_TERMS_FORMS; f++)
			*ret_count += lists[f].count;
	}
	return r;
}

/* Find the shared characters of items[0..count), highest weight first.  Characters in more than
 * `most` listings are too common to use.  Returns 0, -ENOMEM, -EIO. */
static int character_find(struct catalog_index_text *text, struct catalog_words_frequency *found,
			  const struct catalog_words_candidate *items, size_t count, uint64_t most,
			  struct character ret_characters[CHARACTER_MAX], size_t *ret_count)
{
	struct shares shares = {.count = 0};
	int r = 0;

	*ret_count = 0;
	for (size_t i = 0; i < count && items[i].weight >= LIKELY * items[0].weight; i++)
		if (strlen(items[i].text) <= LONGEST)
			add(&shares, &items[i]);
	for (size_t i = 0; r == 0 && i < shares.count && *ret_count < CHARACTER_MAX; i++) {
		struct character *to = &ret_characters[*ret_count];
		uint8_t bytes[BYTES];
		struct catalog_span character = {bytes, 0};
		struct catalog_words_phrase phrase;

		to->share = shares.of[i].weight / shares.all;
		if (to->share < SHARE)
			continue;
		U8_APPEND_UNSAFE(bytes, character.len, shares.of[i].letter);
		r = catalog_words_phrase_read(text, CHINESE, character, &phrase);
		if (r == 0)
			r = count_listings(found, character, &to->found);
		if (r != 0 || to->found == 0 || to->found > most)
			continue;
		to->word = phrase.words[0];
		++*ret_count;
	}
	return r;
}

/* --- translation ------------------------------------------------------------------------------ */

/* Whether a multi-word translation is redundant: one of its words is already a translation or, in
 * scripts with spaces, there is any good one-word translation. */
static bool is_idle(const struct catalog_words_meant *several,
		    const struct catalog_words_meant *meant, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (meant[i].term_count != 1 || meant[i].weight < LEAST * meant[0].weight)
			continue;
		if (!several->is_phrase)
			return true;
		for (size_t k = 0; k < several->term_count; k++)
			if (strcmp(several->terms[k].form, meant[i].terms[0].form) == 0)
				return true;
	}
	return false;
}

/* Datasets are usually described by nouns: "to waste" is seldom meant. */
static bool is_no_noun(const struct catalog_words_candidate *item)
{
	return strcmp(item->language, CATALOG_WORDS_SENSES_ENGLISH) == 0
		       ? strncmp(item->text, "to ", 3) == 0
	       : strcmp(item->language, "de") == 0
		       ? strpbrk(item->text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ\xc3") == NULL
		       : false;
}

/* Whether no candidate of at most this weight can change what keep_best() takes from best[0..kept):
 * it would weigh too little, or single words have taken all places.  Until then, a text with a
 * space may get a simpler form, and a word in a script without spaces may share its place. */
static bool is_settled(const struct catalog_words_meant *best, size_t kept, float weight)
{
	bool has_dense = false;
	size_t words = 0;

	for (size_t i = 0; i < kept && best[i].weight >= LEAST_KEPT * best[0].weight; i++) {
		if (words > 0 && best[i].term_count > 1 && !best[i].is_phrase)
			continue; /* it is never taken */
		if (strchr(best[i].text, ' ') != NULL)
			return false;
		has_dense = has_dense || best[i].terms[0].is_dense;
		if (!has_dense && best[i].term_count == 1 && best[i].weight >= weight &&
		    ++words == EACH)
			return true;
	}
	return kept > 0 && weight < LEAST_KEPT * best[0].weight;
}

/* Keep the best translations of a span of the query into one language, from
 * items[0..item_count). */
static int keep_best(struct translating *t, size_t first, size_t count,
		     const struct catalog_words_candidate *items, size_t item_count)
{
	CATALOG_SCRATCH struct catalog_words_meant best[HAD_MAX];
	/* In the query's own language, several words would be a definition, not a synonym. */
	bool own = item_count > 0 && strcmp(items[0].language, t->question->language) == 0;
	size_t kept = 0;
	float sure;
	int r = 0;

	for (size_t i = 0; r == 0 && i < item_count && i < LOOKED_AT && kept < HAD_MAX; i++) {
		struct catalog_words_meant meant = {.first = first, .count = count};
		uint64_t found;
		size_t at;

		if (items[i].weight < LEAST * LEAST * items[0].weight ||
		    is_settled(best, kept, items[i].weight))
			break;
		r = catalog_words_terms_find(&t->senses, &items[i], t->unheard, t->alike, &meant,
					     &found);
		if (r != 0 || found == 0 || (own && !meant.is_word))
			continue;
		meant.found = found;
		if (is_no_noun(&items[i]))
			meant.weight *= VERB;
		meant.weight *= items[i].weight *
				(float)(0.4 + 0.6 * fmin(1, log1p((double)found) / log1p(MANY)));
		memcpy(meant.language, items[i].language, sizeof meant.language);
		memcpy(meant.text, items[i].text, sizeof meant.text);
		for (at = 0; at < kept && !catalog_words_terms_are_same(&best[at], &meant);)
			at++;
		if (at < kept) { /* another form of the same: show the simplest */
			if (strchr(best[at].text, ' ') != NULL &&
			    strchr(items[i].text, ' ') == NULL)
				memcpy(best[at].text, items[i].text, sizeof best[at].text);
			continue;
		}
		for (kept++; at > 0 && best[at - 1].weight < meant.weight; at--)
			best[at] = best[at - 1];
		best[at] = meant;
	}
	for (size_t i = 0, place = 0, from = t->known_count; r == 0 && i < kept; i++) {
		struct catalog_words_meant *to = &t->known[t->known_count];
		size_t other = from;

		if (best[i].weight < LEAST_KEPT * best[0].weight ||
		    t->known_count == t->span_first + SPAN_KNOWN)
			break;
		/* Use several words only if there is no single word, except in scripts without
		 * spaces. */
		if (best[i].term_count > 1 && !best[i].is_phrase &&
		    (place > 0 || is_idle(&best[i], best, kept)))
			continue;
		while (other < t->known_count &&
		       !catalog_words_terms_are_one(&t->known[other], &best[i]))
			other++;
		if (other == t->known_count && place == EACH)
			continue;
		*to = best[i];
		to->place = other < t->known_count ? t->known[other].place : (unsigned)place++;
		sure = best[i].weight / best[0].weight;
		to->weight = sure * sure * t->part;
		to->is_loose = t->part < 1;
		t->known_count++;
	}
	return r;
}

/* Whether the current span has a translation with the same search terms. */
static bool is_known(const struct translating *t, const struct catalog_words_meant *meant)
{
	for (size_t i = t->span_first; i < t->known_count; i++)
		if (catalog_words_terms_are_same(&t->known[i], meant))
			return true;
	return false;
}

/* Add the characters that Chinese translations have in common. */
static int add_characters(struct translating *t, size_t first, size_t count,
			  const struct catalog_words_candidate *items, size_t item_count)
{
	struct character characters[CHARACTER_MAX];
	size_t character_count;
	int r = character_find(t->senses.text, &t->found, items, item_count, t->rare, characters,
			       &character_count);

	for (size_t i = 0; r == 0 && i < character_count; i++) {
		struct catalog_words_meant *to = &t->known[t->known_count];

		if (t->known_count == t->span_first + SPAN_KNOWN)
			break;
		*to = (struct catalog_words_meant){.first = first,
						   .count = count,
						   .terms = {characters[i].word},
						   .term_count = 1,
						   .is_word = true,
						   .is_loose = true,
						   .found = characters[i].found,
						   .weight = CHARACTER * characters[i].share *
							     t->part,
						   .place = EACH};
		memcpy(to->language, items[0].language, sizeof to->language);
		memcpy(to->text, characters[i].word.form, strlen(characters[i].word.form) + 1);
		t->known_count += !is_known(t, to);
	}
	return r;
}

/* Whether the current span already has a translation into a language.  While a compound is split,
 * ignore the translations of its parts, and multi-word ones that few listings have. */
static bool is_there(const struct translating *t, const char *language)
{
	bool parts = t->span_parts < SIZE_MAX;

	for (size_t i = t->span_first; i < (parts ? t->span_parts : t->known_count); i++)
		if (strcmp(t->known[i].language, language) == 0 &&
		    (!parts || t->known[i].is_word || t->known[i].found >= ENOUGH))
			return true;
	return false;
}

/* Choose among the candidate translations of a span, for each language. */
static int choose(struct translating *t, size_t first, size_t count)
{
	int r = 0;

	for (size_t i = 0, next; r == 0 && i < t->senses.to.count; i = next) {
		const char *language = t->senses.to.items[i].language;

		for (next = i; next < t->senses.to.count &&
			       strcmp(t->senses.to.items[next].language, language) == 0;)
			next++;
		if ((t->unheard == NULL && strcmp(language, t->question->language) == 0) ||
		    is_there(t, language))
			continue;
		r = keep_best(t, first, count, &t->senses.to.items[i], next - i);
		/* With a single target language, favour recall. */
		if (r == 0 && t->question->only[0] != '\0' && strcmp(language, CHINESE) == 0)
			r = add_characters(t, first, count, &t->senses.to.items[i], next - i);
	}
	return r;
}

/* Numbers are the same in every language. */
static bool is_number(const struct catalog_words_phrase *phrase)
{
	return strspn(phrase->form, "0123456789 ") == strlen(phrase->form);
}

/* Translate a compound by its parts, if no dictionary has it or its translation needs several
 * words.  The first part weighs most ("Polizeiwache"), unless it is an adjective, which is skipped:
 * "Feinstaub" is not about "fine".  If the compound has a meaning of its own, whole is its English,
 * and only parts that occur there count.  Returns -ENOENT if the word is not a compound. */
static int translate_parts(struct translating *t, size_t nth,
			   const struct catalog_words_step *whole, size_t whole_count)
{
	const char *unheard = t->unheard;
	struct catalog_words_word parts[2];
	int r = catalog_words_parts_split(t->senses.table, t->senses.text, t->question->language,
					  t->question->words[nth].form, parts);

	t->span_parts = t->known_count;
	t->unheard = NULL; /* synonyms of a part would be irrelevant */
	for (size_t i = 0; r == 0 && i < 2; i++) {
		struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS];
		struct catalog_words_phrase phrase;
		size_t step_count = 0;
		bool is_adjective = false;

		r = catalog_words_phrase_join(&parts[i], 1, &phrase);
		if (r == 0)
			r = catalog_words_senses_step(&t->senses, &phrase, (struct catalog_span){0},
						      steps, &step_count);
		if (r == 0 && i == 0 && step_count > 0)
			r = catalog_words_senses_is_adjective(&t->senses, &parts[i], &steps[0],
							      &is_adjective);
		if (is_adjective ||
		    (whole_count > 0 &&
		     !catalog_words_parts_tells(steps, step_count, whole, whole_count)))
			continue;
		if (r == 0)
			r = catalog_words_senses_go_on(&t->senses, steps, step_count);
		t->part = i == 0 ? FIRST_PART : LAST_PART;
		if (r == 0)
			r = choose(t, nth, 1);
	}
	t->part = 1;
	t->span_parts = SIZE_MAX;
	t->unheard = unheard;
	return r == -E2BIG ? 0 : r;
}

/* Translate a word that no dictionary has. */
static int translate_unknown(struct translating *t, size_t nth)
{
	int r = translate_parts(t, nth, NULL, 0);

	if (r != -ENOENT || t->question->only[0] == '\0')
		return r == -ENOENT ? 0 : r;
	/* An unknown word may be the same in the target language: "radares". */
	t->senses.to.count = t->senses.from.count = 0;
	catalog_words_pool_add(&t->senses.to, t->question->only, t->question->words[nth].stem, 1);
	t->alike = true;
	r = choose(t, nth, 1);
	t->alike = false;
	return r;
}

/* Find the English senses of a word, once, for composing phrases. */
static int step_word(struct translating *t, size_t nth)
{
	struct catalog_words_phrase phrase;

	if (t->stepped[nth] || catalog_words_phrase_join(t->question->words + nth, 1, &phrase) != 0)
		return 0;
	t->stepped[nth] = true;
	return catalog_words_senses_step(&t->senses, &phrase, t->question->typed[nth],
					 t->steps[nth], &t->step_counts[nth]);
}

/* Whether to try synonyms in the query's own language: for words that no listing has
 * ("bankruptcies" may be "insolvencies" there), and for Chinese words, which vary by region.  In
 * scripts without spaces, a word may also be present but segmented differently. */
static int is_unheard(struct translating *t, size_t first, size_t count, bool *ret_is)
{
	const struct catalog_words_word *word = t->question->words + first;
	bool asks = t->question->only[0] == '\0' &&
		    (word->is_dense || (t->question->is_missed && count == 1));
	uint64_t found = 0;
	int r = asks && count == 1 ? catalog_words_frequency_count(&t->found, word, &found) : 0;

	*ret_is = asks && found == 0;
	return r;
}

/* Try the English word in the single target language.  Without a dictionary entry, that is the most
 * likely term ("malaria").  It may also be used besides a translation: "election" is more often
 * "élection" than "choix". */
static int add_alike(struct translating *t, size_t nth, const struct catalog_words_step *steps,
		     size_t step_count)
{
	const char *only = t->question->only;
	bool there = is_there(t, only);
	size_t before = t->known_count;
	int r;

	t->senses.to.count = 0;
	for (size_t i = 0; i < step_count; i++)
		if (!there || strlen(steps[i].text) >= ALIKE_LEAST)
			catalog_words_pool_add(&t->senses.to, only, steps[i].text,
					       steps[i].weight / steps[0].weight);
	catalog_words_pool_sort(&t->senses.to);
	t->part = there ? ALIKE : 1;
	t->alike = !there;
	r = keep_best(t, nth, 1, t->senses.to.items, t->senses.to.count);
	t->alike = false;
	t->part = 1;
	for (size_t i = before; there && i < t->known_count; i++)
		t->known[i].text[0] = '\0';
	return r;
}

/* Whether almost no listing has any translation of the current span. */
static bool is_scarce(const struct translating *t)
{
	uint64_t most = 0;

	for (size_t i = t->span_first; i < t->known_count; i++)
		most = t->known[i].found > most ? t->known[i].found : most;
	return most < ENOUGH;
}

/* If listings have no translation of a word, try those of its synonyms: "taxation" finds
 * "taxes". */
static int try_synonyms(struct translating *t, size_t nth, const struct catalog_words_step *step)
{
	struct catalog_words_step others[CATALOG_WORDS_SENSES_STEPS] = {*step};
	size_t count = 1;
	int r = catalog_words_senses_add_synonyms(&t->senses, others, &count);
	t->senses.from.count = 0;
	if (r == 0 && count > 1)
		r = catalog_words_senses_go_on(&t->senses, others + 1, count - 1);
	t->part = SYNONYM;
	if (r == 0 && count > 1)
		r = choose(t, nth, 1);
	t->part = 1;
	return r;
}

/* Look up all translations of a span of the query. */
static int look_up_span(struct translating *t, size_t first, size_t count,
			const struct catalog_words_phrase *phrase)
{
	const char *only = t->question->only;
	struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS];
	size_t step_count = 0, last = first + count - 1;
	bool is_english = strcmp(t->question->language, CATALOG_WORDS_SENSES_ENGLISH) == 0;
	bool composes = phrase->great == 2 && !is_english;
	bool unheard;
	int r = is_unheard(t, first, count, &unheard);

	t->unheard = r == 0 && unheard ? phrase->stems : NULL;
	if (r == 0 && composes)
		r = step_word(t, first);
	if (r == 0 && composes)
		r = step_word(t, last);
	if (r == 0)
		r = catalog_words_senses_step(&t->senses, phrase,
					      count == 1 ? t->question->typed[first]
							 : (struct catalog_span){0},
					      steps, &step_count);
	if (r == 0 && composes && step_count == 0)
		r = catalog_words_senses_compose(&t->senses, t->steps[first], t->step_counts[first],
						 t->steps[last], t->step_counts[last], steps,
						 &step_count);
	if (r == 0 && count > 1) {
		r = catalog_words_senses_add_synonyms(&t->senses, steps, &step_count);
		/* That has looked an English phrase up, and most are in no dictionary. */
		if (is_english && t->senses.to.count == 0)
			return r;
	}
	if (r == 0)
		r = catalog_words_senses_go_on(&t->senses, steps, step_count);
	if (r == 0)
		r = choose(t, first, count);
	if (r != 0 || count > 1)
		return r;
	if (step_count == 0)
		return translate_unknown(t, first);
	r = catalog_words_senses_by_words(&t->senses, &steps[0]);
	if (r == 0)
		r = choose(t, first, count);
	if (r == 0 && strchr(steps[0].text, ' ') != NULL)
		r = translate_parts(t, first, steps,
				    catalog_words_senses_is_whole(&t->senses) ? step_count : 0);
	r = r == -ENOENT ? 0 : r;
	if (r == 0 && (only[0] != '\0' ? !is_there(t, only) : is_scarce(t)))
		r = try_synonyms(t, first, &steps[0]);
	return r == 0 && only[0] != '\0' ? add_alike(t, first, steps, step_count) : r;
}

/* Look a span up in the vocabulary, and rank the translations of dictionaries below the result. */
static int look_up_both(struct translating *t, size_t first, size_t count,
			const struct catalog_words_phrase *phrase)
{
	size_t start = t->span_first, added = 0, kept;
	int r = 0;

	if (t->senses.table->vocabulary != NULL)
		r = catalog_words_vocabulary_find(&t->senses, t->languages,
						  t->question->words + first, count,
						  t->known + start, &added);
	kept = t->span_first = t->known_count = start + added;
	if (r == 0 && t->senses.table->source_count > 0 && count <= SPAN_MAX &&
	    phrase->great <= GREAT_MAX)
		r = look_up_span(t, first, count, phrase);
	for (size_t i = kept; i < t->known_count; i++) {
		struct catalog_words_meant meant = t->known[i];
		bool is_second = false, is_new = true;

		for (const struct catalog_words_meant *own = t->known + start;
		     own < t->known + start + added; own++)
			if (strcmp(own->language, meant.language) == 0) {
				is_second |= own->weight > FIRST_PART;
				is_new &= !catalog_words_terms_are_same(own, &meant);
			}
		meant.weight *= is_second ? SECOND : 1;
		meant.place += is_second ? EACH : 0;
		if (is_new)
			t->known[kept++] = meant;
	}
	t->span_first = start;
	t->known_count = kept;
	return r;
}

/* Build the cache key of a span: the languages, the words, and their typed form if it may have
 * accents.  Returns the length of the key, or 0 if it is too long. */
static size_t make_key(const struct catalog_words_question *question, size_t first, size_t count,
		       char ret_key[KEY_BYTES])
{
	int len = snprintf(ret_key, KEY_BYTES, "%s/%s%d", question->language, question->only,
			   question->is_missed);

	for (size_t i = first; i < first + count && len < KEY_BYTES; i++) {
		const struct catalog_words_word *word = &question->words[i];
		const struct catalog_span *typed = &question->typed[i];
		size_t ascii = 0;

		while (ascii < typed->len && typed->bytes[ascii] < 0x80)
			ascii++;
		len += snprintf(ret_key + len, KEY_BYTES - (size_t)len, "\n%d%d %s %s %.*s",
				word->is_small, word->is_dense, word->form, word->stem,
				ascii < typed->len ? (int)typed->len : 0,
				(const char *)typed->bytes);
	}
	return len < KEY_BYTES ? (size_t)len : 0;
}

/* Whether a longer phrase that contains these query words has a translation into the same
 * language. */
static bool is_covered(const struct translating *t, const struct catalog_words_meant *own)
{
	for (size_t i = 0; i < t->span_first; i++) {
		const struct catalog_words_meant *meant = &t->known[i];

		if (meant->count > own->count && meant->is_word && meant->first <= own->first &&
		    meant->first + meant->count >= own->first + own->count &&
		    strcmp(meant->language, own->language) == 0)
			return true;
	}
	return false;
}

/* Drop or down-weight the current span's translations where a longer phrase has one.  With a single
 * target language they are kept, to favour recall. */
static void cover(struct translating *t)
{
	float rest = t->question->only[0] != '\0' ? COVERED : 0;
	size_t kept = t->span_first;

	for (size_t i = t->span_first; i < t->known_count && kept < KNOWN_MAX; i++) {
		float covered = !is_covered(t, &t->known[i]) ? 1
				: t->known[i].is_built_in    ? SECOND
							     : rest;

		if (covered <= 0)
			continue;
		if (kept < i)
			t->known[kept] = t->known[i];
		t->known[kept++].weight *= covered;
	}
	t->known_count = kept;
}

static int translate_span(struct translating *t, size_t first, size_t count)
{
	struct catalog_words_cache *cache = t->senses.table->cache;
	struct catalog_words_meant *own = &t->known[t->known_count];
	struct catalog_words_phrase phrase;
	struct catalog_span key;
	char bytes[KEY_BYTES];
	size_t own_count;
	bool is_piece = false;
	int r = catalog_words_phrase_join(t->question->words + first, count, &phrase);

	if (r != 0 || is_number(&phrase) || t->question->words[first].is_small ||
	    t->question->words[first + count - 1].is_small)
		return 0;
	if ((t->question->gaps >> (first + 1) & ((UINT32_C(1) << (count - 1)) - 1)) != 0)
		return 0;
	if (count == 1)
		r = catalog_words_parts_is_piece(t->senses.table, t->question->language,
						 t->question->words, t->question->count, first,
						 &is_piece);
	if (r != 0 || is_piece)
		return r;
	t->span_first = t->known_count;
	key = (struct catalog_span){(const uint8_t *)bytes,
				    cache == NULL ? 0 : make_key(t->question, first, count, bytes)};
	if (key.len > 0 &&
	    catalog_words_cache_get(cache, &t->found, key, own, SPAN_KNOWN, &own_count)) {
		t->known_count += own_count;
	} else {
		r = look_up_both(t, first, count, &phrase);
		if (r != 0)
			return r;
		if (key.len > 0)
			catalog_words_cache_put(cache, &t->found, key, own,
						t->known_count - t->span_first);
	}
	for (size_t i = t->span_first; i < t->known_count; i++) {
		t->known[i].first = first;
		t->known[i].count = count;
	}
	cover(t);
	return 0;
}

/* Order the first translation of each word and language before any second, so that none is
 * starved. */
static int compare_meant(const void *a, const void *b)
{
	const struct catalog_words_meant *x = a, *y = b;

	if (x->place != y->place)
		return x->place < y->place ? -1 : 1;
	if (x->first != y->first)
		return x->first < y->first ? -1 : 1;
	if (x->count != y->count)
		return x->count > y->count ? -1 : 1;
	return strcmp(x->language, y->language);
}

/* Find the languages of the listings.  Those that state none count as English. */
static int find_languages(struct translating *t, struct catalog_txn *txn,
			  const struct catalog_index_state *state)
{
	struct catalog_buffer japanese = {0};
	int r = catalog_index_filter_read(txn, state, t->senses.text, CATALOG_INDEX_FACET_LANGUAGE,
					  "ja", 2, &japanese);

	t->languages = state->languages |
		       catalog_index_text_language(CATALOG_WORDS_SENSES_ENGLISH) |
		       (japanese.len > 0 ? CATALOG_WORDS_VOCABULARY_JAPANESE : 0);
	catalog_buffer_close(&japanese);
	return r;
}

int catalog_words_translate_find(const struct catalog_words_table *table,
				 struct catalog_index_text *text, struct catalog_txn *txn,
				 const struct catalog_index_state *state,
				 const struct catalog_words_question *question,
				 struct catalog_words_meant ret_meant[CATALOG_WORDS_TRANSLATE_MAX],
				 size_t *ret_count)
{
	struct translating *t = malloc(sizeof *t); /* fields are initialised before use */
	int r;

	if (t == NULL)
		return -ENOMEM;
	t->found.cursor = NULL;
	memset(t->step_counts, 0, sizeof t->step_counts);
	memset(t->stepped, 0, sizeof t->stepped);
	t->known_count = 0;
	t->senses.from.count = t->senses.to.count = t->senses.back.count = 0;
	t->senses.table = table;
	t->senses.text = text;
	t->senses.found = &t->found;
	t->senses.language = question->language;
	t->senses.only = question->only;
	t->question = question;
	t->part = 1;
	t->alike = false;
	t->span_parts = SIZE_MAX;
	t->unheard = NULL;
	t->senses.is_vocabulary = false;
	t->rare = 0;
	for (size_t i = 0; i < state->count; i++)
		t->rare += state->segments[i].slots;
	t->rare = t->rare < RARE * FEW ? FEW : t->rare / RARE;
	r = catalog_words_frequency_open(txn, state, &t->found);
	t->found.skipped = table->skipped;
	if (r == 0)
		r = find_languages(t, txn, state);
	for (size_t count = CATALOG_WORDS_PHRASE_WORDS_MAX; r == 0 && count > 0; count--)
		for (size_t i = 0; r == 0 && i + count <= question->count; i++)
			r = translate_span(t, i, count);
	if (r == 0) {
		qsort(t->known, t->known_count, sizeof *t->known, compare_meant);
		*ret_count = t->known_count < CATALOG_WORDS_TRANSLATE_MAX
				     ? t->known_count
				     : CATALOG_WORDS_TRANSLATE_MAX;
		memcpy(ret_meant, t->known, *ret_count * sizeof *ret_meant);
		for (size_t i = 0; i < *ret_count; i++)
			ret_meant[i].is_synonym =
				strcmp(ret_meant[i].language, question->language) == 0;
	}
	catalog_words_frequency_close(&t->found);
	free(t);
	return r;
}
