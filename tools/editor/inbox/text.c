#include "tools/editor/inbox/text.h"

#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"

static bool is_line_break(uint32_t character)
{
	return character == '\n' || character == '\r' || character == 0x2028 || character == 0x2029;
}

char *editor_inbox_text_clean(const char *text, bool has_lines)
{
	size_t len = strlen(text), used = 0, end = 0;
	char *copy = malloc(len + 1);

	if (copy == NULL)
		return NULL;
	for (size_t at = 0; at < len;) {
		uint32_t character = 0;
		int n = catalog_utf8_next(text + at, len - at, &character);

		at += n > 0 ? (size_t)n : 1;
		if (n > 0 && character == '\r' && text[at] == '\n')
			continue;
		if (n > 0 && is_line_break(character))
			character = has_lines ? '\n' : ' ';
		else if (n < 0 || (character < ' ' && !(has_lines && character == '\t')) ||
			 (character >= 0x7f && character <= 0x9f))
			character = ' ';
		if (used > 0 || !catalog_utf8_is_space(character))
			used += catalog_utf8_write(character, copy + used);
		if (!catalog_utf8_is_space(character))
			end = used;
	}
	copy[end] = '\0';
	return copy;
}

bool editor_inbox_text_is_email(const char *text)
{
	const char *at = strchr(text, '@');
	size_t len = strlen(text);

	for (size_t i = 0; i < len; i++)
		if ((unsigned char)text[i] > '~')
			return false;
	return at != NULL && at != text && len <= EDITOR_INBOX_EMAIL_MAX &&
	       strchr("-|/", text[0]) == NULL && strpbrk(text, " ,;:<>()[]\"\\") == NULL &&
	       strchr(at + 1, '@') == NULL && strchr(at, '.') != NULL && at[1] != '.' &&
	       text[len - 1] != '.' && strstr(at, "..") == NULL;
}
