/* catalog/search/translate/frequency.h - estimates the number of listings that contain a word. The
 * largest index segments are consulted first, and the others only if the word is not in those.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_FREQUENCY_H
#define CATALOG_SEARCH_TRANSLATE_FREQUENCY_H

#include "catalog/search/index/segment.h"
#include "catalog/search/translate/phrase.h"

#define CATALOG_WORDS_FREQUENCY_SEGMENTS_MAX 64 /* the largest; only a bulk load has more */

struct catalog_words_frequency {
	const struct catalog_store *store;
	struct catalog_cursor *cursor;
	uint32_t segments[CATALOG_WORDS_FREQUENCY_SEGMENTS_MAX]; /* the largest first */
	size_t count;
	size_t skipped; /* of the table in use; part of the key of cached translations */
};

/* The state is borrowed for the call.  Ended by _close.  Returns 0, -ENOMEM, -EIO. */
int catalog_words_frequency_open(struct catalog_txn *txn, const struct catalog_index_state *state,
				 struct catalog_words_frequency *ret_found);
void catalog_words_frequency_close(struct catalog_words_frequency *found);

/* Count the listings that have a word in some form, as far as they were looked at.
 * Returns 0, -EIO. */
int catalog_words_frequency_count(struct catalog_words_frequency *found,
				  const struct catalog_words_word *word, uint64_t *ret_count);
/* The same of those that have it in a compound: Fischerei in Fischereischein. */
int catalog_words_frequency_compounds(struct catalog_words_frequency *found,
				      const struct catalog_words_word *word, uint64_t *ret_count);

#endif
