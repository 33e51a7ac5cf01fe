/* catalog/search/translate/phrase.h - normalises a word or phrase for lookup: folded, stemmed and
 * without stop words, so that "des déchets" finds "déchet".
 *
 * Text written without spaces is not segmented. No side effects except on the tokenizer's cache.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_PHRASE_H
#define CATALOG_SEARCH_TRANSLATE_PHRASE_H

#include <stdbool.h>

#include "catalog/search/text/text.h"
#include "catalog/search/translate/table.h"

#define CATALOG_WORDS_PHRASE_WORDS_MAX 8

struct catalog_words_word {
	char form[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1]; /* folded */
	char stem[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1]; /* the form where there is no other */
	bool is_small, is_dense;                          /* "the"; of a script without spaces */
	bool is_joined; /* in a question: to the word before, by a hyphen */
	bool is_lower;  /* in a text that was read: it begins with a small letter there */
};

struct catalog_words_phrase {
	struct catalog_words_word words[CATALOG_WORDS_PHRASE_WORDS_MAX];
	size_t count;
	size_t great; /* of them that are not small; all if all are small */
	char form[CATALOG_WORDS_TABLE_TEXT_BYTES], stems[CATALOG_WORDS_TABLE_TEXT_BYTES];
};

/* Read a text in the language of a tag.  Returns 0, -ENOENT if it has no word, -E2BIG if it has too
 * many or they are too long, -ENOMEM. */
int catalog_words_phrase_read(struct catalog_index_text *text, const char *tag,
			      struct catalog_span bytes, struct catalog_words_phrase *ret_phrase);

/* Join words[0..count), with their stems, as a phrase is.  Returns 0, -E2BIG. */
int catalog_words_phrase_join(const struct catalog_words_word *words, size_t count,
			      struct catalog_words_phrase *ret_phrase);

#endif
