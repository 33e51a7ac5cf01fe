/* catalog/search/text/stemmed.h - the term that says that a word has a stem.
 *
 * With it the index need not list which documents have a stem: they are those that have its words.
 * The term is the stem, CATALOG_INDEX_TEXT_STEM, what the word does not share with the stem, and a
 * byte for the language; so all words of a stem are neighbours, in the order in which the
 * dictionary has them.
 */
#ifndef CATALOG_SEARCH_TEXT_STEMMED_H
#define CATALOG_SEARCH_TEXT_STEMMED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/text/text.h"

#define CATALOG_INDEX_STEMMED_BYTES_MAX (4 + 2 * CATALOG_INDEX_TEXT_WORD_BYTES_MAX)

struct catalog_index_stemmed {
	uint32_t languages; /* in which the word has the stem: one, or all */
	size_t len;
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX]; /* of the word */
};

/* Write the term of a word that has a stem in these languages, one of them or all. */
struct catalog_span catalog_index_stemmed_write(struct catalog_span stem, struct catalog_span word,
						uint32_t languages,
						uint8_t bytes[CATALOG_INDEX_STEMMED_BYTES_MAX]);

/* Read one; false if it is none. */
bool catalog_index_stemmed_read(struct catalog_span term, struct catalog_index_stemmed *ret_word);

#endif
