/* catalog/search/translate/names.h - the names of countries and languages in other languages, which
 * the product has without any dictionary: ICU's, of Unicode's CLDR.
 *
 * Threads  any, each with a text of its own.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_NAMES_H
#define CATALOG_SEARCH_TRANSLATE_NAMES_H

#include "catalog/search/text/text.h"
#include "catalog/search/translate/maker.h"

#define CATALOG_WORDS_NAMES_SOURCE "cldr"

/* Add the names as a dictionary between English and each of the languages, tags[0..count).  Returns
 * 0, or what catalog_words_maker_add() does. */
int catalog_words_names_add(char (*tags)[CATALOG_WORDS_TABLE_TAG_BYTES], size_t count,
			    struct catalog_index_text *text, struct catalog_words_maker *maker);

#endif
