#include "tools/web/link_header.h"

#include <string.h>

#include "catalog/base/span.h"

#define SPACE " \t"

/* Whether "next" is among the space-separated relation types from begin to end. */
static bool has_next(const char *begin, const char *end)
{
	while (begin < end) {
		size_t len = 0;

		while (begin + len < end && strchr(SPACE, begin[len]) == NULL)
			len++;
		if (catalog_is_word(begin, len, "next"))
			return true;
		begin += len + 1;
	}
	return false;
}

/* The closing quote of a string whose content starts at text, or the end of the header. */
static const char *end_of_quoted(const char *text)
{
	while (*text != '\0' && *text != '"')
		text += text[0] == '\\' && text[1] != '\0' ? 2 : 1;
	return text;
}

/* Read the parameters of one link and move *at past them.  Returns whether it is the next page. */
static bool read_parameters(const char **at)
{
	const char *text = *at + strspn(*at, SPACE);
	bool has_rel = false, has_anchor = false, is_next = false;

	while (*text == ';') {
		const char *name = text + 1 + strspn(text + 1, SPACE);
		size_t name_len = strcspn(name, SPACE "=;,");
		const char *begin = name + name_len + strspn(name + name_len, SPACE);
		const char *end;

		if (*begin == '=')
			begin += 1 + strspn(begin + 1, SPACE);
		end = *begin == '"' ? end_of_quoted(++begin) : begin + strcspn(begin, ";,");
		if (catalog_is_word(name, name_len, "rel") &&
		    !has_rel) { /* only the first counts */
			has_rel = true;
			is_next = has_next(begin, end);
		}
		has_anchor |= catalog_is_word(name, name_len, "anchor") && end > begin;
		text = end + strcspn(end, ";,");
	}
	*at = text;
	return is_next && !has_anchor;
}

bool tools_link_header_next(const char *value, struct catalog_span *ret_target)
{
	const char *begin;

	while ((begin = strchr(value, '<')) != NULL) {
		size_t len = strcspn(++begin, ">");

		if (begin[len] == '\0')
			return false;
		value = begin + len + 1;
		if (read_parameters(&value)) {
			*ret_target = (struct catalog_span){(const uint8_t *)begin, len};
			return true;
		}
	}
	return false;
}
