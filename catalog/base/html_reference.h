/* catalog/base/html_reference.h - the character references of HTML, such as "&euml;" and "&#235;".
 */
#ifndef CATALOG_BASE_HTML_REFERENCE_H
#define CATALOG_BASE_HTML_REFERENCE_H

#include <stddef.h>
#include <stdint.h>

/* The character that Windows-1252 has at the place of a control character from U+0080 to U+009F, or
 * "" for the five places that it leaves empty. */
const char *catalog_html_reference_control(uint32_t control);

/* Resolve the reference that starts at text[0] == '&' into *ret_count bytes of UTF-8, which are
 * fewer than the reference has.  Returns the length of the reference, or 0 if it is unknown. */
size_t catalog_html_reference_read(const char *text, size_t len, char ret_bytes[4],
				   size_t *ret_count);

#endif
