/* catalog/search/text/swahili.h - a stemmer for Swahili nouns. It removes the class prefix (mtoto,
 * watoto) and the locative suffix (shuleni).
 */
#ifndef CATALOG_SEARCH_TEXT_SWAHILI_H
#define CATALOG_SEARCH_TEXT_SWAHILI_H

#include "catalog/base/buffer.h"

/* The stem of a word as catalog/search/text/letter has it, which is a part of it or constant.  It
 * is the word itself if nothing is to be left out. */
struct catalog_span catalog_index_swahili_stem(struct catalog_span word);

#endif
