/* node/http/ckan/match.h - finds the registry rows that match a query.
 *
 * Names, members and times come from the registry, and words and facet values from the search
 * index. Other fields (a file's URL, an extra) need a scan of the listings, which runs for one
 * request at a time.
 */
#ifndef NODE_HTTP_CKAN_MATCH_H
#define NODE_HTTP_CKAN_MATCH_H

#include "catalog/search/query/index.h"
#include "node/http/ckan/ckan.h"
#include "node/http/ckan/query.h"

/* A row is a bit. */
struct node_ckan_match {
	const struct node_http_context *http;
	struct node_ckan *ckan;
	struct catalog_txn *txn;
	int64_t now_s;
	uint64_t due_ms; /* on the monotonic clock: what takes longer is given up */
	uint64_t *rows;  /* of what was found; the caller's */
	size_t words;    /* of 64 rows */
};

/* Begin with all rows that are live.  End it with _close, also after a failure.  Returns 0,
 * -ENOMEM. */
int node_ckan_match_open(const struct node_http_context *http, struct catalog_txn *txn,
			 int64_t now_s, struct node_ckan_match *ret_match);
void node_ckan_match_close(struct node_ckan_match *match);

/* Begin with those that were withdrawn of late, too. */
void node_ckan_match_add_gone(struct node_ckan_match *match);

/* Leave what the tree below a node finds, too.  Returns 0, -EINVAL with a sentence, -EAGAIN if the
 * search index is not whole, -EBUSY if somebody else goes through the listings, -ENOMEM, -EIO. */
int node_ckan_match_query(struct node_ckan_match *match, const struct node_ckan_query *query,
			  uint16_t node, struct node_error *ret_error);

/* Leave what the search index finds, too; the best of that, at most query->limit, are in
 * *ret_found, which the caller ends.  Returns likewise. */
int node_ckan_match_index(struct node_ckan_match *match, struct catalog_query *query,
			  struct catalog_found *ret_found, struct node_error *ret_error);

/* Whether the search index finds anything of what is left: 1, 0; else likewise. */
int node_ckan_match_any(const struct node_ckan_match *match, struct catalog_query *query,
			struct node_error *ret_error);

/* Count the values that what is left has of facets, a bit for each; at most so many of each. The
 * caller ends *ret_found.  Returns likewise. */
int node_ckan_match_count(struct node_ckan_match *match, uint32_t facets, size_t values,
			  struct catalog_found *ret_found, struct node_error *ret_error);

bool node_ckan_match_has(const struct node_ckan_match *match, uint32_t row);

#endif
