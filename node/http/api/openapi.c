/* node/http/api/openapi.c - builds the document from the route table and the tables below. */
#include "node/http/api/openapi.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/search/index/facets.h"
#include "node/hosting/authorization.h"
#include "node/http/api/schema.h"
#include "node/http/route.h"

#define PIN_PATTERN "^[1-9][0-9]{0,17}(-[0-9a-fA-F]{32})?$" /* catalog/ledger/proof/entry_pin.h */

static const struct parameter {
	const char *name, *text;
	const char *choices; /* separated by spaces, or a range "MIN..[MAX]"; NULL: any text */
} parameters[] = {
	{"q", "Search query: words, places, periods, phrases and operators.", NULL},
#define PARAMETER(number, id, name, title, value, choices, help) {name, help, choices},
	CATALOG_INDEX_FACETS(PARAMETER)
#undef PARAMETER
		{"usage",
		 "Permitted purpose, country or both, such as \"research in KE\". Prefix with "
		 "\"no:\" for prohibited use or \"unknown:\" for unspecified use.",
		 NULL},
	{"may",
	 "Whether the use given by the parameters \"purpose\" and \"where\" is permitted, "
	 "prohibited or unspecified.",
	 "yes no unknown"},
	{"purpose", "Purpose of use, such as research. An alternative to usage.", NULL},
	{"where", "Country of use, as a two-letter code. An alternative to usage.", NULL},
	{"since",
	 "Only listings modified on or after this date. In feeds: signed at or after this time.",
	 NULL},
	{"time", "Interval that the temporal coverage must overlap, such as 1990..2000.", NULL},
	{"from", "Start of the interval. An alternative to time.", NULL},
	{"to", "End of the interval. An alternative to time.", NULL},
	{"bbox", "Bounding box for the spatial coverage: west,south,east,north in degrees.", NULL},
	{"west", "One side of the bounding box, in degrees. Give all four sides instead of bbox.",
	 NULL},
	{"south", "One side of the bounding box, in degrees. Give all four sides instead of bbox.",
	 NULL},
	{"east", "One side of the bounding box, in degrees. Give all four sides instead of bbox.",
	 NULL},
	{"north", "One side of the bounding box, in degrees. Give all four sides instead of bbox.",
	 NULL},
	{"box", "Spatial relation to the bounding box: meets (intersects) or within.",
	 "meets within"},
	{"cursor", "Cursor from the previous response, to get the next page.", NULL},
	{"limit", "Maximum number of results.", "1..100"},
	{"lang", "Language of the query, and preferred language of results (BCP 47 tag).", NULL},
	{"sort", "Sort order.", "relevance modified entry"},
	{"facets", "Comma-separated list of facets to count, or \"all\".", NULL},
	{"values", "Maximum number of values per facet (default 50).", "1..1000"},
	{"explain", "Include an explanation of each score.", "1"},
	{"copies", "List the same dataset at other members with each result.", "yes no"},
	{"by",
	 "How to count: by the filters country and theme (default), or by place and industry, "
	 "which is an estimate.",
	 "country place"},
	{"bom", "Start with a byte order mark, which Excel needs to read UTF-8 correctly.", "true"},
	{"like",
	 "The like.key of a result, to list all results with the same title; or \"all\", to turn "
	 "off grouping by title.",
	 NULL},
	{"translate",
	 "Whether to also search for translations of the query. \"only\" returns just the "
	 "translated results and is not supported in feeds.",
	 "yes no only"},
	{"literal", "Search for the words only, without recognising places and periods.", "yes no"},
	{"semantic",
	 "Whether to also find listings that are similar in meaning, if the node supports it "
	 "(default no). The total does not count them. Feeds and exports use it only with "
	 "partial=close or partial=all.",
	 "yes no"},
	{"partial",
	 "Whether listings with only some of the words are included. By default, feeds omit them, "
	 "and exports include some. \"close\" gives the results of the web page, and \"all\" adds "
	 "its weaker matches.",
	 "yes no close all"},
	{"modified", "Only listings modified on or after this date.", NULL},
	{"others", "Maximum number of results in other languages (default 5).", "0..100"},
	{"offset", "Number of results to skip. Its sum with limit is at most 10,000.", "0..9900"},
	{"after", "Position to resume from: the last \"after\" value of the previous response.",
	 NULL},
	{"reason", "Reason for the withdrawal, which is shown publicly.", NULL},
	{"source", "Name of the source whose layout, mapping and ids apply to the file.", NULL},
	{"dry_run", "Return the report without changing anything.", "true false"},
	{"strict",
	 "Publish nothing new, and respond with 422, if a record is rejected or a question is "
	 "open. Listings of private records are still withdrawn, and stricter terms are signed.",
	 "true false"},
	{"withdraw_missing", "Withdraw the listings that the file lacks.", "true false"},
	{"map", "COLUMN=PROPERTY: the property that a column of a table gives.", NULL},
	{"answer",
	 "NAME=ANSWER: the answer to a question of the report. A whole listing with a fee or "
	 "restricted access is rejected if it has a new download link, unless links=yes confirms "
	 "that the link needs a sign-in. links=no publishes it without the link. PUT takes only "
	 "these two answers.",
	 NULL},
	{"default", "PROPERTY=VALUE: the value for records that lack the property.", NULL},
	{"release",
	 "Id of a record to publish although it is held or has a conflict. For a whole listing, "
	 "this also publishes its download links.",
	 NULL},
	{"absent_terms", "Whether a restriction stays if a record has no value for it.",
	 "keep remove"},
	{"entry",
	 "A version, by its number or by its pin, which adds a hash. A history starts at this "
	 "entry.",
	 PIN_PATTERN},
	{"history", "Entry number at which the page's history starts.", "1.."},
	{"absent", "Request a proof that the listing does not exist.", "1"},
	{"newest", "Return the largest known checkpoint, even if this node lacks its entries.",
	 "1"},
	{"modified_since", "Only listings that arrived at this node since this date or time.",
	 NULL},
	{"page", "Page number. There is only one page.", "1..1"},
	{"icon", "On a member's site, return the logo as a square image.", NULL},
	{"v", "Version of the file, for caches.", NULL},
};
#define PARAMETERS (sizeof parameters / sizeof *parameters)

/* Parameters with another definition at the paths that start with a prefix. */
static const struct {
	const char *prefix;
	struct parameter parameter;
	bool is_list; /* separated by commas */
} local_parameters[] = {
	{"/unapi", {"id", "The listing, as MEMBER/ID.", NULL}, false},
	{"/unapi", {"format", "Citation format. Omit it to list the formats.", "ris bibtex"}, false},
	{"/catalog", {"limit", "Maximum number of listings.", "1..1000"}, false},
	{"/catalog", {"page", "Page number. Not with after, cursor or offset.", "1..999999999"}, false},
	{"/api/v1/bundles", {"from", "Index of the first entry.", "0.."}, false},
	{"/api/v1/usage", {"member", "Names of members. At least one is required.", NULL}, true},
	{"/api/v1/usage", {"from", "First month, as YYYY-MM (default: all).", NULL}, false},
	{"/ogc", {"f", "Response format.", "json"}, false},
	{"/ogc", {"q", "Search queries, of which a record must match at least one.", NULL}, true},
	{"/ogc",
	 {"bbox", "West, south, east and north in degrees. Excludes records without a box.", NULL},
	 true},
	{"/ogc",
	 {"datetime", "Date, time or interval START/END. Use \"..\" for an open end.", NULL},
	 false},
	{"/ogc", {"type", "Record types. Every record has the type dataset.", NULL}, true},
	{"/ogc", {"ids", "Record ids (UUIDs).", NULL}, true},
	{"/ogc", {"externalIds", "Identifiers assigned by the publishers.", NULL}, true},
	{"/ogc", {"limit", "Maximum number of records (default 10, reduced to 1,000).", "1.."}, false},
	{"/ogc", {"offset", "Number of records to skip.", "0.."}, false},
	{"/ogc", {"cursor", "Position, from the next link of the previous page.", NULL}, false},
};

/* Common parameters that accept more at some paths.  Released descriptions refer to the common
 * definition there, and a reference can only replace its description. */
static const struct {
	const char *prefix, *name, *text;
} wider_parameters[] = {
	{"/search.", "limit", "Maximum number of results (default: all). It may exceed 100 here."},
	{"/api/v1/changes", "limit", "Maximum number of changes. It may be up to 1,000 here."},
};

/* Responses that the route table does not imply, at the paths that start with a prefix. */
static const struct {
	const char *prefix, *status;
	const char *type; /* a further media type; NULL: no body, and text describes the status */
	const char *text;
} other_responses[] = {
	{"/", "304", NULL, "The client's copy is current"},
	{"/api/3/action/", "200", "application/javascript", NULL},
	{"/api/3/action/", "default", "application/json", NULL},
	{"/api/action/", "200", "application/javascript", NULL},
	{"/api/action/", "default", "application/json", NULL},
	{"/dataset/", "303", NULL, "A redirect to the listing's page"},
	{"/assets/", "200", "text/css", NULL},
	{"/assets/", "200", "text/javascript", NULL},
	{"/dataset/", "default", "text/html", NULL},
	{"/link", "101", NULL, "The connection is now a WebSocket"},
	{"/listing/", "default", "text/html", NULL},
	{"/logo", "200", "image/*", NULL},
	{"/mcp", "202", NULL, "The notification was accepted"},
	{"/mcp", "default", "application/json", NULL},
	{"/sitemap-", "default", "text/html", NULL},
	{"/unapi", "200", "application/x-bibtex", NULL},
	{"/unapi", "200", "application/x-research-info-systems", NULL},
};

/* The group of the paths that start with a prefix.  The first matching row counts. */
static const struct {
	const char *name, *prefixes, *text;
} tags[] = {
	{"publishing", "", "Publish and withdraw listings."}, /* all writes */
	{"search", "/api/v1/search /api/v1/suggest /api/v1/coverage", "Find and count listings."},
	{"listings", "/api/v1/listings", "Read a listing, its versions and its receipts."},
	{"exports", "/api/v1/export /search. /coverage.csv", "Download many listings at once."},
	{"feeds", "/api/v1/changes /feed", "Follow new and changed listings."},
	{"logs", "/api/v1/bundles /log /link", "Audit and replicate the members' logs."},
	{"federation", "/charter /api/v1/charter /api/v1/members /api/v1/nodes",
	 "Read the charter, the members and their nodes."},
	{"site", "/api/v1/usage/report /assets /logo /world.svg /python /robots.txt /sitemap "
		 "/opensearch.xml /suggest.json /llms.txt",
	 "Files and services for the web pages, browsers and crawlers."},
	{"node", "/api/v1/status /api/v1/hidden /api/v1/usage /api/openapi.json /healthz /readyz "
		 "/metrics",
	 "Monitor this node."},
	{"citations", "/listing /unapi /linkset", "Cite and describe a listing."},
	{"dcat", "/catalog /dataset /data.json /dcat-us-3.json", "DCAT-AP and DCAT-US."},
	{"ckan", "/api/3 /api/action /api/util", "The read actions of CKAN's API."},
	{"oai-pmh", "/oai", "OAI-PMH 2.0."},
	{"ogc", "/ogc", "OGC API - Records."},
	{"mcp", "/mcp", "The Model Context Protocol."},
};

/* The path whose resource has its version as its entity tag. */
#define VERSIONED_PATH "/api/v1/listings/{id}"
/* Its writes also accept this path, with the name of the node's member. */
#define QUALIFIED_PATH "/api/v1/listings/{member}/{id}"

/* The headers that make a write at that path conditional. */
static const struct parameter conditions[] = {
	{"If-Match", "Change the listing only if this is its ETag; otherwise the status is 412.",
	 NULL},
	{"If-None-Match", "With *, the status is 412 if the listing exists.", NULL},
};

/* --- values ----------------------------------------------------------------------------------- */

static struct catalog_value *closed(struct catalog_value **fields)
{
	struct catalog_value *map = NULL;

	(void)catalog_map_close(fields, &map); /* NULL says it */
	return map;
}

/* Append to a list that may be NULL, and is then or when out of memory.  The item is taken. */
static void append(struct catalog_value **list, struct catalog_value *item)
{
	int r = 0;

	catalog_map_push(&r, *list, item);
	if (r != 0)
		catalog_map_drop(list);
}

/* A list of one; taken. */
static struct catalog_value *list_of(struct catalog_value *one)
{
	struct catalog_value *list = catalog_value_new_list();

	append(&list, one);
	return list;
}

/* --- parameters ------------------------------------------------------------------------------- */

/* A map with one text: a reference, for one. */
static struct catalog_value *pair(const char *key, const char *text)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, key, text);
	return closed(&fields);
}

static struct catalog_value *parameter_schema(const char *choices)
{
	const char *dots = choices != NULL ? strstr(choices, "..") : NULL;
	struct catalog_value *schema = pair("type", dots != NULL ? "integer" : "string"), *list;

	if (choices != NULL && strcmp(choices, PIN_PATTERN) == 0) {
		list = catalog_value_new_list();
		append(&list, catalog_value_new_string("integer"));
		append(&list, catalog_value_new_string("string"));
		catalog_map_value(&schema, "type", list);
		catalog_map_count(&schema, "minimum", 1);
		catalog_map_text(&schema, "pattern", PIN_PATTERN);
		return schema;
	}
	if (dots != NULL) {
		catalog_map_count(&schema, "minimum", strtoull(choices, NULL, 10));
		if (dots[2] != '\0')
			catalog_map_count(&schema, "maximum", strtoull(dots + 2, NULL, 10));
	}
	if (dots != NULL || choices == NULL)
		return schema;
	list = catalog_value_new_list();
	for (const char *at = choices; *at != '\0'; at += strspn(at, " ")) {
		char word[16];

		(void)snprintf(word, sizeof word, "%.*s", (int)strcspn(at, " "), at);
		append(&list, catalog_value_new_string(word));
		at += strcspn(at, " ");
	}
	catalog_map_value(&schema, "enum", list);
	return schema;
}

/* Whether every route that takes a parameter takes several values of it.  That is so for the
 * facets, except that a member is also asked for alone. */
static bool is_always_repeated(const char *name)
{
	return catalog_one_of_words(name, CATALOG_INDEX_FACETS_WORDS) && strcmp(name, "member") != 0;
}

/* A repeated parameter is a list, each value in a parameter of its own, which is how OpenAPI has
 * lists unless told otherwise. */
static struct catalog_value *parameter_type(const char *choices, bool is_repeated)
{
	struct catalog_value *schema = parameter_schema(choices);

	if (is_repeated) {
		schema = catalog_map_of("items", schema);
		catalog_map_text(&schema, "type", "array");
	}
	return schema;
}

static struct catalog_value *all_parameters(void)
{
	struct catalog_value *all;

	all = catalog_map_new();
	for (size_t i = 0; i < PARAMETERS; i++) {
		struct catalog_value *one;

		one = catalog_map_new();
		catalog_map_text(&one, "name", parameters[i].name);
		catalog_map_text(&one, "in", "query");
		catalog_map_text(&one, "description", parameters[i].text);
		catalog_map_value(&one, "schema",
				  parameter_type(parameters[i].choices,
						 is_always_repeated(parameters[i].name)));
		catalog_map_value(&all, parameters[i].name, closed(&one));
	}
	return closed(&all);
}

static int append_path_parameter(struct catalog_value *list, const char *name, size_t len)
{
	struct catalog_value *one, *schema;
	char copy[16];

	(void)snprintf(copy, sizeof copy, "%.*s", (int)len, name);
	one = catalog_map_new();
	catalog_map_text(&one, "name", copy);
	catalog_map_text(&one, "in", "path");
	catalog_map_bool(&one, "required", true);
	schema = parameter_schema(strcmp(copy, "number") == 0 ? "0.." : NULL);
	if (strcmp(copy, "member") == 0)
		catalog_map_count(&schema, "maxLength", CATALOG_MEMBER_NAME_BYTES_MAX);
	catalog_map_value(&one, "schema", schema);
	return catalog_map_append(&one, list);
}

/* A parameter in the query string; the schema is taken. */
static struct catalog_value *query_parameter(const struct parameter *parameter,
					     struct catalog_value *schema)
{
	struct catalog_value *one = catalog_map_of("schema", schema);

	catalog_map_text(&one, "name", parameter->name);
	catalog_map_text(&one, "in", "query");
	catalog_map_text(&one, "description", parameter->text);
	return one;
}

/* A prefix that ends in a letter is a whole path, or is followed by a suffix or a segment. */
static bool has_prefix(const char *path, const char *prefix)
{
	size_t len = strlen(prefix);

	return strncmp(path, prefix, len) == 0 &&
	       !(isalpha((unsigned char)prefix[len - 1]) && isalpha((unsigned char)path[len]));
}

/* The definition of a route's parameter, or a reference to the common one. */
static struct catalog_value *parameter_at(const struct node_http_route *route, const char *name)
{
	const char *path = route->path;
	static const struct parameter any = {"parameters", "As the standard defines them.", NULL};
	struct catalog_value *one;
	char reference[64];

	if (strcmp(name, NODE_HTTP_ROUTE_ANY) == 0)
		return query_parameter(&any, node_schema_of_shape("map"));
	for (size_t i = 0; i < sizeof local_parameters / sizeof *local_parameters; i++) {
		const struct parameter *local = &local_parameters[i].parameter;
		const char *prefix = local_parameters[i].prefix;

		if (!has_prefix(path, prefix) || strcmp(local->name, name) != 0)
			continue;
		if (!local_parameters[i].is_list)
			return query_parameter(local, parameter_schema(local->choices));
		one = query_parameter(local, node_schema_of_shape(
			strcmp(name, "bbox") == 0 ? "[number]" : "[text]"));
		catalog_map_bool(&one, "explode", false);
		return one;
	}
	if (route->repeated != NULL && catalog_one_of_words(name, route->repeated) &&
	    !is_always_repeated(name))
		for (const struct parameter *at = parameters; at < parameters + PARAMETERS; at++)
			if (strcmp(at->name, name) == 0)
				return query_parameter(at, parameter_type(at->choices, true));
	(void)snprintf(reference, sizeof reference, "#/components/parameters/%s", name);
	one = pair("$ref", reference);
	for (size_t i = 0; i < COUNT(wider_parameters); i++)
		if (has_prefix(path, wider_parameters[i].prefix) &&
		    strcmp(wider_parameters[i].name, name) == 0)
			catalog_map_text(&one, "description", wider_parameters[i].text);
	return one;
}

static bool is_versioned(const struct node_http_route *route)
{
	return strcmp(route->path, VERSIONED_PATH) == 0 ||
	       (route->method != NULL && strcmp(route->path, QUALIFIED_PATH) == 0);
}

/* Those in the path, those after it, and the headers. */
static struct catalog_value *route_parameters(const struct node_http_route *route)
{
	const char *path = route->path, *names = route->parameters;
	struct catalog_value *list = catalog_value_new_list();
	int r = list != NULL ? 0 : -ENOMEM;

	for (const char *at = strchr(path, '{'); r == 0 && at != NULL; at = strchr(at + 1, '{'))
		r = append_path_parameter(list, at + 1, strcspn(at + 1, "}"));
	while (r == 0 && *names != '\0') {
		size_t len = strcspn(names, " ");
		char name[32];

		(void)snprintf(name, sizeof name, "%.*s", (int)len, names);
		r = catalog_value_append(list, parameter_at(route, name));
		names += len + (names[len] == ' ');
	}
	for (size_t i = 0; route->method != NULL && is_versioned(route) && i < COUNT(conditions);
	     i++) {
		struct catalog_value *one = query_parameter(&conditions[i], parameter_schema(NULL));

		catalog_map_text(&one, "in", "header");
		catalog_map_push(&r, list, one);
	}
	if (r == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

/* --- paths ------------------------------------------------------------------------------------ */

/* What is told of a media type; a schema of NULL is none. */
static struct catalog_value *media(struct catalog_value *schema)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	if (schema != NULL)
		catalog_map_value(&fields, "schema", schema);
	return closed(&fields);
}

/* A response with the media types in content, which is taken, and those of other_responses. */
static struct catalog_value *response(const struct node_http_route *route, const char *status,
				      const char *text, struct catalog_value *content)
{
	struct catalog_value *fields = pair("description", text);

	for (size_t i = 0; i < COUNT(other_responses); i++)
		if (has_prefix(route->path, other_responses[i].prefix) &&
		    strcmp(other_responses[i].status, status) == 0)
			catalog_map_value(&content, other_responses[i].type, media(NULL));
	catalog_map_value(&fields, "content", content);
	return fields;
}

/* The body of a response.  Without a schema, a generated client would discard it. */
static struct catalog_value *body(const struct node_http_route *route,
				  enum node_http_request_form form)
{
	const char *type = node_http_request_type(form);

	if (route->shape != NULL)
		return media(node_schema_of_shape(route->shape));
	if (form == NODE_HTTP_REQUEST_BYTES)
		return media(node_schema_of_shape("bytes"));
	if (strstr(type, "json") != NULL || form == NODE_HTTP_REQUEST_EVENTS)
		return media(NULL); /* a standard or the manual describes it */
	return media(node_schema_of_shape("text"));
}

/* Its answer, in each form that there is. */
static struct catalog_value *answers(const struct node_http_route *route, const char *status)
{
	struct catalog_value *content = catalog_map_new(), *fields, *version;

	for (size_t i = 0;
	     i < NODE_HTTP_ROUTE_FORMS_MAX && route->forms[i] != NODE_HTTP_REQUEST_NO_FORM; i++)
		catalog_map_value(&content, node_http_request_type(route->forms[i]),
				  body(route, route->forms[i]));
	fields = response(route, status, route->summary, content);
	if (is_versioned(route)) {
		version = pair("description", "The version of a current listing, for If-Match.");
		catalog_map_value(&version, "schema", parameter_schema(NULL));
		catalog_map_value(&fields, "headers", catalog_map_of("ETag", version));
	}
	return fields;
}

static struct catalog_value *problem(const struct node_http_route *route)
{
	return response(route, "default", "Error details (RFC 9457, or the protocol's own format)",
			catalog_map_of("application/problem+json",
				       media(pair("$ref", "#/components/schemas/problem"))));
}

/* What a request that writes sends: a listing, or a file or a bundle as it is. */
static struct catalog_value *request_body(const struct node_http_route *route)
{
	bool is_one = is_versioned(route);
	struct catalog_value *fields = catalog_map_of(
		"content", catalog_map_of(is_one ? "application/json" : "application/octet-stream",
					  media(node_schema_of_shape(is_one ? "listing" : "bytes"))));

	catalog_map_bool(&fields, "required", true);
	return fields;
}

static const char *tag_of(const struct node_http_route *route)
{
	if (route->method != NULL)
		return tags[0].name;
	for (size_t i = 0; i < COUNT(tags); i++)
		for (const char *at = tags[i].prefixes; *at != '\0'; at += strspn(at, " ")) {
			char prefix[32];

			(void)snprintf(prefix, sizeof prefix, "%.*s", (int)strcspn(at, " "), at);
			if (has_prefix(route->path, prefix))
				return tags[i].name;
			at += strcspn(at, " ");
		}
	return NULL; /* a test requires a row for every path */
}

/* The requirement to use one of schemes(). */
static struct catalog_value *security(const char *scheme)
{
	struct catalog_value *list = catalog_value_new_list();
	struct catalog_value *token;

	token = catalog_map_new();
	catalog_map_value(&token, scheme, catalog_value_new_list());
	if (list == NULL || catalog_map_append(&token, list) == 0)
		return list;
	catalog_value_free(list);
	return NULL;
}

static struct catalog_value *operation(const struct node_http_route *route)
{
	struct catalog_value *responses, *fields;

	responses = catalog_map_new();
	if (!route->takes_upgrade)
		catalog_map_value(&responses, "200", answers(route, "200"));
	for (size_t i = 0; route->method == NULL && i < COUNT(other_responses); i++)
		if (has_prefix(route->path, other_responses[i].prefix) &&
		    other_responses[i].type == NULL)
			catalog_map_value(&responses, other_responses[i].status,
					  pair("description", other_responses[i].text));
	if (route->method != NULL && strcmp(route->method, "PUT") == 0)
		catalog_map_value(&responses, "201", answers(route, "201"));
	catalog_map_value(&responses, "default", problem(route));
	fields = catalog_map_new();
	catalog_map_optional(&fields, "operationId", route->name);
	catalog_map_text(&fields, "summary", route->summary);
	if (tag_of(route) != NULL)
		catalog_map_value(&fields, "tags", list_of(catalog_value_new_string(tag_of(route))));
	catalog_map_value(&fields, "parameters", route_parameters(route));
	if (route->method != NULL && route->screen == NULL)
		catalog_map_value(&fields, "security", security("token"));
	if (route->takes_signature) {
		struct catalog_value *choices = security("member");
		int r = 0;

		catalog_map_push(&r, choices, catalog_value_new_map()); /* or none */
		catalog_map_value(&fields, "security", choices);
	}
	if (route->body_max > 0)
		catalog_map_value(&fields, "requestBody", request_body(route));
	catalog_map_value(&fields, "responses", closed(&responses));
	return closed(&fields);
}

/* A read that has its parameters in the body. */
static struct catalog_value *posted(const struct node_http_route *route)
{
	struct catalog_value *fields = operation(route), *content = catalog_map_new();

	if (route->forms[0] == NODE_HTTP_REQUEST_JSON)
		catalog_map_value(&content, "application/json", media(node_schema_of_shape("map")));
	if (route->parameters[0] != '\0')
		catalog_map_value(&content, "application/x-www-form-urlencoded",
				  media(node_schema_of_shape("map")));
	catalog_map_value(&fields, "requestBody", catalog_map_of("content", content));
	return fields;
}

/* A write of VERSIONED_PATH, at QUALIFIED_PATH. */
static struct catalog_value *qualified(const struct node_http_route *route)
{
	struct node_http_route alias = *route;
	char name[32];

	(void)snprintf(name, sizeof name, "%s_qualified", route->name); /* it fits */
	alias.path = QUALIFIED_PATH;
	alias.name = name;
	return operation(&alias);
}

/* All that can be done at a path: read (NULL: nothing can), and what writes there. */
static struct catalog_value *item(const struct node_http_routes *routes, const char *path,
				  const struct node_http_route *read)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	if (read != NULL && (!read->takes_post || read->parameters[0] != '\0'))
		catalog_map_value(&fields, "get", operation(read));
	if (read != NULL && read->takes_post)
		catalog_map_value(&fields, "post", posted(read));
	for (size_t i = 0; i < routes->write_count; i++) {
		const struct node_http_route *route = &routes->writes[i];
		char method[8] = "";

		for (size_t k = 0; route->method[k] != '\0' && k + 1 < sizeof method; k++)
			method[k] = (char)(route->method[k] - 'A' + 'a');
		if (strcmp(route->path, path) == 0)
			catalog_map_named(&fields, method, operation(route));
		else if (is_versioned(route) && strcmp(path, QUALIFIED_PATH) == 0)
			catalog_map_named(&fields, method, qualified(route));
	}
	return closed(&fields);
}

/* All but the pages for people. */
static struct catalog_value *all_paths(const struct node_http_routes *routes)
{
	struct catalog_value *paths;

	paths = catalog_map_new();
	for (size_t i = 0; i < routes->write_count; i++) /* some are only written to */
		catalog_map_value(&paths, routes->writes[i].path,
				  item(routes, routes->writes[i].path, NULL));
	for (size_t i = 0; i < routes->read_count; i++)
		if (routes->reads[i].summary != NULL)
			catalog_map_value(&paths, routes->reads[i].path,
					  item(routes, routes->reads[i].path, &routes->reads[i]));
	return closed(&paths);
}

/* How one shows a token or a signature. */
static struct catalog_value *schemes(void)
{
	struct catalog_value *token, *member, *all;

	token = catalog_map_new();
	catalog_map_text(&token, "type", "http");
	catalog_map_text(&token, "scheme", "bearer");
	catalog_map_text(&token, "description",
			 "A token created with `fedcat token make` on the node.");
	member = catalog_map_new();
	catalog_map_text(&member, "type", "http");
	catalog_map_text(&member, "scheme", NODE_HOSTING_AUTHORIZATION_SCHEME);
	catalog_map_text(&member, "description",
			 "The time and the member key's signature, as in docs/formats.md.");
	all = catalog_map_new();
	catalog_map_value(&all, "token", closed(&token));
	catalog_map_value(&all, "member", closed(&member));
	return closed(&all);
}

static struct catalog_value *all_tags(void)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < COUNT(tags); i++) {
		struct catalog_value *one = pair("name", tags[i].name);

		catalog_map_text(&one, "description", tags[i].text);
		append(&list, one);
	}
	return list;
}

int node_openapi_make(const struct node_http_routes *routes, const char *prefix,
		      struct catalog_value **ret_document)
{
	struct catalog_value *info, *schemas, *components, *document;

	info = catalog_map_new();
	catalog_map_text(&info, "title", "fedcat");
	catalog_map_text(&info, "version", PACKAGE_VERSION);
	catalog_map_text(&info, "description",
			 "API of a federated data catalogue. Every node of the federation serves "
			 "the same catalogue. Reading is public; publishing and withdrawing "
			 "listings require a token, or the signature of a hosted member.");
	schemas = node_schema_components();
	catalog_map_value(&schemas, "problem", node_schema_of_shape(
		"{type:text,title:text,status:int,detail:text,code?:text,"
		"reason?:text|null,by?:text,member?:text|map,size?:int,"
		"root?:text,retry_after_s?:int,time?:int}"));
	components = catalog_map_new();
	catalog_map_value(&components, "parameters", all_parameters());
	catalog_map_value(&components, "schemas", closed(&schemas));
	catalog_map_value(&components, "securitySchemes", schemes());
	document = catalog_map_new();
	catalog_map_text(&document, "openapi", "3.1.0");
	catalog_map_value(&document, "info", closed(&info));
	catalog_map_value(&document, "servers",
			  list_of(pair("url", prefix[0] != '\0' ? prefix : "/")));
	catalog_map_value(&document, "security", catalog_value_new_list()); /* what reads is free */
	catalog_map_value(&document, "tags", all_tags());
	catalog_map_value(&document, "paths", all_paths(routes));
	catalog_map_value(&document, "components", closed(&components));
	return catalog_map_close(&document, ret_document);
}

int node_openapi_make_part(const struct node_http_routes *routes, const char *base,
			   const char *folder, struct catalog_value **ret_document)
{
	struct catalog_value *info = catalog_map_new(), *paths = catalog_map_new(), *document;
	struct catalog_value *error =
		node_schema_of_shape("{type:text,title:text,status:int,detail:text}");
	struct catalog_buffer url = {0};
	size_t len = strlen(folder);

	for (size_t i = 0; i < routes->read_count; i++) {
		const struct node_http_route *route = &routes->reads[i];

		if (strncmp(route->path, folder, len) == 0 && route->path[len] == '/')
			catalog_map_value(&paths, route->path + len, item(routes, route->path, route));
	}
	catalog_map_text(&info, "title", "fedcat");
	catalog_map_text(&info, "version", PACKAGE_VERSION);
	document = catalog_map_of("info", info);
	catalog_map_text(&document, "openapi", "3.0.3");
	catalog_map_value(&document, "paths", paths);
	catalog_map_value(&document, "components",
			  catalog_map_of("schemas", catalog_map_of("problem", error)));
	if (catalog_buffer_print(&url, "%s%s%c", base, folder, '\0') == 0)
		catalog_map_value(&document, "servers", list_of(pair("url", (const char *)url.bytes)));
	else
		catalog_map_drop(&document);
	catalog_buffer_close(&url);
	return catalog_map_close(&document, ret_document);
}
