/* node/http/page/prose.h - renders a description as paragraphs, lists, emphasis and links.
 *
 * The text is parsed as Markdown (CommonMark) and all its characters are escaped. HTML, images and
 * unsafe URLs are shown as plain text.
 */
#ifndef NODE_HTTP_PAGE_PROSE_H
#define NODE_HTTP_PAGE_PROSE_H

#include "node/html.h"

#define NODE_PROSE_BYTES_MAX (24u * 1024) /* a longer text is written as paragraphs and no more */

void node_prose_write(struct node_html *html, const char *text);

/* The same for the operator's own text, of any length, in which headings stay headings. */
void node_prose_write_document(struct node_html *html, const char *text);

#endif
