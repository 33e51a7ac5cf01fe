/* node/source/ids/grouped.h - detects a record that combines several rows, one of which may be a
 * held, erased or edited listing.  Such a record would bypass the restrictions of that listing. */
#ifndef NODE_SOURCE_IDS_GROUPED_H
#define NODE_SOURCE_IDS_GROUPED_H

#include "catalog/model/listing.h"
#include "node/source/ids/pairing.h"

/* The held or listed rows that no record matches, by title; {0} is empty. */
struct node_grouped {
	struct node_grouped_row *rows;
	size_t count;
};

/* Fill an empty index from rows that have been through pairing.  Returns 0, -ENOMEM. */
int node_grouped_index(struct node_grouped *group, const struct node_pairing_item *rows,
		       size_t count);

void node_grouped_close(struct node_grouped *group);

/* Find an indexed row with one of the titles (may be NULL), each of which ends with a newline.
 * is_ordinary selects the listed rows without edited terms, and false selects the others.  *ret_row
 * is its position among the rows, or NODE_PAIRING_NONE.  Returns 0, -ENOMEM. */
int node_grouped_find(const struct node_grouped *group, const struct node_base_source *source,
		      const char *titles, bool is_ordinary, uint32_t *ret_row);

/* The reason for rejecting a record that may include the listing with this id. */
struct catalog_problem node_grouped_problem(const char *id, bool is_edited);

#endif
