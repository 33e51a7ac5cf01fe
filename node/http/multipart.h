/* node/http/multipart.h - converts multipart/form-data, as sent by `curl -F` and R's crul, to
 * application/x-www-form-urlencoded, the only form encoding that handlers read.
 */
#ifndef NODE_HTTP_MULTIPART_H
#define NODE_HTTP_MULTIPART_H

#include <stdbool.h>

#include "catalog/base/buffer.h"

struct MHD_Connection;

/* Whether a Content-Type (NULL: none) says so. */
bool node_http_multipart_is(const char *content_type);

/* Put the same form, encoded and with a NUL after it, in the place of a request's body.  Returns 0,
 * -EBADMSG if it is no such form, -ENOMEM. */
int node_http_multipart_unpack(struct MHD_Connection *connection, struct catalog_buffer *body);

#endif
