/* node/http/percent.h - decodes percent-encoded paths, queries and forms.  Pure functions. */
#ifndef NODE_HTTP_PERCENT_H
#define NODE_HTTP_PERCENT_H

#include <stddef.h>

#define NODE_HTTP_PERCENT_FORM    1u /* "+" is a space */
#define NODE_HTTP_PERCENT_LENIENT 2u /* as in browsers, an incomplete escape is literal text */

/* Decode len bytes into a string; ret_text needs len + 1 bytes, and may overlap text if it does not
 * start after it.  Returns 0, or -EBADMSG for an incomplete escape, a NUL or invalid UTF-8. */
int node_http_percent_decode(const char *text, size_t len, unsigned flags, char *ret_text);

/* Append text with readable web links: "https://a.example/%E6%B0%B4%20x" ends with "水%20x".  Only
 * visible letters, marks and digits beyond ASCII are decoded, so a copied link still works and
 * cannot hide or reverse anything.  Returns 0, -ENOMEM. */
struct catalog_buffer;
int node_http_percent_display(const char *text, struct catalog_buffer *out);

#endif
