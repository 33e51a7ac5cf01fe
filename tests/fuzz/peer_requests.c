#include "tests/fuzz/peer_requests.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/model/name.h"
#include "node/daemon/routes.h"
#include "node/http/client.h"
#include "node/http/events.h"
#include "node/http/ogc/ogc.h"
#include "node/http/scope.h"
#include "node/http/state.h"
#include "node/mcp/tool.h"
#include "tests/fuzz/target.h"
#include "tools/command/search/changes.h"
#include "tools/command/search/export.h"
#include "tools/command/search/list.h"
#include "tools/command/search/search.h"
#include "tools/command/search/show.h"

#define SITE "https://data.example.org"

/* clang-format off */

/* Each route that accepts all parameters of a query is also requested with it. */
static const char *const queries[] = {
	"q=rice&explain=1&facets=all", "q=rice&copies=yes", "q=ri", "q=riz+column:year&lang=fr",
	"member={member}&sort=modified&usage=research+in+KE&like=all",
	"bbox=30,-10,50,10&time=1980..2030", "bbox=30,-10,50,10&datetime=1980-01-01/..&q=rice",
	"externalIds=10.5072/rice", "by=place", "amendment=1", "absent=1", "id={member}/{id}&format=ris",
};

/* The routes that take any parameters or a command. */
static const char *const targets[] = {
	"/api/3/action/package_search?facet.field=[%22tags%22,%22res_format%22,%22license_id%22]",
	"/api/3/action/package_search?q=title:ri*+OR+notes:rice&sort=title_string+asc",
	"/api/3/action/package_search?fq=tags:rice+res_url:*+metadata_modified:[*+TO+NOW]",
	"/api/3/action/package_show?id={name}",
	"/api/3/action/package_list",
	"/api/3/action/current_package_list_with_resources",
	"/api/3/action/package_autocomplete?q=ri",
	"/api/3/action/organization_list?all_fields=true",
	"/api/3/action/organization_show?id={member}&include_datasets=true",
	"/api/3/action/organization_autocomplete?q=pe",
	"/api/3/action/group_list?all_fields=true",
	"/api/3/action/group_show?id=agri&include_datasets=true",
	"/api/3/action/group_package_show?id=agri",
	"/api/3/action/format_autocomplete?q=c",
	"/api/3/action/tag_list?all_fields=true",
	"/api/3/action/tag_show?id=rice&include_datasets=true",
	"/api/3/action/tag_search?query=ri",
	"/api/3/action/tag_autocomplete?q=ri",
	"/api/3/action/resource_show?id={resource}",
	"/api/3/action/resource_search?query=url:example",
	"/oai?verb=Identify",
	"/oai?verb=ListSets",
	"/oai?verb=ListMetadataFormats&identifier={urn}",
	"/oai?verb=ListIdentifiers&metadataPrefix=oai_dc&from=2000-01-01",
	"/oai?verb=GetRecord&metadataPrefix=oai_dc&identifier={urn}",
	"/oai?verb=ListRecords&metadataPrefix=dcat_ap",
	"/oai?verb=ListRecords&metadataPrefix=oai_datacite",
	"/dataset/{name}/resource/{resource}",
	"/ogc/collections/{member}/items",
	"/assets/style.css",
};

/* The editor's council pages and several commands are built from these. */
static const char *const operations[] = {
	"status", "summary", "volatile", "charter-motions", "council", "nodes", "hosted",
};

/* No member's entry may make one of these fail. */
static const struct command {
	int (*run)(const struct tools_call *call);
	const char *name, *argument;
} commands[] = {
	{tools_command_export_run, "export", "--format=native"},
	{tools_command_export_run, "export", "--format=turtle"},
	{tools_command_export_run, "export", "--format=ckan"},
	{tools_command_changes_run, "changes", "--json"},
	{tools_command_list_run, "list", "--member=peer"},
	{tools_command_search_run, "search", "--member=peer"},
};

/* clang-format on */

/* What all inputs share. */
static struct {
	struct node_log *log;
	struct node_http_events *events;
	struct node_http_state *state; /* for its locales, which are expensive to open */
	struct catalog_value *tools;
} shared;

static struct run {
	const struct peer_requests_node *node;
	struct node_control *control;
	struct node_session *session; /* of commands */
	struct node_http_changed *changed;
	struct node_http_state state;
	struct catalog_value *names; /* the values of placeholders */
	struct peer_requests_result *results;
	size_t count;
	const struct node_http_scope *scope; /* while the member's site is requested */
	bool wants_receipt;
} run;

static void check(bool condition, const char *request, const char *problem)
{
	if (condition)
		return;
	fprintf(stderr, "%s: %s\n", request, problem);
	abort();
}

static bool is_next_skipped(void)
{
	require(++run.count < PEER_REQUESTS_MAX);
	return run.node->is_skipped != NULL && run.node->is_skipped[run.count - 1];
}

static void record(const char *route, unsigned status, struct catalog_span response)
{
	if (run.results != NULL)
		run.results[run.count - 1] = (struct peer_requests_result){
			route, status,
			response.len > 0 ? catalog_hash_quick(response.bytes, response.len) : 0,
			false};
}

/* --- HTTP ------------------------------------------------------------------------------------- */

static void set_names(void)
{
	const struct peer_requests_node *node = run.node;
	struct catalog_value *files = catalog_value_new_list();
	char uuid[CATALOG_NAME_UUID_BYTES];
	struct catalog_name_uuid part;
	struct catalog_name name;

	catalog_name_of(catalog_charter_federation(node->charter), node->member, node->id, &name);
	run.names = catalog_map_new();
	catalog_map_text(&run.names, "member", node->member);
	catalog_map_text(&run.names, "id", node->id);
	catalog_map_text(&run.names, "urn", name.urn);
	catalog_map_text(&run.names, "name", name.slug);
	catalog_name_uuid_write(&name.uuid, uuid);
	catalog_map_text(&run.names, "package", uuid);
	catalog_map_text(&run.names, "record", uuid);
	require(catalog_value_append(
			files,
			catalog_map_of("accessURL", catalog_value_new_string(
							    "https://example.org/rice.csv"))) == 0);
	catalog_name_parts(name.urn, files, &part);
	catalog_name_uuid_write(&part, uuid);
	catalog_map_text(&run.names, "resource", uuid);
	catalog_map_text(&run.names, "action", "status_show");
	catalog_map_text(&run.names, "collection", NODE_OGC_ALL);
	catalog_map_text(&run.names, "group", "agri");
	catalog_map_text(&run.names, "number", "1");
	catalog_map_text(&run.names, "path", "tile/entries/000.p/1");
	catalog_map_text(&run.names, "tag", "rice");
	catalog_value_free(files);
}

/* Append a template with the values of its placeholders. */
static void expand(const char *template, struct catalog_buffer *target)
{
	for (const char *at = template; *at != '\0'; at++) {
		size_t len = strcspn(at, "{");
		const char *value;
		char name[32];

		require(len == 0 || catalog_buffer_append(target, at, len) == 0);
		at += len;
		if (*at == '\0')
			break;
		len = strcspn(at, "}");
		(void)snprintf(name, sizeof name, "%.*s", (int)len - 1, at + 1); /* it fits */
		value = catalog_value_text(catalog_value_get(run.names, name));
		check(value != NULL, template, "add the placeholder to set_names()");
		for (; value != NULL && *value != '\0'; value++)
			require(((uint8_t)*value > 0x7e || *value == '%' || *value == '&'
					 ? catalog_buffer_print(target, "%%%02X", (uint8_t)*value)
					 : catalog_buffer_append(target, value, 1)) == 0);
		at += len;
	}
}

static int read_stream(struct node_http_reply *reply)
{
	const size_t step = 16384;
	ssize_t len = 1;

	while (reply->stream.arg != NULL && len > 0) {
		require(catalog_buffer_reserve(&reply->body, step) == 0);
		len = reply->stream.read(reply->stream.arg,
					 (char *)reply->body.bytes + reply->body.len, step);
		reply->body.len += len > 0 ? (size_t)len : 0;
	}
	return len >= 0 || (len == -EAGAIN && reply->stream.wait != NULL) ? 0 : (int)len;
}

static void check_format(const char *target, const struct node_http_reply *reply)
{
	struct catalog_span body = catalog_buffer_span(&reply->body);
	struct catalog_value *value = NULL;

	if (body.len == 0 || strstr(reply->type, "octet-stream") != NULL ||
	    strcmp(reply->type, "image/png") == 0)
		return;
	check(catalog_utf8_check((const char *)body.bytes, body.len) == 0, target, "invalid UTF-8");
	for (size_t i = 0; strstr(reply->type, "xml") != NULL && i < body.len; i++)
		check(body.bytes[i] >= ' ' || body.bytes[i] == '\t' || body.bytes[i] == '\n' ||
			      body.bytes[i] == '\r',
		      target, "a control character in XML");
	/* A NUL is valid in JSON, but the reader refuses it. */
	if (strstr(reply->type, "json") != NULL && strstr(reply->type, "ndjson") == NULL &&
	    memmem(body.bytes, body.len, "\\u0000", 6) == NULL)
		check(catalog_json_read(body, &value, NULL) != -EBADMSG, target, "invalid JSON");
	catalog_value_free(value);
}

static void answer(const char *target, const struct node_http_request *request,
		   enum node_http_request_form form, bool names_listing)
{
	static const struct node_http_client client = {.address = "192.0.2.1"};
	struct node_http_context context = {.routes = &node_routes,
					    .request = request,
					    .form = form,
					    .target = target,
					    .lang = run.node->lang,
					    .accept_language = run.node->lang,
					    .base = SITE,
					    .prefix = "",
					    .scope = run.scope,
					    .site = SITE,
					    .contact = "data@example.org",
					    .store = run.node->store,
					    .charter = run.node->charter,
					    .log = shared.log,
					    .changed = run.changed,
					    .state = &run.state,
					    .display_case = node_control_display_case(run.control),
					    .events = shared.events,
					    .member = "local",
					    .is_near = true,
					    .sender = &client};
	struct node_http_reply reply = {.status = 200, .type = node_http_request_full_type(form)};
	struct node_error error = {.text = "server error"};
	int r;

	require(node_control_session_new(run.control, &context.session) == 0);
	if (run.scope != NULL)
		node_control_session_set_scope(context.session, run.scope->member);
	r = request->route->answer(&context, &reply, &error);
	if (r == 0)
		r = read_stream(&reply);
	if (r != 0)
		reply.status = node_http_reply_status(r);
	if (getenv("FUZZ_VERBOSE") != NULL)
		fprintf(stderr, "%u %s %s\n", reply.status, target, r != 0 ? error.text : "");
	/* For the health probes, a store in memory is a full disk. */
	check(reply.status < 500 || request->route->is_urgent ||
		      (names_listing && run.node->may_be_invalid),
	      target, error.text);
	if (r == 0 && run.node->checks_formats)
		check_format(target, &reply);
	record(request->route->path, reply.status, catalog_buffer_span(&reply.body));
	node_http_reply_close(&reply);
	if (context.session != NULL)
		node_control_session_free(context.session);
}

/* Request a path in the nth format of its route.  query and body may be NULL. */
static void send_request(const char *path, const char *query, size_t nth,
			 struct catalog_buffer *body)
{
	static struct node_http_request request;
	struct catalog_buffer buffer = {0};
	enum node_http_request_form form;
	struct node_error error;
	const char *target;

	if (is_next_skipped())
		return;
	expand(path, &buffer);
	if (query != NULL) {
		expand("?", &buffer);
		expand(query, &buffer);
	}
	require(catalog_buffer_append(&buffer, "", 1) == 0);
	target = (const char *)buffer.bytes;
	check(node_http_request_read(&node_routes, target, &request, &form, &error) == 0 &&
		      (body == NULL ||
		       node_http_request_read_body(&request, body, NULL, &error) == 0),
	      target, error.text);
	answer(target, &request, request.route->forms[nth],
	       strchr(path, '{') != NULL || (query != NULL && strstr(query, "{id}") != NULL));
	catalog_buffer_close(&buffer);
}

static bool accepts(const struct node_http_route *route, const char *query)
{
	char name[32];

	for (const char *at = query; *at != '\0'; at += strcspn(at, "&"), at += *at == '&') {
		(void)snprintf(name, sizeof name, "%.*s", (int)strcspn(at, "="), at); /* it fits */
		if (!catalog_one_of_words(name, route->parameters))
			return false;
	}
	return true;
}

/* Whether an earlier route has the same handler and, unless it is NO_FORM, this format. */
static bool follows_same(const struct node_http_route *route, enum node_http_request_form form)
{
	for (const struct node_http_route *other = node_routes.reads; other < route; other++)
		for (size_t i = 0; other->answer == route->answer && i < COUNT(other->forms); i++)
			if (form == NODE_HTTP_REQUEST_NO_FORM || other->forms[i] == form)
				return true;
	return false;
}

/* Request each handler that the member's site has. */
static void request_site(void)
{
	const struct node_http_scope scope = {
		.member = catalog_charter_member_named(run.node->charter, run.node->member),
		.routes = &node_routes,
		.outside = "",
		.url = SITE,
		.catalogue = SITE};

	run.scope = scope.member != NULL ? &scope : NULL;
	for (size_t i = 0; i < node_routes.read_count; i++)
		if (node_routes.reads[i].reach == NODE_HTTP_ROUTE_SITES &&
		    !follows_same(&node_routes.reads[i], NODE_HTTP_REQUEST_NO_FORM))
			send_request(node_routes.reads[i].path, NULL, 0, NULL);
	send_request("/", "q=rice+OR+yeild&embed=1", 0, NULL);
	run.scope = NULL;
}

static void request_routes(void)
{
	static bool takes[PEER_REQUESTS_MAX][COUNT(queries)], is_known;

	for (size_t i = 0; i < node_routes.read_count; i++) {
		const struct node_http_route *route = &node_routes.reads[i];

		for (size_t k = 0;
		     k < COUNT(route->forms) && route->forms[k] != NODE_HTTP_REQUEST_NO_FORM; k++) {
			send_request(route->path, NULL, k, NULL);
			if (run.results != NULL)
				run.results[run.count - 1].is_alias =
					follows_same(route, route->forms[k]);
		}
		/* One format of a handler is enough for the queries. */
		for (size_t k = 0; k < COUNT(queries); k++) {
			if (!is_known)
				takes[i][k] = !follows_same(route, NODE_HTTP_REQUEST_NO_FORM) &&
					      accepts(route, queries[k]);
			if (takes[i][k])
				send_request(route->path, queries[k], 0, NULL);
		}
	}
	is_known = true;
	for (size_t i = 0; i < COUNT(targets); i++)
		send_request(targets[i], NULL, 0, NULL);
	request_site();
}

/* Call each tool with those of the known arguments that it declares. */
static void call_tools(void)
{
	const char *const known[][2] = {{"member", run.node->member},
					{"id", run.node->id},
					{"lang", run.node->lang},
					{"copies", "yes"}};

	for (size_t i = 0; i < catalog_value_count(shared.tools); i++) {
		const struct catalog_value *tool = catalog_value_at(shared.tools, i, NULL);
		const struct catalog_value *declared =
			catalog_value_get(catalog_value_get(tool, "inputSchema"), "properties");
		struct catalog_buffer body = {0};
		const char *separator = "";

		require(catalog_buffer_print(
				&body,
				"{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/call\","
				"\"params\":{\"name\":\"%s\",\"arguments\":{",
				catalog_value_get_text(tool, "name")) == 0);
		for (size_t k = 0; k < COUNT(known); k++) {
			if (catalog_value_get(declared, known[k][0]) == NULL)
				continue;
			require(catalog_buffer_print(&body, "%s\"%s\":\"%s\"", separator,
						     known[k][0], known[k][1]) == 0);
			separator = ",";
		}
		require(catalog_buffer_append(&body, "}}}", 4) == 0);
		body.len--;
		send_request("/mcp", NULL, 0, &body);
		catalog_buffer_close(&body);
	}
}

/* --- commands --------------------------------------------------------------------------------- */

/* The linker's --wrap option puts these in place of the node's directory and sockets. */
/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
int __wrap_tools_call_charter(const struct tools_call *call, struct catalog_charter **ret_charter);
int __wrap_node_client_open_to_read(const char *dir, struct node_client **ret_client,
				    struct node_error *ret_error);
int __wrap_tools_call_open_restricted(const struct tools_call *call,
				      struct node_client **ret_client);
int __wrap_node_client_call(struct node_client *client, struct catalog_value *request,
			    struct catalog_value **ret_answer, struct node_error *ret_error);
void __wrap_node_client_close(struct node_client *client);
bool __wrap_tools_remote_node_is_wanted(const struct tools_call *call);

int __wrap_tools_call_charter(const struct tools_call *call, struct catalog_charter **ret_charter)
{
	(void)call;
	require(catalog_charter_new(catalog_charter_bytes(run.node->charter), ret_charter) == 0);
	return 0;
}

int __wrap_node_client_open_to_read(const char *dir, struct node_client **ret_client,
				    struct node_error *ret_error)
{
	(void)dir;
	(void)ret_error;
	*ret_client = (struct node_client *)run.session;
	return 0;
}

int __wrap_tools_call_open_restricted(const struct tools_call *call,
				      struct node_client **ret_client)
{
	(void)call;
	return __wrap_node_client_open_to_read(NULL, ret_client, NULL);
}

int __wrap_node_client_call(struct node_client *client, struct catalog_value *request,
			    struct catalog_value **ret_answer, struct node_error *ret_error)
{
	int r = node_control_handle((struct node_session *)client, request, ret_answer, ret_error);

	catalog_value_free(request);
	return r;
}

void __wrap_node_client_close(struct node_client *client)
{
	(void)client;
}

/* Only the first call says yes.  The command then reads a receipt, as it does with --url, but takes
 * it from the local node. */
bool __wrap_tools_remote_node_is_wanted(const struct tools_call *call)
{
	bool is_wanted = run.wants_receipt;

	(void)call;
	run.wants_receipt = false;
	return is_wanted;
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static void show(bool wants_receipt)
{
	char command[] = "show", dir[] = "--dir=unused", lang[32], name[300], *text = NULL;
	char *const words[] = {command, dir, lang, name};
	struct node_error error;
	struct tools_call call;
	size_t len = 0;
	int status;

	if (is_next_skipped())
		return;
	(void)snprintf(lang, sizeof lang, "--lang=%s", run.node->lang);             /* it fits */
	(void)snprintf(name, sizeof name, "%s/%s", run.node->member, run.node->id); /* it fits */
	require(tools_call_parse(COUNT(words), words, &call, &error) == 0);
	call.out = call.err = (struct tools_terminal){open_memstream(&text, &len),
						      .columns = wants_receipt ? 0 : 60};
	require(call.out.file != NULL);
	run.wants_receipt = wants_receipt;
	status = tools_command_show_run(&call);
	require(fclose(call.out.file) == 0);
	if (getenv("FUZZ_VERBOSE") != NULL)
		fprintf(stderr, "%s", text);
	record(wants_receipt ? "fedcat show --url" : "fedcat show", status == 0 ? 200 : 400,
	       (struct catalog_span){(const uint8_t *)text, len});
	free(text);
	tools_call_close(&call);
}

static void run_command(const struct command *command)
{
	char name[32], argument[32], dir[] = "--dir=unused", text[4096];
	char *const words[] = {name, argument, dir};
	struct node_error error;
	struct tools_call call;
	FILE *output;
	int saved, status;

	if (is_next_skipped())
		return;
	(void)snprintf(name, sizeof name, "%s", command->name); /* both fit */
	(void)snprintf(argument, sizeof argument, "%s", command->argument);
	require(tools_call_parse(COUNT(words), words, &call, &error) == 0);
	output = tmpfile();
	saved = dup(STDOUT_FILENO);
	require(output != NULL && saved >= 0 && fflush(stdout) == 0 &&
		dup2(fileno(output), STDOUT_FILENO) >= 0);
	call.out = call.err = (struct tools_terminal){stdout, .columns = 60};
	status = command->run(&call);
	require(fflush(stdout) == 0 && dup2(saved, STDOUT_FILENO) >= 0 && close(saved) == 0);
	require(fseek(output, 0, SEEK_SET) == 0);
	text[fread(text, 1, sizeof text - 1, output)] = '\0';
	require(fclose(output) == 0);
	check(status == 0, name, text);
	check(strchr(text, '\x1b') == NULL || command->run == tools_command_export_run, name,
	      "an escape character reaches the terminal");
	record(command->name, 200, (struct catalog_span){(const uint8_t *)text, strlen(text)});
	tools_call_close(&call);
}

static void operate(const char *op)
{
	struct catalog_value *request, *result = NULL;
	struct catalog_buffer bytes = {0};
	struct node_error error = {.text = ""};

	if (is_next_skipped())
		return;
	request = tools_call_request(op);
	if (strcmp(op, "council") == 0)
		catalog_map_bool(&request, "earlier", true);
	check(node_control_handle(run.session, request, &result, &error) == 0, op, error.text);
	require(catalog_value_encode(result, &bytes) == 0);
	catalog_value_free(result);
	result = NULL;
	check(catalog_value_decode(catalog_buffer_span(&bytes), &result) == 0, op,
	      "a client cannot decode the response");
	record(op, 200, catalog_buffer_span(&bytes));
	catalog_value_free(request);
	catalog_value_free(result);
	catalog_buffer_close(&bytes);
}

void peer_requests_send(const struct peer_requests_node *node,
			struct peer_requests_result ret_results[PEER_REQUESTS_MAX])
{
	const struct node_control_options options = {
		.store = node->store,
		.charter = node->charter,
		.member = catalog_charter_member_named(node->charter, "local"),
		.public_url = SITE};
	void *state;

	require(node_routes.new_state(node->store, node->charter, NULL, &state) == 0);
	if (shared.state == NULL) {
		shared.state = state;
		shared.tools = node_mcp_tool_list();
		require(node_log_new(open("/dev/null", O_WRONLY), NODE_LOG_ERROR, &shared.log) ==
			0);
		require(node_http_events_new(&shared.events) == 0);
	}
	run = (struct run){.node = node, .results = ret_results};
	run.state = *(struct node_http_state *)state;
	run.state.locales = shared.state->locales;
	require(node_control_new(&options, &run.control) == 0);
	require(node_control_session_new(run.control, &run.session) == 0);
	require(node_http_changed_new(&run.changed) == 0);
	set_names();
	request_routes();
	call_tools();
	show(false);
	show(true);
	for (size_t i = 0; i < COUNT(commands); i++)
		run_command(&commands[i]);
	for (size_t i = 0; i < COUNT(operations); i++)
		operate(operations[i]);
	if (ret_results != NULL)
		ret_results[run.count].route = NULL;
	catalog_value_free(run.names);
	node_http_changed_free(run.changed);
	node_control_session_free(run.session);
	node_control_free(run.control);
	if (state != shared.state)
		node_routes.free_state(state);
}
