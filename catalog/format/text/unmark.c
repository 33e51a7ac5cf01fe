#include "catalog/format/text/unmark.h"

#include <string.h>

#define MARKS     "*`"
#define BYTES_MAX 4096 /* a longer text is no title, and is not searched */

/* Offsets in "[text](target)". */
struct link {
	size_t begin, middle, end; /* of "[", of "]", and after ")" */
	bool is_image;
};

/* Find the first link.  Of "[![badge](image)](page)", that is the inner one. */
static bool find_link(const char *text, struct link *ret_link)
{
	if (strnlen(text, BYTES_MAX) == BYTES_MAX)
		return false;
	for (const char *at = text; (at = strstr(at, "](http")) != NULL; at++) {
		const char *begin = at, *end = at + 2;
		int depth = 1;

		while (begin > text && depth > 0)
			depth += *--begin == ']' ? 1 : *begin == '[' ? -1 : 0;
		if (depth > 0)
			return false;
		for (depth = 1; *end != '\0' && *end != ' ' && depth > 0; end++)
			depth += *end == '(' ? 1 : *end == ')' ? -1 : 0;
		if (depth > 0)
			continue;
		*ret_link = (struct link){(size_t)(begin - text), (size_t)(at - text),
					  (size_t)(end - text), begin > text && begin[-1] == '!'};
		return true;
	}
	return false;
}

/* The number of marks on each side of a text that they enclose. */
static size_t count_enclosing(const char *text, size_t len)
{
	size_t count = strspn(text, MARKS);

	return (count == 2 || (count == 1 && text[0] == '`')) && len > 2 * count &&
			       strncmp(text + len - count, text, count) == 0 &&
			       strcspn(text + count, MARKS) == len - 2 * count
		       ? count
		       : 0;
}

static void cut(char *text, size_t from, size_t to)
{
	memmove(text + from, text + to, strlen(text + to) + 1);
}

bool catalog_reader_unmark_applies(const char *text)
{
	return find_link(text, &(struct link){0}) || count_enclosing(text, strlen(text)) > 0;
}

bool catalog_reader_unmark(char *text)
{
	bool applies = catalog_reader_unmark_applies(text);
	struct link link;
	size_t count;

	while (find_link(text, &link)) {
		count = link.begin >= 2 && strncmp(text + link.begin - 2, "**", 2) == 0 &&
					strncmp(text + link.end, "**", 2) == 0
				? 2
				: 0;
		cut(text, link.middle, link.end + count);
		cut(text, link.begin - (link.is_image ? 1 : count),
		    link.is_image ? link.middle : link.begin + 1);
	}
	count = count_enclosing(text, strlen(text));
	text[strlen(text) - count] = '\0';
	cut(text, 0, count);
	for (count = strlen(text); applies && count > 0 && text[count - 1] == ' ';)
		text[--count] = '\0';
	cut(text, 0, applies ? strspn(text, " ") : 0);
	return applies;
}

struct catalog_span catalog_reader_unmark_link(const char *text)
{
	struct link link;

	for (; find_link(text, &link); text += link.end)
		if (!link.is_image)
			return (struct catalog_span){(const uint8_t *)text + link.middle + 2,
						     link.end - link.middle - 3};
	return (struct catalog_span){0};
}
