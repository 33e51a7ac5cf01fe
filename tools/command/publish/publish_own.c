#include "tools/command/publish/publish_own.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/harvest/inspect.h"

#define EXPORT "/api/v1/export" /* without parameters: somebody asked for what he wants */

/* The name of the node's member.  Returns 0 or an exit status. */
static int read_own(const struct tools_call *call, struct node_client *client, char **ret_own)
{
	struct catalog_value *answer = NULL;
	int status = tools_call_ask(call, client, tools_call_request("status"), &answer);

	*ret_own = NULL;
	if (status == 0) {
		*ret_own = strdup(catalog_value_get_text(answer, "member"));
		status = *ret_own == NULL
				 ? tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory")
				 : 0;
	}
	catalog_value_free(answer);
	return status;
}

/* Whether this node holds the same entry: no two federations have one that was signed in the same
 * place in the same second. */
static bool is_held(struct node_client *client, const struct tools_inspect_line *first)
{
	struct catalog_value *answer = NULL, *request = tools_call_request("show");
	const struct catalog_value *entry;
	struct node_error ignored;
	bool is_same;

	catalog_map_optional(&request, "member", first->member);
	catalog_map_optional(&request, "id", first->id);
	catalog_map_bool(&request, "own", true);
	if (node_client_call(client, request, &answer, &ignored) != 0)
		return false;
	entry = catalog_value_get(answer, "entry");
	is_same = catalog_value_get_count(entry, "index") == first->entry &&
		  strcmp(catalog_value_get_text(entry, "time"), first->time) == 0;
	catalog_value_free(answer);
	return is_same;
}

int tools_publish_own_refuse(const struct tools_call *call, struct node_reader *reader,
			     const struct tools_pages_item *page)
{
	const char *url = page->url;
	size_t len = strlen(url), end = sizeof EXPORT - 1;
	struct node_client *client = NULL;
	struct tools_inspect_line first = {.id = ""};
	struct node_error error;
	char *own = NULL;
	int status, r;

	if (len < end || strcmp(url + len - end, EXPORT) != 0)
		return 0;
	status = tools_call_open_restricted(call, &client);
	if (status == 0)
		status = read_own(call, client, &own);
	/* The member's own listings may be published again, and do not change. */
	if (status == 0 && (r = tools_inspect_foreign(reader, page, own, &first, &error)) != 0)
		status = tools_call_fail_code(call, r, &error);
	if (status == 0 && first.id[0] != '\0' && is_held(client, &first))
		status = tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"%s is a node of this federation, so its listings would be duplicated "
			"under this member; nothing was changed; to take over the listings of one "
			"member, publish %s?member=NAME",
			url, url);
	node_client_close(client);
	free(own);
	return status;
}
