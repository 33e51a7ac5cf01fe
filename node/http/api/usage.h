/* node/http/api/usage.h - GET /api/v1/usage and POST /api/v1/usage/report. */
#ifndef NODE_HTTP_API_USAGE_H
#define NODE_HTTP_API_USAGE_H

#include "node/http/route.h"

node_http_route_answer node_http_usage_answer, node_http_usage_report;

#endif
