#include "node/mcp/names.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/reader_country.h"
#include "node/mcp/response.h"

#define NAME_BYTES 1024
#define TITLES_MAX 100 /* that one call looks up */

struct lookup {
	const struct node_mcp *mcp;
	struct catalog_value *members; /* the response to "members"; NULL until it is needed */
	size_t count;
	struct node_error *error;
};

static bool is_same_name(const char *a, const char *b)
{
	char one[NAME_BYTES], other[NAME_BYTES];

	/* A text that does not fit becomes empty. */
	(void)catalog_casefold_write(a, one, sizeof one);
	(void)catalog_casefold_write(b, other, sizeof other);
	return one[0] != '\0' && strcmp(one, other) == 0;
}

static bool is_called(const struct catalog_value *member, const char *text)
{
	const struct catalog_value *details = catalog_value_get(member, "details");

	return strcasecmp(catalog_value_get_text(member, "name"), text) == 0 ||
	       is_same_name(catalog_value_get_text(member, "title"), text) ||
	       is_same_name(catalog_value_get_text(details, "other_title"), text);
}

/* *ret_name is borrowed from the lookup. */
static int find_member(struct lookup *lookup, const char *text, const char **ret_name)
{
	const struct catalog_value *members;
	const char *found = NULL;
	int r = 0;

	if (++lookup->count > TITLES_MAX || strlen(text) >= NAME_BYTES)
		return node_error_set(lookup->error, -EINVAL,
				      "member: the names are too many or too long; use short names "
				      "from list_members");
	if (lookup->members == NULL)
		r = lookup->mcp->ask(lookup->mcp->arg, node_mcp_response_request("members"),
				     &lookup->members, lookup->error);
	if (r != 0)
		return r;
	members = catalog_value_get(lookup->members, "members");
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *name = catalog_value_get_text(member, "name");

		if (!is_called(member, text))
			continue;
		if (found != NULL)
			return node_error_set(lookup->error, -EINVAL,
					      "several members are called \"%.60s\"; use a short "
					      "name, such as %s or %s",
					      text, found, name);
		found = name;
	}
	if (found == NULL)
		return node_error_set(
			lookup->error, -ENOENT,
			"member \"%.60s\" not found in %s; find its name with list_members", text,
			catalog_charter_name(lookup->mcp->charter));
	*ret_name = found;
	return 0;
}

/* Copy a value, with a member's short name in place of its title.  Errors are kept in *r. */
static struct catalog_value *short_name(int *r, struct lookup *lookup,
					const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (text == NULL || text[0] == '\0' ||
	    catalog_charter_member_named(lookup->mcp->charter, text) != NULL)
		return catalog_value_clone(value);
	*r = find_member(lookup, text, &text);
	return catalog_value_new_string(text);
}

static int resolve_members(struct lookup *lookup, struct catalog_value *arguments)
{
	const struct catalog_value *given = catalog_value_get(arguments, "member");
	bool is_list = catalog_value_type(given) == CATALOG_VALUE_LIST;
	struct catalog_value *names;
	int r = 0;

	if (given == NULL)
		return 0;
	names = is_list ? catalog_value_new_list() : short_name(&r, lookup, given);
	for (size_t i = 0; is_list && r == 0 && i < catalog_value_count(given); i++)
		catalog_map_push(&r, names,
				 short_name(&r, lookup, catalog_value_at(given, i, NULL)));
	catalog_map_put(&r, arguments, "member", names);
	return r;
}

/* Replace the country that ends the text of an argument, after its first start bytes. */
static int resolve_country(struct catalog_value *arguments, const char *key, size_t start,
			   struct node_error *error)
{
	const char *text = catalog_value_get_text(arguments, key), *name = text + start;
	struct catalog_buffer changed = {0};
	char code[3];
	int r;

	if (name[0] == '\0' || strlen(name) == 2)
		return 0;
	if (catalog_reader_country_find(name, code) != 0)
		return node_error_set(error, -EINVAL,
				      "%s: \"%.40s\" is not a known country; expected a name or a "
				      "two-letter ISO 3166-1 code, such as KE",
				      key, name);
	r = catalog_buffer_print(&changed, "%.*s%s", (int)start, text, code);
	if (r == 0)
		catalog_map_put(
			&r, arguments, key,
			catalog_value_new_string_n((const char *)changed.bytes, changed.len));
	catalog_buffer_close(&changed);
	return r;
}

int node_mcp_names_resolve(const struct node_mcp *mcp, struct catalog_value *arguments,
			   struct node_error *ret_error)
{
	const char *usage = catalog_value_get_text(arguments, "usage");
	const char *in = strncmp(usage, "in ", 3) == 0 ? usage : strstr(usage, " in ");
	struct lookup lookup = {.mcp = mcp, .error = ret_error};
	int r = 0;

	if (in != NULL)
		r = resolve_country(arguments, "usage", (size_t)(strchr(in + 1, ' ') + 1 - usage),
				    ret_error);
	if (r == 0)
		r = resolve_country(arguments, "country", 0, ret_error);
	if (r == 0)
		r = resolve_members(&lookup, arguments);
	catalog_value_free(lookup.members);
	return r;
}
