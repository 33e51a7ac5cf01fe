/* node/http/page/mailto.h - mailto URLs (RFC 6068) in which no text can add a header. */
#ifndef NODE_HTTP_PAGE_MAILTO_H
#define NODE_HTTP_PAGE_MAILTO_H

#include "node/http/page/page.h"

/* Append "mailto:" and an address, in which only the last "@" is not encoded. */
int node_mailto_begin(struct catalog_buffer *url, const char *address);

/* Add "mailto", the URL for any text as an address. */
void node_mailto_add(struct node_view *parent, const char *address);

#endif
