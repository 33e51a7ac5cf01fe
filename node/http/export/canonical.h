/* node/http/export/canonical.h - decides where search engines and harvesters send a member's
 * readers.
 *
 * Every node has each page, so all should name the same copy: that on the member's site at its
 * home, as in https://host.example.org/members/ferries/listing/ferries/sales.  The home is the
 * first of these:
 *
 *   1. the charter's base URL;
 *   2. the public HTTPS URL of the member's host or own node, unless that is outdated, suspended,
 *      expelled or hidden;
 *   3. this node.
 *
 * Invariants:
 * - A path below /members/NAME is named only at a node that is known to serve sites.
 * - An own domain may be dead, so only the pages that are served there name it.
 */
#ifndef NODE_HTTP_EXPORT_CANONICAL_H
#define NODE_HTTP_EXPORT_CANONICAL_H

#include "catalog/ledger/log/details.h"
#include "node/http/route.h"

#define NODE_HTTP_CANONICAL_URL_BYTES 512

struct node_http_canonical_home {
	char url[NODE_HTTP_CANONICAL_URL_BYTES]; /* without a final slash; "": this node */
	bool has_sites;                          /* it is known to be a node */
	char contact[CATALOG_DETAILS_CONTACT_BYTES_MAX + 1]; /* the member's address; "": none */
};

/* Find a member's home.  local is this node's URL.  Returns 0, -ENOMEM, -EIO. */
int node_http_canonical_find(struct catalog_txn *txn, const struct catalog_charter *charter,
			     const struct catalog_member *member, const char *local, int64_t now_s,
			     struct node_http_canonical_home *ret_home);

/* Append the canonical URL of a member's dataset, with a NUL.  path is "MEMBER/ID", as in URLs.
 * Nothing is appended if no public URL is known.  Returns 0, -ENOMEM, -EIO. */
int node_http_canonical_listing(const struct node_http_context *context, const char *name,
				const char *path, struct catalog_buffer *url);

#endif
