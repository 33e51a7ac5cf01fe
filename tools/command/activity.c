#include "tools/command/activity.h"

#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/call.h"

bool tools_activity_ask(struct tools_activity *last, struct node_client *client,
			struct catalog_value **ret_sizes)
{
	int64_t hour = (int64_t)time(NULL) / 3600;
	uint64_t since = hour == last->hour ? last->stamp : 0;
	struct catalog_value *answer = NULL;
	struct node_error ignored;

	if (client != NULL) {
		struct catalog_value *request = tools_call_request("activity");

		if (ret_sizes != NULL)
			catalog_map_count(&request, "since", since);
		(void)node_client_call(client, request, &answer, &ignored); /* or the stamp is 0 */
	}
	*last = (struct tools_activity){catalog_value_get_count(answer, "stamp"), hour};
	if (ret_sizes != NULL)
		*ret_sizes = answer != NULL ? catalog_value_take(answer, "sizes") : NULL;
	catalog_value_free(answer);
	return since == 0 || last->stamp != since;
}

bool tools_activity_check(struct tools_activity *last, const char *dir)
{
	struct node_client *client = NULL;
	struct node_error ignored;
	bool has_changed;

	if (node_client_open_socket(dir, &client, &ignored) != 0)
		client = NULL;
	has_changed = tools_activity_ask(last, client, NULL);
	node_client_close(client);
	return has_changed;
}
