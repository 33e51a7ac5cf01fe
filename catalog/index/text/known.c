#include "catalog/index/text/known.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define PLACES     16384u
#define WAYS       2  /* places that a word may be at, the newest first */
#define LINE_BYTES 64 /* that a processor fetches at once */

struct catalog_index_known {
	struct catalog_index_known_word words[PLACES];
};

int catalog_index_known_new(struct catalog_index_known **ret_known)
{
	*ret_known = calloc(1, sizeof **ret_known);
	return *ret_known == NULL ? -ENOMEM : 0;
}

void catalog_index_known_free(struct catalog_index_known *known)
{
	free(known);
}

bool catalog_index_known_write(struct catalog_span bytes, struct catalog_index_known_key *ret_key)
{
	if (bytes.len > CATALOG_INDEX_KNOWN_BYTES)
		return false;
	*ret_key = (struct catalog_index_known_key){{0}};
	memcpy(ret_key->written, bytes.bytes, bytes.len);
	return true;
}

/* The first of the WAYS places that a word may be at. */
static struct catalog_index_known_word *places_of(struct catalog_index_known *known,
						  uint8_t language,
						  const struct catalog_index_known_key *key)
{
	uint64_t hash = key->written[0] * UINT64_C(0x9e3779b97f4a7c15) + language;

	hash = (hash ^ hash >> 32 ^ key->written[1]) * UINT64_C(0x9e3779b97f4a7c15);
	hash = (hash ^ hash >> 32 ^ key->written[2]) * UINT64_C(0x9e3779b97f4a7c15);
	return &known->words[(hash >> 32) % PLACES / WAYS * WAYS];
}

static bool is_of(const struct catalog_index_known_word *word, uint8_t language,
		  const struct catalog_index_known_key *key)
{
	uint64_t other = (uint64_t)(word->language ^ language);

	for (size_t i = 0; i < sizeof key->written / sizeof *key->written; i++)
		other |= word->key.written[i] ^ key->written[i];
	return other == 0;
}

void catalog_index_known_expect(struct catalog_index_known *known, uint8_t language,
				const struct catalog_index_known_key *key)
{
	const char *places = (const char *)places_of(known, language, key);

	for (size_t at = 0; at < WAYS * sizeof *known->words; at += LINE_BYTES)
		__builtin_prefetch(places + at);
}

struct catalog_index_known_word *catalog_index_known_find(struct catalog_index_known *known,
							  uint8_t language,
							  const struct catalog_index_known_key *key)
{
	struct catalog_index_known_word *words = places_of(known, language, key);

	for (size_t i = 0; i < WAYS; i++)
		if (is_of(&words[i], language, key))
			return &words[i];
	return NULL;
}

void catalog_index_known_keep(struct catalog_index_known *known, uint8_t language,
			      const struct catalog_index_known_key *key, struct catalog_span made,
			      struct catalog_span stem)
{
	struct catalog_index_known_word *word = places_of(known, language, key);

	if (made.len > CATALOG_INDEX_KNOWN_BYTES || stem.len > CATALOG_INDEX_KNOWN_BYTES)
		return;
	memmove(word + 1, word, (WAYS - 1) * sizeof *word); /* the oldest goes */
	word->key = *key;
	word->language = language;
	word->made_len = (uint8_t)made.len;
	word->stem_len = (uint8_t)stem.len;
	word->marks[0] = word->marks[1] = 0;
	memcpy(word->made, made.bytes, made.len);
	if (stem.len > 0)
		memcpy(word->stem, stem.bytes, stem.len);
}
