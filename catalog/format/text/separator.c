#include "catalog/format/text/separator.h"

#include <ctype.h>
#include <string.h>

#define BRACKETED_BYTES_MAX 500

size_t catalog_reader_separator_at(const char *text, const char *signs)
{
	static const struct {
		const char *text;
		char sign;
	} others[] = {{"、", ','}, {"，", ','}, {"،", ','}, {"；", ';'},
		      {"؛", ';'},  {"｜", '|'}, {"／", '/'}};

	if ((*text & 0x80) == 0)
		return *text != '\0' && strchr(signs, *text) != NULL;
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		if (strncmp(text, others[i].text, strlen(others[i].text)) == 0 &&
		    strchr(signs, others[i].sign) != NULL)
			return strlen(others[i].text);
	return 0;
}

size_t catalog_reader_separator_find(const char *text, const char *signs)
{
	size_t len = 0;

	while (text[len] != '\0' && catalog_reader_separator_at(text + len, signs) == 0)
		len++;
	return len;
}

bool catalog_reader_separator_is_in_number(const char *text, size_t i)
{
	size_t start = i;

	if (text[i] != ',' || strspn(text + i + 1, "0123456789") != 3)
		return false;
	while (start > 0 && i - start < 3 && isdigit((unsigned char)text[start - 1]))
		start--;
	return start < i && (start == 0 || !isalnum((unsigned char)text[start - 1]));
}

size_t catalog_reader_separator_bracketed(const char *text)
{
	static const char *const opening[] = {"(", "[", "（", "【"};
	static const char *const closing[] = {")", "]", "）", "】"};
	size_t depth = 0;

	for (size_t len = 0; len < BRACKETED_BYTES_MAX && strchr("\n", text[len]) == NULL; len++) {
		for (size_t i = 0; i < sizeof opening / sizeof *opening; i++) {
			if (text[len] == *opening[i] &&
			    strncmp(text + len, opening[i], strlen(opening[i])) == 0)
				depth++;
			else if (depth > 0 && text[len] == *closing[i] &&
				 strncmp(text + len, closing[i], strlen(closing[i])) == 0 &&
				 --depth == 0)
				return len + strlen(closing[i]);
		}
		if (depth == 0)
			break;
	}
	return 0;
}

size_t catalog_reader_separator_find_outside(const char *text, const char *signs)
{
	size_t len = 0;

	while (text[len] != '\0' && catalog_reader_separator_at(text + len, signs) == 0) {
		size_t inside = catalog_reader_separator_bracketed(text + len);

		len += inside > 0 ? inside : 1;
	}
	return len;
}
