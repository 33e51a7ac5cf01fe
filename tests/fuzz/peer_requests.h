/* tests/fuzz/peer_requests.h - sends every public read request to a node, within the process.
 *
 * The requests are derived from the route table and the list of MCP tools.  A response must not be
 * a server error, and must be valid in its format.  The commands that read other members' listings
 * run as well; the linker connects them to the node.
 */
#ifndef TESTS_FUZZ_PEER_REQUESTS_H
#define TESTS_FUZZ_PEER_REQUESTS_H

#include "node/answer/control.h"

#define PEER_REQUESTS_MAX 512

struct peer_requests_node {
	struct catalog_store *store;
	struct catalog_charter *charter;
	const char *member, *id; /* of the listing to request */
	const char *lang;
	bool may_be_invalid; /* requests that name the listing may have any status */
	bool checks_formats;
	/* Whether to omit each request; NULL: send all. */
	const bool *is_skipped;
};

struct peer_requests_result {
	const char *route; /* NULL after the last result */
	unsigned status;
	uint64_t hash; /* of the response */
	bool is_alias; /* an earlier route has the same handler and format */
};

/* Send the requests, which are in the same order for each node.  ret_results may be NULL. */
void peer_requests_send(const struct peer_requests_node *node,
			struct peer_requests_result ret_results[PEER_REQUESTS_MAX]);

#endif
