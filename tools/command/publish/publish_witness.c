#include "tools/command/publish/publish_witness.h"

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define WITNESS_TIMEOUT_S 60

int tools_publish_witness_find(const struct tools_call *call, struct node_client *client,
			       unsigned long wanted, struct catalog_value **report)
{
	struct catalog_value *request = tools_call_request("witness"), *answer = NULL;
	uint64_t found;
	int status;

	catalog_map_value(&request, "count", catalog_value_new_int((int64_t)wanted));
	catalog_map_value(&request, "timeout_ms",
			  catalog_value_new_int((int64_t)WITNESS_TIMEOUT_S * 1000));
	status = tools_call_ask(call, client, request, &answer);
	if (status != 0)
		return status;
	found = catalog_value_get_count(answer, "found");
	catalog_map_value(report, "witnesses", answer);
	if (found >= wanted)
		return 0;
	return tools_call_fail(call, TOOLS_EXIT_REFUSED,
			       "published, but only %llu of the %lu required %s cosigned "
			       "within %d s; check the peers with 'fedcat status' and repeat the "
			       "command (this creates no duplicates)",
			       (unsigned long long)found, wanted,
			       wanted == 1 ? "witness" : "witnesses", WITNESS_TIMEOUT_S);
}
