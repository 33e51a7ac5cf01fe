/* node/transport/upgrade.h - the opening handshake of a WebSocket (RFC 6455, section 4), in both
 * roles.  No extension or subprotocol is used.  Pure functions. */
#ifndef NODE_TRANSPORT_UPGRADE_H
#define NODE_TRANSPORT_UPGRADE_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "node/error.h"
#include "node/transport/head.h"

#define NODE_UPGRADE_VERSION      "13"
#define NODE_UPGRADE_NONCE_BYTES  16
#define NODE_UPGRADE_ACCEPT_BYTES 29 /* with the NUL */

/* Whether a comma-separated header value contains this token, in any case. */
bool node_upgrade_has_token(struct catalog_span list, const char *token);

/* Compute Sec-WebSocket-Accept from Sec-WebSocket-Key.  Returns 0, or -EBADMSG unless the key is 16
 * bytes in base64. */
int node_upgrade_accept(const char *key, char ret_accept[NODE_UPGRADE_ACCEPT_BYTES]);

/* Append the client's request, and compute the Sec-WebSocket-Accept to expect.  nonce is random.
 * Returns 0, -ENOMEM, or -EINVAL if host or path is empty or is not visible ASCII. */
int node_upgrade_request(const char *host, const char *path,
			 const uint8_t nonce[NODE_UPGRADE_NONCE_BYTES],
			 struct catalog_buffer *request,
			 char ret_accept[NODE_UPGRADE_ACCEPT_BYTES]);

/* Check the server's complete response head.  Returns 0 or -EPROTO.  The message quotes nothing
 * from the server except the status. */
int node_upgrade_check(const struct node_head *head, const char *accept,
		       struct node_error *ret_error);

#endif
