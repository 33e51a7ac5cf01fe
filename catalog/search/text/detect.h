/* catalog/search/text/detect.h - detects the language of a text from its script or stop words, in
 * unambiguous cases.
 */
#ifndef CATALOG_SEARCH_TEXT_DETECT_H
#define CATALOG_SEARCH_TEXT_DETECT_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

/* The language of a text, as two letters; NULL if it is not plain. */
const char *catalog_index_detect_tag(struct catalog_span bytes);

/* The language of a text whose tag is missing, as a set of catalog/search/text/text.h with one
 * member; 0 if it is not plain. */
uint32_t catalog_index_detect_language(struct catalog_span bytes);

/* Whether a folded word is one of the small words that say little by themselves, of a language of
 * the set; 0: of any. */
bool catalog_index_detect_is_small(struct catalog_span word, uint32_t set);
/* The same of the language of a tag, as two letters, also where it has no stemmer. */
bool catalog_index_detect_is_small_in(struct catalog_span word, const char *tag);

/* Whether a folded word is one of those that questions are made of, "where can I find data", in a
 * language of the set or in that of a tag, which may be NULL.  They are small in questions alone.
 */
bool catalog_index_detect_is_asking(struct catalog_span word, uint32_t set, const char *tag);

/* The languages, of catalog_index_text_language(), in which a stem may be that of a small word:
 * "com" is that of "como", and who asks for "comida" means none of it. */
uint32_t catalog_index_detect_small_stem(struct catalog_span stem);

#endif
