/* tools/web/page.h - recognises a web page or message that a server sent instead of a file. */
#ifndef TOOLS_WEB_PAGE_H
#define TOOLS_WEB_PAGE_H

#include <stddef.h>

#define TOOLS_WEB_PAGE_HEAD_BYTES 16384

/* The start of a response.  A body shorter than TOOLS_WEB_PAGE_HEAD_BYTES is taken to be complete.
 */
struct tools_web_page {
	unsigned classes; /* that the listing declares (catalog/model/file.h) */
	const char *type; /* Content-Type */
	const char *head; /* len bytes and a NUL */
	size_t len;
};

/* Whether the response is a web page that the listing does not declare.
 *
 * HTML is a page under any type.  Scripts often send files as text/html, their default type, but
 * also error messages without markup.  Under that type, the body must therefore be clearly a file.
 */
bool tools_web_page_is(const struct tools_web_page *page);

/* Why the response cannot be the file; NULL if it can.  Listings often state the wrong format, so
 * apart from web pages only short text is rejected. */
const char *tools_web_page_problem(const struct tools_web_page *page);

#endif
