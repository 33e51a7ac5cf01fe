/* catalog/search/text/arabic.h - a stemmer for Arabic. It removes the article, clitics and
 * suffixes, and reduces most broken plurals to their singular.
 */
#ifndef CATALOG_SEARCH_TEXT_ARABIC_H
#define CATALOG_SEARCH_TEXT_ARABIC_H

#include <stddef.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_ARABIC_MORE 8 /* bytes by which a stem may be longer than its word */

/* Stem a word normalised by catalog/search/text/letter into ret_stem, which must be large enough.
 * below means that it was written with alef with hamza below, which never starts a plural.
 * Returns the stem's length, or 0 unless the word consists only of Arabic letters. */
size_t catalog_index_arabic_stem(struct catalog_span word, bool below, char *ret_stem);

#endif
