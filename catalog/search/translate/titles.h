/* catalog/search/translate/titles.h - what listings call the same thing in several languages:
 * whoever names their datasets, files and offices in two of them has a dictionary of their field.
 *
 * Threads  each struct one at a time.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TITLES_H
#define CATALOG_SEARCH_TRANSLATE_TITLES_H

#include <stdbool.h>

#include "catalog/search/text/text.h"
#include "catalog/base/value.h"
#include "catalog/search/translate/maker.h"

#define CATALOG_WORDS_TITLES_SOURCE "listings"

/* {.maker, .text} begins; both are borrowed. */
struct catalog_words_titles {
	struct catalog_words_maker *maker;
	struct catalog_index_text *text;
	bool is_begun; /* the dictionary; without pairs there is none */
	uint8_t number;
	struct catalog_words_source source;
};

/* Add the short names that a listing gives in several languages.  Returns 0, or what
 * catalog_words_maker_add() does. */
int catalog_words_titles_add(struct catalog_words_titles *titles,
			     const struct catalog_value *listing);

#endif
