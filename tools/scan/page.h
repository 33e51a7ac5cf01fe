/* tools/scan/page.h - recognises a web page or message that a server sent instead of a file. */
#ifndef TOOLS_SCAN_PAGE_H
#define TOOLS_SCAN_PAGE_H

#include <stdbool.h>
#include <stddef.h>

#define TOOLS_SCAN_PAGE_HEAD_BYTES 16384

/* Judge a response by its Content-Type and by head, which has the first len bytes of its body and
 * then a NUL.  A body shorter than TOOLS_SCAN_PAGE_HEAD_BYTES is taken to be complete.
 *
 * HTML is a page under any type.  Scripts often send files as text/html, their default type, but
 * also error messages without markup.  Under that type, the body must therefore be clearly a file:
 * a ZIP, OLE2 or PDF file, or delimited rows of equal width. */
bool tools_scan_page_is(const char *type, const char *head, size_t len);

/* Whether the body is a short JSON or XML document.  In place of a table, it reports an error or an
 * export that is not ready, which some services do with status 200. */
bool tools_scan_page_is_message(const char *head, size_t len);

#endif
