/* catalog/search/translate/titles.h - learns translations from listings whose titles, file names or
 * publishers are given in several languages.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TITLES_H
#define CATALOG_SEARCH_TRANSLATE_TITLES_H

#include "catalog/search/text/text.h"
#include "catalog/base/value.h"
#include "catalog/search/translate/builder.h"

#define CATALOG_WORDS_TITLES_SOURCE "listings"

struct catalog_txn;

/* Initialise with {.maker, .text}, both borrowed.  Set .source.generation before the first
 * listing. */
struct catalog_words_titles {
	struct catalog_words_builder *maker;
	struct catalog_index_text *text;
	bool is_begun; /* the dictionary was added, which needs a pair */
	uint8_t number;
	struct catalog_words_source source;
};

/* Add the short names that a listing gives in several languages.
 * Returns 0, or as catalog_words_builder_add(). */
int catalog_words_titles_add(struct catalog_words_titles *titles,
			     const struct catalog_value *listing);

/* Make a private copy of a table skip the learnt dictionary if listings were hidden after it was
 * learnt: its rows do not record which listings they came from.  Returns 0, -EIO. */
int catalog_words_titles_skip_outdated(struct catalog_txn *txn, struct catalog_words_table *table);

#endif
