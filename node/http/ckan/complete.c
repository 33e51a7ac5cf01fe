#include "node/http/ckan/complete.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/http/ckan/count.h"
#include "node/http/ckan/search.h"
#include "node/http/ckan/site.h"

#define NAMES   20 /* default limit */
#define FORMATS 5

/* Read the "q" and "limit" parameters.  Returns 0, -EINVAL. */
static int read_typed(struct node_ckan_call *ask, int64_t standard, const char **ret_typed,
		      int64_t *ret_limit)
{
	*ret_typed = node_ckan_call_text(ask, "q");
	if (*ret_typed == NULL)
		return node_ckan_call_refuse(ask, "q", "Missing value");
	return node_ckan_call_number(ask, "limit", standard, 0, NODE_CKAN_SITE_OBJECTS_MAX,
				     ret_limit);
}

/* Run a list action with the same q and return {id, name, title} for each result. */
static int complete(struct node_ckan_call *ask, node_ckan_call_action *list)
{
	struct catalog_value *found, *names = catalog_value_new_list();
	const char *typed;
	int64_t limit = 0;
	int r = names == NULL ? -ENOMEM : read_typed(ask, NAMES, &typed, &limit);

	if (r == 0)
		r = catalog_value_set(ask->given, "all_fields", catalog_value_new_bool(true));
	if (r == 0)
		r = catalog_value_set(ask->given, "limit", catalog_value_new_int(limit));
	if (r == 0)
		r = list(ask);
	found = ask->result;
	ask->result = NULL;
	for (size_t i = 0; r == 0 && i < catalog_value_count(found); i++) {
		static const char *const keys[] = {"id", "name", "title"};
		const struct catalog_value *one = catalog_value_at(found, i, NULL);
		struct catalog_value *fields;

		fields = catalog_map_new();
		for (size_t k = 0; k < sizeof keys / sizeof *keys; k++)
			catalog_map_text(&fields, keys[k], catalog_value_get_text(one, keys[k]));
		r = catalog_map_append(&fields, names);
	}
	catalog_value_free(found);
	if (r == 0)
		ask->result = names;
	else
		catalog_value_free(names);
	return r;
}

int node_ckan_complete_organization(struct node_ckan_call *ask)
{
	return complete(ask, node_ckan_site_organizations);
}

int node_ckan_complete_group(struct node_ckan_call *ask)
{
	return complete(ask, node_ckan_site_groups);
}

/* List the most frequent formats that contain q, in lower case as in CKAN. */
int node_ckan_complete_format(struct node_ckan_call *ask)
{
	struct catalog_value *items = NULL;
	const char *typed;
	int64_t limit = 0;
	int r = read_typed(ask, FORMATS, &typed, &limit);

	if (r == 0)
		r = node_ckan_count_all(ask, "res_format", &items);
	ask->result = r == 0 ? catalog_value_new_list() : NULL;
	r = r == 0 && ask->result == NULL ? -ENOMEM : r;
	for (size_t i = 0; r == 0 && i < catalog_value_count(items) &&
			   catalog_value_count(ask->result) < (size_t)limit;
	     i++) {
		const char *name = catalog_value_get_text(catalog_value_at(items, i, NULL), "name");
		char small[100];

		if (strcasestr(name, typed) == NULL ||
		    catalog_casefold_write(name, small, sizeof small) == 0)
			continue;
		r = catalog_value_append(ask->result, catalog_value_new_string(small));
	}
	catalog_value_free(items);
	return r;
}

/* --- datasets ----------------------------------------------------------------------------- */

static int append_match(struct catalog_value *list, const struct catalog_value *dataset,
			const char *q)
{
	const char *title = catalog_value_text(catalog_value_get(dataset, "title"));
	const char *name = catalog_value_text(catalog_value_get(dataset, "name"));
	bool is_name = strcasestr(title, q) == NULL && strcasestr(name, q) != NULL;
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, "name", name);
	catalog_map_text(&fields, "title", title);
	catalog_map_text(&fields, "match_field", is_name ? "name" : "title");
	catalog_map_text(&fields, "match_displayed", is_name ? name : title);
	return catalog_map_append(&fields, list);
}

/* Write a filter for datasets whose title has the words of q, the last one as a prefix, or whose
 * name contains all of q. */
static int write_typed(const char *q, struct catalog_buffer *filter_text)
{
	static const char signs[] = "\":()*?\\[]{}+-!^~";
	struct catalog_buffer words = {0};
	int r = 0;

	for (const char *at = q; r == 0 && *at != '\0'; at++)
		r = catalog_buffer_append(&words, strchr(signs, *at) == NULL ? at : " ", 1);
	while (words.len > 0 && words.bytes[words.len - 1] == ' ')
		words.len--;
	if (r == 0 && words.len > 0)
		r = catalog_buffer_print(filter_text, "title:(%.*s*) OR name:*", (int)words.len,
					 (const char *)words.bytes);
	for (size_t i = 0; r == 0 && i < words.len; i++)
		r = catalog_buffer_append(filter_text,
					  words.bytes[i] == ' ' ? "?" : (char *)words.bytes + i, 1);
	if (r == 0)
		r = catalog_buffer_print(filter_text, "%s%c", words.len > 0 ? "*" : "", '\0');
	catalog_buffer_close(&words);
	return r;
}

int node_ckan_complete_package(struct node_ckan_call *ask)
{
	const char *q = node_ckan_call_text(ask, "q");
	struct catalog_value *datasets = NULL, *list;
	struct catalog_buffer words = {0};
	int64_t limit;
	int r;

	if (q == NULL)
		return node_ckan_call_refuse(ask, "q", "Missing value");
	if ((r = node_ckan_call_number(ask, "limit", 10, 0, 100, &limit)) != 0)
		return r;
	r = write_typed(q, &words);
	if (r == 0)
		r = node_ckan_search_first(ask, (const char *)words.bytes, (size_t)limit,
					   &datasets);
	if (r == -EINVAL)
		r = node_ckan_call_refuse_query(ask, 409, "Search Error", "Search error: ");
	list = r == 0 ? catalog_value_new_list() : NULL;
	for (size_t i = 0; r == 0 && list != NULL && i < catalog_value_count(datasets); i++)
		r = append_match(list, catalog_value_at(datasets, i, NULL), q);
	catalog_value_free(datasets);
	catalog_buffer_close(&words);
	ask->result = list;
	return r == 0 && list == NULL ? -ENOMEM : r;
}
