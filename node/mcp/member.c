#include "node/mcp/member.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/display.h"
#include "catalog/model/listing.h"
#include "node/mcp/response.h"

#define DESCRIPTION_CHARACTERS 300

/* Whether a member is one of those that were asked for. */
static bool is_wanted(const struct catalog_value *given, const struct catalog_value *member)
{
	const char *words = catalog_value_get_text(given, "q");
	const char *country = catalog_value_get_text(given, "country");
	const char *sector = catalog_value_get_text(given, "sector");

	return (words[0] == '\0' ||
		strcasestr(catalog_value_get_text(member, "name"), words) != NULL ||
		strcasestr(catalog_value_get_text(member, "title"), words) != NULL) &&
	       (country[0] == '\0' ||
		strcasecmp(catalog_value_get_text(member, "country"), country) == 0) &&
	       (sector[0] == '\0' ||
		strcasecmp(catalog_value_get_text(member, "sector"), sector) == 0);
}

static int compare(const void *a, const void *b)
{
	const struct catalog_value *const *one = a, *const *other = b;
	uint64_t x = node_display_shown(*one, "live"), y = node_display_shown(*other, "live");

	if (x != y)
		return x > y ? -1 : 1;
	return strcmp(catalog_value_get_text(*one, "name"), catalog_value_get_text(*other, "name"));
}

static void add_details(struct catalog_value **fields, const struct catalog_value *details)
{
	const char *text =
		catalog_listing_text(catalog_value_get(details, "description"), NULL, NULL);

	node_mcp_response_copy(fields, details, "contact");
	node_mcp_response_copy(fields, details, "homepage");
	node_mcp_response_copy(fields, details, "inbox");
	if (text != NULL)
		catalog_map_value(fields, "description",
				  node_mcp_response_cut(text, DESCRIPTION_CHARACTERS));
}

static struct catalog_value *tell_members(const struct catalog_value *const *members, size_t count)
{
	static const char *const kept[] = {"name", "title", "country", "sector"};
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < count && list != NULL; i++) {
		struct catalog_value *fields;

		fields = catalog_map_new();
		for (size_t k = 0; k < sizeof kept / sizeof *kept; k++)
			node_mcp_response_copy(&fields, members[i], kept[k]);
		add_details(&fields, catalog_value_get(members[i], "details"));
		catalog_map_count(&fields, "datasets", node_display_shown(members[i], "live"));
		if (catalog_value_get_count(members[i], "hidden") > 0)
			node_mcp_response_copy(&fields, members[i], "hidden");
		if (strcmp(catalog_value_get_text(members[i], "standing"), "member") != 0)
			node_mcp_response_copy(&fields, members[i], "standing");
		if (catalog_map_append(&fields, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

/* Those who are wanted, from offset on. */
static int choose(const struct catalog_value *given, const struct catalog_value *all,
		  struct catalog_value **fields)
{
	int64_t limit = catalog_value_get_int(given, "limit", NODE_MCP_MEMBER_LINES);
	size_t offset = catalog_value_get_count(given, "offset"), count = 0;
	const struct catalog_value **members =
		calloc(catalog_value_count(all) + 1, sizeof *members);

	if (members == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(all); i++)
		if (is_wanted(given, catalog_value_at(all, i, NULL)))
			members[count++] = catalog_value_at(all, i, NULL);
	qsort(members, count, sizeof *members, compare);
	catalog_map_count(fields, "total", count);
	offset = offset < count ? offset : count;
	limit = limit < 1                           ? 1
		: limit > NODE_MCP_MEMBER_LINES_MAX ? NODE_MCP_MEMBER_LINES_MAX
						    : limit;
	count = count - offset < (size_t)limit ? count - offset : (size_t)limit;
	catalog_map_value(fields, "members", tell_members(members + offset, count));
	free(members);
	return 0;
}

int node_mcp_member_answer(const struct node_mcp *mcp, struct catalog_value *given,
			   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *answer = NULL;
	struct catalog_value *fields;
	int r = mcp->ask(mcp->arg, node_mcp_response_request("members"), &answer, ret_error);

	if (r != 0)
		return r;
	fields = catalog_map_new();
	catalog_map_text(&fields, "federation", catalog_charter_name(mcp->charter));
	r = choose(given, catalog_value_get(answer, "members"), &fields);
	catalog_value_free(answer);
	if (r == 0)
		return catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r;
}
