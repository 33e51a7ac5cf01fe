/* tools/web/link_header.h - finds the next page in an HTTP Link header (RFC 8288).
 */
#ifndef TOOLS_WEB_LINK_HEADER_H
#define TOOLS_WEB_LINK_HEADER_H

#include "catalog/base/buffer.h"

/* Find the first link with the relation type "next" in the value of one Link header.  A link with
 * an "anchor" parameter describes another resource and is skipped.  *ret_target is the unresolved
 * URI reference, borrowed from value.  Returns whether there is such a link. */
bool tools_link_header_next(const char *value, struct catalog_span *ret_target);

#endif
