#include "catalog/search/translate/licence.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

/* What a text says has to hold all of these, whatever the white space between words. */
static const struct {
	const char *parts[3];
	const char *spdx;
} licences[] = {
	{{"creative commons attribution-sharealike 4.0", "", ""}, "CC-BY-SA-4.0"},
	{{"creativecommons.org/licenses/by-sa/4.0", "", ""}, "CC-BY-SA-4.0"},
	{{"creative commons attribution-sharealike 3.0", "", ""}, "CC-BY-SA-3.0"},
	{{"creativecommons.org/licenses/by-sa/3.0", "", ""}, "CC-BY-SA-3.0"},
	{{"affero general public license", "version 3", ""}, "GPL-3.0 and AGPL-3.0"},
	{{"general public license", "version 3", "later"}, "GPL-3.0-or-later"},
	{{"general public license", "version 3", ""}, "GPL-3.0"},
	{{"general public license", "2", "any later version"}, "GPL-2.0-or-later"},
	{{"general public license", "2", "or later"}, "GPL-2.0-or-later"},
	{{"general public license", "", ""}, "GPL"},
	{{"public domain", "", ""}, "public domain"},
};

void catalog_words_licence_find(struct catalog_span text, char *ret_licence, size_t room)
{
	char plain[32 * 1024];
	size_t len = 0;

	for (size_t i = 0; i < text.len && len + 1 < sizeof plain; i++) {
		char c = (char)tolower(text.bytes[i]);

		c = (char)(c == '\n' || c == '\t' ? ' ' : c);
		if (c != '\0' && (c != ' ' || len == 0 || plain[len - 1] != ' '))
			plain[len++] = c;
	}
	plain[len] = '\0';
	for (size_t i = 0; i < sizeof licences / sizeof *licences; i++) {
		bool all = true;

		for (size_t k = 0; k < 3; k++)
			all = all && strstr(plain, licences[i].parts[k]) != NULL;
		if (!all)
			continue;
		(void)snprintf(ret_licence, room, "%s", licences[i].spdx); /* they are short */
		return;
	}
}
