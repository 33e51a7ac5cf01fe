#include "tools/scan/page.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"

#define SPACES          " \t\r\n"
#define TABLE_CELLS_MIN 6 /* two sentences with a comma each are not a table */

static bool has_prefix(const char *text, const char *prefix)
{
	return strncasecmp(text, prefix, strlen(prefix)) == 0;
}

/* Whether the first element, after any comments and XML declaration, is one of HTML. */
static bool is_html(const char *text)
{
	static const char *const tags[] = {"<!doctype html", "<html", "<head", "<body",   "<script",
					   "<meta",          "<div",  "<h1",   "<iframe", "<br"};

	if (has_prefix(text, "\xef\xbb\xbf"))
		text += 3;
	for (;;) {
		const char *end;

		text += strspn(text, SPACES);
		if (has_prefix(text, "<!--") && (end = strstr(text, "-->")) != NULL)
			text = end + 3;
		else if (has_prefix(text, "<?") && (end = strstr(text, "?>")) != NULL)
			text = end + 2;
		else
			break;
	}
	for (size_t i = 0; i < COUNT(tags); i++) {
		size_t len = strlen(tags[i]);

		if (has_prefix(text, tags[i]) &&
		    (text[len] == '>' || text[len] == '/' || isspace((unsigned char)text[len])))
			return true;
	}
	return false;
}

/* gzip is not among them, because it may be the Content-Encoding of a page. */
static bool has_signature(const char *head)
{
	return strncmp(head, "PK\x03\x04", 4) == 0 || strncmp(head, "\xd0\xcf\x11\xe0", 4) == 0 ||
	       strncmp(head, "%PDF-", 5) == 0;
}

/* Whether all complete rows have the same number of cells, and there is no unquoted tag. */
static bool is_table(const char *head, size_t len, char delimiter)
{
	size_t rows = 0, width = 0, cells = 1, end = len + (len < TOOLS_SCAN_PAGE_HEAD_BYTES);
	bool is_quoted = false, is_empty = true;

	for (size_t i = 0; i < end; i++) {
		is_quoted ^= head[i] == '"';
		if (is_quoted)
			continue;
		if (i < len && head[i] != '\n' && head[i] != '\r') {
			if (head[i] == '<' && (isalpha((unsigned char)head[i + 1]) ||
					       head[i + 1] == '/' || head[i + 1] == '!'))
				return false;
			cells += head[i] == delimiter;
			is_empty = false;
		} else if (!is_empty) {
			if (rows++ > 0 && cells != width)
				return false;
			width = cells;
			cells = 1;
			is_empty = true;
		}
	}
	return rows > 1 && width > 1 && rows * width >= TABLE_CELLS_MIN;
}

bool tools_scan_page_is(const char *type, const char *head, size_t len)
{
	if (is_html(head))
		return true;
	if ((!has_prefix(type, "text/html") && !has_prefix(type, "application/xhtml")) ||
	    has_signature(head))
		return false;
	for (const char *delimiter = ",;\t|"; *delimiter != '\0'; delimiter++)
		if (is_table(head, len, *delimiter))
			return false;
	return true;
}

bool tools_scan_page_is_message(const char *head, size_t len)
{
	const char *start = head + strspn(head, SPACES);

	if (len >= TOOLS_SCAN_PAGE_HEAD_BYTES)
		return false;
	if (*start == '{')
		return start[1 + strspn(start + 1, SPACES)] == '"';
	/* Some tables have names such as "<DATE>". */
	return *start == '<' && (strstr(start, "</") != NULL || strstr(start, "/>") != NULL);
}
