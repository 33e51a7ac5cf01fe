/* catalog/search/text/stem.h - stems words by language.
 *
 * Threads  one struct per thread; stemmers are created at first use.
 */
#ifndef CATALOG_SEARCH_TEXT_STEM_H
#define CATALOG_SEARCH_TEXT_STEM_H

#include <stddef.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_STEM_LANGUAGES 29
#define CATALOG_INDEX_STEM_BYTES     64

struct catalog_index_stem;

/* The caller owns *ret_stem.  Returns 0, -ENOMEM. */
int catalog_index_stem_new(struct catalog_index_stem **ret_stem);
void catalog_index_stem_free(struct catalog_index_stem *stem); /* NULL is allowed */

/* The place of a language (two letters), which it keeps for ever; CATALOG_INDEX_STEM_LANGUAGES if
 * there is no stemmer for it. */
size_t catalog_index_stem_language(const char *code);

/* The stem in one language of a word as it was written, with case folded, and as it is typed
 * (catalog/search/text/letter).  *ret_len is 0 if it is the word itself, or too short to mean
 * anything. Returns 0, -ENOMEM. */
int catalog_index_stem_find(struct catalog_index_stem *stem, size_t language,
			    struct catalog_span written, struct catalog_span typed,
			    char ret_stem[CATALOG_INDEX_STEM_BYTES], size_t *ret_len);

/* The stem of a Korean word: without the particles at its end.  Returns its length, as above. */
size_t catalog_index_stem_korean(struct catalog_span word);

#endif
