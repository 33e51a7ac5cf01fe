#include "catalog/search/translate/cache.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define WAYS 8 /* places that a key may be at */
#define SETS (CATALOG_WORDS_CACHE_COUNT / WAYS)

struct entry {
	uint8_t *bytes;        /* the key, then each translation; NULL: free */
	size_t key_len, count; /* of translations */
	uint64_t used;         /* when, in calls */
};

struct catalog_words_cache {
	pthread_mutex_t lock;
	struct catalog_words_frequency found; /* the index that all is of */
	uint64_t now;
	struct entry entries[SETS][WAYS];
};

/* A translation, before its texts. */
struct packed {
	uint64_t found;
	float weight;
	unsigned place;
	char language[CATALOG_WORDS_TABLE_TAG_BYTES];
	uint8_t term_count, rarest;
	bool is_word, begins, is_phrase, is_built_in, is_loose;
};

int catalog_words_cache_new(struct catalog_words_cache **ret_cache)
{
	struct catalog_words_cache *cache = calloc(1, sizeof *cache);
	int r;

	if (cache == NULL)
		return -ENOMEM;
	r = pthread_mutex_init(&cache->lock, NULL);
	assert(r == 0);
	*ret_cache = cache;
	return 0;
}

static void forget_all(struct catalog_words_cache *cache)
{
	for (size_t i = 0; i < SETS; i++)
		for (size_t k = 0; k < WAYS; k++) {
			free(cache->entries[i][k].bytes);
			cache->entries[i][k] = (struct entry){0};
		}
}

void catalog_words_cache_free(struct catalog_words_cache *cache)
{
	if (cache == NULL)
		return;
	forget_all(cache);
	pthread_mutex_destroy(&cache->lock);
	free(cache);
}

/* --- the bytes of a translation ----------------------------------------------------------- */

static int pack_text(struct catalog_buffer *to, const char *text)
{
	return catalog_buffer_append(to, text, strlen(text) + 1);
}

static int pack(struct catalog_buffer *to, const struct catalog_words_meant *meant)
{
	struct packed packed = {.found = meant->found,
				.weight = meant->weight,
				.place = meant->place,
				.term_count = (uint8_t)meant->term_count,
				.rarest = (uint8_t)meant->rarest,
				.is_word = meant->is_word,
				.begins = meant->begins,
				.is_built_in = meant->is_built_in,
				.is_loose = meant->is_loose,
				.is_phrase = meant->is_phrase};
	int r;

	memcpy(packed.language, meant->language, sizeof packed.language);
	r = catalog_buffer_append(to, &packed, sizeof packed);
	if (r == 0)
		r = pack_text(to, meant->text);
	for (size_t i = 0; r == 0 && i < meant->term_count; i++) {
		const struct catalog_words_word *term = &meant->terms[i];
		const bool flags[] = {term->is_small, term->is_dense};

		r = catalog_buffer_append(to, flags, sizeof flags);
		if (r == 0)
			r = pack_text(to, term->form);
		if (r == 0)
			r = pack_text(to, term->stem);
	}
	return r;
}

static void take(const uint8_t **at, void *to, size_t len)
{
	memcpy(to, *at, len);
	*at += len;
}

static void take_text(const uint8_t **at, char *to)
{
	take(at, to, strlen((const char *)*at) + 1);
}

static void unpack(const uint8_t **at, struct catalog_words_meant *ret_meant)
{
	struct packed packed;

	take(at, &packed, sizeof packed);
	ret_meant->found = packed.found;
	ret_meant->weight = packed.weight;
	ret_meant->place = packed.place;
	ret_meant->term_count = packed.term_count;
	ret_meant->rarest = packed.rarest;
	ret_meant->is_word = packed.is_word;
	ret_meant->begins = packed.begins;
	ret_meant->is_built_in = packed.is_built_in;
	ret_meant->is_loose = packed.is_loose;
	ret_meant->is_phrase = packed.is_phrase;
	memcpy(ret_meant->language, packed.language, sizeof packed.language);
	take_text(at, ret_meant->text);
	for (size_t i = 0; i < packed.term_count; i++) {
		struct catalog_words_word *term = &ret_meant->terms[i];
		bool flags[2];

		take(at, flags, sizeof flags);
		term->is_small = flags[0];
		term->is_dense = flags[1];
		take_text(at, term->form);
		take_text(at, term->stem);
	}
}

/* --- remembering -------------------------------------------------------------------------- */

/* Go by an index: forget what is of another. */
static void heed(struct catalog_words_cache *cache, const struct catalog_words_frequency *found)
{
	const struct catalog_words_frequency *own = &cache->found;

	if (own->store == found->store && own->count == found->count &&
	    own->skipped == found->skipped &&
	    memcmp(own->segments, found->segments, sizeof own->segments) == 0)
		return;
	forget_all(cache);
	cache->found = *found;
}

/* The place of a key, or else the one that was not used for longest. */
static struct entry *find(struct catalog_words_cache *cache, struct catalog_span key,
			  bool *ret_known)
{
	uint32_t hash = 2166136261u; /* FNV-1a */
	struct entry *set, *oldest;

	for (size_t i = 0; i < key.len; i++)
		hash = (hash ^ key.bytes[i]) * 16777619u;
	set = oldest = cache->entries[hash % SETS];
	*ret_known = true;
	for (size_t i = 0; i < WAYS; i++) {
		if (set[i].bytes != NULL && set[i].key_len == key.len &&
		    memcmp(set[i].bytes, key.bytes, key.len) == 0)
			return &set[i];
		oldest = set[i].used < oldest->used ? &set[i] : oldest;
	}
	*ret_known = false;
	return oldest;
}

bool catalog_words_cache_get(struct catalog_words_cache *cache,
			     const struct catalog_words_frequency *found, struct catalog_span key,
			     struct catalog_words_meant *ret_meant, size_t room, size_t *ret_count)
{
	struct entry *entry;
	const uint8_t *at;
	bool known;

	pthread_mutex_lock(&cache->lock);
	heed(cache, found);
	entry = find(cache, key, &known);
	known = known && entry->count <= room;
	if (known) {
		entry->used = ++cache->now;
		at = entry->bytes + entry->key_len;
		for (size_t i = 0; i < entry->count; i++)
			unpack(&at, &ret_meant[i]);
		*ret_count = entry->count;
	}
	pthread_mutex_unlock(&cache->lock);
	return known;
}

void catalog_words_cache_put(struct catalog_words_cache *cache,
			     const struct catalog_words_frequency *found, struct catalog_span key,
			     const struct catalog_words_meant *meant, size_t count)
{
	struct catalog_buffer packed = {0};
	struct entry *entry;
	bool known;
	int r = catalog_buffer_append(&packed, key.bytes, key.len);

	for (size_t i = 0; r == 0 && i < count; i++)
		r = pack(&packed, &meant[i]);
	if (r != 0 || packed.len > CATALOG_WORDS_CACHE_BYTES_MAX) {
		catalog_buffer_close(&packed);
		return;
	}
	catalog_buffer_trim(&packed);
	pthread_mutex_lock(&cache->lock);
	heed(cache, found);
	entry = find(cache, key, &known);
	free(entry->bytes);
	*entry = (struct entry){
		.bytes = packed.bytes, .key_len = key.len, .count = count, .used = ++cache->now};
	pthread_mutex_unlock(&cache->lock);
}
