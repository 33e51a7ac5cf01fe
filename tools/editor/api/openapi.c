#include "tools/editor/api/openapi.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "node/http/api/schema.h"
#include "node/http/api/shapes.h"
#include "tools/editor/api/requests.h"
#include "tools/editor/http/response.h"

constexpr size_t PARAMETERS_MAX = 4;

/* Shapes are in the notation of node/http/api/schema.h. */
struct parameter {
	const char *place, *name, *shape, *text;
	bool is_required;
};

#define REQUEST_ID {"path", "id", "text", "The id of the request.", true}
#define DRY_RUN                                                                                    \
	{"query", "dry_run", "bool", "Only return the report. The right \"preview\" is enough.",   \
	 false}
#define STRICT                                                                                     \
	{"query", "strict", "bool",                                                                \
	 "If a person is needed, publish nothing new, and respond with 422.", false}
#define WAITS "The draft waits for an approver"

static const struct operation {
	const char *method, *path, *name, *summary;
	struct parameter parameters[PARAMETERS_MAX];
	const char *body, *answer; /* body is NULL if there is none */
	const char *waits;         /* the meaning of the status 202; NULL: it is not used */
	bool is_public;
} operations[] = {
	{.method = "get",
	 .path = "/api/v1/token",
	 .name = "describe_token",
	 .summary = "Describe the caller's token",
	 .answer = "{name:text,member:text,creator:text,rights:[text],expires:text}"},
	{.method = "post",
	 .path = "/api/v1/listings",
	 .name = "publish",
	 .summary = "Update a source whose columns a person has confirmed (right: publish)",
	 .parameters = {{"query", "source", "text", "The name of the source.", true},
			{"query", "withdraw_missing", "bool",
			 "Withdraw the listings that the file lacks.", false},
			DRY_RUN,
			STRICT},
	 .body = "bytes",
	 .answer = "{draft:text|null,still_public:[text]," PUBLISHED_FIELDS "}",
	 .waits = WAITS},
	{.method = "put",
	 .path = "/api/v1/listings/{id}/files/{name}",
	 .name = "attach",
	 .summary = "Attach a file to a published dataset, or replace its file of that name "
		    "(right: publish)",
	 .parameters = {{"path", "id", "text", "The id of the dataset.", true},
			{"path", "name", "text", "The name of the file.", true},
			DRY_RUN,
			STRICT},
	 .body = "bytes",
	 .answer = "{outcome:text,id:text,name:text,dry_run:bool,sha256:text|null,size:int|null,"
		   "left_out_columns:int,draft:text|null,"
		   "questions:[{name:text,kind:text,subject:text,reason:text,text:text,columns:["
		   "text]}]}",
	 .waits = WAITS},
	{.method = "get",
	 .path = "/api/v1/requests",
	 .name = "list_requests",
	 .summary = "List access requests in the order of their last change (right: requests)",
	 .parameters = {{"query", "cursor", "text",
			 "The cursor of an earlier answer. Only later changes are listed.", false}},
	 .answer = "{requests:[" EDITOR_API_REQUEST_SHAPE "],cursor:text,more:bool}"},
	{.method = "get",
	 .path = "/api/v1/requests/{id}",
	 .name = "get_request",
	 .summary = "Read an access request (right: requests)",
	 .parameters = {REQUEST_ID},
	 .answer = EDITOR_API_REQUEST_SHAPE},
	{.method = "post",
	 .path = "/api/v1/requests/{id}",
	 .name = "answer_request",
	 .summary = "Answer an access request with the action reply, grant, refuse or end (right: "
		    "requests)",
	 .parameters =
		 {REQUEST_ID,
		  {"header", "If-Match", "text",
		   "The request's revision in double quotes. If it has changed, the status is 412.",
		   true}},
	 .body = "{action:text,message?:text}",
	 .answer = EDITOR_API_REQUEST_SHAPE},
	{.method = "get",
	 .path = "/api/openapi.json",
	 .name = "describe_api",
	 .summary = "Get this document",
	 .answer = "map",
	 .is_public = true},
};

/* The functions below return NULL if they are out of memory, and take the values that they get. */

static struct catalog_value *pair(const char *key, const char *text)
{
	return catalog_map_of(key, catalog_value_new_string(text));
}

static void append(struct catalog_value **list, struct catalog_value *item)
{
	int r = 0;

	catalog_map_push(&r, *list, item);
	if (r != 0)
		catalog_map_drop(list);
}

static struct catalog_value *list_of(struct catalog_value *item)
{
	struct catalog_value *list = catalog_value_new_list();

	append(&list, item);
	return list;
}

static struct catalog_value *describe_content(const char *text, const char *type, const char *shape)
{
	struct catalog_value *map = pair("description", text);

	catalog_map_value(
		&map, "content",
		catalog_map_of(type, catalog_map_of("schema", node_schema_of_shape(shape))));
	return map;
}

static struct catalog_value *describe_parameters(const struct parameter *parameters)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < PARAMETERS_MAX && parameters[i].name != NULL; i++) {
		struct catalog_value *map = pair("name", parameters[i].name);

		catalog_map_text(&map, "in", parameters[i].place);
		catalog_map_text(&map, "description", parameters[i].text);
		catalog_map_bool(&map, "required", parameters[i].is_required);
		catalog_map_value(&map, "schema", node_schema_of_shape(parameters[i].shape));
		append(&list, map);
	}
	return list;
}

static struct catalog_value *describe_operation(const struct operation *operation)
{
	struct catalog_value *map = pair("operationId", operation->name);
	struct catalog_value *responses = catalog_map_of(
		"200", describe_content("Success", "application/json", operation->answer));

	catalog_map_text(&map, "summary", operation->summary);
	catalog_map_value(&map, "parameters", describe_parameters(operation->parameters));
	if (operation->is_public)
		catalog_map_value(&map, "security", catalog_value_new_list());
	if (operation->body != NULL) {
		bool is_file = strcmp(operation->body, "bytes") == 0;
		struct catalog_value *body = describe_content(
			is_file ? "The file itself" : "The answer",
			is_file ? "application/octet-stream" : "application/json", operation->body);

		catalog_map_bool(&body, "required", true);
		catalog_map_value(&map, "requestBody", body);
	}
	if (operation->waits != NULL)
		catalog_map_value(
			&responses, "202",
			describe_content(operation->waits, "application/json", operation->answer));
	catalog_map_value(
		&responses, "default",
		describe_content("Error details (RFC 9457)", "application/problem+json",
				 "{type:text,title:text,status:int,detail:text,code?:text}"));
	catalog_map_value(&map, "responses", responses);
	return map;
}

static struct catalog_value *describe_paths(void)
{
	struct catalog_value *paths = catalog_map_new();

	for (size_t i = 0; paths != NULL && i < COUNT(operations); i++) {
		struct catalog_value *item = catalog_value_take(paths, operations[i].path);

		if (item == NULL)
			item = catalog_map_new();
		catalog_map_value(&item, operations[i].method, describe_operation(&operations[i]));
		catalog_map_value(&paths, operations[i].path, item);
	}
	return paths;
}

int editor_api_openapi_send(struct editor_request *request)
{
	struct catalog_value *document = pair("openapi", "3.1.0");
	struct catalog_value *info = pair("title", "fedcat editor"), *scheme = pair("type", "http");

	catalog_map_text(&info, "version", PACKAGE_VERSION);
	catalog_map_text(
		&info, "description",
		"Publish a member's lists and data files, and answer its access requests.");
	catalog_map_text(&scheme, "scheme", "bearer");
	catalog_map_text(&scheme, "description",
			 "A token from Settings, Access for programs, in the member's editor.");
	catalog_map_value(&document, "info", info);
	catalog_map_value(&document, "servers", list_of(pair("url", request->editor->url)));
	catalog_map_value(&document, "security",
			  list_of(catalog_map_of("token", catalog_value_new_list())));
	catalog_map_value(&document, "paths", describe_paths());
	catalog_map_value(&document, "components",
			  catalog_map_of("securitySchemes", catalog_map_of("token", scheme)));
	return editor_response_json(request, 200, document);
}
