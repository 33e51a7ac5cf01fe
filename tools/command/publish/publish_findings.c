#include "tools/command/publish/publish_findings.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "tools/command/output.h"

#define SHOWN_MAX   20 /* kinds shown in the summary */
#define FOUND_BYTES 60

int tools_publish_findings_sheet(const char *path, struct tools_sheet **ret_sheet,
				 struct node_error *ret_error)
{
	static const char *const titles[] = {"what",    "kind",     "file",  "place",
					     "listing", "property", "found", "expected"};

	return tools_sheet_open(path, titles, sizeof titles / sizeof *titles, ret_sheet, ret_error);
}

void tools_publish_findings_write(void *sheet, const struct node_ingest_find *find)
{
	const char *const cells[] = {find->what, find->kind, find->file,  find->place,
				     find->id,   find->path, find->found, find->expected};

	tools_sheet_add(sheet, cells);
}

/* Append the start of a text as a single quoted line. */
static int add_quoted(struct catalog_buffer *line, const char *text)
{
	char words[FOUND_BYTES + 1];
	size_t len = 0;

	for (; *text != '\0' && len < FOUND_BYTES; text++) {
		if (strchr(" \t\r\n", *text) == NULL)
			words[len++] = *text;
		else if (len > 0 && words[len - 1] != ' ')
			words[len++] = ' ';
	}
	while (len > 0 && ((unsigned char)*text & 0xc0) == 0x80) /* do not split a character */
		text--, len--;
	return catalog_buffer_print(line, " (\"%.*s%s\")", (int)len, words,
				    *text != '\0' ? "..." : "");
}

/* Whether the locations span several files, so that "line 2" alone would be ambiguous. */
static bool has_files(const struct catalog_value *list)
{
	const char *file = NULL;

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *first =
			catalog_value_get(catalog_value_at(list, i, NULL), "first");

		for (size_t k = 0; k < catalog_value_count(first); k++) {
			const char *other =
				catalog_value_get_text(catalog_value_at(first, k, NULL), "file");

			if (other[0] == '\0')
				continue; /* missing listings have no file */
			if (file != NULL && strcmp(file, other) != 0)
				return true;
			file = other;
		}
	}
	return false;
}

static void show_one(const struct tools_terminal *t, const struct catalog_value *one,
		     bool has_several_files)
{
	const struct catalog_value *first = catalog_value_get(one, "first");
	uint64_t count = catalog_value_get_count(one, "count");
	char number[TOOLS_OUTPUT_TEXT_BYTES];
	struct catalog_buffer line = {0};
	int r;

	tools_output_count(count, number);
	r = catalog_buffer_print(&line, "%s (%s): %s time%s", catalog_value_get_text(one, "what"),
				 catalog_value_get_text(one, "kind"), number,
				 count == 1 ? "" : "s");
	for (size_t i = 0; r == 0 && i < catalog_value_count(first); i++) {
		const struct catalog_value *place = catalog_value_at(first, i, NULL);
		const char *where = catalog_value_get_text(place, "place");
		const char *found = catalog_value_get_text(place, "found");
		const char *file = catalog_value_get_text(place, "file");
		const char *column = catalog_value_get_text(place, "column");

		if (where[0] == '\0')
			where = catalog_value_get_text(place, "id");
		r = catalog_buffer_print(&line, "%s ", i == 0 ? "," : ";");
		if (r == 0 && has_several_files && file[0] != '\0')
			r = catalog_buffer_print(&line, "%s, ", file);
		if (r == 0)
			r = catalog_buffer_print(&line, "%s", where);
		if (r == 0 && column[0] != '\0')
			r = catalog_buffer_print(&line, ", column \"%s\"", column);
		if (r == 0 && (found[0] != '\0' || column[0] != '\0'))
			r = add_quoted(&line, found);
	}
	if (r == 0)
		r = catalog_buffer_print(&line, "%s%c",
					 count > catalog_value_count(first) ? "; ..." : "", '\0');
	if (r == 0) {
		tools_terminal_print(t, "  ");
		tools_terminal_wrap(t, TOOLS_TERMINAL_PLAIN, (const char *)line.bytes, 4);
	}
	catalog_buffer_close(&line);
}

/* Whether to show a kind in the summary.  Rejections, notes and listings that became private are
 * reported individually instead. */
static bool is_shown(const struct catalog_value *one)
{
	const char *what = catalog_value_get_text(one, "what");

	if (strcmp(what, "withdrawn") == 0)
		return strcmp(catalog_value_get_text(one, "kind"), "missing") == 0;
	return strcmp(what, "repaired") == 0 || strcmp(what, "dropped") == 0 ||
	       strcmp(what, "left out") == 0 || strcmp(what, "missing") == 0 ||
	       strcmp(what, "new") == 0 || strcmp(what, "merged") == 0 ||
	       strcmp(what, "other") == 0;
}

void tools_publish_findings_show(const struct tools_terminal *t, const struct catalog_value *list)
{
	bool has_several_files = has_files(list);
	size_t shown = 0, rest = 0;

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);

		if (!is_shown(one))
			continue;
		if (shown == 0) {
			tools_terminal_print(t, "\n");
			tools_terminal_text(t, TOOLS_TERMINAL_BOLD, "Findings by kind");
			tools_terminal_print(t, "\n");
		}
		if (++shown <= SHOWN_MAX)
			show_one(t, one, has_several_files);
		else
			rest++;
	}
	if (rest > 0)
		tools_terminal_print(
			t, "  ... and %zu more kind%s; use --report FILE.csv for the full list\n",
			rest, rest == 1 ? "" : "s");
}
