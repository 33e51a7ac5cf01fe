/* tools/web/coding.h - decodes the Content-Encoding of an HTTP response body.
 *
 * Threads  none: one caller at a time.
 */
#ifndef TOOLS_WEB_CODING_H
#define TOOLS_WEB_CODING_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/decompress.h"

#define TOOLS_CODING_ACCEPTED   "gzip, deflate, zstd" /* the value of Accept-Encoding */
#define TOOLS_CODING_LAYERS_MAX 5

struct tools_coding_layer {
	struct catalog_decompress *stream;
	uint64_t bytes_left; /* of its input */
};

/* Initialise the first three members, and zero the rest. */
struct tools_coding {
	catalog_decompress_output output; /* receives the decoded body */
	void *arg;
	uint64_t bytes_max; /* of each layer's input, which may be endless without any output */
	struct tools_coding_layer layers[TOOLS_CODING_LAYERS_MAX]; /* the innermost first */
	size_t count;
};

/* Add the codings of one Content-Encoding header; call it for each header in order.  Returns 0,
 * -ENOTSUP for an unknown coding or too many, -ENOMEM. */
int tools_coding_add(struct tools_coding *coding, const char *header);

/* Whether a Content-Encoding header names a supported compression. */
bool tools_coding_is_compression(const char *header);

/* Decode more of the body.  Returns 0, -EBADMSG if it is damaged, -E2BIG, -ENOMEM, or what output
 * returned. */
int tools_coding_feed(struct tools_coding *coding, const void *bytes, size_t len);

/* Call at the end of the body.  Returns 0, -EBADMSG if it is truncated. */
int tools_coding_finish(const struct tools_coding *coding);

void tools_coding_close(struct tools_coding *coding);

#endif
