/* node/http/api/coverage.h - requests the coverage table for its page, its CSV file and the API. */
#ifndef NODE_HTTP_API_COVERAGE_H
#define NODE_HTTP_API_COVERAGE_H

#include "node/http/route.h"

node_http_route_answer node_http_coverage_answer;

/* by is "country", "place" or NULL.  Returns as node_control_handle(). */
int node_http_coverage_ask(struct node_session *session, const char *by,
			   struct catalog_value **ret_answer, struct node_error *ret_error);

#endif
