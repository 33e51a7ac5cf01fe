/* catalog/search/translate/phrase.h - normalises a word or phrase for lookup: folded, stemmed and
 * without stop words, so that "des déchets" finds "déchet".
 *
 * Text written without spaces is not segmented. No side effects except on the tokenizer's cache.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_PHRASE_H
#define CATALOG_SEARCH_TRANSLATE_PHRASE_H

#include "catalog/search/text/text.h"
#include "catalog/search/translate/table.h"

#define CATALOG_WORDS_PHRASE_WORDS_MAX 8

struct catalog_words_word {
	char form[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1]; /* folded */
	char stem[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1]; /* equals form if there is no stem */
	bool is_small, is_dense; /* a stop word; in a script without spaces */
	bool is_joined;          /* in a query: hyphenated to the previous word */
	bool is_lower;           /* in parsed text: starts with a lower-case letter */
};

struct catalog_words_phrase {
	struct catalog_words_word words[CATALOG_WORDS_PHRASE_WORDS_MAX];
	size_t count;
	size_t great; /* words other than stop words; count if there are none */
	char form[CATALOG_WORDS_TABLE_TEXT_BYTES], stems[CATALOG_WORDS_TABLE_TEXT_BYTES];
};

/* Read a text in the language of a tag.  Returns 0, -ENOENT if it has no word, -E2BIG if it has too
 * many or they are too long, -ENOMEM. */
int catalog_words_phrase_read(struct catalog_index_text *text, const char *tag,
			      struct catalog_span bytes, struct catalog_words_phrase *ret_phrase);

/* Join words[0..count) and their stems into a phrase.  Returns 0, -E2BIG. */
int catalog_words_phrase_join(const struct catalog_words_word *words, size_t count,
			      struct catalog_words_phrase *ret_phrase);

#endif
