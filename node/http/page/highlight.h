/* node/http/page/highlight.h - highlights the words of a query in a text.
 *
 * This affects only the display; the index decides the matches. Case and accents are ignored, and a
 * long word also matches by prefix.
 */
#ifndef NODE_HTTP_PAGE_HIGHLIGHT_H
#define NODE_HTTP_PAGE_HIGHLIGHT_H

#include "node/html.h"

#define NODE_HIGHLIGHT_WORDS_MAX   80 /* of a query and its translations */
#define NODE_HIGHLIGHT_LETTERS_MAX 32 /* of one */

/* The words of a query; a plain value. */
struct node_highlight {
	size_t count;
	struct {
		uint32_t letters[NODE_HIGHLIGHT_LETTERS_MAX];
		size_t len;
	} words[NODE_HIGHLIGHT_WORDS_MAX];
};

void node_highlight_read(struct node_highlight *highlight, const char *query);

/* Take out the small words of the query's language ("de la"), or where that is not plain of the
 * reader's (a tag): a search does without them.  Where there are no others they stay. */
void node_highlight_skip(struct node_highlight *highlight, const char *query, const char *reader);

/* Add the words of a translation, except the stop words of its language (a tag) and of English. */
void node_highlight_add(struct node_highlight *highlight, const char *text, const char *tag);

/* Whether text would get a mark. */
bool node_highlight_is_in(const struct node_highlight *highlight, const char *text);

/* Write text, of which nothing but these marks is markup. */
void node_highlight_write(struct node_html *html, const struct node_highlight *highlight,
			  const char *text);

#endif
