/* node/http/page/site/follow.h - feeds in the reader's language.
 *
 * A dataset's feed has one entry: the latest version or the withdrawal.  Readers announce only new
 * ids and ignore deleted entries, so each change is an ordinary entry with its own id.  No earlier
 * version is read, so erased or withdrawn text cannot appear.
 */
#ifndef NODE_HTTP_PAGE_SITE_FOLLOW_H
#define NODE_HTTP_PAGE_SITE_FOLLOW_H

#include "node/http/route.h"

node_http_route_answer node_page_follow_answer;

/* The feed of a search.  A request that states a language gets machine-translated titles. */
node_http_route_answer node_page_follow_search;

#endif
