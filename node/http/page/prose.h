/* node/http/page/prose.h - what people write in descriptions, as paragraphs, lists, emphasis and
 * links.
 *
 * Text is read as Markdown (CommonMark), and every letter of it is written as text: no markup comes
 * from others.  HTML, images and addresses that are not safe to follow are shown as they stand.
 */
#ifndef NODE_HTTP_PAGE_PROSE_H
#define NODE_HTTP_PAGE_PROSE_H

#include "node/html.h"

#define NODE_PROSE_BYTES_MAX (24u * 1024) /* a longer text is written as paragraphs and no more */

void node_prose_write(struct node_html *html, const char *text);

#endif
