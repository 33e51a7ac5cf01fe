/* catalog/search/query/same_title.h - collapses listings with the same title: tracks the titles
 * already returned, and counts the listings that each hit represents.  For pages, a series
 * (catalog/search/index/series.h) takes the place of a title.
 */
#ifndef CATALOG_SEARCH_QUERY_SAME_TITLE_H
#define CATALOG_SEARCH_QUERY_SAME_TITLE_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/query/index.h"

struct catalog_index_same_title { /* {0} is empty */
	uint32_t *titles;         /* by hash; 0: free */
	size_t count, room;       /* room is a power of two */
};

/* Add the number of a title (catalog/search/index/verbatim).  Returns 0, -ENOMEM. */
int catalog_index_same_title_add(struct catalog_index_same_title *like, uint32_t title);
bool catalog_index_same_title_has(const struct catalog_index_same_title *like, uint32_t title);
void catalog_index_same_title_close(struct catalog_index_same_title *like);

/* The columns of a window, borrowed.  Only searches for pages need more than titles. */
struct catalog_index_same_title_window {
	struct catalog_index_column titles, entries, years;
	uint32_t segment, start; /* as in struct catalog_hit, of its first slot */
};

/* Append the matching slots of a window to met, in two bits for each slot of the window.  leaders
 * has the slots that may represent their series, or is NULL.  Returns 0, -ENOMEM. */
int catalog_index_same_title_note(const struct catalog_index_same_title_window *window,
				  const uint16_t *slots, size_t count, const uint64_t *leaders,
				  struct catalog_buffer *met);

/* Tell each hit how many others have its title; met has all matches, which a hit need not be.  A
 * hit of a series gets its other years, those from `from` to `to` first.  If it is a leader, the
 * first of the leaders in that order replaces it.  Returns 0, -ENOMEM. */
int catalog_index_same_title_count(struct catalog_span met, int from, int to,
				   struct catalog_found *found);

#endif
