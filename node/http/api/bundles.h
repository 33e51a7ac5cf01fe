/* node/http/api/bundles.h - /api/v1/bundles: hosted members send batches, and any member fetches
 * its own log.  The member's signature authorises both.
 */
#ifndef NODE_HTTP_API_BUNDLES_H
#define NODE_HTTP_API_BUNDLES_H

#include "node/http/route.h"

/* The screen and the handler of POST /api/v1/bundles. */
node_http_route_answer node_http_bundles_screen, node_http_bundles_post;

/* GET /api/v1/bundles/MEMBER.  The response holds one chunk in memory at a time. */
node_http_route_answer node_http_bundles_get;

#endif
