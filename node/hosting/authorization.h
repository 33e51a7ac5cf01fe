/* node/hosting/authorization.h - the Authorization header with which a member requests its own log.
 *
 * docs/formats.md specifies it.  It names no node, so it can be replayed to any of them until it
 * expires.
 */
#ifndef NODE_HOSTING_AUTHORIZATION_H
#define NODE_HOSTING_AUTHORIZATION_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/ledger/proof/checkpoint.h"

#define NODE_HOSTING_AUTHORIZATION_SCHEME "Fedcat-Member"
#define NODE_HOSTING_AUTHORIZATION_BYTES  168 /* of the header's value, with the NUL */
#define NODE_HOSTING_AUTHORIZATION_SKEW_S 600 /* between the signed time and the node's clock */

/* Write the header's value.  time_s is not negative. */
void node_hosting_authorization(const struct catalog_hash *federation, const char *member,
				const struct catalog_secret *secret, int64_t time_s,
				char ret_value[NODE_HOSTING_AUTHORIZATION_BYTES]);

/* Verify a header's value.  Returns 0, -EBADMSG if it is NULL or malformed, -EKEYREJECTED, or
 * -ESTALE if the signature is valid but its time is too far from now_s. */
int node_hosting_authorization_verify(const char *value, const struct catalog_hash *federation,
				      const char *member, const struct catalog_key *key,
				      int64_t now_s);

#endif
