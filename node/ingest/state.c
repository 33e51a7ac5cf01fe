#include "node/ingest/state.h"

#include <errno.h>

#include "catalog/base/map.h"

struct catalog_value *node_ingest_state_request(const char *op)
{
	return catalog_map_of("op", catalog_value_new_string(op));
}

int node_ingest_state_ask(struct node_ingest *run, struct catalog_value *request,
			  struct catalog_value **ret_answer)
{
	return run->hooks->ask != NULL
		       ? run->hooks->ask(run, request, ret_answer)
		       : node_client_call(run->client, request, ret_answer, &run->error);
}

int node_ingest_state_sources(struct node_ingest *run, const char *name,
			      struct catalog_value **ret_answer)
{
	struct catalog_value *request = node_ingest_state_request("source-list");

	catalog_map_optional(&request, "name", name);
	catalog_map_bool(&request, "counts", false);
	catalog_map_bool(&request, "automatic", true);
	return node_client_call(run->client, request, ret_answer, &run->error);
}

bool node_ingest_state_is_interrupted(const struct node_ingest *run)
{
	return run->hooks->is_interrupted != NULL && run->hooks->is_interrupted();
}

void node_ingest_state_remedy(struct node_ingest *run, const char *option, const char *value)
{
	run->remedy = option;
	(void)snprintf(run->remedy_value, sizeof run->remedy_value, "%s", value); /* it is short */
}

int node_ingest_state_no_memory(struct node_ingest *run)
{
	return node_error_set(&run->error, -ENOMEM, "out of memory");
}
