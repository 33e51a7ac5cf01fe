/* catalog/search/text/stemmed.c - encodes a stem with the word that it came from.  The bytes after
 * the stem's marker are larger than any form marker, so the last byte identifies a term's kind. */
#include "catalog/search/text/stemmed.h"

#include <assert.h>
#include <string.h>

#define FIRST 0x20 /* offset added to small numbers */
#define ALL   32   /* stands for all languages */
#define PART  0x1f /* precedes the shared prefix length, if it is less than the whole stem */

struct catalog_span catalog_index_stemmed_write(struct catalog_span stem, struct catalog_span word,
						uint32_t languages,
						uint8_t bytes[CATALOG_INDEX_STEMMED_BYTES_MAX])
{
	unsigned language = languages == UINT32_MAX ? ALL : (unsigned)__builtin_ctz(languages);
	size_t shared = 0, len = stem.len;

	assert(languages != 0);
	assert(stem.len > 0 && stem.len <= CATALOG_INDEX_TEXT_WORD_BYTES_MAX);
	assert(word.len <= CATALOG_INDEX_TEXT_WORD_BYTES_MAX);
	while (shared < stem.len && shared < word.len && stem.bytes[shared] == word.bytes[shared])
		shared++;
	memcpy(bytes, stem.bytes, stem.len);
	bytes[len++] = CATALOG_INDEX_TEXT_STEM;
	if (shared < stem.len) {
		bytes[len++] = PART;
		bytes[len++] = (uint8_t)(FIRST + shared);
	}
	memcpy(bytes + len, word.bytes + shared, word.len - shared);
	len += word.len - shared;
	bytes[len++] = (uint8_t)(FIRST + language);
	return (struct catalog_span){bytes, len};
}

bool catalog_index_stemmed_read(struct catalog_span term, struct catalog_index_stemmed *ret_word)
{
	const uint8_t *mark = memchr(term.bytes, CATALOG_INDEX_TEXT_STEM, term.len);
	size_t stem_len = mark == NULL ? term.len : (size_t)(mark - term.bytes), shared = stem_len;
	size_t at = stem_len + 1, end = term.len - 1; /* of what follows the stem */
	unsigned language;

	if (at >= term.len || term.bytes[end] < FIRST || term.bytes[end] > FIRST + ALL)
		return false;
	language = term.bytes[end] - (unsigned)FIRST;
	if (term.bytes[at] == PART) {
		if (at + 2 > end || term.bytes[at + 1] < FIRST)
			return false;
		shared = term.bytes[at + 1] - (size_t)FIRST;
		at += 2;
	}
	if (shared > stem_len || shared + end - at > sizeof ret_word->bytes)
		return false;
	ret_word->languages = language == ALL ? UINT32_MAX : UINT32_C(1) << language;
	ret_word->len = shared + end - at;
	memcpy(ret_word->bytes, term.bytes, shared);
	memcpy(ret_word->bytes + shared, term.bytes + at, end - at);
	return true;
}
