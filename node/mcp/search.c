#include "node/mcp/search.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/repeats.h"
#include "node/mcp/response.h"

/* Make the request of what was given, which is taken apart.  Returns 0, -ENOMEM. */
static int make_request(struct catalog_value *given, struct catalog_value **ret_request)
{
	int64_t limit = catalog_value_get_int(given, "limit", NODE_MCP_SEARCH_HITS);
	struct catalog_value *request = node_mcp_response_request("search");
	struct catalog_value *words = catalog_value_take(given, "q");
	int r = request == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(given) && r == 0; i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(given, i, &key);

		r = catalog_value_set(request, key, catalog_value_clone(value));
	}
	if (words != NULL && r == 0 && catalog_value_get(given, "semantic") == NULL)
		r = catalog_value_set(request, "semantic", catalog_value_new_string("yes"));
	if (words != NULL && r == 0) {
		r = catalog_value_set(request, "text", words);
		words = NULL; /* taken */
	}
	catalog_value_free(words);
	if (limit > NODE_MCP_SEARCH_HITS_MAX)
		limit = NODE_MCP_SEARCH_HITS_MAX;
	if (r == 0)
		r = catalog_value_set(request, "limit", catalog_value_new_int(limit));
	if (r == 0)
		r = catalog_value_set(request, "others",
				      catalog_value_new_int(NODE_MCP_SEARCH_OTHERS));
	if (r == 0)
		*ret_request = request;
	else
		catalog_value_free(request);
	return r;
}

/* Whether one may use it, in words. */
static struct catalog_value *tell_use(const struct catalog_value *use)
{
	struct catalog_value *fields = catalog_map_new();

	node_mcp_response_copy(&fields, use, "answer");
	node_mcp_response_copy(&fields, use, "reason");
	return fields;
}

static struct catalog_value *tell_hits(const struct node_mcp *mcp, const struct catalog_value *hits)
{
	static const char *const kept[] = {"member",       "member_title", "id",      "title",
					   "publisher",    "licence",      "formats", "countries",
					   "temporal",     "modified",     "issued",  "usage",
					   "usage_reason", "like",         "copies",  "column"};
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(hits) && list != NULL; i++) {
		const struct catalog_value *hit = catalog_value_at(hits, i, NULL);
		const char *snippet = catalog_value_get_text(hit, "snippet");
		struct catalog_value *fields;

		fields = catalog_map_new();
		for (size_t k = 0; k < sizeof kept / sizeof *kept; k++)
			node_mcp_response_copy(&fields, hit, kept[k]);
		if (catalog_value_get_bool(hit, "translated"))
			catalog_map_bool(&fields, "translated", true);
		if (catalog_value_get_bool(hit, "semantic")) {
			catalog_map_bool(&fields, "semantic", true);
			catalog_map_text(&fields, "match", "Similar in meaning");
		}
		if (snippet[0] != '\0')
			catalog_map_value(
				&fields, "description",
				node_mcp_response_cut(snippet, NODE_MCP_SEARCH_CHARACTERS));
		catalog_map_value(&fields, "use", tell_use(catalog_value_get(hit, "use")));
		node_mcp_response_links(&fields, mcp, hit, catalog_value_get_text(hit, "member"),
					catalog_value_get_text(hit, "id"));
		if (catalog_map_append(&fields, list) != 0) {
			catalog_value_free(list);
			list = NULL;
		}
	}
	return list;
}

int node_mcp_search_answer(const struct node_mcp *mcp, struct catalog_value *given,
			   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = NULL, *found = NULL, *others;
	struct catalog_value *fields;
	int r = make_request(given, &request);

	if (r == 0)
		r = mcp->ask(mcp->arg, request, &found, ret_error);
	if (r != 0)
		return r;
	others = node_repeats_remove(found);
	if (others == NULL) {
		catalog_value_free(found);
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	}
	fields = catalog_map_new();
	node_mcp_response_copy(&fields, found, "total");
	node_mcp_response_copy(&fields, found, "more");
	catalog_map_value(&fields, "hits", tell_hits(mcp, catalog_value_get(found, "hits")));
	if (catalog_value_count(others) > 0)
		catalog_map_value(&fields, "in_other_languages", tell_hits(mcp, others));
	if (catalog_value_get_bool(catalog_value_get(found, "semantic"), "used"))
		node_mcp_response_copy(&fields, found, "semantic");
	node_mcp_response_copy(&fields, found, "understood");
	node_mcp_response_copy(&fields, found, "left_out");
	node_mcp_response_copy(&fields, found, "shortened");
	node_mcp_response_copy(&fields, found, "did_you_mean");
	node_mcp_response_copy(&fields, found, "partial");
	node_mcp_response_copy(&fields, found, "cursor");
	catalog_value_free(others);
	catalog_value_free(found);
	return catalog_map_close(&fields, ret_answer);
}
