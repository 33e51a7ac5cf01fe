/* node/usage/page.h - reads another node's response to /api/v1/usage, which may be false. */
#ifndef NODE_USAGE_PAGE_H
#define NODE_USAGE_PAGE_H

#include "catalog/base/value.h"
#include "node/usage/table.h"

#define NODE_USAGE_PAGE_ROWS 2000     /* and the remaining months of the last listing */
#define NODE_USAGE_COUNT_MAX 10000000 /* of one listing and month; more is refused */

/* Get a member's rows up to the month now.  The caller always frees ret_rows->items.  Returns 0,
 * -EBADMSG if the name of the node or one of the member's rows is invalid, -ENOMEM. */
int node_usage_page_read(const struct catalog_value *page, const char *member, uint32_t now,
			 struct node_usage_rows *ret_rows);

/* Whether text is a log number and a record key in hexadecimal, which is valid at every node. */
bool node_usage_page_is_cursor(const char *text);

#endif
