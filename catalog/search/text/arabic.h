/* catalog/search/text/arabic.h - a stemmer for Arabic. It removes the article, clitics and
 * suffixes, and reduces most broken plurals to their singular.
 */
#ifndef CATALOG_SEARCH_TEXT_ARABIC_H
#define CATALOG_SEARCH_TEXT_ARABIC_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_ARABIC_MORE 8 /* bytes by which a stem may be longer than its word */

/* The stem of a word as catalog/search/text/letter has it, in ret_stem, which has room for it.
 * below: it was written with an alef that has its hamza below, with which no plural begins. Returns
 * its length; 0 if it is no word of Arabic letters alone. */
size_t catalog_index_arabic_stem(struct catalog_span word, bool below, char *ret_stem);

#endif
