/* node/http/framing.h - decides whether the headers of a request delimit its body unambiguously,
 * and enforces the limit on its length.  libmicrohttpd decodes the chunks.  Pure functions.
 */
#ifndef NODE_HTTP_FRAMING_H
#define NODE_HTTP_FRAMING_H

#include <stddef.h>
#include <stdint.h>

/* The caller sets the first two members and leaves the rest zero. */
struct node_http_framing {
	size_t body_max; /* bytes; 0: no body is allowed */
	bool is_old;     /* HTTP/1.0, which has no chunks */
	bool has_length, is_chunked;
	uint64_t received; /* bytes of the decoded body */
};

/* Check one header of the request.  Returns 0; 400 with a constant message in *ret_why; or 413. */
unsigned node_http_framing_header(struct node_http_framing *framing, const char *name,
				  const char *value, const char **ret_why);

/* Check only a Transfer-Encoding (NULL: none), for a server that applies its own limits.  Returns
 * NULL, or a constant message for status 400. */
const char *node_http_framing_check_coding(const char *value, bool has_length);

/* Count len more bytes of the body.  Returns whether the body is still within the limit. */
bool node_http_framing_count(struct node_http_framing *framing, size_t len);

#endif
