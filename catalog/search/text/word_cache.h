/* catalog/search/text/word_cache.h - a set-associative cache of folded and stemmed words, keyed by
 * text and language. A batch repeats a few thousand words, and folding and stemming dominate
 * indexing time.
 */
#ifndef CATALOG_SEARCH_TEXT_WORD_CACHE_H
#define CATALOG_SEARCH_TEXT_WORD_CACHE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_WORD_CACHE_BYTES 24 /* of a word that is kept */

/* A word as it is written, with zeros behind it. */
struct catalog_index_word_cache_key {
	uint64_t written[CATALOG_INDEX_WORD_CACHE_BYTES / 8];
};

struct catalog_index_word_cache_word {
	struct catalog_index_word_cache_key key;
	uint8_t language;           /* a number of the caller's; 0: free */
	uint8_t made_len, stem_len; /* a stem that is the word itself has length 0 */
	bool is_as_written;         /* what was made of it is the beginning of its key */
	uint8_t stem[CATALOG_INDEX_WORD_CACHE_BYTES];
	/* Of the word and of the stem, for who is given them (catalog/search/text/text); those of
	 * another round are void. */
	uint32_t round, marks[2];
};

/* The caller owns *ret_known.  Returns 0, -ENOMEM. */
struct catalog_index_word_cache;
int catalog_index_word_cache_new(struct catalog_index_word_cache **ret_known);
void catalog_index_word_cache_free(struct catalog_index_word_cache *known); /* NULL is allowed */

/* Write a word as a key; false if it is too long to be kept. */
bool catalog_index_word_cache_write(struct catalog_span bytes,
				    struct catalog_index_word_cache_key *ret_key);

/* Say that a word will soon be looked for.  Returns the place where it most likely is, which the
 * processor fetches meanwhile. */
struct catalog_index_word_cache_word *
catalog_index_word_cache_expect(struct catalog_index_word_cache *known, uint8_t language,
				const struct catalog_index_word_cache_key *key);

/* Whether a place is that of a word. */
static inline bool catalog_index_word_cache_is(const struct catalog_index_word_cache_word *word,
					       uint8_t language,
					       const struct catalog_index_word_cache_key *key)
{
	return ((word->key.written[0] ^ key->written[0]) |
		(word->key.written[1] ^ key->written[1]) |
		(word->key.written[2] ^ key->written[2]) | (word->language ^ language)) == 0;
}

/* What is kept of a word, until another is; NULL if nothing is. */
struct catalog_index_word_cache_word *
catalog_index_word_cache_find(struct catalog_index_word_cache *known, uint8_t language,
			      const struct catalog_index_word_cache_key *key);

/* Keep what was made of a word.  Returns its place; NULL if there is no room for it. */
struct catalog_index_word_cache_word *
catalog_index_word_cache_keep(struct catalog_index_word_cache *known, uint8_t language,
			      const struct catalog_index_word_cache_key *key,
			      struct catalog_span made, struct catalog_span stem);

/* What was made of a word that is kept. */
struct catalog_span catalog_index_word_cache_made(const struct catalog_index_word_cache *known,
						  const struct catalog_index_word_cache_word *word);

#endif
