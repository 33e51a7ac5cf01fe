/* node/http/page/federation/members.h - the list of members and the page of one member. */
#ifndef NODE_HTTP_PAGE_FEDERATION_MEMBERS_H
#define NODE_HTTP_PAGE_FEDERATION_MEMBERS_H

#include "node/http/page/page.h"

/* Render the member list, filtered by country and sector (NULL: any).  A long list starts with a
 * choice of countries.  status is the response to "status". */
void node_members_write(struct node_page *page, const struct catalog_value *status,
			const char *country, const char *sector);

/* Render the page of one member of the "members" response.  found has its newest datasets, with
 * facets.  newest is the "show" response for the first of them (NULL: none) and supplies the
 * contact. */
void node_members_write_one(struct node_page *page, const struct catalog_value *members,
			    const struct catalog_value *member, const struct catalog_value *found,
			    const struct catalog_value *newest);

/* Add "application_forms": a link for each member that accepts applications for membership. */
void node_members_add_application_forms(struct node_page *page,
					const struct catalog_value *members);

#endif
