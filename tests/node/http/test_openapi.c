/* The description of the API says what the server does: every path answers, takes the parameters
 * that are told and no other, and its answers hold the fields that are told and no other. */
#include "tests/node/asking.h"

#include "catalog/search/index/facets.h"
#include "node/http/route.h"
#include "node/http/api/openapi.h"

#define SEEN_MAX  400
#define WHERE_MAX 160
#define TRANSLATED                                                                                 \
	"{'from':'de','text':{'en':'Lapwings'},'original_sha256':"                                 \
	"'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'}" /* of "abc" */

static char seen[SEEN_MAX][WHERE_MAX]; /* fields that were in an answer */
static size_t seen_count;

static void publish(void)
{
	do_control("{'op':'publish-begin'}");
	do_control(
		"{'op':'publish-put','items':["
		"{'id':'rice','listing':{'title':{'en':'Rice yield'},'description':{'en':'Of the "
		"coast.'},'keyword':{'en':['rice']},'modified':'2020-06-01','extra':{'tables':[{"
		"'name':'plots','columns':[{'name':'km','description':'To the coast'}]}],"
		"'accessFee':'EUR 9'}}},"
		"{'id':'maize','listing':{'title':{'en':'Maize yield'}}},"
		"{'id':'more-maize','listing':{'title':{'en':'Maize yield'}}},"
		"{'id':'gone','listing':{'title':{'en':'Wheat yield'}}}]}");
	do_control("{'op':'publish-end'}");
	/* A version that has another title, and a licence. */
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':[{'id':'tea','listing':{'title':{'en':'Tea'},"
		   "'theme':['Food']}}]}");
	do_control("{'op':'publish-end'}");
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':[{'id':'tea','listing':{'title':{'en':'Tea "
		   "leaves'},'license':'https://example.org/','theme':['Farming']}}]}");
	do_control("{'op':'publish-end'}");
	do_control("{'op':'withdraw','id':'gone','reason':'wrong'}");
	/* A file, and then its scan. */
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':[{'id':'tea','listing':{'title':{'en':'Tea leaves'},"
		   "'distribution':[{'downloadURL':'https://example.org/a'}]}}]}");
	do_control("{'op':'publish-end'}");
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':[{'id':'tea','has_derived':true,"
		   "'listing':{'title':{'en':'Tea leaves'},'distribution':[{'downloadURL':"
		   "'https://example.org/a','extra':{'fedcat:scan':{'date':'2026-01-01','size':0,"
		   "'sha256':'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855',"
		   "'added':[]}}}]}}]}");
	do_control("{'op':'publish-put','items':[{'id':'birds','has_derived':true,"
		   "'listing':{'title':{'de':'abc'},'description':{'de':'abc'},'extra':{"
		   "'fedcat:translations':{'title':" TRANSLATED ",'description':" TRANSLATED
		   "}}}}]}");
	do_control("{'op':'publish-end'}");
	/* A version that erases the older one. */
	do_control("{'op':'publish-begin','erase_older':true}");
	do_control("{'op':'publish-put','items':[{'id':'maize','listing':"
		   "{'title':{'en':'Maize yield'},'version':'2'}}]}");
	do_control("{'op':'publish-end'}");
}

static struct catalog_value *describe(void)
{
	struct catalog_value *document = NULL;

	assert_int_equal(node_openapi_make(&node_routes, "", &document), 0);
	return document;
}

static const struct catalog_value *at(const struct catalog_value *map, const char *key)
{
	const struct catalog_value *child = catalog_value_get(map, key);

	if (child == NULL)
		fail_msg("there is no \"%s\"", key);
	return child;
}

/* --- answers against schemas --------------------------------------------------------------- */

static bool is_type(const char *type, const struct catalog_value *value)
{
	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return strcmp(type, "null") == 0;
	case CATALOG_VALUE_BOOL: return strcmp(type, "boolean") == 0;
	case CATALOG_VALUE_INT: return strcmp(type, "integer") == 0 || strcmp(type, "number") == 0;
	case CATALOG_VALUE_DOUBLE: return strcmp(type, "number") == 0;
	case CATALOG_VALUE_STRING: return strcmp(type, "string") == 0;
	case CATALOG_VALUE_LIST: return strcmp(type, "array") == 0;
	case CATALOG_VALUE_MAP: return strcmp(type, "object") == 0;
	}
	return false;
}

static void see(const char *where)
{
	for (size_t i = 0; i < seen_count; i++)
		if (strcmp(seen[i], where) == 0)
			return;
	assert_true(seen_count < SEEN_MAX);
	(void)snprintf(seen[seen_count++], WHERE_MAX, "%s", where);
}

static bool was_seen(const char *where)
{
	for (size_t i = 0; i < seen_count; i++)
		if (strcmp(seen[i], where) == 0)
			return true;
	return false;
}

static void check(const struct catalog_value *schema, const struct catalog_value *value,
		  const char *where)
{
	const struct catalog_value *type = catalog_value_get(schema, "type");
	const struct catalog_value *properties = catalog_value_get(schema, "properties");
	const struct catalog_value *required = catalog_value_get(schema, "required");
	char inner[WHERE_MAX];
	bool fits = catalog_value_text(type) != NULL && is_type(catalog_value_text(type), value);
	const char *key;

	see(where);
	if (catalog_value_get(schema, "oneOf") != NULL)
		return; /* a listing, which test_openapi_contract.py validates */
	for (size_t i = 0; catalog_value_text(type) == NULL && i < catalog_value_count(type); i++)
		fits = fits || is_type(catalog_value_text(catalog_value_at(type, i, NULL)), value);
	if (!fits)
		fail_msg("%s is of another type than is told", where);
	if (catalog_value_type(value) == CATALOG_VALUE_LIST)
		for (size_t i = 0; i < catalog_value_count(value); i++) {
			(void)snprintf(inner, sizeof inner, "%s/*", where);
			check(at(schema, "items"), catalog_value_at(value, i, NULL), inner);
		}
	if (catalog_value_type(value) != CATALOG_VALUE_MAP || properties == NULL)
		return;
	(void)snprintf(inner, sizeof inner, "%s{}", where);
	see(inner);
	for (size_t i = 0; i < catalog_value_count(required); i++) {
		key = catalog_value_text(catalog_value_at(required, i, NULL));
		if (catalog_value_get(value, key) == NULL)
			fail_msg("%s has no %s", where, key);
	}
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		(void)snprintf(inner, sizeof inner, "%s/%s", where, key);
		if (catalog_value_get(properties, key) == NULL)
			fail_msg("%s is not told", inner);
		check(catalog_value_get(properties, key), child, inner);
	}
}

/* Whether each field that is told of an object that was there was there, too. */
static void check_seen(const struct catalog_value *schema, const char *where)
{
	/* Only while a node is busy, once a later version or a faulty member has published, or
	 * with dictionaries or an embedding service. */
	static const char *const rare[] = {
		"/api/v1/members/members/*/details/custody",     /* see test_custody_operation.py */
		"/api/v1/members/members/*/details/other_title", /* see test_register_list.py */
		"/api/v1/members/members/*/details/place",       /* see test_default_place.py */
		"/api/v1/members/members/*/details/city",
		"/api/v1/members/members/*/details/colour", /* see test_member_site.py */
		"/api/v1/members/members/*/details/site",
		"/api/v1/search/hits/*/semantic",
		"/api/v1/search/hits/*/place_estimated", /* see test_result_rows.sh */
		"/api/v1/search/demoted",                /* see test_result_rows.sh */
		"/api/v1/listings/{member}/{id}/history/versions/*/invalid",
		"/api/v1/listings/{member}/{id}/history/next", /* see test_versions.sh */
		"/api/v1/listings/{member}/{id}/history/versions/*/changes/*/replaced",
		"/api/v1/listings/{member}/{id}/current",
		"/api/v1/search/note",
		"/api/v1/search/partial",
		"/api/v1/search/index_missing",
		"/feed.json/_fedcat/not_understood",
		"/api/v1/search/others",
		"/api/v1/search/searched",
		"/api/v1/search/untranslated",
		"/api/v1/search/hits/*/copies",
		"/api/v1/listings/{member}/{id}/verification_pending", /* see test_bundle.sh */
		"/api/v1/listings/{member}/{id}/shares_landing_page",
		"/api/v1/coverage/unplaced"};
	const struct catalog_value *properties = catalog_value_get(schema, "properties");
	const struct catalog_value *items = catalog_value_get(schema, "items");
	char inner[WHERE_MAX];
	const char *key;

	(void)snprintf(inner, sizeof inner, "%s/*", where);
	if (items != NULL && was_seen(inner))
		check_seen(items, inner);
	(void)snprintf(inner, sizeof inner, "%s{}", where);
	if (!was_seen(inner))
		return; /* a null, or none */
	for (size_t i = 0; i < catalog_value_count(properties); i++) {
		const struct catalog_value *child = catalog_value_at(properties, i, &key);
		bool is_rare = false;

		(void)snprintf(inner, sizeof inner, "%s/%s", where, key);
		for (size_t k = 0; k < sizeof rare / sizeof *rare; k++)
			is_rare = is_rare || strcmp(inner, rare[k]) == 0;
		/* A listing has only the terms that it states; test_accepted_terms.py has all. */
		is_rare = is_rare || strcmp(where, "/api/v1/listings/{member}/{id}/terms") == 0;
		if (was_seen(inner))
			check_seen(child, inner);
		else if (!is_rare)
			fail_msg("%s is told and was in no answer", inner);
	}
}

static const struct catalog_value *schema_of(const struct catalog_value *document, const char *path,
					     const char *type)
{
	const struct catalog_value *get_it = at(at(at(document, "paths"), path), "get");

	return at(at(at(at(at(get_it, "responses"), "200"), "content"), type), "schema");
}

static void test_answers_hold_the_fields_that_are_told(void **state)
{
	static const struct {
		const char *path, *target;
	} cases[] = {
		{"/api/v1/status", "/api/v1/status"},
		{"/api/v1/members", "/api/v1/members"},
		{"/api/v1/nodes", "/api/v1/nodes"},
		{"/api/v1/suggest", "/api/v1/suggest?q=ri"},
		{"/api/v1/listings/{member}/{id}", "/api/v1/listings/nbs/rice"},
		{"/api/v1/listings/{member}/{id}/history", "/api/v1/listings/nbs/rice/history"},
		{"/api/v1/listings/{member}/{id}/history", "/api/v1/listings/nbs/tea/history"},
		{"/api/v1/listings/{member}/{id}/history", "/api/v1/listings/nbs/maize/history"},
		{"/api/v1/hidden", "/api/v1/hidden"},
		{"/api/v1/coverage", "/api/v1/coverage"},
		{"/api/v1/search", "/api/v1/search?q=rice+yield+coast"},
		{"/api/v1/search", "/api/v1/search?limit=1"},
		{"/api/v1/search", "/api/v1/search?q=maize"},
		{"/api/v1/search", "/api/v1/search?q=lapwings"},
		{"/api/v1/search", "/api/v1/search?q=rice&semantic=yes"},
		{"/api/v1/search", "/api/v1/search?q=rice+a+b+c+d+e+f+g+h+i+j+k+l+m+n+o+p+q+r+s+t+u+v+w"
				   "+x+y+z+1+2+3+4+5+6+7+8+9"},
		{"/api/v1/search", "/api/v1/search?q=rice&time=1990..2000"},
		{"/api/v1/search",
		 "/api/v1/search?q=yeild&limit=1&explain=1&facets=all&usage=unknown:research"},
		{"/feed.json", "/feed.json?limit=1&lang=en"},
		{"/feed.json", "/feed.json"},
		{"/api/openapi.json", "/api/openapi.json"},
	};
	struct catalog_value *document = describe();

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct catalog_value *answer;
		bool feed = strcmp(cases[i].path, "/feed.json") == 0;

		get(cases[i].target);
		expect(200, feed ? "Content-Type: application/feed+json"
				 : "Content-Type: application/json");
		answer = json();
		check(schema_of(document, cases[i].path,
				feed ? "application/feed+json" : "application/json"),
		      answer, cases[i].path);
		catalog_value_free(answer);
	}
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
		check_seen(schema_of(document, cases[i].path,
				     strcmp(cases[i].path, "/feed.json") == 0
					     ? "application/feed+json"
					     : "application/json"),
			   cases[i].path);
	catalog_value_free(document);
}

/* --- paths and parameters ------------------------------------------------------------------ */

/* A target for a template: "/api/v1/listings/{member}/{id}" of rice. */
#define FILLED 11
static void fill(const char *template, char *target, size_t room)
{
	static const char *const names[][2] = {{"{member}", "nbs"},
					       {"{id}", "rice"},
					       {"{collection}", "nbs"},
					       {"{record}", "nbs_rice"},
					       {"{package}", "nbs_rice"},
					       {"{group}", "agri"},
					       {"{tag}", "rice"},
					       {"{number}", "1"},
					       {"{action}", "site_read"},
					       {"{name}", "nbs_rice"},
					       {"{path}", "tile/0/000.p/1"}};
	size_t len = 0;

	while (*template != '\0') {
		size_t i = 0;

		while (i < FILLED && strncmp(template, names[i][0], strlen(names[i][0])) != 0)
			i++;
		if (i < FILLED) {
			len += (size_t)snprintf(target + len, room - len, "%s", names[i][1]);
			template += strlen(names[i][0]);
		} else {
			target[len++] = *template ++;
		}
		assert_true(len + 1 < room);
	}
	target[len] = '\0';
}

static void test_each_path_takes_the_parameters_that_are_told(void **state)
{
	struct catalog_value *document = describe();
	const struct catalog_value *paths = at(document, "paths");
	const struct catalog_value *all = at(at(document, "components"), "parameters");

	(void)state;
	assert_string_equal(catalog_value_text(at(document, "openapi")), "3.1.0");
	for (size_t i = 0; i < catalog_value_count(paths); i++) {
		const char *path, *name;
		const struct catalog_value *operation =
			catalog_value_get(catalog_value_at(paths, i, &path), "get");
		const struct catalog_value *told = catalog_value_get(operation, "parameters");
		char target[200], with[300], reference[80];
		const struct node_http_route *route;

		if (operation == NULL)
			continue; /* it is only written to */
		fill(path, target, sizeof target);
		route = node_http_request_route(&node_routes, target);
		if (route->forms[0] == NODE_HTTP_REQUEST_HTML ||
		    strcmp(route->parameters, NODE_HTTP_ROUTE_ANY) == 0)
			continue; /* it refuses no parameter */
		get(target);
		if (strstr(f.body, "path not found") != NULL)
			fail_msg("%s does not answer", path);
		for (size_t k = 0; k < catalog_value_count(all); k++) {
			bool takes = false;

			(void)catalog_value_at(all, k, &name);
			(void)snprintf(reference, sizeof reference, "#/components/parameters/%s",
				       name);
			for (size_t p = 0; p < catalog_value_count(told); p++) {
				const char *to = catalog_value_text(
					catalog_value_get(catalog_value_at(told, p, NULL), "$ref"));
				const char *own = catalog_value_text(
					catalog_value_get(catalog_value_at(told, p, NULL), "name"));

				takes = takes || (to != NULL && strcmp(to, reference) == 0) ||
					(own != NULL && strcmp(own, name) == 0 &&
					 strstr(path, name) == NULL);
			}
			(void)snprintf(with, sizeof with, "%s?%s=", target, name);
			get(with);
			if ((strstr(f.body, "unknown parameter") == NULL) != takes)
				fail_msg("%s: is told to %s: %.200s", with,
					 takes ? "be taken" : "be refused", f.body);
		}
	}
	catalog_value_free(document);
}

static void test_every_route_but_the_pages_is_described(void **state)
{
	struct catalog_value *document = describe();
	const struct catalog_value *paths = at(document, "paths");

	(void)state;
	for (size_t i = 0; i < node_routes.read_count; i++) {
		const struct node_http_route *route = &node_routes.reads[i];
		const struct catalog_value *item = catalog_value_get(paths, route->path);
		bool is_page = route->forms[0] == NODE_HTTP_REQUEST_HTML &&
			       route->forms[1] == NODE_HTTP_REQUEST_NO_FORM;

		if (is_page != (item == NULL))
			fail_msg("%s: a route needs a summary unless it is a page", route->path);
		if (!is_page)
			(void)at(item, route->takes_post ? "post" : "get");
	}
	for (size_t i = 0; i < node_routes.write_count; i++) {
		const char *method = node_routes.writes[i].method;

		(void)at(at(paths, node_routes.writes[i].path), strcmp(method, "PUT") == 0    ? "put"
								: strcmp(method, "POST") == 0 ? "post"
											      : "delete");
	}
	catalog_value_free(document);
}

static void test_every_reference_leads_somewhere(void **state)
{
	struct catalog_value *document = describe();
	const struct catalog_value *components = at(document, "components");
	const char *from;

	(void)state;
	get("/api/openapi.json");
	expect(200, "Content-Type: application/json");
	for (from = strstr(f.body, "\"#/components/"); from != NULL;
	     from = strstr(from, "\"#/components/")) {
		char kind[32], name[64];

		assert_int_equal(sscanf(from, "\"#/components/%31[^/]/%63[^\"]", kind, name), 2);
		(void)at(at(components, kind), name);
		from++;
	}
	catalog_value_free(document);
}

/* --- the table of paths --------------------------------------------------------------------- */

static void test_each_path_takes_get_and_head_alone(void **state)
{
	(void)state;
	for (size_t i = 0; i < node_routes.read_count; i++) {
		const struct node_http_route *route = &node_routes.reads[i];
		bool is_page = route->forms[0] == NODE_HTTP_REQUEST_HTML;
		char target[200];

		fill(route->path, target, sizeof target);
		if (!route->takes_post) {
			ask_with("POST", target, "");
			expect(405, "Allow: GET, HEAD");
			assert_true(has_header(is_page ? "Content-Type: text/html"
						       : "Content-Type: application/problem+json"));
		}
		ask_with("HEAD", target, "");
		/* There is no fork here, a dataset's name leads people to its page, and assistants
		 * send messages only. */
		assert_true(f.status == 200 || f.status == 404 || f.status == 303 ||
			    (f.status == 426 && route->takes_upgrade) ||
			    (f.status == 405 && has_header("Allow: POST")));
		assert_string_equal(f.body, "");
	}
}

static void read_page(const char *name, char *ret_text, size_t room)
{
	const char *source = getenv("srcdir");
	char path[512];
	FILE *file;

	assert_non_null(source);
	(void)snprintf(path, sizeof path, "%s/docs/%s", source, name);
	file = fopen(path, "r");
	assert_non_null(file);
	ret_text[fread(ret_text, 1, room - 1, file)] = '\0';
	(void)fclose(file);
}

static bool is_path(const char *path, size_t len)
{
	for (size_t i = 0; i < node_routes.read_count; i++)
		if (strlen(node_routes.reads[i].path) == len &&
		    memcmp(node_routes.reads[i].path, path, len) == 0)
			return true;
	return false;
}

static void test_the_manual_lists_each_path(void **state)
{
	static char text[64 * 1024];
	char path[512];

	(void)state;
	read_page("reference/api.md", text, sizeof text);
	for (size_t i = 0; i < node_routes.read_count; i++) {
		(void)snprintf(path, sizeof path, "`GET %s`", node_routes.reads[i].path);
		if (strstr(text, path) == NULL)
			fail_msg("docs/reference/api.md does not list %s", path);
	}
	for (const char *at = strstr(text, "`GET "); at != NULL; at = strstr(at + 1, "`GET ")) {
		size_t len = strcspn(at + 5, "`");

		if (!is_path(at + 5, len))
			fail_msg("docs/reference/api.md lists unknown path %.*s", (int)len, at + 5);
	}
}

static void test_the_manual_lists_each_facet(void **state)
{
	static const char *const names[] = {CATALOG_INDEX_FACETS_NAMES};
	static const char *const pages[] = {"reference/api.md", "reference/search.md"};
	static char text[64 * 1024];
	char name[64];

	(void)state;
	for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
		read_page(pages[i], text, sizeof text);
		for (size_t k = 0; k < sizeof names / sizeof names[0]; k++) {
			(void)snprintf(name, sizeof name, "`%s`", names[k]);
			if (strstr(text, name) == NULL)
				fail_msg("docs/%s does not name the facet %s", pages[i], names[k]);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_answers_hold_the_fields_that_are_told),
		cmocka_unit_test(test_each_path_takes_the_parameters_that_are_told),
		cmocka_unit_test(test_every_route_but_the_pages_is_described),
		cmocka_unit_test(test_every_reference_leads_somewhere),
		cmocka_unit_test(test_each_path_takes_get_and_head_alone),
		cmocka_unit_test(test_the_manual_lists_each_path),
		cmocka_unit_test(test_the_manual_lists_each_facet),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
