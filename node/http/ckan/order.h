/* node/http/ckan/order.h - keeps the order of a search's results stable while a client pages
 * through them.
 *
 * CKAN pages by offset. If each page were cut from the current results, a withdrawal would shift
 * the later datasets and a harvester would miss one. A request with start=0 therefore creates a
 * snapshot of the order. A dataset withdrawn meanwhile leaves a gap, and a new one appears in the
 * next harvest. A client is identified by its address, its User-Agent and the end of its last page.
 *
 * A client that continues on another node or after a restart misses nothing when sorting by name or
 * id: that order is rebuilt with gaps for recent withdrawals.
 *
 * Threads  any.
 * Limits   NODE_CKAN_ORDER_...; the least recently used order is evicted.
 */
#ifndef NODE_HTTP_CKAN_ORDER_H
#define NODE_HTTP_CKAN_ORDER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/hash.h"

#define NODE_CKAN_ORDER_IDLE_MS   (15u * 60 * 1000) /* then a harvest is over */
#define NODE_CKAN_ORDER_MAX       256               /* kept at a time */
#define NODE_CKAN_ORDER_BYTES_MAX (64u << 20)       /* of all */

struct node_ckan_orders;

/* An order: rows of the registry. */
struct node_ckan_order {
	const uint32_t *rows;
	size_t count;
};

struct node_ckan_order_question {
	struct catalog_hash key; /* of all that decides what is found and how it is sorted */
	uint64_t client;
	size_t start;
	bool is_by_name;            /* an order that is made anew goes on where another was left */
	uint64_t generation, place; /* of the registry */
	uint64_t now_ms;            /* of a clock that is never set */
};

/* The caller owns *ret_orders.  Returns 0, -ENOMEM. */
int node_ckan_order_new(struct node_ckan_orders **ret_orders);
void node_ckan_order_free(struct node_ckan_orders *orders); /* NULL is allowed */

/* The order in which the client goes on; NULL: one is to be made and put.  Each is to be dropped.
 */
const struct node_ckan_order *node_ckan_order_find(struct node_ckan_orders *orders,
						   const struct node_ckan_order_question *question);

/* Keep rows, which are taken whatever it returns.  NULL when out of memory. */
const struct node_ckan_order *node_ckan_order_put(struct node_ckan_orders *orders,
						  const struct node_ckan_order_question *question,
						  uint32_t *rows, size_t count);

/* The client was given what is before `next`. */
void node_ckan_order_told(struct node_ckan_orders *orders,
			  const struct node_ckan_order_question *question,
			  const struct node_ckan_order *order, size_t next);

void node_ckan_order_drop(struct node_ckan_orders *orders, const struct node_ckan_order *order);

#endif
