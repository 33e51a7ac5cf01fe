#include "tools/command/publish/publish_findings.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/call.h"
#include "tools/command/output.h"

#define KIND_BYTES  TOOLS_PUBLISH_FINDINGS_KIND_BYTES
#define SHOWN_MAX   20 /* kinds shown in the summary */
#define FOUND_BYTES 60

struct kind {
	const char *what;
	char name[KIND_BYTES];
	uint64_t count;
	struct catalog_value *first; /* a list */
};

struct tools_publish_findings {
	struct tools_sheet *sheet;
	struct kind kinds[TOOLS_PUBLISH_FINDINGS_KINDS_MAX + 1];
	size_t count;
};

int tools_publish_findings_new(struct tools_sheet *sheet, struct tools_publish_findings **ret_finds)
{
	struct tools_publish_findings *finds = calloc(1, sizeof *finds);

	if (finds == NULL)
		return -ENOMEM;
	finds->sheet = sheet;
	*ret_finds = finds;
	return 0;
}

void tools_publish_findings_free(struct tools_publish_findings *finds)
{
	if (finds == NULL)
		return;
	for (size_t i = 0; i < finds->count; i++)
		catalog_value_free(finds->kinds[i].first);
	free(finds);
}

int tools_publish_findings_sheet(const char *path, struct tools_sheet **ret_sheet,
				 struct node_error *ret_error)
{
	static const char *const titles[] = {"what",    "kind",     "file",  "place",
					     "listing", "property", "found", "expected"};

	return tools_sheet_open(path, titles, sizeof titles / sizeof *titles, ret_sheet, ret_error);
}

/* Find or create the kind with this name.  Beyond the limit, return the last one, "other". */
static struct kind *kind_of(struct tools_publish_findings *finds, const char *what,
			    const char *name)
{
	struct kind *kind;

	for (size_t i = 0; i < finds->count; i++) {
		kind = &finds->kinds[i];
		if (strcmp(kind->what, what) == 0 && strncmp(kind->name, name, KIND_BYTES - 1) == 0)
			return kind;
	}
	if (finds->count > TOOLS_PUBLISH_FINDINGS_KINDS_MAX)
		return &finds->kinds[TOOLS_PUBLISH_FINDINGS_KINDS_MAX];
	kind = &finds->kinds[finds->count++];
	if (finds->count > TOOLS_PUBLISH_FINDINGS_KINDS_MAX)
		what = name = "other";
	kind->what = what;
	(void)snprintf(kind->name, KIND_BYTES, "%s", name); /* may be truncated */
	return kind;
}

static void note_place(struct kind *kind, const struct tools_publish_find *find)
{
	struct catalog_value *one;

	if (kind->first == NULL)
		kind->first = catalog_value_new_list();
	if (kind->first == NULL ||
	    catalog_value_count(kind->first) == TOOLS_PUBLISH_FINDINGS_PLACES_MAX)
		return;
	one = catalog_value_new_map();
	catalog_map_optional(&one, "file", find->file);
	catalog_map_optional(&one, "place", find->place);
	catalog_map_optional(&one, "id", find->id);
	catalog_map_optional(&one, "found", find->found);
	if (strcmp(find->what, "left out") == 0 && find->path != NULL && find->path[0] != '\0')
		catalog_map_text(&one, "column", find->path);
	if (one != NULL)
		(void)catalog_value_append(kind->first, one); /* on failure it is only counted */
}

void tools_publish_findings_add(struct tools_publish_findings *finds,
				const struct tools_publish_find *find)
{
	struct kind *kind = kind_of(finds, find->what, find->kind);
	const char *const cells[] = {find->what, find->kind, find->file,  find->place,
				     find->id,   find->path, find->found, find->expected};

	kind->count++;
	note_place(kind, find);
	if (finds->sheet != NULL)
		tools_sheet_add(finds->sheet, cells);
}

/* --- repairs --------------------------------------------------------------------------------- */

void tools_publish_findings_property(const char *path, char ret_name[KIND_BYTES])
{
	size_t len = 0;

	while (*path == '/' && len + 2 < KIND_BYTES) {
		size_t part = strcspn(++path, "/");

		if (!isdigit((unsigned char)*path))
			len += (size_t)snprintf(ret_name + len, KIND_BYTES - len, "%s%.*s",
						len > 0 ? "." : "", (int)part, path);
		path += part;
	}
	if (len == 0)
		(void)snprintf(ret_name, KIND_BYTES, "record");
}

/* Whether a source value is empty, which is how many portals write unknown values. */
static bool is_blank(const struct catalog_value *was)
{
	const char *text = catalog_value_text(was);

	if (text != NULL)
		return text[strspn(text, " \t\r\n")] == '\0';
	if (catalog_value_type(was) == CATALOG_VALUE_NULL)
		return true;
	if (catalog_value_type(was) != CATALOG_VALUE_LIST &&
	    catalog_value_type(was) != CATALOG_VALUE_MAP)
		return false;
	for (size_t i = 0; i < catalog_value_count(was); i++)
		if (!is_blank(catalog_value_at(was, i, NULL)))
			return false;
	return true;
}

void tools_publish_findings_repairs(struct tools_publish_findings *finds,
				    const struct catalog_value *repairs, const char *file,
				    const char *place, const char *id, bool *ret_repaired,
				    bool *ret_dropped)
{
	bool is_map = catalog_value_type(repairs) == CATALOG_VALUE_MAP;

	*ret_repaired = !is_map; /* there was no room for "original" */
	*ret_dropped = false;
	for (size_t i = 0; is_map && i < catalog_value_count(repairs); i++) {
		const char *path, *text;
		const struct catalog_value *pair = catalog_value_at(repairs, i, &path);
		const struct catalog_value *kept = catalog_value_first(pair);
		const struct catalog_value *was =
			catalog_value_count(pair) == 2 ? catalog_value_at(pair, 1, NULL) : NULL;
		bool is_there =
			catalog_value_type(kept) == CATALOG_VALUE_BOOL && catalog_value_bool(kept);
		struct catalog_buffer json = {0};
		char name[KIND_BYTES];

		if (was == NULL || (!is_there && is_blank(was)))
			continue;
		text = catalog_value_text(was);
		if (text == NULL && catalog_json_write(was, CATALOG_JSON_COMPACT, &json) == 0 &&
		    catalog_buffer_append(&json, "", 1) == 0)
			text = (const char *)json.bytes;
		tools_publish_findings_property(path, name);
		tools_publish_findings_add(finds, &(struct tools_publish_find){
							  .what = is_there ? "repaired" : "dropped",
							  .kind = name,
							  .file = file,
							  .place = place,
							  .id = id,
							  .path = path,
							  .found = text});
		*ret_repaired = true;
		*ret_dropped |= !is_there;
		catalog_buffer_close(&json);
	}
}

void tools_publish_findings_rejected(struct tools_publish_findings *finds,
				     const struct tools_publish_find *find)
{
	struct tools_publish_find whole = *find;
	char name[KIND_BYTES], kind[2 * KIND_BYTES];

	tools_publish_findings_property(find->path != NULL ? find->path : "", name);
	(void)snprintf(kind, sizeof kind, "%s, expected %s", name,
		       find->expected != NULL ? find->expected : "another"); /* may be truncated */
	whole.what = "rejected";
	whole.kind = kind;
	tools_publish_findings_add(finds, &whole);
}

/* --- the list -------------------------------------------------------------------------------- */

struct catalog_value *tools_publish_findings_list(const struct tools_publish_findings *finds)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; list != NULL && i < finds->count; i++) {
		const struct kind *kind = &finds->kinds[i];
		struct catalog_value *one = catalog_value_new_map();

		catalog_map_optional(&one, "what", kind->what);
		catalog_map_optional(&one, "kind", kind->name);
		catalog_map_value(&one, "count", catalog_value_new_int((int64_t)kind->count));
		if (kind->first != NULL)
			catalog_map_value(&one, "first", catalog_value_clone(kind->first));
		if (catalog_value_append(list, one) != 0) {
			catalog_value_free(list);
			return NULL;
		}
	}
	return list;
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
