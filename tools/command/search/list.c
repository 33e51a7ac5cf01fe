#include "tools/command/search/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/text/readable.h"
#include "tools/command/output.h"
#include "tools/command/table.h"

#define TITLE_COLUMNS 16 /* at least; an id is never cut, since other commands take it */

static const struct tools_table_column columns[] = {{"Id", TOOLS_TABLE_LEFT, 0},
						    {"Published", TOOLS_TABLE_LEFT, 0},
						    {"Title", TOOLS_TABLE_LEFT, TITLE_COLUMNS}};

int tools_command_list_member(const struct tools_call *call, struct node_client *client,
			      const char *named, char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	const char *option = tools_call_option(call, "member");
	struct catalog_value *about = NULL;
	int status = 0;

	if (named[0] == '\0')
		named = option;
	if (named == NULL)
		status = tools_call_ask(call, client, tools_call_request("status"), &about);
	if (status != 0)
		return status;
	if (named == NULL)
		named = catalog_value_get_text(about, "member");
	if (named[0] == '\0')
		status = tools_call_fail(call, TOOLS_EXIT_USAGE,
					 "%s; choose a member with --member (see 'fedcat members')",
					 catalog_value_get_bool(about, "joining")
						 ? "the council has not admitted this member yet"
						 : "this node has no member key");
	else
		(void)snprintf(ret_member, CATALOG_MEMBER_NAME_BYTES_MAX + 1, "%s", named);
	catalog_value_free(about);
	return status;
}

static int out_of_memory(const struct tools_call *call)
{
	return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

/* Add what one answer has to the table, and to listings, for --json.  Returns 0, -ENOMEM. */
static int add_items(const struct tools_call *call, const struct catalog_value *items,
		     struct tools_table *table, struct catalog_value *listings)
{
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(items) && r == 0; i++) {
		const struct catalog_value *item = catalog_value_at(items, i, NULL);
		const char *id = catalog_value_get_text(item, "id"),
			   *time = catalog_value_get_text(item, "time"),
			   *title = catalog_readable_text(
				   catalog_value_get(catalog_value_get(item, "listing"), "title"),
				   call->lang[0] != '\0' ? call->lang : NULL, NULL);
		char day[TOOLS_OUTPUT_TEXT_BYTES];
		struct catalog_value *one;

		if (call->json) {
			one = catalog_value_new_map();
			catalog_map_optional(&one, "id", id);
			catalog_map_optional(&one, "title", title);
			catalog_map_optional(&one, "published", time);
			r = catalog_value_append(listings, one);
			continue;
		}
		tools_output_day(time, day);
		r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, id);
		if (r == 0)
			r = tools_table_add(table, TOOLS_TERMINAL_DIM, day);
		if (r == 0)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN,
					    title != NULL ? title : "");
	}
	return r;
}

/* Ask for all listings of a member, page by page.  Returns 0 or an exit status. */
static int gather(const struct tools_call *call, struct node_client *client, const char *member,
		  struct tools_table *table, struct catalog_value *listings)
{
	char *after = NULL;
	int status = 0;

	do {
		struct catalog_value *answer = NULL, *request = tools_call_request("export");
		const char *next;

		catalog_map_optional(&request, "member", member);
		catalog_map_optional(&request, "after", after);
		free(after);
		after = NULL;
		status = tools_call_ask(call, client, request, &answer);
		if (status == 0 &&
		    add_items(call, catalog_value_get(answer, "items"), table, listings) != 0)
			status = out_of_memory(call);
		next = catalog_value_text(catalog_value_get(answer, "after"));
		if (next != NULL && status == 0 && (after = strdup(next)) == NULL)
			status = out_of_memory(call);
		catalog_value_free(answer);
	} while (status == 0 && after != NULL);
	free(after);
	return status;
}

int tools_command_list_run(const struct tools_call *call)
{
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	struct catalog_value *listings = catalog_value_new_list(), *answer = NULL;
	struct tools_table *table = NULL;
	struct node_client *client = NULL;
	int status = 0;

	if (listings == NULL ||
	    tools_table_new(columns, sizeof columns / sizeof columns[0], &table) != 0)
		status = out_of_memory(call);
	if (status == 0)
		status = tools_call_open(call, &client);
	if (status == 0)
		status = tools_command_list_member(call, client, "", member);
	if (status == 0)
		status = gather(call, client, member, table, listings);
	if (status == 0 && call->json) {
		answer = catalog_value_new_map();
		catalog_map_optional(&answer, "member", member);
		catalog_map_value(&answer, "listings", listings);
		listings = NULL; /* taken */
		status = tools_call_print_json(call, answer);
	} else if (status == 0) {
		tools_table_print(table, &call->out);
	}
	catalog_value_free(answer);
	catalog_value_free(listings);
	tools_table_free(table);
	node_client_close(client);
	return status;
}
