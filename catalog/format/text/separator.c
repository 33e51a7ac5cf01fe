#include "catalog/format/text/separator.h"

#include <string.h>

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
