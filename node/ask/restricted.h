/* node/ask/restricted.h - the requests that a process without access to the keys may make.
 *
 * fedcatd accepts them on <dir>/publish/sock, which speaks the protocol of node/answer/control.h.
 * The socket has a directory of its own, which fedcatd never removes: a service that sees only
 * that directory finds the new socket after fedcatd has restarted.
 */
#ifndef NODE_ASK_RESTRICTED_H
#define NODE_ASK_RESTRICTED_H

#include "catalog/base/value.h"
#include "node/error.h"

#define NODE_RESTRICTED_DIR "publish"
/* No longer than "control.sock", so that every directory that fits one address fits the other. */
#define NODE_RESTRICTED_SOCKET NODE_RESTRICTED_DIR "/sock"

enum node_restricted_access {
	NODE_RESTRICTED_READ,    /* read the catalogue */
	NODE_RESTRICTED_PUBLISH, /* also publish, withdraw and erase: the socket's level */
	NODE_RESTRICTED_FORCE,   /* also with force_new_log, which can fork the member's log */
	NODE_RESTRICTED_VIA,     /* also the requests of node/answer/via.h; only for a signer */
};

/* Check a request against the list of that level.  Returns 0, -EPERM. */
int node_restricted_check(enum node_restricted_access access, const struct catalog_value *request,
			  struct node_error *ret_error);

#endif
