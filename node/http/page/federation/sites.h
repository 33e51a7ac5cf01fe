/* node/http/page/federation/sites.h - the Network page, which lists the federation's sites. */
#ifndef NODE_HTTP_PAGE_FEDERATION_SITES_H
#define NODE_HTTP_PAGE_FEDERATION_SITES_H

#include "node/error.h"
#include "node/http/page/page.h"

/* Render the page from the responses to "summary" and "network".  It must already have its
 * warnings (node/http/page/trust.h).  Returns 0, -ENOMEM, -EIO. */
int node_sites_write(struct node_page *page, const struct catalog_value *summary,
		     const struct catalog_value *network, struct node_error *ret_error);

#endif
