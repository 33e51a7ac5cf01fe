#include "catalog/reader/core/letters.h"

#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/uscript.h>
#include <unicode/utf8.h>

#define HINTS        3.0 /* weight of all hints together, in letters */
#define RANK_MAX     50  /* letters from this rank on count as equally common */
#define STRAYS_SHARE 50  /* one character in this many may be invalid (pasted text) */

bool catalog_reader_letters_at(size_t i, struct catalog_reader_letters_pair *ret_pair)
{
	for (size_t language = 0; language < catalog_reader_letters_count; language++)
		for (size_t k = 0; catalog_reader_letters_table[language].encodings[k] != NULL;
		     k++) {
			if (i-- > 0)
				continue;
			*ret_pair = (struct catalog_reader_letters_pair){
				.language = language,
				.encoding = catalog_reader_letters_table[language].encodings[k],
				.usual = catalog_reader_letters_table[language].encodings[0],
				.doubt = 0.25 * (double)k};
			return true;
		}
	return false;
}

/* --- letters --------------------------------------------------------------------------- */

/* The frequency ranks of a language's letters, by code point: 1 is the most common, 0 is not a
 * letter of the language.  All are below U+10000. */
struct ranks {
	uint8_t ranks[0x10000];
	bool is_hangul;
};

static UScriptCode script_of(UChar32 character)
{
	UErrorCode error = U_ZERO_ERROR;

	return uscript_getScript(character, &error);
}

static void rank(const struct catalog_reader_letters_language *language, struct ranks *ranks)
{
	int i = 1;

	for (const char *const *line = language->letters; *line != NULL; line++)
		for (int32_t at = 0; (*line)[at] != '\0'; i++) {
			UChar32 letter = 0;

			U8_NEXT_UNSAFE(*line, at, letter);
			if (i == 1)
				ranks->is_hangul = script_of(letter) == USCRIPT_HANGUL;
			if (ranks->ranks[letter & 0xffff] == 0)
				ranks->ranks[letter & 0xffff] =
					(uint8_t)(i < RANK_MAX ? i : RANK_MAX);
		}
}

/* Score an uncommon non-ASCII character for a language with thousands of characters. */
static double fit_of_rare(const struct ranks *ranks, UChar32 character)
{
	/* Korean is almost all Hangul, which Chinese does not use. */
	if (ranks->is_hangul && u_isalpha(character))
		return script_of(character) == USCRIPT_HANGUL ? 0.2 : -0.25;
	/* Rarer characters of the script, and foreign names: GB18030 can encode "café". */
	if (u_getIntPropertyValue(character, UCHAR_EAST_ASIAN_WIDTH) == U_EA_WIDE)
		return script_of(character) == USCRIPT_HANGUL ? -2 : 0;
	if (script_of(character) == USCRIPT_LATIN)
		return 0.25;
	return u_isalnum(character) ? -2 : -1;
}

/* Score a non-ASCII character for a language, from -4 to 2. */
static double fit_of(const struct catalog_reader_letters_language *language,
		     const struct ranks *ranks, UChar32 character, UChar32 before)
{
	UChar32 lower = u_tolower(character);
	int found = lower < 0x10000 ? ranks->ranks[lower] : 0;

	if (u_isupper(character) && u_islower(before))
		return -2; /* "cafÉ" */
	if (found > 0)
		return (u_isupper(character) ? 1.6 : 2) -
		       (found < RANK_MAX ? 0.02 * (found - 1) : 1);
	if (character == 0xa0)
		return 0.5; /* no-break space in nearly all encodings */
	if (!u_isdefined(character) || u_iscntrl(character))
		return -4;
	if (language->kind == CATALOG_READER_LETTERS_CHARACTERS)
		return fit_of_rare(ranks, character);
	return u_isalnum(character) ? -2 : -1;
}

/* Whether two characters are never adjacent: a Latin and a non-Latin letter, or a letter after a
 * superscript digit ("Po³ska"). */
static bool is_mixed(UChar32 a, UChar32 b)
{
	if (u_charType(a) == U_OTHER_NUMBER)
		return u_isalpha(b);
	return u_isalpha(a) && u_isalpha(b) &&
	       (script_of(a) == USCRIPT_LATIN) != (script_of(b) == USCRIPT_LATIN);
}

/* Whether two characters are an invalid Thai sequence.  A vowel or tone mark above or below must
 * follow its consonant, and a leading vowel must precede it.  Chinese and Korean bytes also decode
 * as Thai letters, but in arbitrary order. */
static bool is_misspelt(UChar32 a, UChar32 b)
{
	bool is_mark = b == 0xe31 || (b >= 0xe34 && b <= 0xe3a) || (b >= 0xe47 && b <= 0xe4e);
	bool is_tone = b >= 0xe47 && b <= 0xe4e;
	bool was_consonant = a >= 0xe01 && a <= 0xe2e;
	bool was_vowel = a == 0xe31 || (a >= 0xe34 && a <= 0xe39);

	if (is_mark)
		return !was_consonant && !(is_tone && was_vowel);
	return a >= 0xe40 && a <= 0xe44 && !(b >= 0xe01 && b <= 0xe2e);
}

/* Whether a Chinese character is adjacent to a lower-case ASCII letter: "Szko瘸". */
static bool is_joined(UChar32 a, UChar32 b)
{
	return (u_islower(a) && a < 0x80 && b >= 0x2e80) ||
	       (a >= 0x2e80 && b < 0x80 && u_islower(b));
}

/* State for detecting implausible words: symbols between letters, lower case after several
 * capitals, or more than two consecutive accented letters ("éûçèï"). */
struct word {
	unsigned letters, signs;     /* letters so far; symbols since the last letter */
	unsigned capitals, accented; /* consecutive */
};

static double strangeness(struct word *word, UChar32 character)
{
	bool is_letter = u_isalpha(character);
	double strange = 0;

	/* A delimiter may stand between the letters of two cells. */
	if (u_isUWhiteSpace(character) || (character < 0x80 && !is_letter)) {
		*word = (struct word){0};
		return 0;
	}
	if (is_letter && word->letters > 0 && word->signs > 0)
		strange += 2;
	if (is_letter && u_islower(character) && word->capitals > 1)
		strange += 1;
	/* "d’eau", "col·legi" */
	word->signs = is_letter || u_isdigit(character)          ? 0
		      : character == 0x2019 || character == 0xb7 ? word->signs
								 : word->signs + 1;
	word->accented = character >= 0xa0 && character < 0x250 ? word->accented + 1 : 0;
	strange += word->accented > 2;
	word->capitals = u_isupper(character) ? word->capitals + 1 : 0;
	word->letters += is_letter;
	return strange;
}

/* Totals over the sample's characters. */
struct sums {
	double fit, count, words, strays;
	bool is_foreign; /* has non-Latin letters */
};

static void add_up(const struct catalog_reader_letters_sample *sample,
		   const struct catalog_reader_letters_language *language,
		   const struct ranks *ranks, UConverter *converter, struct sums *sums)
{
	const char *from = sample->bytes, *end = sample->bytes + sample->len;
	struct word word = {0};
	UChar32 before = ' ';

	while (from < end) {
		UErrorCode error = U_ZERO_ERROR;
		UChar32 character = ucnv_getNextUChar(converter, &from, end, &error);

		if (U_FAILURE(error)) {
			sums->strays += !(sample->is_cut && from == end);
			before = ' ';
			continue;
		}
		sums->is_foreign = sums->is_foreign ||
				   (u_isalpha(character) && script_of(character) != USCRIPT_LATIN);
		if (character >= 0x80) {
			sums->fit += fit_of(language, ranks, character, before);
			sums->count++;
		}
		if (language->kind != CATALOG_READER_LETTERS_CHARACTERS &&
		    is_mixed(before, character))
			sums->fit -= 2;
		if (language->kind != CATALOG_READER_LETTERS_CHARACTERS &&
		    is_misspelt(before, character))
			sums->fit -= 4;
		if (language->kind == CATALOG_READER_LETTERS_CHARACTERS &&
		    is_joined(before, character))
			sums->fit -= 1.5;
		if (language->kind != CATALOG_READER_LETTERS_CHARACTERS)
			sums->fit -= strangeness(&word, character);
		sums->words += character == ' ';
		before = character;
	}
}

/* Compute the totals for the sample in a language and encoding.  Returns 0, -ENOMEM. */
static int sum_up(const struct catalog_reader_letters_sample *sample,
		  const struct catalog_reader_letters_language *language, const char *encoding,
		  struct sums *ret_sums)
{
	struct ranks *ranks = calloc(1, sizeof *ranks);
	UErrorCode error = U_ZERO_ERROR;
	UConverter *converter = ucnv_open(encoding, &error);
	int r = ranks == NULL || error == U_MEMORY_ALLOCATION_ERROR ? -ENOMEM : 0;

	*ret_sums = (struct sums){0};
	ucnv_setToUCallBack(converter, UCNV_TO_U_CALLBACK_STOP, NULL, NULL, NULL, &error);
	if (r == 0 && U_SUCCESS(error)) {
		rank(language, ranks);
		add_up(sample, language, ranks, converter, ret_sums);
	}
	ucnv_close(converter);
	free(ranks);
	return r;
}

int catalog_reader_letters_score(const struct catalog_reader_letters_sample *sample,
				 const struct catalog_reader_letters_pair *pair, double hinted,
				 double *ret_score)
{
	const struct catalog_reader_letters_language *language =
		&catalog_reader_letters_table[pair->language];
	struct sums sums;
	int r = sum_up(sample, language, pair->encoding, &sums);

	*ret_score = CATALOG_READER_LETTERS_IMPOSSIBLE;
	if (r != 0 || sums.count == 0 || sums.strays * STRAYS_SHARE > sums.count)
		return r;
	/* Bonus for valid multibyte words: half of all single-byte words would end
	 * mid-character. */
	if (language->kind == CATALOG_READER_LETTERS_CHARACTERS)
		sums.fit += sums.count * (sums.words < 8 ? sums.words : 8) / 8;
	/* With little evidence, prefer the most common encoding.  A single non-Latin letter is
	 * unlikely to be a word. */
	else if (strcmp(pair->encoding, CATALOG_READER_LETTERS_COMMONEST) != 0)
		sums.fit -= sums.is_foreign ? 2 : 1;
	*ret_score = (sums.fit + HINTS * hinted) / sums.count - pair->doubt -
		     (language->kind == CATALOG_READER_LETTERS_MIXTURE ? 0.5
		      : language->kind == CATALOG_READER_LETTERS_RARE  ? 1
								       : 0);
	return 0;
}

int catalog_reader_letters_usual(const struct catalog_reader_letters_sample *sample,
				 const char **ret_encoding)
{
	double best = CATALOG_READER_LETTERS_IMPOSSIBLE;

	*ret_encoding = CATALOG_READER_LETTERS_COMMONEST;
	for (size_t i = 0; i < catalog_reader_letters_count; i++) {
		struct sums sums;
		int r = sum_up(sample, &catalog_reader_letters_table[i], "UTF-8", &sums);

		if (r != 0)
			return r;
		if (sums.count > 0 && sums.fit / sums.count > best) {
			best = sums.fit / sums.count;
			*ret_encoding = catalog_reader_letters_table[i].kind ==
							CATALOG_READER_LETTERS_CHARACTERS
						? ""
						: catalog_reader_letters_table[i].encodings[0];
		}
	}
	return 0;
}
