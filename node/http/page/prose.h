/* node/http/page/prose.h - renders a description with its lists, links, tables and code.
 *
 * The text is parsed as Markdown (CommonMark) and all its characters are escaped. HTML, images and
 * unsafe URLs are shown as plain text, and so is a text that would take too long to parse.
 */
#ifndef NODE_HTTP_PAGE_PROSE_H
#define NODE_HTTP_PAGE_PROSE_H

#include "node/html.h"

void node_prose_write(struct node_html *html, const char *text);

/* Do the same for the operator's own text, in which headings stay headings, and a link may be only
 * a query. */
void node_prose_write_document(struct node_html *html, const char *text);

/* Write a text that is not Markdown.  Its http and https URLs become links that show the URL. */
void node_prose_write_plain(struct node_html *html, const char *text);

/* Append the start of a description as one line without markup, for the preview of a link.  It has
 * at most 200 characters, and is not escaped.  Returns 0, -ENOMEM. */
int node_prose_summarise(const char *text, struct catalog_buffer *summary);

#endif
