#include "tools/command/publish/publish_own.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"

#define EXPORT "/api/v1/export" /* without parameters: somebody asked for what he wants */

/* The first listing of an export that is not of this member, or NULL: what is its own may be
 * published again, and does not change. */
static struct catalog_value *first_of_others(const char *path, const char *own)
{
	struct catalog_value *first = NULL;
	struct catalog_json_error error;
	FILE *file = fopen(path, "rb");
	char mark[100], *line = NULL;
	size_t room = 0;
	ssize_t len;

	if (file == NULL)
		return NULL;                                         /* who reads it says so */
	(void)snprintf(mark, sizeof mark, "\"member\":\"%s\"", own); /* a short name */
	do {
		len = getline(&line, &room, file);
	} while (len > 0 && strstr(line, mark) != NULL);
	if (len > 0 && catalog_json_read((struct catalog_span){(const uint8_t *)line, (size_t)len},
					 &first, &error) != 0)
		first = NULL;
	free(line);
	(void)fclose(file); /* nothing was written */
	return first;
}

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
static bool is_held(struct node_client *client, const struct catalog_value *first)
{
	struct catalog_value *answer = NULL, *request = tools_call_request("show");
	const struct catalog_value *entry;
	struct node_error ignored;
	bool is_same;

	request = tools_call_with(request, "member", catalog_value_get_text(first, "member"));
	request = tools_call_with(request, "id", catalog_value_get_text(first, "id"));
	if (node_client_call(client, request, &answer, &ignored) != 0)
		return false;
	entry = catalog_value_get(answer, "entry");
	is_same = catalog_value_get_count(entry, "index") ==
			  catalog_value_get_count(first, "entry") &&
		  strcmp(catalog_value_get_text(entry, "time"),
			 catalog_value_get_text(first, "time")) == 0;
	catalog_value_free(answer);
	return is_same;
}

int tools_publish_own_refuse(const struct tools_call *call, const char *url, const char *path)
{
	size_t len = strlen(url), end = sizeof EXPORT - 1;
	struct node_client *client = NULL;
	struct catalog_value *first = NULL;
	char *own = NULL;
	int status;

	if (len < end || strcmp(url + len - end, EXPORT) != 0)
		return 0;
	status = tools_call_open_restricted(call, &client);
	if (status == 0)
		status = read_own(call, client, &own);
	if (status == 0)
		first = first_of_others(path, own);
	if (first != NULL && is_held(client, first))
		status = tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"at %s is a node of this federation: what it lists is in this catalogue, "
			"and would be listed again as this member's; nothing was changed.  To take "
			"over the listings of one member, publish %s?member=NAME",
			url, url);
	node_client_close(client);
	catalog_value_free(first);
	free(own);
	return status;
}
