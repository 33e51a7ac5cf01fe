/* tools/editor/draft/comparer.h - has the node compare items with the log, many in each request
 * (node/answer/compare.h).  Private to this folder.
 */
#ifndef TOOLS_EDITOR_DRAFT_COMPARER_H
#define TOOLS_EDITOR_DRAFT_COMPARER_H

#include "tools/editor/draft/listings.h"
#include "tools/editor/draft/plan_item.h"

/* Of the items of one request to the node.  A single item may add as much again. */
#define EDITOR_COMPARER_REQUEST_BYTES ((size_t)480 * 1024)

/* At least the size of the node's item in a request. */
size_t editor_comparer_measure(const struct editor_item *item, const struct node_item *ask);

struct editor_comparer {
	struct editor_listings *listings;
	const char *prefix;
	const struct catalog_value *source; /* the listings are its records; may be NULL */
	bool wants_old;
	bool is_verified; /* as in node/item/policy.h */
	/* Receives each item; outcome is NULL if nothing was asked, and is borrowed for the call.
	 * Its error ends the comparison, and it sets the message. */
	int (*each)(void *arg, const struct editor_item *item, struct node_outcome *outcome);
	void *arg;
	struct node_error *error;

	/* Private, and 0 at first. */
	struct catalog_buffer waiting;
	size_t bytes;
	uint64_t created;
};

/* Add an item, whose texts and spans must last until each has received it; and pass on the rest.
 * With ask NULL, the item is only passed on, in its order.  decoded, from which ask borrows, is
 * taken. Return 0, the error of each, or as editor_listings_call(). */
int editor_comparer_add(struct editor_comparer *comparer, const struct editor_item *item,
			const struct node_item *ask, struct catalog_value *decoded);
int editor_comparer_flush(struct editor_comparer *comparer);
void editor_comparer_close(struct editor_comparer *comparer);

#endif
