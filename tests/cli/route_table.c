/* Prints the read routes of fedcatd for route_walk.py, one per line, with these fields between
 * tabs: path, "POST" or "GET", parameters, and one media type for each format. */
#include <stdio.h>

#include "node/daemon/routes.h"

int main(void)
{
	for (size_t i = 0; i < node_routes.read_count; i++) {
		const struct node_http_route *route = &node_routes.reads[i];

		printf("%s\t%s\t%s", route->path, route->takes_post ? "POST" : "GET",
		       route->parameters);
		for (size_t k = 0;
		     k < NODE_HTTP_ROUTE_FORMS_MAX && route->forms[k] != NODE_HTTP_REQUEST_NO_FORM;
		     k++)
			printf("\t%s", node_http_request_full_type(route->forms[k]));
		printf("\n");
	}
	return fflush(stdout) == 0 ? 0 : 1;
}
