/* node/http/encode.h - compresses responses with gzip or zstd according to Accept-Encoding (RFC
 * 9110).
 *
 * Streamed responses remain streamed and use at most NODE_HTTP_ENCODE_MEMORY each.
 */
#ifndef NODE_HTTP_ENCODE_H
#define NODE_HTTP_ENCODE_H

#include <stdbool.h>

#include "node/http/reply.h"

#define NODE_HTTP_ENCODE_LEAST  1024u                 /* bytes; fewer are sent as they are */
#define NODE_HTTP_ENCODE_MEMORY ((size_t)1024 * 1024) /* of one stream, roughly */

enum node_http_encode_coding {
	NODE_HTTP_ENCODE_AS_IT_IS,
	NODE_HTTP_ENCODE_GZIP,
	NODE_HTTP_ENCODE_ZSTD,
};

/* What an Accept-Encoding header (NULL: none) prefers. */
enum node_http_encode_coding node_http_encode_choose(const char *accept_encoding);

/* As Content-Encoding names it; NULL if it is sent as it is. */
const char *node_http_encode_name(enum node_http_encode_coding coding);

/* Whether answers of a media type become smaller. */
bool node_http_encode_is_worth(const char *type);

/* Encode a body in place.  Returns 0, -ENOMEM: then it is as it was. */
int node_http_encode_body(enum node_http_encode_coding coding, struct catalog_buffer *body);

/* Encode a stream, whose length is not known then.  Returns likewise. */
int node_http_encode_stream(enum node_http_encode_coding coding,
			    struct node_http_reply_stream *stream);

#endif
