/* node/http/page/site/follow.h - the Atom feed of one dataset.
 *
 * The feed has one entry, for the latest version or the withdrawal.  Feed readers announce only new
 * ids and ignore deleted entries, so each change is an ordinary entry with its own id.  No earlier
 * version is read, so erased or withdrawn text cannot appear.
 */
#ifndef NODE_HTTP_PAGE_SITE_FOLLOW_H
#define NODE_HTTP_PAGE_SITE_FOLLOW_H

#include "node/http/route.h"

node_http_route_answer node_page_follow_answer;

#endif
