#include "catalog/reader/core/letters.h"

#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/uscript.h>
#include <unicode/utf8.h>

#define HINTS        3.0 /* letters that all hints together count for */
#define RANK_MAX     50  /* from which on letters are equally common */
#define STRAYS_SHARE 50  /* one character of so many may be none: somebody pasted it */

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

/* How common the letters of a language are in it, by their place in Unicode: from 1, the most
 * common; 0 for what is none of them.  All are below U+10000. */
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

/* How well a character beyond ASCII that is no common letter fits a language of thousands. */
static double fit_of_rare(const struct ranks *ranks, UChar32 character)
{
	/* Of Korean nearly all is Hangul, which Chinese has not. */
	if (ranks->is_hangul && u_isalpha(character))
		return script_of(character) == USCRIPT_HANGUL ? 0.2 : -0.25;
	/* Others of its script, and foreign names: "café" is in GB18030, too. */
	if (u_getIntPropertyValue(character, UCHAR_EAST_ASIAN_WIDTH) == U_EA_WIDE)
		return script_of(character) == USCRIPT_HANGUL ? -2 : 0;
	if (script_of(character) == USCRIPT_LATIN)
		return 0.25;
	return u_isalnum(character) ? -2 : -1;
}

/* How well a character beyond ASCII fits a language, from -4 to 2. */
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
		return 0.5; /* at the same place in nearly all */
	if (!u_isdefined(character) || u_iscntrl(character))
		return -4;
	if (language->kind == CATALOG_READER_LETTERS_CHARACTERS)
		return fit_of_rare(ranks, character);
	return u_isalnum(character) ? -2 : -1;
}

/* Whether two characters never stand side by side: letters of scripts that share no word, or a
 * letter behind a raised number ("Po³ska"). */
static bool is_mixed(UChar32 a, UChar32 b)
{
	if (u_charType(a) == U_OTHER_NUMBER)
		return u_isalpha(b);
	return u_isalpha(a) && u_isalpha(b) &&
	       (script_of(a) == USCRIPT_LATIN) != (script_of(b) == USCRIPT_LATIN);
}

/* Whether two characters of Thai cannot stand side by side: a vowel or tone above or below has its
 * consonant before it, and one that is written in front has it behind.  The bytes of Chinese and
 * Korean are Thai letters, too, but in any order. */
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

/* Whether a character of Chinese stands in the middle of a word in small letters: "Szko瘸". */
static bool is_joined(UChar32 a, UChar32 b)
{
	return (u_islower(a) && a < 0x80 && b >= 0x2e80) ||
	       (a >= 0x2e80 && b < 0x80 && u_islower(b));
}

/* What tells that a word is none: signs between its letters, small letters behind several capitals,
 * more than two accents side by side ("éûçèï"). */
struct word {
	unsigned letters, signs;     /* so far; since the last letter */
	unsigned capitals, accented; /* one after the other */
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

/* What the sample's characters say together. */
struct sums {
	double fit, count, words, strays;
	bool is_foreign; /* it has letters of another script than ours */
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

/* Sum up the sample as text of a language in an encoding.  Returns 0, -ENOMEM. */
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
	/* Half of the words in single bytes would break off within a longer character. */
	if (language->kind == CATALOG_READER_LETTERS_CHARACTERS)
		sums.fit += sums.count * (sums.words < 8 ? sums.words : 8) / 8;
	/* Where little speaks for any, the most common encoding is the most likely, and a single
	 * letter of another script no word. */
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
