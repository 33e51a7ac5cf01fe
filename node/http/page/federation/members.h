/* node/http/page/federation/members.h - the list of members and the page of one member. */
#ifndef NODE_HTTP_PAGE_FEDERATION_MEMBERS_H
#define NODE_HTTP_PAGE_FEDERATION_MEMBERS_H

#include "node/http/page/page.h"

/* Render the members that match the parameters q, country and sector.  Returns 0,
 * -ENOMEM, -EIO. */
int node_members_write(struct node_page *page, struct node_error *ret_error);

/* Render the page "About" of a site, for one member of the "members" response.  newest is the
 * "show" response for its last dataset (NULL: none), and supplies a missing contact. */
void node_members_write_one(struct node_page *page, const struct catalog_value *members,
			    const struct catalog_value *member, const struct catalog_value *newest);

#endif
