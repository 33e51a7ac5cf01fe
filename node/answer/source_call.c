#include "node/answer/source_call.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "node/answer/answer.h"
#include "node/answer/source_settings.h"

int node_source_call_finish(struct node_source_call *call, int r, struct catalog_value **ret_answer,
			    struct node_error *error)
{
	if (r == 0)
		r = catalog_map_close(&call->answer, ret_answer);
	catalog_value_free(call->answer);
	node_source_close(&call->source);
	if (r == -ENOMEM || r == -ENOSPC || r == -EIO || r == -EROFS || r == -EACCES ||
	    r == NODE_SOURCE_FULL)
		return node_answer_failed(error, r, "sources");
	return r;
}

int node_source_call_open_named(struct node_source_call *call, struct node_error *error)
{
	static const char *const keys[] = {"name", "prefix", "salt"};
	struct catalog_value *settings = catalog_map_new(), *request;
	int r;

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		catalog_map_optional(&settings, keys[i],
				     catalog_value_text(catalog_value_get(call->request, keys[i])));
	request = catalog_map_of("source", settings);
	r = request == NULL
		    ? -ENOMEM
		    : node_source_settings_open(call->options, request, &call->source, error);
	catalog_value_free(request);
	return r;
}
