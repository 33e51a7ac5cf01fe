/* node/http/ckan/order.h - what a search found, in its order, kept while its pages are asked for.
 *
 * CKAN's pages are numbers of places.  Were each page cut from what is there at the moment, a
 * dataset that is withdrawn would move those after it by one, and a harvest would miss one at the
 * next page.  So whoever begins (start is 0) gets an order of what is there then, and goes on in
 * it: what is withdrawn meanwhile leaves its place empty, what comes meanwhile comes with the next
 * harvest.  Who asks is known by address and User-Agent, and by where his last page ended.
 *
 * Who comes from another node, or after a restart, goes on by name or id without a gap: an order by
 * these is made anew for him, in which what was withdrawn of late has its place.
 *
 * Threads  any.
 * Limits   NODE_CKAN_ORDER_...; what was not used for longest goes first.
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

/* An order: rows of the roll. */
struct node_ckan_order {
	const uint32_t *rows;
	size_t count;
};

struct node_ckan_order_question {
	struct catalog_hash key; /* of all that decides what is found and how it is sorted */
	uint64_t client;
	size_t start;
	bool is_by_name;            /* an order that is made anew goes on where another was left */
	uint64_t generation, place; /* of the roll */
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
