/* catalog/search/translate/pair.h - converts a word and its translation into rows of the
 * translation table.
 *
 * Threads  any, each with its own tokenizer.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_PAIR_H
#define CATALOG_SEARCH_TRANSLATE_PAIR_H

#include "catalog/search/text/text.h"
#include "catalog/search/translate/builder.h"

/* Add a row of a word, which gives it its stems and form; also as it is in the plural, where a
 * stemmer takes the two for different words: "hogar" and "hogares".  What has too many words is
 * left out.  Returns 0, or what catalog_words_builder_add() does. */
int catalog_words_pair_add_row(struct catalog_words_builder *maker, struct catalog_index_text *text,
			       const char *word, const struct catalog_words_row *row);

/* Add it to a dictionary (its number) for who asks in either language, as if both ways of a
 * dictionary said it.  Returns as catalog_words_pair_add_row(). */
int catalog_words_pair_add(struct catalog_words_builder *maker, uint8_t dictionary,
			   struct catalog_index_text *text, const char *language, const char *word,
			   const char *other_language, const char *other);

#endif
