/* catalog/search/text/swahili.h - stems of Swahili nouns: without the beginning that tells one from
 * many (mtoto, watoto) and the ending that tells where (shuleni). */
#ifndef CATALOG_SEARCH_TEXT_SWAHILI_H
#define CATALOG_SEARCH_TEXT_SWAHILI_H

#include "catalog/base/buffer.h"

/* The stem of a word as catalog/search/text/letter has it, which is a part of it or constant.  It
 * is the word itself if nothing is to be left out. */
struct catalog_span catalog_index_swahili_stem(struct catalog_span word);

#endif
