/* node/publish/change_list.h - names the listings that a run has added or changed, and the rows
 * that wait.
 *
 * The items are {id, outcome: "new" | "changed" | "waiting", [question: its name]}.  A dry run adds
 * `title` and, to a changed listing, properties: [{path, [was], [now]}].  A value is absent if the
 * version lacks it.  Once the details have reached their limit, `properties` has only paths, and
 * the item has `abridged`.  A real run adds only the titles of published listings that have no
 * identifier, because their ids are opaque.
 *
 * Functions return 0, -ENOMEM.
 */
#ifndef NODE_PUBLISH_CHANGE_LIST_H
#define NODE_PUBLISH_CHANGE_LIST_H

#include "node/item/item.h"

#define NODE_CHANGE_LIST_NAMED_MAX 1000 /* items of each outcome */

struct node_change_list {
	struct catalog_value *items;
	bool has_details;
	size_t created, changed, waiting;
	size_t detail_bytes;
};

int node_change_list_init(struct node_change_list *list, bool has_details);
void node_change_list_close(struct node_change_list *list);

/* Add a listing that is put.  old is the encoded version that it replaces, or empty. */
int node_change_list_add_put(struct node_change_list *list, const char *id, struct catalog_span old,
			     const struct catalog_value *listing, bool is_new);

/* Add an item of publish-put that waits.  question is its first one, or NULL if the layout asks. */
int node_change_list_add_waiting(struct node_change_list *list, const char *id,
				 const struct node_item *item, const struct catalog_value *question,
				 const struct catalog_value *layout);

#endif
