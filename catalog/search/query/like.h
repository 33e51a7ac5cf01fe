/* catalog/search/query/like.h - collapses listings with the same title: tracks the titles already
 * returned, and counts the listings that each hit represents.
 */
#ifndef CATALOG_SEARCH_QUERY_LIKE_H
#define CATALOG_SEARCH_QUERY_LIKE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/index.h"

struct catalog_index_like { /* {0} is empty */
	uint32_t *titles;   /* by hash; 0: free */
	size_t count, room; /* room is a power of two */
};

/* Add the number of a title (catalog/search/index/whole).  Returns 0, -ENOMEM. */
int catalog_index_like_add(struct catalog_index_like *like, uint32_t title);
bool catalog_index_like_has(const struct catalog_index_like *like, uint32_t title);
void catalog_index_like_close(struct catalog_index_like *like);

/* Tell each hit how many others have its title.  met: the titles of all that match, the hits among
 * them, as uint32_t.  Returns 0, -ENOMEM. */
int catalog_index_like_count(struct catalog_span met, struct catalog_found *found);

#endif
