/* catalog/search/text/context.h - private to text.c and forms.c: the members of struct
 * catalog_index_text.
 */
#ifndef CATALOG_SEARCH_TEXT_CONTEXT_H
#define CATALOG_SEARCH_TEXT_CONTEXT_H

#include <stdbool.h>

#include <unicode/unorm2.h>

#include "catalog/search/text/divide.h"
#include "catalog/search/text/word_cache.h"
#include "catalog/search/text/run.h"
#include "catalog/search/text/stem.h"
#include "catalog/search/text/text.h"

/* UTF-16 units of the folded form of a run: NFKC makes at most 18 of one, and NFD 4 of one. */
#define UNITS_MAX (CATALOG_INDEX_RUN_BYTES_MAX * 18)

#define SEVERAL    UINT8_MAX /* languages: no word is known with its stems in all of them */
#define LANGUAGES  CATALOG_INDEX_STEM_LANGUAGES
#define WORD_BYTES CATALOG_INDEX_TEXT_WORD_BYTES_MAX
_Static_assert(LANGUAGES < 32, "a set of languages is 32 bits, not all of them set");
_Static_assert(WORD_BYTES == CATALOG_INDEX_STEM_BYTES, "a stem is a word");

struct stem {
	char bytes[WORD_BYTES];
	size_t len;
	uint32_t languages;
};

/* A word in all its forms. */
struct forms {
	char word[WORD_BYTES];
	size_t len;
	uint32_t own; /* languages in which it is its own stem */
	struct stem stems[LANGUAGES];
	size_t count;
};

struct catalog_index_text {
	const UNormalizer2 *casefold;        /* ICU's own */
	struct catalog_index_divide *divide; /* made when first needed: dear */
	struct catalog_index_stem *stem;
	UChar *run;            /* UNITS_MAX units each */
	UChar *folded, *spare; /* likewise */
	struct catalog_index_word_cache *known;
	struct catalog_licence_memory licences;
	struct catalog_theme_memory themes;
	struct forms forms;
	uint32_t languages;    /* see catalog_index_text_languages() */
	uint32_t round, *mark; /* see catalog_index_text_mark() */
	/* What hyphens have joined by now. */
	uint8_t joined[WORD_BYTES];
	size_t joined_len, joined_count; /* count 0: nothing, or too much */
	bool joins;                      /* a hyphen follows the run at hand */
	/* The job of the current call. */
	uint32_t set;
	uint8_t only; /* under which its words are known, with their stems; or SEVERAL */
	struct catalog_span run_of; /* see catalog_index_text_run() */
	catalog_index_text_each each;
	catalog_index_text_again again; /* may be NULL */
	void *arg;
};

#endif
