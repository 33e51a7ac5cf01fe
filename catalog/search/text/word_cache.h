/* catalog/search/text/word_cache.h - a set-associative cache of folded and stemmed words, keyed by
 * text and language. A batch repeats a few thousand words, and folding and stemming dominate
 * indexing time.
 */
#ifndef CATALOG_SEARCH_TEXT_WORD_CACHE_H
#define CATALOG_SEARCH_TEXT_WORD_CACHE_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_WORD_CACHE_BYTES 24 /* maximum length of a cached word */

/* A word as written, padded with zeros. */
struct catalog_index_word_cache_key {
	uint64_t written[CATALOG_INDEX_WORD_CACHE_BYTES / 8];
};

struct catalog_index_word_cache_word {
	struct catalog_index_word_cache_key key;
	uint8_t language;           /* caller-defined; 0: unused entry */
	uint8_t made_len, stem_len; /* a stem that is the word itself has length 0 */
	bool is_as_written;         /* the folded word is a prefix of the key */
	uint8_t stem[CATALOG_INDEX_WORD_CACHE_BYTES];
	/* The consumer's marks for the word and the stem (catalog/search/text/text).  Marks from
	 * another round are invalid. */
	uint32_t round, marks[2];
};

/* Create a cache.  The caller owns *ret_known.  Returns 0, -ENOMEM. */
struct catalog_index_word_cache;
int catalog_index_word_cache_new(struct catalog_index_word_cache **ret_known);
void catalog_index_word_cache_free(struct catalog_index_word_cache *known); /* NULL is allowed */

/* Build the key for a word.  Returns false if it is too long to cache. */
bool catalog_index_word_cache_write(struct catalog_span bytes,
				    struct catalog_index_word_cache_key *ret_key);

/* Prefetch the entry that most likely holds a word, and return it. */
struct catalog_index_word_cache_word *
catalog_index_word_cache_expect(struct catalog_index_word_cache *known, uint8_t language,
				const struct catalog_index_word_cache_key *key);

/* Return whether an entry holds this word. */
static inline bool catalog_index_word_cache_is(const struct catalog_index_word_cache_word *word,
					       uint8_t language,
					       const struct catalog_index_word_cache_key *key)
{
	return ((word->key.written[0] ^ key->written[0]) |
		(word->key.written[1] ^ key->written[1]) |
		(word->key.written[2] ^ key->written[2]) | (word->language ^ language)) == 0;
}

/* Return the entry for a word, valid until the next insertion; NULL on a miss. */
struct catalog_index_word_cache_word *
catalog_index_word_cache_find(struct catalog_index_word_cache *known, uint8_t language,
			      const struct catalog_index_word_cache_key *key);

/* Cache a word's folded form and stem.  Returns the entry, or NULL if they do not fit. */
struct catalog_index_word_cache_word *
catalog_index_word_cache_keep(struct catalog_index_word_cache *known, uint8_t language,
			      const struct catalog_index_word_cache_key *key,
			      struct catalog_span made, struct catalog_span stem);

/* Return the folded form of a cached word. */
struct catalog_span catalog_index_word_cache_made(const struct catalog_index_word_cache *known,
						  const struct catalog_index_word_cache_word *word);

#endif
