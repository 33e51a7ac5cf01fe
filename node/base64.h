/* node/base64.h - bytes in a request or an answer: they are text, in base64. */
#ifndef NODE_BASE64_H
#define NODE_BASE64_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* The caller owns it.  NULL when out of memory. */
struct catalog_value *node_base64_value(struct catalog_span bytes);

/* Append the bytes that value says.  Returns 0, -EBADMSG if it is no text (or NULL), not base64, or
 * says nothing, -ENOMEM. */
int node_base64_read(const struct catalog_value *value, struct catalog_buffer *ret_bytes);

#endif
