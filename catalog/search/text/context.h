/* catalog/search/text/context.h - private to text.c and forms.c: the members of struct
 * catalog_index_text.
 */
#ifndef CATALOG_SEARCH_TEXT_CONTEXT_H
#define CATALOG_SEARCH_TEXT_CONTEXT_H

#include <unicode/unorm2.h>

#include "catalog/search/text/divide.h"
#include "catalog/search/text/word_cache.h"
#include "catalog/search/text/run.h"
#include "catalog/search/text/stem.h"
#include "catalog/search/text/text.h"

/* UTF-16 units in a folded run: NFKC expands a unit to at most 18, and NFD to at most 4. */
#define UNITS_MAX (CATALOG_INDEX_RUN_BYTES_MAX * 18)

#define SEVERAL    UINT8_MAX /* several languages: stems are not cached for such a set */
#define LANGUAGES  CATALOG_INDEX_STEM_LANGUAGES
#define WORD_BYTES CATALOG_INDEX_TEXT_WORD_BYTES_MAX
static_assert(LANGUAGES < 32, "a set of languages is 32 bits, not all of them set");
static_assert(WORD_BYTES == CATALOG_INDEX_STEM_BYTES, "a stem is a word");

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
	const UNormalizer2 *casefold;        /* owned by ICU */
	struct catalog_index_divide *divide; /* expensive; created at first use */
	struct catalog_index_stem *stem;
	UChar *run;            /* UNITS_MAX units each */
	UChar *folded, *spare; /* likewise */
	struct catalog_index_word_cache *known;
	struct catalog_licence_memory licences;
	struct catalog_theme_memory themes;
	struct forms forms;
	uint32_t languages;    /* see catalog_index_text_languages() */
	uint32_t round, *mark; /* see catalog_index_text_mark() */
	/* The hyphenated word accumulated so far. */
	uint8_t joined[WORD_BYTES];
	size_t joined_len, joined_count; /* count 0: empty or too long */
	bool joins;                      /* a hyphen follows the current run */
	/* The arguments of the current call. */
	uint32_t set;
	uint8_t only;               /* cache language of its words and stems, or SEVERAL */
	struct catalog_span run_of; /* see catalog_index_text_run() */
	catalog_index_text_each each;
	catalog_index_text_again again; /* may be NULL */
	void *arg;
};

#endif
