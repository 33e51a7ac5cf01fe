#include "tools/command/remote/search.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "node/evidence.h"
#include "tools/command/remote/node.h"

#define ANSWER_BYTES_MAX ((size_t)8 << 20)
#define HITS_MAX         1000

/* --- the request ------------------------------------------------------------------------------ */

/* A list repeats the parameter. */
static int add_parameter(struct catalog_buffer *path, const char *name,
			 const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	int r = 0;

	if (catalog_value_type(value) == CATALOG_VALUE_INT)
		return catalog_buffer_print(path, "%s=%" PRId64 "&", name,
					    catalog_value_int(value));
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++)
		r = add_parameter(path, name, catalog_value_at(value, i, NULL));
	if (text == NULL)
		return r;
	r = catalog_buffer_print(path, "%s=", name);
	if (r == 0)
		r = catalog_url_append_segment(path, text);
	return r != 0 ? r : catalog_buffer_append(path, "&", 1);
}

/* Send the request without the parameter `omitted`.  Returns as tools_remote_node_get(). */
static int send_request(const struct tools_remote_node *node, const struct catalog_value *request,
			struct catalog_buffer *body, struct node_error *error)
{
	struct catalog_buffer path = {0};
	int r = catalog_buffer_print(&path, "/api/v1/search?");

	for (size_t i = 0; r == 0 && i < catalog_value_count(request); i++) {
		const char *name;
		const struct catalog_value *value = catalog_value_at(request, i, &name);

		if (strcmp(name, "op") != 0)
			r = add_parameter(&path, strcmp(name, "text") == 0 ? "q" : name, value);
	}
	if (r == 0) {
		path.bytes[path.len - 1] = '\0'; /* the last separator */
		r = tools_remote_node_get(node, (const char *)path.bytes, ANSWER_BYTES_MAX, body,
					  error);
	} else {
		r = node_error_set(error, r, "out of memory");
	}
	catalog_buffer_close(&path);
	return r;
}

static int fetch(const struct tools_remote_node *node, const struct catalog_value *request,
		 struct catalog_buffer *body)
{
	struct node_error error;
	int r = send_request(node, request, body, &error);

	return r == 0 ? 0 : tools_call_fail_code(node->call, r, &error);
}

/* --- the answer ------------------------------------------------------------------------------- */

/* Whether a value is absent, or a list of values of one type. */
static bool is_list_of(const struct catalog_value *list, enum catalog_value_type type)
{
	if (catalog_value_type(list) != CATALOG_VALUE_LIST)
		return catalog_value_type(list) == CATALOG_VALUE_NULL;
	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (catalog_value_type(catalog_value_at(list, i, NULL)) != type)
			return false;
	return true;
}

/* Whether a value is absent, or a list of maps that may have a list of texts under key. */
static bool has_texts(const struct catalog_value *list, const char *key)
{
	if (!is_list_of(list, CATALOG_VALUE_MAP) || catalog_value_count(list) > HITS_MAX)
		return false;
	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (!is_list_of(catalog_value_get(catalog_value_at(list, i, NULL), key),
				CATALOG_VALUE_STRING))
			return false;
	return true;
}

static bool has_results(const struct catalog_value *results)
{
	return has_texts(catalog_value_get(results, "hits"), "formats") &&
	       has_texts(catalog_value_get(results, "searched"), "translations") &&
	       catalog_value_type(catalog_value_get(results, "left_out")) != CATALOG_VALUE_LIST;
}

static bool is_answer(const struct catalog_value *answer)
{
	const struct catalog_value *facets = catalog_value_get(answer, "facets");

	if (catalog_value_type(catalog_value_get(answer, "hits")) != CATALOG_VALUE_LIST ||
	    catalog_value_type(facets) == CATALOG_VALUE_LIST)
		return false;
	for (size_t i = 0; i < catalog_value_count(facets); i++) {
		const struct catalog_value *values = catalog_value_at(facets, i, NULL);

		if (catalog_value_type(values) != CATALOG_VALUE_MAP &&
		    !is_list_of(values, CATALOG_VALUE_MAP))
			return false;
	}
	return has_results(answer) && has_results(catalog_value_get(answer, "others"));
}

/* Replace the node's links to proofs, which may be relative.  Returns 0, -ENOMEM. */
static int link_hits(const struct catalog_value *hits, const char *base)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(hits); i++) {
		/* The answer belongs to this module. */
		struct catalog_value *hit =
			(struct catalog_value *)(uintptr_t)catalog_value_at(hits, i, NULL);

		catalog_value_free(catalog_value_take(hit, "receipt"));
		r = node_evidence_set(hit, base, catalog_value_get_text(hit, "member"),
				      catalog_value_get_text(hit, "id"));
	}
	return r;
}

static int read_answer(const struct tools_remote_node *node, struct catalog_span body,
		       struct catalog_value **ret_answer)
{
	struct catalog_value *answer = NULL;
	int r = catalog_json_read(body, &answer, NULL);

	if (r == 0 && !is_answer(answer))
		r = -EBADMSG;
	if (r == 0)
		r = link_hits(catalog_value_get(answer, "hits"), node->url.text);
	if (r == 0)
		r = link_hits(catalog_value_get(catalog_value_get(answer, "others"), "hits"),
			      node->url.text);
	if (r == 0) {
		*ret_answer = answer;
		return 0;
	}
	catalog_value_free(answer);
	if (r == -ENOMEM)
		return tools_call_fail(node->call, TOOLS_EXIT_FAILED, "out of memory");
	return tools_call_fail(node->call, TOOLS_EXIT_FAILED,
			       "%s did not return valid search results; use another node",
			       node->url.text);
}

int tools_remote_search_ask(const struct tools_call *call, const struct catalog_value *request,
			    struct catalog_value **ret_answer)
{
	struct catalog_buffer body = {0};
	struct tools_remote_node node;
	struct node_error error;
	int status, r = request != NULL ? tools_call_check_texts(request, &error)
					: node_error_set(&error, -ENOMEM, "out of memory");

	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	status = tools_remote_node_open(call, &node);
	if (status == 0)
		status = fetch(&node, request, &body);
	if (status == 0)
		status = read_answer(&node, catalog_buffer_span(&body), ret_answer);
	catalog_buffer_close(&body);
	tools_remote_node_close(&node);
	return status;
}
