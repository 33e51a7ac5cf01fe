#include "catalog/search/text/word_cache.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define WAYS       8 /* places that a word may be at: a set */
#define SETS       2048u
#define LINE_BYTES 64 /* that a processor fetches at once */
#define ONES       UINT64_C(0x0101010101010101)

/* Most of the time goes into waiting for memory.  So a set has a byte of each word's hash, which
 * tells the one line that is worth fetching, and what few words need lies apart. */
struct catalog_index_word_cache {
	struct catalog_index_word_cache_word words[SETS * WAYS];
	uint8_t made[SETS * WAYS][CATALOG_INDEX_WORD_CACHE_BYTES]; /* if that is not the key */
	uint64_t signs[SETS];                                      /* a byte for each way */
	uint8_t oldest[SETS];                                      /* way */
	void *memory;                                              /* that all this lies in */
};

static_assert(sizeof(struct catalog_index_word_cache_word) == LINE_BYTES, "a word is one line");

int catalog_index_word_cache_new(struct catalog_index_word_cache **ret_known)
{
	/* What calloc() gives is not written to until it is needed. */
	char *memory = calloc(1, sizeof **ret_known + LINE_BYTES);

	if (memory == NULL)
		return -ENOMEM;
	*ret_known = (void *)(memory + LINE_BYTES - (uintptr_t)memory % LINE_BYTES);
	(*ret_known)->memory = memory;
	return 0;
}

void catalog_index_word_cache_free(struct catalog_index_word_cache *known)
{
	if (known != NULL)
		free(known->memory);
}

bool catalog_index_word_cache_write(struct catalog_span bytes,
				    struct catalog_index_word_cache_key *ret_key)
{
	if (bytes.len > CATALOG_INDEX_WORD_CACHE_BYTES)
		return false;
	*ret_key = (struct catalog_index_word_cache_key){{0}};
	memcpy(ret_key->written, bytes.bytes, bytes.len);
	return true;
}

struct hash {
	size_t set;
	uint8_t sign;
};

static struct hash hash_of(uint8_t language, const struct catalog_index_word_cache_key *key)
{
	uint64_t hash = key->written[0] * UINT64_C(0x9e3779b97f4a7c15) + language;

	hash = (hash ^ hash >> 32 ^ key->written[1] ^
		key->written[2] * UINT64_C(0xc2b2ae3d27d4eb4f)) *
	       UINT64_C(0x9e3779b97f4a7c15);
	return (struct hash){(hash >> 40) % SETS, (uint8_t)(hash >> 56)};
}

/* The highest bit of the byte of each way that has the sign, and maybe of the next. */
static uint64_t ways_of(const struct catalog_index_word_cache *known, struct hash hash)
{
	uint64_t other = known->signs[hash.set] ^ hash.sign * ONES;

	return (other - ONES) & ~other & 0x80 * ONES;
}

static size_t first_place(struct hash hash, uint64_t ways)
{
	return hash.set * WAYS + (size_t)__builtin_ctzll(ways | UINT64_C(1) << 63) / 8;
}

struct catalog_index_word_cache_word *
catalog_index_word_cache_expect(struct catalog_index_word_cache *known, uint8_t language,
				const struct catalog_index_word_cache_key *key)
{
	struct hash hash = hash_of(language, key);
	struct catalog_index_word_cache_word *word =
		&known->words[first_place(hash, ways_of(known, hash))];

	__builtin_prefetch(word);
	return word;
}

struct catalog_index_word_cache_word *
catalog_index_word_cache_find(struct catalog_index_word_cache *known, uint8_t language,
			      const struct catalog_index_word_cache_key *key)
{
	struct hash hash = hash_of(language, key);

	for (uint64_t ways = ways_of(known, hash); ways != 0; ways &= ways - 1) {
		struct catalog_index_word_cache_word *word = &known->words[first_place(hash, ways)];

		if (catalog_index_word_cache_is(word, language, key))
			return word;
	}
	return NULL;
}

struct catalog_index_word_cache_word *
catalog_index_word_cache_keep(struct catalog_index_word_cache *known, uint8_t language,
			      const struct catalog_index_word_cache_key *key,
			      struct catalog_span made, struct catalog_span stem)
{
	struct hash hash = hash_of(language, key);
	size_t way = known->oldest[hash.set], place = hash.set * WAYS + way;
	struct catalog_index_word_cache_word *word = &known->words[place];

	if (made.len > CATALOG_INDEX_WORD_CACHE_BYTES || stem.len > CATALOG_INDEX_WORD_CACHE_BYTES)
		return NULL;
	known->oldest[hash.set] = (uint8_t)((way + 1) % WAYS);
	known->signs[hash.set] &= ~(UINT64_C(0xff) << 8 * way);
	known->signs[hash.set] |= (uint64_t)hash.sign << 8 * way;
	*word = (struct catalog_index_word_cache_word){
		.key = *key,
		.language = language,
		.made_len = (uint8_t)made.len,
		.stem_len = (uint8_t)stem.len,
		.is_as_written = memcmp(key->written, made.bytes, made.len) == 0};
	if (!word->is_as_written)
		memcpy(known->made[place], made.bytes, made.len);
	if (stem.len > 0)
		memcpy(word->stem, stem.bytes, stem.len);
	return word;
}

struct catalog_span catalog_index_word_cache_made(const struct catalog_index_word_cache *known,
						  const struct catalog_index_word_cache_word *word)
{
	return (struct catalog_span){word->is_as_written ? (const uint8_t *)word->key.written
							 : known->made[word - known->words],
				     word->made_len};
}
