/* node/http/ckan/ckan.h - the read-only part of CKAN's Action API, as used by ckanapi, ckanr and
 * harvesters (docs/reference/ckan.md).
 *
 * call.c parses a request, ckan.c dispatches it, and search.c, tag.c or site.c answers it.
 * Matching and sorting read the search index in place. Datasets are serialised one at a time while
 * the response is sent.
 */
#ifndef NODE_HTTP_CKAN_CKAN_H
#define NODE_HTTP_CKAN_CKAN_H

#include "node/http/route.h"
#include "node/http/state.h"

/* State with the lifetime of the server. */
struct node_ckan {
	struct catalog_store *store;
	const struct catalog_charter *charter;
	struct node_log *log;                   /* may be NULL */
	struct node_ckan_orders *orders;        /* node/http/ckan/order.h */
	struct node_ckan_roster_cache *rosters; /* node/http/ckan/roster.h */
	int64_t founded_s;                      /* when the federation was founded */
	int64_t count_ms; /* after which resource_search stops at a full page */
};

/* An entry about a listing. */
struct node_ckan_entry {
	uint32_t log;
	uint64_t index;
};

/* Create the CKAN state.  store and charter are borrowed.  The caller owns *ret_ckan.
 * Returns 0, -ENOMEM. */
int node_ckan_new(struct catalog_store *store, const struct catalog_charter *charter,
		  struct node_ckan **ret_ckan);
void node_ckan_free(struct node_ckan *ckan); /* NULL is allowed */

/* Return the CKAN state of the server that received a request. */
static inline struct node_ckan *node_ckan_of(const struct node_http_context *context)
{
	return ((const struct node_http_state *)context->state)->ckan;
}

/* Route handlers. */
node_http_route_answer node_ckan_answer, node_ckan_version, node_ckan_status;

#endif
