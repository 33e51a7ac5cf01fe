/* node/http/export/browser.h - search from a browser's address bar: the OpenSearch 1.1 description
 * and its suggestions.
 */
#ifndef NODE_HTTP_EXPORT_BROWSER_H
#define NODE_HTTP_EXPORT_BROWSER_H

#include "node/http/route.h"

node_http_route_answer node_http_browser_describe, node_http_browser_complete;

#endif
