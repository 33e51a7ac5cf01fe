/* catalog/search/query/spell.h - the words of the index that are nearly a word that is not in it,
 * and those that begin as it does.  Only words of current listings are returned. */
#ifndef CATALOG_SEARCH_QUERY_SPELL_H
#define CATALOG_SEARCH_QUERY_SPELL_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/index/segment.h"
#include "catalog/search/text/text.h"

#define CATALOG_INDEX_SPELL_MAX 20

struct catalog_index_spelled {
	uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
	size_t len;
	unsigned edits;
	uint64_t count; /* documents, dead ones included */
};

/* The most edits that a word of so many characters may be away: 0 below 4, 1 below 8, else 2.  An
 * Arabic article is not counted. */
unsigned catalog_index_spell_edits(size_t characters);

/* Words at most that far from word, the nearest first and of those the most frequent; at most room.
 * Words that begin with another character are looked at only if none was found, and only so far as
 * a bounded scan comes.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_spell_near(struct catalog_txn *txn, const struct catalog_index_state *state,
			     struct catalog_span word, struct catalog_index_spelled *ret_words,
			     size_t room, size_t *ret_count);

/* Words that begin with prefix and are in one of those fields (bits; 0: any), the most frequent
 * first, as far as a bounded scan comes.  Unless among is NULL, only its listings count: for each
 * segment of the state it has a bitmap of slots, or NULL for none.  Returns likewise. */
int catalog_index_spell_begin(struct catalog_txn *txn, const struct catalog_index_state *state,
			      struct catalog_span prefix, uint8_t fields, uint64_t *const *among,
			      struct catalog_index_spelled *ret_words, size_t room,
			      size_t *ret_count);

#endif
