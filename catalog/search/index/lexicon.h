/* catalog/search/index/lexicon.h - an in-memory list of the indexed words, for spelling correction.
 * Scanning the term dictionary instead would take ten times as long as the search. Segments are
 * immutable, so each is read once, at first use.
 *
 * Limits   the words among the first CATALOG_INDEX_LEXICON_TERMS_MAX terms, newest segments first:
 *          about 2 MB.
 * Threads  any; callers are serialised.
 */
#ifndef CATALOG_SEARCH_INDEX_LEXICON_H
#define CATALOG_SEARCH_INDEX_LEXICON_H

#include <stdint.h>

#include "catalog/search/index/segment.h"

#define CATALOG_INDEX_LEXICON_TERMS_MAX 200000u

struct catalog_index_lexicon;

/* Create a lexicon.  The caller owns *ret_lexicon.  Returns 0, -ENOMEM. */
int catalog_index_lexicon_new(struct catalog_index_lexicon **ret_lexicon);
void catalog_index_lexicon_free(struct catalog_index_lexicon *lexicon); /* NULL is allowed */

/* Load the words of the index's segments and lock them until _leave.  *ret_whole is true if all
 * words were loaded.  Do not call _leave after a failure.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_lexicon_enter(struct catalog_index_lexicon *lexicon,
				struct catalog_cursor *cursor,
				const struct catalog_index_state *state, bool *ret_whole);
void catalog_index_lexicon_leave(struct catalog_index_lexicon *lexicon);

/* Call each for a superset of the words within `edits` edits (at most two) of word, ordered by
 * segment, newest first, then by length.  count is the word's document count in the segment. */
void catalog_index_lexicon_near(const struct catalog_index_lexicon *lexicon,
				struct catalog_span word, unsigned edits,
				void (*each)(void *arg, struct catalog_span word, uint64_t count),
				void *arg);

#endif
