#include "tools/command/publish/notes.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/buffer.h"

static const char *text_of(const struct catalog_value *notes, size_t i, const char *key)
{
	const char *text =
		catalog_value_text(catalog_value_get(catalog_value_at(notes, i, NULL), key));

	return text != NULL ? text : "";
}

static bool says_the_same(const struct catalog_value *notes, size_t a, size_t b)
{
	return strcmp(text_of(notes, a, "text"), text_of(notes, b, "text")) == 0 &&
	       strcmp(text_of(notes, a, "kind"), text_of(notes, b, "kind")) == 0 &&
	       strcmp(text_of(notes, a, "file"), text_of(notes, b, "file")) == 0;
}

void tools_notes_show(const struct tools_terminal *t, const struct catalog_value *notes)
{
	size_t count = catalog_value_count(notes);

	if (count == 0)
		return;
	tools_terminal_print(t, "\n");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, "Notes");
	tools_terminal_print(t, "\n");
	for (size_t i = 0; i < count;) {
		struct catalog_buffer line = {0};
		size_t first = i;
		int r = catalog_buffer_print(&line, "%s", text_of(notes, i, "file"));

		for (; r == 0 && i < count && says_the_same(notes, first, i); i++)
			if (text_of(notes, i, "name")[0] != '\0')
				r = catalog_buffer_print(&line, ", \"%s\"",
							 text_of(notes, i, "name"));
		if (r == 0)
			r = catalog_buffer_print(&line, ": %s%c", text_of(notes, first, "text"),
						 '\0');
		if (r == 0) {
			tools_terminal_print(t, "  ");
			tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, (const char *)line.bytes, 4);
		}
		catalog_buffer_close(&line);
		if (r != 0)
			return;
	}
}
