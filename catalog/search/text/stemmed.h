/* catalog/search/text/stemmed.h - the index term that links a stem to one of its words.
 *
 * These terms replace posting lists for stems: the documents of a stem are those of its words. A
 * term consists of the stem, CATALOG_INDEX_TEXT_STEM, the part of the word that differs from the
 * stem, and a language byte, so all words of a stem are adjacent in the term dictionary.
 */
#ifndef CATALOG_SEARCH_TEXT_STEMMED_H
#define CATALOG_SEARCH_TEXT_STEMMED_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/text/text.h"

#define CATALOG_INDEX_STEMMED_BYTES_MAX (4 + 2 * CATALOG_INDEX_TEXT_WORD_BYTES_MAX)

struct catalog_index_stemmed {
	uint32_t languages; /* in which the word has the stem: one, or all */
	size_t len;
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX]; /* the word */
};

/* Write the term of a word that has a stem in these languages, one of them or all. */
struct catalog_span catalog_index_stemmed_write(struct catalog_span stem, struct catalog_span word,
						uint32_t languages,
						uint8_t bytes[CATALOG_INDEX_STEMMED_BYTES_MAX]);

/* Parse such a term.  Returns false if it is not one. */
bool catalog_index_stemmed_read(struct catalog_span term, struct catalog_index_stemmed *ret_word);

#endif
