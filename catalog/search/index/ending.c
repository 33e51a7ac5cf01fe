#include "catalog/search/index/ending.h"

#include <string.h>

#include <unicode/utf8.h>

#include "catalog/base/text.h"
#include "catalog/search/lists/terms.h"

uint32_t catalog_index_ending_languages(void)
{
	static const char *const tags[] = {"da", "de", "fi", "hu", "nl", "no", "sv"};
	static _Thread_local uint32_t languages;

	if (languages == 0)
		for (size_t i = 0; i < sizeof tags / sizeof *tags; i++)
			languages |= catalog_index_text_language(tags[i]);
	return languages;
}

void catalog_index_ending_reverse(struct catalog_span word, uint8_t *to)
{
	for (size_t i = 0, next; i < word.len; i = next) {
		for (next = i + 1; next < word.len && U8_IS_TRAIL(word.bytes[next]);)
			next++;
		memcpy(to + word.len - next, word.bytes + i, next - i);
	}
}

struct catalog_span catalog_index_ending_term(struct catalog_span stem,
					      uint8_t bytes[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1])
{
	if (catalog_text_characters(stem.bytes, stem.len) < CATALOG_INDEX_ENDING_CHARACTERS_MIN ||
	    stem.bytes[0] <= '9')
		return (struct catalog_span){bytes, 0};
	bytes[0] = CATALOG_INDEX_TERMS_ENDING;
	catalog_index_ending_reverse(stem, bytes + 1);
	return (struct catalog_span){bytes, stem.len + 1};
}
