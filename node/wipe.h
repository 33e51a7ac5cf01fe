/* node/wipe.h - overwrites requests and replies after their use, because some carry a password, a
 * passphrase or a recovery file.
 */
#ifndef NODE_WIPE_H
#define NODE_WIPE_H

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* A buffer leaves a copy behind when it grows.  Reserve this much first; every message with a
 * secret is shorter. */
#define NODE_WIPE_RESERVED_BYTES 8192

/* Overwrite the first len bytes and remove them from the buffer. */
void node_wipe_consume(struct catalog_buffer *buffer, size_t len);

/* Overwrite the contents and close the buffer. */
void node_wipe_close(struct catalog_buffer *buffer);

/* Overwrite all strings of a value and free it.  NULL is allowed. */
void node_wipe_free(struct catalog_value *value);

#endif
