/* catalog/reader/core/letters.h - scores candidate encodings of a short text by the letters that
 * each produces.
 *
 * ICU's detector compares trigrams and needs about a page of text. It reports Latin-1 for almost
 * all titles of one to three words in Cyrillic, Greek, Turkish, Czech or Chinese, and a spreadsheet
 * may have a single accented letter. The right encoding produces common letters of one language; a
 * wrong one produces a mixture that no language uses.
 */
#ifndef CATALOG_READER_CORE_LETTERS_H
#define CATALOG_READER_CORE_LETTERS_H

#include <stdbool.h>
#include <stddef.h>

#define CATALOG_READER_LETTERS_COMMONEST  "windows-1252" /* of what is not UTF-8 */
#define CATALOG_READER_LETTERS_IMPOSSIBLE (-100.0)

/* A record of catalog/data/tables/letters.txt, which describes the fields. */
struct catalog_reader_letters_language {
	enum {
		CATALOG_READER_LETTERS_ALPHABET,
		CATALOG_READER_LETTERS_RARE,
		CATALOG_READER_LETTERS_MIXTURE,
		CATALOG_READER_LETTERS_CHARACTERS,
	} kind;
	const char *const *letters;   /* one string per line of the file, then NULL */
	const char *const *encodings; /* ends with NULL */
};

extern const struct catalog_reader_letters_language catalog_reader_letters_table[];
extern const size_t catalog_reader_letters_count;

/* Words with bytes beyond ASCII, between spaces. */
struct catalog_reader_letters_sample {
	const char *bytes;
	size_t len;
	bool is_cut; /* it may end within a character */
};

/* An encoding of a language: of one encoding there are as many as languages are written in it. */
struct catalog_reader_letters_pair {
	size_t language; /* a number */
	const char *encoding;
	const char *usual; /* the most common encoding of that language */
	double doubt;      /* by which another one of equal score is the better guess */
};

/* Pair number i.  False past the last. */
bool catalog_reader_letters_at(size_t i, struct catalog_reader_letters_pair *ret_pair);

/* How well the sample fits a pair, from -4 to 4: from 0 on it may be text of that language;
 * CATALOG_READER_LETTERS_IMPOSSIBLE if it cannot be.  hinted is how much else speaks for the
 * encoding, from 0 to 1.  Returns 0, -ENOMEM. */
int catalog_reader_letters_score(const struct catalog_reader_letters_sample *sample,
				 const struct catalog_reader_letters_pair *pair, double hinted,
				 double *ret_score);

/* The most common encoding of the language that a sample in UTF-8 is in; "" if its characters have
 * several bytes.  Returns 0, -ENOMEM. */
int catalog_reader_letters_usual(const struct catalog_reader_letters_sample *sample,
				 const char **ret_encoding);

#endif
