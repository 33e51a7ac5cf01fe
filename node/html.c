#include "node/html.h"

#include <errno.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"

void node_html_raw_n(struct node_html *html, const char *markup, size_t len)
{
	if (html->failed == 0)
		html->failed = catalog_buffer_append(html->buffer, markup, len);
}

void node_html_raw(struct node_html *html, const char *markup)
{
	node_html_raw_n(html, markup, strlen(markup));
}

static const char *entity(char c)
{
	switch (c) {
	case '&': return "&amp;";
	case '<': return "&lt;";
	case '>': return "&gt;";
	case '"': return "&quot;";
	case '\'': return "&#39;";
	default: return NULL;
	}
}

/* Whether text begins with U+202D or U+202E, by which what follows reads backwards: "gpj.exe" as
 * "exe.jpg".  No language needs them. */
static bool is_override(const char *text, size_t len)
{
	return len >= 3 && text[0] == '\xe2' && text[1] == '\x80' &&
	       (text[2] == '\xad' || text[2] == '\xae');
}

void node_html_text_n(struct node_html *html, const char *text, size_t len)
{
	static const bool is_special[256] = {['&'] = true, ['<'] = true,  ['>'] = true,
					     ['"'] = true, ['\''] = true, [0xe2] = true};
	size_t from = 0;

	for (size_t i = 0; i < len; i++) {
		if (!is_special[(unsigned char)text[i]])
			continue;
		bool turns = is_override(text + i, len - i);
		const char *instead = turns ? "\xef\xbf\xbd" : entity(text[i]);

		if (instead == NULL)
			continue;
		node_html_raw_n(html, text + from, i - from);
		node_html_raw(html, instead);
		i += turns ? 2 : 0;
		from = i + 1;
	}
	node_html_raw_n(html, text + from, len - from);
}

void node_html_text(struct node_html *html, const char *text)
{
	if (text != NULL)
		node_html_text_n(html, text, strlen(text));
}

void node_html_print(struct node_html *html, const char *format, ...)
{
	char *text = NULL;
	va_list args;
	int n;

	va_start(args, format);
	n = vasprintf(&text, format, args);
	va_end(args);
	if (n < 0) {
		html->failed = html->failed != 0 ? html->failed : -ENOMEM;
		return;
	}
	node_html_text(html, text);
	free(text);
}

void node_html_segment(struct node_html *html, const char *text)
{
	if (html->failed == 0)
		html->failed = catalog_url_append_segment(html->buffer, text);
}

bool node_html_is_safe(const char *url)
{
	static const char *const schemes[] = {"http://", "https://", "ftp://", "mailto:"};

	for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++) {
		if (strncasecmp(url, schemes[i], strlen(schemes[i])) == 0)
			return true;
	}
	return false;
}

void node_html_link(struct node_html *html, const char *url, const char *text)
{
	if (!node_html_is_safe(url)) {
		node_html_text(html, text);
		return;
	}
	node_html_raw(html, "<a rel=\"nofollow noopener\" href=\"");
	node_html_text(html, url);
	node_html_raw(html, "\">");
	node_html_text(html, text);
	node_html_raw(html, "</a>");
}
