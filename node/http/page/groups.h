/* node/http/page/groups.h - counts institutions by sector or country.
 *
 * Sectors whose names on the page differ only in the case of A to Z form one group, as in the
 * filters of the list of members.
 */
#ifndef NODE_HTTP_PAGE_GROUPS_H
#define NODE_HTTP_PAGE_GROUPS_H

#include "node/http/page/page.h"

/* All zeros is empty. */
struct node_groups {
	struct catalog_buffer items;
	int error;
};

/* Count one institution.  value is borrowed until node_groups_close(). */
void node_groups_count(struct node_groups *groups, const char *value, uint64_t datasets);

/* Add and return a list of {value, label, recognised, count, with_data, datasets}, the largest
 * group first and an unstated sector last.  key is "sectors" or "countries".  Frees groups. */
struct node_view *node_groups_close(struct node_groups *groups, struct node_page *page,
				    struct node_view *parent, const char *key);

/* Count the stated sectors of the current members. */
void node_groups_count_sectors(struct node_groups *groups, const struct catalog_charter *charter);

#endif
