/* catalog/search/text/detect.h - detects the language of a text from its script or stop words, in
 * unambiguous cases.
 */
#ifndef CATALOG_SEARCH_TEXT_DETECT_H
#define CATALOG_SEARCH_TEXT_DETECT_H

#include <stdint.h>

#include "catalog/base/buffer.h"

/* Return the two-letter language code of a text, or NULL if it is ambiguous. */
const char *catalog_index_detect_tag(struct catalog_span bytes);

/* Return the language of an untagged text as a one-element set (catalog/search/text/text.h), or 0
 * if it is ambiguous. */
uint32_t catalog_index_detect_language(struct catalog_span bytes);

/* Return whether a folded word is a stop word in a language of set (0: any language). */
bool catalog_index_detect_is_small(struct catalog_span word, uint32_t set);
/* Do the same for a two-letter language tag, even if it has no stemmer. */
bool catalog_index_detect_is_small_in(struct catalog_span word, const char *tag);

/* Return whether a folded word is query filler ("where can I find data") in a language of set or
 * that of tag, which may be NULL.  These are stop words in queries only. */
bool catalog_index_detect_is_asking(struct catalog_span word, uint32_t set, const char *tag);

/* Return the languages (see catalog_index_text_language()) in which stem may belong to a stop word:
 * "com" is the stem of "como", which a query for "comida" should not match. */
uint32_t catalog_index_detect_small_stem(struct catalog_span stem);

#endif
