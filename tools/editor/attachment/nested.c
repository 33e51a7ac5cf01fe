#include "tools/editor/attachment/nested.h"

#include <string.h>

#define DEPTH_MAX 32 /* deeper lists are not counted */
#define END       (-1)

struct cursor {
	struct catalog_span rest;
	size_t width, low; /* the bytes of a code unit, and the position of its low byte */
};

struct level {
	size_t children;
	bool is_array, has_objects, is_in_record;
};

static int next(struct cursor *cursor)
{
	const uint8_t *unit = cursor->rest.bytes;

	if (cursor->rest.len < cursor->width)
		return END;
	cursor->rest.bytes += cursor->width;
	cursor->rest.len -= cursor->width;
	return cursor->width == 2 && unit[1 - cursor->low] != 0 ? 'x' : unit[cursor->low];
}

/* Advance only if the text continues with these characters. */
static bool take(struct cursor *cursor, const char *expected)
{
	struct cursor after = *cursor;

	for (; *expected != '\0'; expected++)
		if (next(&after) != (uint8_t)*expected)
			return false;
	*cursor = after;
	return true;
}

static void skip_past(struct cursor *cursor, const char *end)
{
	while (!take(cursor, end) && next(cursor) != END)
		continue;
}

static void skip_string(struct cursor *cursor)
{
	for (int c; (c = next(cursor)) != END && c != '"';)
		if (c == '\\')
			next(cursor);
}

static void open_child(struct level *parent, bool is_array)
{
	parent->has_objects |= !is_array;
	parent[1] = (struct level){.children = 1,
				   .is_array = is_array,
				   .is_in_record =
					   parent->is_in_record || (parent->is_array && !is_array)};
}

static size_t count_json(struct cursor *cursor)
{
	struct level levels[DEPTH_MAX + 1] = {0};
	size_t depth = 0, documents = 0, most = 1;

	for (int c; (c = next(cursor)) != END;) {
		if (c == '"') {
			skip_string(cursor);
		} else if (c == '[' || c == '{') {
			documents += depth == 0;
			if (depth < DEPTH_MAX)
				open_child(&levels[depth], c == '[');
			depth++;
		} else if (c == ']' || c == '}') {
			depth -= depth > 0;
		} else if (c == ',' && depth > 0 && depth <= DEPTH_MAX) {
			struct level *level = &levels[depth];

			if (++level->children > most &&
			    (level->has_objects || !level->is_in_record))
				most = level->children;
		}
	}
	return documents > 1 ? documents : most; /* JSON Lines has a document for each row */
}

/* Skip the rest of a start tag.  Returns whether its element has content. */
static bool skip_tag(struct cursor *cursor)
{
	int last = END;

	for (int c; (c = next(cursor)) != END && c != '>'; last = c)
		if (c == '"' || c == '\'')
			skip_past(cursor, c == '"' ? "\"" : "'");
	return last != '/';
}

static size_t count_xml(struct cursor *cursor)
{
	size_t children[DEPTH_MAX] = {0}, depth = 0, most = 0;

	for (int c; (c = next(cursor)) != END;) {
		if (c != '<')
			continue;
		if (take(cursor, "!--")) {
			skip_past(cursor, "-->");
		} else if (take(cursor, "![CDATA[")) {
			skip_past(cursor, "]]>");
		} else if (take(cursor, "/")) {
			depth -= depth > 0;
		} else if (!take(cursor, "!") && !take(cursor, "?")) {
			if (depth < DEPTH_MAX && ++children[depth] > most)
				most = children[depth];
			if (skip_tag(cursor) && ++depth < DEPTH_MAX)
				children[depth] = 0;
		}
	}
	return most;
}

size_t editor_nested_rows(struct catalog_span text)
{
	struct cursor cursor = {text, 1, 0}, start;
	int first;

	if (take(&cursor, "\xff\xfe") || take(&cursor, "\xfe\xff"))
		cursor = (struct cursor){cursor.rest, 2, text.bytes[0] == 0xfe};
	else
		take(&cursor, "\xef\xbb\xbf");
	start = cursor;
	do
		first = next(&start);
	while (first > 0 && strchr(" \t\r\n", first) != NULL);
	if (first == '<')
		return count_xml(&cursor);
	return first == '[' || first == '{' ? count_json(&cursor) : 0;
}
