#include "catalog/base/language_tag.h"

#include <assert.h>
#include <string.h>

bool catalog_language_tag_is_valid(const char *tag)
{
	size_t len = strlen(tag), sub = 0;

	if (len < 2 || len >= CATALOG_LANGUAGE_TAG_BYTES)
		return false;
	for (size_t i = 0; i <= len; i++) {
		char c = tag[i];
		bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');

		if (c == '-' || c == '\0') {
			if (sub == 0 || sub > 8 || (i == 1 && strchr("xXiI", tag[0]) == NULL))
				return false;
			sub = 0;
			continue;
		}
		if (!letter && !(c >= '0' && c <= '9' && memchr(tag, '-', i) != NULL))
			return false;
		sub++;
	}
	return true;
}

void catalog_language_tag_normalise(const char *tag, char ret_tag[CATALOG_LANGUAGE_TAG_BYTES])
{
	bool is_extension = false;
	size_t at = 0;

	assert(catalog_language_tag_is_valid(tag));
	for (;;) {
		size_t len = strcspn(tag + at, "-"), capitals = 0;

		is_extension = is_extension || len == 1;
		if (at > 0 && !is_extension)
			capitals = len == 2 ? 2 : len == 4 ? 1 : 0;
		for (size_t i = 0; i < len; i++, at++) {
			char c = tag[at];

			if (c > '9') /* a letter */
				c = (char)(i < capitals ? c & ~0x20 : c | 0x20);
			ret_tag[at] = c;
		}
		ret_tag[at] = tag[at];
		if (tag[at++] == '\0')
			return;
	}
}
