#include "node/http/api/coverage.h"

#include <errno.h>

#include "catalog/base/map.h"

int node_http_coverage_ask(struct node_session *session, const char *by,
			   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = catalog_map_new();
	int r;

	catalog_map_text(&request, "op", "coverage");
	catalog_map_text(&request, "by", by != NULL ? by : "country");
	if (request == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = node_control_handle(session, request, ret_answer, ret_error);
	catalog_value_free(request);
	return r;
}

int node_http_coverage_answer(struct node_http_context *context, struct node_http_reply *reply,
			      struct node_error *ret_error)
{
	const char *by = node_http_request_parameter(context->request, "by");
	struct catalog_value *answer = NULL;
	int r = node_http_coverage_ask(context->session, by, &answer, ret_error);

	return r == 0 ? node_http_reply_json(reply, answer) : r;
}
