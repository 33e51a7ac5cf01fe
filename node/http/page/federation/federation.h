/* node/http/page/federation/federation.h - the federation page: council, rules, amendments and open
 * motions.
 */
#ifndef NODE_HTTP_PAGE_FEDERATION_FEDERATION_H
#define NODE_HTTP_PAGE_FEDERATION_FEDERATION_H

#include "node/http/page/page.h"

/* Render the page from the responses to "status", "council" and "growth". */
void node_federation_write(struct node_page *page, const struct catalog_value *status,
			   const struct catalog_value *motions, const struct catalog_value *growth);

#endif
