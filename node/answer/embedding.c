#include "node/answer/embedding.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "node/semantic/embedder.h"

int node_embedding_check(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct node_error problem = {0};
	struct catalog_value *fields;

	(void)request;
	if (options->embedder != NULL &&
	    node_embedder_check(options->embedder, &problem) == -EAGAIN)
		return node_error_set(ret_error, -EAGAIN, "waiting for the embedding model");
	fields = catalog_map_new();
	catalog_map_optional(&fields, "problem", options->embedder != NULL ? problem.text : NULL);
	catalog_map_bool(&fields, "built_in", node_embedder_is_built_in(options->embedder));
	return catalog_map_close(&fields, ret_answer) == 0
		       ? 0
		       : node_error_set(ret_error, -ENOMEM, "out of memory");
}
