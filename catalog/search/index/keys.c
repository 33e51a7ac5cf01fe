#include "catalog/search/index/keys.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/base/casefold.h"
#include "catalog/search/lists/terms.h"

#define HEADER CATALOG_INDEX_KEYS_HEADER
#define ROW    CATALOG_INDEX_KEYS_ROW

static_assert(HEADER + (ROW + CATALOG_NAME_SLUG_BYTES) * CATALOG_INDEX_LIST_WINDOW < 1U << 21,
	      "the offset of a slug has 21 bits");

static uint8_t lower(char c)
{
	return (uint8_t)(c + ((uint8_t)(c - 'A') < 26 ? 'a' - 'A' : 0));
}

uint64_t catalog_index_keys_title(const char *title)
{
	uint64_t key = 0;

	for (size_t i = 0; title != NULL && i < 8 && title[i] != '\0'; i++)
		key |= (uint64_t)lower(title[i]) << (56 - 8 * i);
	return key;
}

struct catalog_span catalog_index_keys_term(const struct catalog_name_uuid *uuid,
					    uint8_t bytes[CATALOG_INDEX_KEYS_TERM_BYTES])
{
	bytes[0] = CATALOG_INDEX_TERMS_FILTER;
	bytes[1] = UINT8_MAX;
	memcpy(bytes + 2, uuid->bytes, CATALOG_INDEX_KEYS_TERM_BYTES - 2);
	return (struct catalog_span){bytes, CATALOG_INDEX_KEYS_TERM_BYTES};
}

void catalog_index_keys_fold(struct catalog_span tag, char ret_tag[CATALOG_NAME_TAG_BYTES],
			     char ret_folded[CATALOG_NAME_TAG_FOLDED_BYTES])
{
	uint8_t bits = 0;

	for (size_t i = 0; i < tag.len; i++) {
		uint8_t c = tag.bytes[i];

		ret_tag[i] = (char)c;
		ret_folded[i] = (char)lower((char)c);
		bits |= c;
	}
	ret_tag[tag.len] = ret_folded[tag.len] = '\0';
	if (bits >= 0x80)
		(void)catalog_casefold_write(ret_tag, ret_folded, CATALOG_NAME_TAG_FOLDED_BYTES);
}

uint64_t catalog_index_keys_hash(const char *text)
{
	uint64_t hash = 0;

	for (; *text != '\0'; text++)
		hash = (hash ^ (uint8_t)*text) * UINT64_C(0x9e3779b97f4a7c15);
	return hash ^ hash >> 32;
}

int catalog_index_keys_tags(const struct catalog_value *listing, catalog_index_facet_each each,
			    void *arg)
{
	const struct catalog_value *keywords = catalog_value_get(listing, "keyword");
	char tag[CATALOG_NAME_TAG_BYTES], folded[CATALOG_NAME_TAG_FOLDED_BYTES];
	uint64_t *seen; /* a hash table of the hashes of lower-case forms */
	size_t room = 1;
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(keywords); i++)
		room += 2 * catalog_value_count(catalog_value_at(keywords, i, NULL));
	seen = calloc(room, sizeof *seen);
	if (seen == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(keywords); i++) {
		const struct catalog_value *list = catalog_value_at(keywords, i, NULL);

		for (size_t k = 0; r == 0 && k < catalog_value_count(list); k++) {
			const char *keyword = catalog_value_text(catalog_value_at(list, k, NULL));
			size_t len, at;
			uint64_t hash;

			if (keyword == NULL || catalog_name_tag(keyword, tag) != 0)
				continue;
			len = strlen(tag);
			catalog_index_keys_fold((struct catalog_span){(uint8_t *)tag, len}, tag,
						folded);
			hash = catalog_index_keys_hash(folded) | 1;
			for (at = hash % room; seen[at] != 0 && seen[at] != hash;)
				at = (at + 1) % room;
			if (seen[at] != 0)
				tag[len++] = CATALOG_INDEX_KEYS_REPEATED;
			seen[at] = hash;
			if (len <= CATALOG_INDEX_FACET_BYTES_MAX)
				r = each(arg, CATALOG_INDEX_FACET_TAG, tag, len);
		}
	}
	free(seen);
	return r;
}

size_t catalog_index_keys_encode(const struct catalog_index_window *window, uint8_t *to)
{
	size_t len = HEADER + (size_t)ROW * window->count;
	uint64_t newest = 0;

	for (size_t i = 0; i < window->count; i++) {
		const struct catalog_index_keys *keys = &window->numbers[i].keys;
		const uint64_t row[] = {
			htole64(keys->place << 22 | (uint64_t)keys->is_first << 21 | len),
			htole64(keys->title), htole64(keys->uuid)};
		size_t slug_len = strlen(window->numbers[i].slug) + 1;

		memcpy(to + HEADER + i * ROW, row, ROW);
		memcpy(to + len, window->numbers[i].slug, slug_len);
		len += slug_len;
		newest = keys->place > newest ? keys->place : newest;
	}
	newest = htole64(newest);
	memcpy(to, &newest, HEADER);
	return len;
}
