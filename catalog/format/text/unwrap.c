#include "catalog/format/text/unwrap.h"

#include <string.h>

#define SPACES     " \t\r\n"
#define INDENT_MIN 6 /* spaces: people indent by less */

/* Whether a program that lays out XML broke a line here: far indentation goes on behind it. */
static bool is_wrap(const char *space, size_t len)
{
	const char *last = memrchr(space, '\n', len);
	size_t indent = last == NULL ? 0 : len - (size_t)(last - space) - 1;

	return indent >= INDENT_MIN || (indent >= 2 && last[1] == '\t');
}

size_t catalog_reader_unwrap_text(char *text, size_t len)
{
	size_t used = 0;

	for (size_t i = 0; i < len;) {
		size_t space = 0;
		const char *first, *end;

		while (i + space < len && strchr(SPACES, text[i + space]) != NULL)
			space++;
		if (space == 0) {
			text[used++] = text[i++];
			continue;
		}
		first = memchr(text + i, '\n', space);
		end = memrchr(text + i, '\n', space);
		if (used > 0 && i + space < len && is_wrap(text + i, space)) {
			bool is_paragraph = first != end;

			text[used++] = is_paragraph ? '\n' : ' ';
			if (is_paragraph)
				text[used++] = '\n';
		} else if (used > 0 && i + space < len) {
			memmove(text + used, text + i, space);
			used += space;
		}
		i += space;
	}
	return used;
}
