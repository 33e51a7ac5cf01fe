/* node/http/encode.h - compresses responses with gzip or zstd according to Accept-Encoding (RFC
 * 9110).
 *
 * Streamed responses remain streamed and use at most NODE_HTTP_ENCODE_MEMORY each.
 */
#ifndef NODE_HTTP_ENCODE_H
#define NODE_HTTP_ENCODE_H

#include "node/http/reply.h"

#define NODE_HTTP_ENCODE_LEAST  1024u                 /* bytes; smaller bodies are not compressed */
#define NODE_HTTP_ENCODE_MEMORY ((size_t)1024 * 1024) /* per stream, approximately */

enum node_http_encode_coding {
	NODE_HTTP_ENCODE_AS_IT_IS,
	NODE_HTTP_ENCODE_GZIP,
	NODE_HTTP_ENCODE_ZSTD,
};

/* Return the coding that an Accept-Encoding header (NULL: none) prefers. */
enum node_http_encode_coding node_http_encode_choose(const char *accept_encoding);

/* Return the Content-Encoding value, or NULL for no compression. */
const char *node_http_encode_name(enum node_http_encode_coding coding);

/* Return whether a media type is worth compressing. */
bool node_http_encode_is_worth(const char *type);

/* Compress a body in place.  Returns 0, or -ENOMEM with the body unchanged. */
int node_http_encode_body(enum node_http_encode_coding coding, struct catalog_buffer *body);

/* Compress a stream; its length becomes unknown.  Returns as above. */
int node_http_encode_stream(enum node_http_encode_coding coding,
			    struct node_http_reply_stream *stream);

#endif
