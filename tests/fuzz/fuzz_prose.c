/* What anybody may write in a description or a title, on a page.  The first line is what is
 * searched for, the rest the text.  Whatever it is: no crash, and the only markup is ours, each
 * element closed in its turn, each link to an address that is safe to follow. */
#include <string.h>
#include <strings.h>

#include "node/http/page/highlight.h"
#include "node/http/page/prose.h"
#include "tests/fuzz/target.h"

#define DEPTH_MAX 2000

static const char *const elements[] = {"p",      "b",     "ul",         "ol",   "li",   "em",
				       "strong", "a",     "blockquote", "code", "mark", "pre",
				       "div",    "table", "thead",      "tr",   "th",   "td"};
static const char *const with_attributes[] = {"p class=\"lines\"",
					      "pre dir=\"ltr\" tabindex=\"0\"",
					      "div class=\"scroll\" tabindex=\"0\"",
					      "th class=\"end\"",
					      "td class=\"end\"",
					      "th class=\"centre\"",
					      "td class=\"centre\""};
static const char link_start[] = "a rel=\"nofollow noopener\" href=\"";

/* The number of the element whose tag is text[0..len). */
static size_t element_of(const char *text, size_t len)
{
	size_t i = 0;

	while (i < sizeof elements / sizeof elements[0] &&
	       (strlen(elements[i]) != len || memcmp(elements[i], text, len) != 0))
		i++;
	require(i < sizeof elements / sizeof elements[0]);
	return i;
}

/* Check a tag without its brackets. */
static void look_at(const char *tag, size_t len, size_t open[DEPTH_MAX], size_t *depth)
{
	static const char *const schemes[] = {"http://", "https://", "mailto:"};
	size_t start = sizeof link_start - 1, i = 0;

	for (size_t k = 0; k < sizeof with_attributes / sizeof with_attributes[0]; k++)
		if (strlen(with_attributes[k]) == len && memcmp(tag, with_attributes[k], len) == 0)
			len = strcspn(with_attributes[k], " ");
	if (len == 2 && memcmp(tag, "br", 2) == 0)
		return;
	if (tag[0] == '/') {
		require(*depth > 0 && open[--*depth] == element_of(tag + 1, len - 1));
	} else if (len > start && memcmp(tag, link_start, start) == 0) {
		while (i < 3 && strncasecmp(tag + start, schemes[i], strlen(schemes[i])) != 0)
			i++;
		require(i < 3 && tag[len - 1] == '"' &&
			memchr(tag + start, '"', len - start - 1) == NULL);
		open[(*depth)++] = element_of("a", 1);
	} else {
		open[(*depth)++] = element_of(tag, len);
	}
	require(*depth < DEPTH_MAX);
}

static void look_at_markup(const struct catalog_buffer *body)
{
	const char *at = body->len > 0 ? (const char *)body->bytes : "", *end = at + body->len;
	static size_t open[DEPTH_MAX];
	size_t depth = 0;

	while (at < end && (at = memchr(at, '<', (size_t)(end - at))) != NULL) {
		const char *close = memchr(at, '>', (size_t)(end - at));

		require(close != NULL);
		look_at(at + 1, (size_t)(close - at) - 1, open, &depth);
		at = close + 1;
	}
	require(depth == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_buffer body = {0};
	struct node_html html = {.buffer = &body};
	struct node_highlight highlight;
	char *text = malloc(size + 1), *rest;

	require(text != NULL);
	if (size > 0)
		memcpy(text, data, size);
	text[size] = '\0';
	rest = strchr(text, '\n');
	if (rest != NULL) {
		*rest = '\0';
		node_highlight_read(&highlight, text);
		node_highlight_write(&html, &highlight, rest + 1);
		node_prose_write(&html, rest + 1);
		look_at_markup(&body);
	}
	free(text);
	catalog_buffer_close(&body);
	return 0;
}
