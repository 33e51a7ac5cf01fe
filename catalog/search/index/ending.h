/* catalog/search/index/ending.h - reversed stems, by which a query finds the compounds that end
 * with a word (catalog/search/query/compound.h). */
#ifndef CATALOG_SEARCH_INDEX_ENDING_H
#define CATALOG_SEARCH_INDEX_ENDING_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/text/text.h"

#define CATALOG_INDEX_ENDING_CHARACTERS_MIN 8 /* of a stem that may be a compound */

/* The set of languages (catalog/search/text/text.h) that form compounds. */
uint32_t catalog_index_ending_languages(void);

/* Write the characters of word in reverse order, in word.len bytes. */
void catalog_index_ending_reverse(struct catalog_span word, uint8_t *to);

/* The reversed term of a stem; its length is 0 if the stem is too short to be a compound. */
struct catalog_span catalog_index_ending_term(struct catalog_span stem,
					      uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1]);

#endif
