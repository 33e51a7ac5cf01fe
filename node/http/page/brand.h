/* node/http/page/brand.h - the logo, colour and introduction of a member's site.
 *
 * A hidden or expelled member has no logo or colour.  The charter's title always stands beside the
 * logo, because a member could sign another institution's.
 */
#ifndef NODE_HTTP_PAGE_BRAND_H
#define NODE_HTTP_PAGE_BRAND_H

#include "node/http/page/page.h"
#include "node/http/route.h"

/* Add "brand" to a page with a scope, and set its accent.  Without a store, it has only the name.
 */
void node_brand_add(struct node_page *page);

/* Add "other_title" to a view: the second name of a member whose name has no Latin letters. */
void node_brand_add_other_title(const struct node_page *page, struct node_view *view,
				const char *name);

/* Add "link_image" to a page of the whole catalogue, whose URL is base: the logo of the named
 * member, or else the operator's.  A page with a scope already has its member's. */
void node_brand_add_image(const struct node_page *page, const char *name, const char *base);

/* GET /logo with a scope. */
node_http_route_answer node_brand_logo;

#endif
