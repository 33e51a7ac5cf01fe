#include "tests/node/http/awkward.h"

#include "catalog/upkeep/index_later_part.h"
#include "catalog/search/index/lender.h"
#include "node/http/route.h"

/* --- the API ------------------------------------------------------------------------------- */

static void test_metrics_are_openmetrics(void **state)
{
	(void)state;
	get("/metrics");
	assert_int_equal(f.status, 200);
	assert_true(has_header("Content-Type: application/openmetrics-text; version=1.0.0"));
	assert_non_null(strstr(f.answer, "\nfedcat_member_forked{member=\"nbs\"} 0\n"));
	assert_non_null(strstr(f.answer, "\n# TYPE fedcat_peers gauge\n"));
	assert_non_null(strstr(f.answer, "\n# TYPE fedcat_log_lines counter\n"));
	assert_non_null(strstr(f.answer, "\nfedcat_log_lines_total{level=\"error\"} 0\n"));
	assert_non_null(strstr(f.answer, "\nfedcat_members{state=\"complete\"} 1\n"));
	assert_non_null(strstr(f.answer, "\n# UNIT fedcat_store_bytes bytes\n"));
	assert_string_equal(f.answer + strlen(f.answer) - strlen("# EOF\n"), "# EOF\n");
	ask_with("GET", "/metrics", "Accept: application/openmetrics-text;version=1.0.0\r\n");
	expect(200, "Content-Type: application/openmetrics-text");
	/* As Prometheus asks that knows both. */
	ask_with("GET", "/metrics",
		 "Accept: application/openmetrics-text;version=1.0.0;q=0.5,"
		 "application/openmetrics-text;version=0.0.1;q=0.4,"
		 "text/plain;version=0.0.4;q=0.3,*/*;q=0.1\r\n");
	expect(200, "Content-Type: application/openmetrics-text");
	ask_with("GET", "/metrics", "Accept: image/png\r\n");
	expect_problem(406, "text/plain");
}

static void test_metrics_are_text_for_who_prefers_it(void **state)
{
	static const char *const accepts[] = {
		"text/plain", "text/plain;version=0.0.4;q=1,*/*;q=0.1",
		"application/openmetrics-text;q=0.2, text/plain;q=0.3"};

	(void)state;
	for (size_t i = 0; i < sizeof accepts / sizeof accepts[0]; i++) {
		char header[100];

		snprintf(header, sizeof header, "Accept: %s\r\n", accepts[i]);
		ask_with("GET", "/metrics", header);
		expect(200, "Content-Type: text/plain; version=0.0.4; charset=utf-8");
	}
	expect_text("# TYPE fedcat_build_info gauge\n# HELP fedcat_build_info Version and revision "
		    "of fedcatd.\n");
	expect_text("\n# TYPE fedcat_log_lines_total counter\n# HELP fedcat_log_lines_total Err");
	expect_text("\nfedcat_log_lines_total{level=\"error\"} 0\n");
	expect_text("\n# TYPE fedcat_members gauge\n");
	expect_text("\nfedcat_http_connections_max 16\n");
	expect_no_text("# UNIT");
	expect_no_text("# EOF");
}

static void test_status_members_and_health_answer(void **state)
{
	struct catalog_value *value;

	(void)state;
	get("/api/v1/status");
	expect(200, "Content-Type: application/json");
	value = json();
	assert_string_equal(scratch_text(value, "federation/name"), "East African Data");
	assert_int_equal(scratch_int(value, "listings"), 4);
	catalog_value_free(value);
	get("/api/v1/members");
	expect(200, "ETag: \"");
	value = json();
	assert_string_equal(scratch_text(value, "members/0/name"), "nbs");
	assert_string_equal(scratch_text(value, "members/0/state"), "complete");
	assert_string_equal(scratch_text(value, "members/1/state"), "empty");
	catalog_value_free(value);
	get("/healthz");
	expect(200, "Content-Type: text/plain");
	assert_string_equal(f.body, "ok\n");
}

static void test_search_finds_and_filters(void **state)
{
	struct catalog_value *value;

	(void)state;
	get("/api/v1/"
	    "search?q=rice+tonnes&member=nbs&country=KE&theme=farming&limit=1&offset=0&lang="
	    "ar");
	expect(200, "Content-Type: application/json");
	value = json();
	assert_int_equal(scratch_int(value, "total"), 1);
	assert_string_equal(scratch_text(value, "hits/0/id"), "rice");
	assert_string_equal(scratch_text(value, "hits/0/title_lang"), "ar");
	assert_string_equal(scratch_text(value, "hits/0/receipt"),
			    "/api/v1/listings/nbs/rice/receipt");
	catalog_value_free(value);
	get("/api/v1/search?q=rice&country=VN");
	value = json();
	assert_int_equal(scratch_int(value, "total"), 0);
	catalog_value_free(value);
	get("/api/v1/search");
	value = json();
	assert_int_equal(scratch_int(value, "total"), 4);
	catalog_value_free(value);
}

static void test_a_listing_is_named_by_any_id(void **state)
{
	struct catalog_value *value;

	(void)state;
	get("/api/v1/listings/nbs/rice");
	expect(200, "Content-Type: application/json");
	value = json();
	assert_string_equal(scratch_text(value, "listing/title/en"), "Rice yield");
	assert_true(catalog_value_bool(scratch_at(value, "verified")));
	assert_string_equal(scratch_text(value, "receipt"), "/api/v1/listings/nbs/rice/receipt");
	assert_string_equal(scratch_text(value, "log"), "/log/nbs");
	catalog_value_free(value);
	get("/api/v1/listings/nbs/a%2Fb%3Fc%3Dd%26e%2525");
	value = json();
	assert_string_equal(scratch_text(value, "listing/title/en"), "Awkward");
	assert_string_equal(scratch_text(value, "receipt"),
			    "/api/v1/listings/nbs/a%2Fb%3Fc%3Dd%26e%2525/receipt");
	catalog_value_free(value);
	get("/api/v1/listings/nbs/%E7%A8%BB%E7%B1%B3");
	expect(200, NULL);
	get("/api/v1/listings/nbs/a/b%3Fc%3Dd%26e%2525");
	expect(200, NULL);
}

static void test_errors_are_problem_details(void **state)
{
	static const char long_target[] = "/api/v1/search?q=";
	static char target[NODE_HTTP_REQUEST_TARGET_MAX + 100];

	(void)state;
	get("/api/v1/listings/nbs/nothing");
	expect_problem(404, "nothing");
	get("/api/v1/listings/nobody/rice");
	expect_problem(404, "nobody");
	get("/api/v1/nothing");
	expect_problem(404, "path not found");
	get("/api/v1/search?query=rice");
	expect_problem(400, "\"query\"");
	get("/api/v1/search?q=rice&q=maize");
	expect_problem(400, "duplicate parameter");
	get("/api/v1/search?limit=many");
	expect_problem(400, "integer");
	get("/api/v1/search?limit=101");
	expect_problem(400, "limit");
	get("/api/v1/search?q=%zz");
	expect_problem(400, "percent-encoded");
	get("/api/v1/search?q=%00");
	expect_problem(400, "percent-encoded");
	get("/api/v1/search?q=%ff%fe");
	expect_problem(400, "UTF-8");
	get("/api/v1/status?x");
	expect_problem(400, "takes no parameters");
	/* What comes in one form only is for everybody. */
	ask_with("GET", "/api/v1/status", "Accept: text/html, application/*;q=0\r\n");
	expect(200, "Content-Type: application/json");
	memset(target, 'x', sizeof target - 1);
	memcpy(target, long_target, sizeof long_target - 1);
	get(target);
	expect_problem(414, "4096");
}

static void test_what_was_withdrawn_is_gone_with_who_when_and_why(void **state)
{
	struct catalog_value *value;

	(void)state;
	get("/api/v1/listings/nbs/old");
	expect_problem(410, "Bureau of Statistics withdrew this listing at 20");
	value = json();
	assert_string_equal(scratch_text(value, "reason"), "counted <twice>");
	assert_string_equal(scratch_text(value, "member/name"), "nbs");
	catalog_value_free(value);
	get("/listing/nbs/old");
	expect(410, "Content-Type: text/html");
	expect_text("counted &lt;twice&gt;");
	expect_text("/api/v1/listings/nbs/old/receipt");
	get("/listing/nbs/rice");
	expect_text("/api/v1/listings/nbs/rice/receipt\">receipt");
}

static void test_methods_but_get_and_head_are_refused(void **state)
{
	static const char *const methods[] = {"POST", "PUT", "DELETE", "OPTIONS", "TRACE", "DANCE"};

	(void)state;
	for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
		ask_with(methods[i], "/api/v1/status", "");
		expect_problem(405, "allowed methods: GET, HEAD");
		expect(405, "Allow: GET, HEAD");
	}
	send_raw("POST /api/v1/search HTTP/1.1\r\nHost: localhost\r\nContent-Length: 3\r\n\r\nq=a");
	expect_problem(405, "allowed methods: GET, HEAD");
	ask_with("HEAD", "/api/v1/listings/nbs/rice", "");
	expect(200, "Content-Length: ");
	assert_string_equal(f.body, "");
	ask_with("HEAD", "/", "");
	expect(200, "Content-Type: text/html");
	assert_string_equal(f.body, "");
}

static void test_what_the_client_has_is_not_sent_again(void **state)
{
	static const char *const targets[] = {"/api/v1/search?q=rice", "/api/v1/listings/nbs/rice",
					      "/api/v1/members", "/listing/nbs/rice", "/?q=rice"};

	(void)state;
	for (size_t i = 0; i < sizeof targets / sizeof targets[0]; i++) {
		char header[128], etag[64];
		const char *at;

		get(targets[i]);
		expect(200, "ETag: \"");
		at = strstr(f.answer, "ETag: ");
		assert_int_equal(sscanf(at, "ETag: %63s", etag), 1);
		snprintf(header, sizeof header, "If-None-Match: W/\"x\", %s\r\n", etag);
		ask_with("GET", targets[i], header);
		expect(304, "ETag: \"");
		assert_null(strstr(f.answer, "Content-Length"));
		assert_null(strstr(f.answer, "Transfer-Encoding"));
		assert_string_equal(f.body, "");
		ask_with("GET", targets[i], "If-None-Match: \"other\"\r\n");
		expect(200, NULL);
	}
}

static void test_a_search_is_tagged_anew_when_the_catalogue_changes(void **state)
{
	char before[64], after[64];

	(void)state;
	get("/api/v1/search?q=maize");
	assert_int_equal(sscanf(strstr(f.answer, "ETag: "), "ETag: %63s", before), 1);
	do_control("{'op':'publish-begin'}");
	do_control(
		"{'op':'publish-put','items':[{'id':'maize','listing':{'title':{'en':'Maize'}}}]}");
	do_control("{'op':'publish-end'}");
	get("/api/v1/search?q=maize");
	assert_int_equal(sscanf(strstr(f.answer, "ETag: "), "ETag: %63s", after), 1);
	assert_string_not_equal(before, after);
	expect_text("\"maize\"");
	do_control("{'op':'withdraw','id':'maize'}");
}

static int catch_up(struct catalog_txn *txn, void *arg)
{
	return catalog_index_later_part_write(txn, f.scratch.charter, arg, 1);
}

/* The catalogue stays the same, and what is found of it does not. */
static void test_a_search_is_tagged_anew_when_the_index_has_caught_up(void **state)
{
	struct catalog_index_later_place place = {.begun = false};
	struct catalog_index_later_part *part;
	char before[64], header[128];
	struct catalog_txn *txn;

	(void)state;
	catalog_store_search_later(f.store, 0); /* nobody else uses it at the moment */
	do_control("{'op':'publish-begin'}");
	do_control(
		"{'op':'publish-put','items':[{'id':'maize','listing':{'title':{'en':'Maize'}}}]}");
	do_control("{'op':'publish-end'}");
	catalog_store_search_later(f.store, CATALOG_STORE_LATER_NEVER);
	get("/?q=maize");
	expect(200, "ETag: \"");
	assert_non_null(strstr(f.answer, "search index is being updated"));
	get("/search.csv?q=maize"); /* a file cannot say that something is missing in it */
	expect_problem(503, "try again later");
	get("/coverage");
	expect_text("search index is being updated");
	get("/?q=maize");
	assert_int_equal(sscanf(strstr(f.answer, "ETag: "), "ETag: %63s", before), 1);
	snprintf(header, sizeof header, "If-None-Match: %s\r\n", before);
	ask_with("GET", "/?q=maize", header);
	expect(304, NULL);
	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(catalog_index_later_part_read(txn, &place, &part), 0);
	catalog_store_end(txn);
	assert_int_equal(catalog_index_later_part_gather(part, f.scratch.charter,
							 catalog_index_lender_of(f.store)),
			 0);
	assert_int_equal(catalog_store_write(f.store, catch_up, &part), 0);
	catalog_index_later_part_free(part);
	ask_with("GET", "/?q=maize", header);
	expect(200, "ETag: \"");
	assert_null(strstr(f.answer, "search index is being updated"));
	do_control("{'op':'withdraw','id':'maize'}");
}

static void test_export_gives_every_current_listing_a_line(void **state)
{
	size_t lines = 0;

	(void)state;
	/* HTTP/1.0: no chunks in between. */
	send_raw("GET /api/v1/export HTTP/1.0\r\n\r\n");
	expect(200, "Content-Type: application/x-ndjson");
	for (const char *at = f.body; *at != '\0'; at++)
		lines += *at == '\n';
	assert_int_equal(lines, 4);
	get("/api/v1/export?member=uni");
	expect(200, NULL);
	get("/api/v1/export?member=nobody");
	expect_problem(404, "nobody");
}

static void test_a_connection_takes_one_request_after_another(void **state)
{
	const char *second;

	(void)state;
	send_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n"
		 "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
	expect(200, NULL);
	second = strstr(f.body, "HTTP/1.1 200");
	assert_non_null(second);
	assert_non_null(strstr(second, "\r\n\r\nok\n"));
}

/* --- requests that might be read in two ways ----------------------------------------------- */

static void refuse_raw(const char *request, unsigned status)
{
	send_raw(request);
	if (f.status != status)
		fail_msg("%s: %u instead of %u: %.300s", request, f.status, status, f.answer);
	/* Nothing that was hidden in the body was answered. */
	assert_null(strstr(f.answer, "HTTP/1.1 200"));
}

#define HIDDEN "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"

static void test_requests_that_hide_another_are_refused(void **state)
{
	(void)state;
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nContent-Length: 4\r\n"
		   "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n" HIDDEN,
		   400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n"
		   "\r\n0\r\n\r\n" HIDDEN,
		   400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n"
		   "Content-Length: 70\r\n\r\n" HIDDEN,
		   400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n"
		   "Content-Length: 0\r\n\r\n" HIDDEN,
		   400);
	refuse_raw(
		"GET /healthz HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\n\r\nhello" HIDDEN,
		400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nContent-Length: +0\r\n\r\n" HIDDEN,
		   400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nContent-Length : 70\r\n\r\n" HIDDEN,
		   400);
	refuse_raw(
		"GET /healthz HTTP/1.1\r\nHost: localhost\r\nContent-Length\t: 70\r\n\r\n" HIDDEN,
		400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost : localhost\r\n\r\n" HIDDEN, 400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nX y: z\r\n\r\n" HIDDEN, 400);
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nX: y\r\n"
		   " Content-Length: 70\r\n\r\n" HIDDEN,
		   400);
}

static void test_hosts_that_are_not_ours_are_refused(void **state)
{
	static const char *const ours[] = {"localhost",   "LocalHost:1",  "127.0.0.1",
					   "127.0.0.1:9", "127.8.8.8:70", "[::1]",
					   "[::1]:7480"};
	static const char *const others[] = {
		"example.org", "example.org:7480", "localhost.evil", "127.0.0.1.evil",
		"10.0.0.1",    "[fe80::1]",        "localhost@evil", ""};
	char request[200];

	(void)state;
	for (size_t i = 0; i < sizeof ours / sizeof ours[0]; i++) {
		snprintf(request, sizeof request,
			 "GET /healthz HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n", ours[i]);
		send_raw(request);
		if (f.status != 200)
			fail_msg("%s: %u", ours[i], f.status);
	}
	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
		snprintf(request, sizeof request,
			 "GET /healthz HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n",
			 others[i]);
		send_raw(request);
		if (f.status != 421 && f.status != 400)
			fail_msg("%s: %u", others[i], f.status);
	}
	refuse_raw("GET /healthz HTTP/1.1\r\nHost: localhost\r\nHost: example.org\r\n"
		   "Connection: close\r\n\r\n",
		   400);
	refuse_raw("GET /healthz HTTP/1.1\r\nConnection: close\r\n\r\n", 400);
}

static void test_headers_have_limits(void **state)
{
	static char headers[60 * 1024], request[64 * 1024];
	size_t len = 0;

	(void)state;
	for (size_t i = 0; i < 70; i++)
		len += (size_t)snprintf(headers + len, sizeof headers - len, "X-%zu: y\r\n", i);
	ask_with("GET", "/api/v1/status", headers);
	expect_problem(431, "64 headers");
	memset(headers, 'x', 9000);
	memcpy(headers, "X: ", 3);
	memcpy(headers + 9000, "\r\n", 3);
	ask_with("GET", "/api/v1/status", headers);
	expect_problem(431, "8,192");
	memset(headers, 'x', sizeof headers - 1);
	snprintf(request, sizeof request, "GET / HTTP/1.1\r\nHost: localhost\r\nX: %s\r\n\r\n",
		 headers);
	send_raw(request);
	assert_true(f.status == 431 || f.status == 0); /* closed before it could be read */
}

/* --- what can be told without a socket ----------------------------------------------------- */

static void test_accept_headers_are_read(void **state)
{
	(void)state;
	assert_true(node_http_request_accepts(NULL, "text/html"));
	assert_true(node_http_request_accepts("*/*", "text/html"));
	assert_true(node_http_request_accepts("text/*;q=0.1", "text/html"));
	assert_true(node_http_request_accepts("a/b, TEXT/HTML", "text/html"));
	assert_false(node_http_request_accepts("text/html;q=0, */*", "text/html"));
	assert_false(node_http_request_accepts("text/html;q=0.000", "text/html"));
	assert_false(node_http_request_accepts("application/json", "text/html"));
	assert_true(node_http_request_accepts("application/json;q=0.001", "application/json"));
	assert_int_equal(node_http_request_weight("a/b;version=1;q=0.25", "a/b"), 250);
	assert_int_equal(node_http_request_weight("a/b;q=0.5, a/b;v=2;q=0.4", "a/b"), 500);
	assert_int_equal(node_http_request_weight("a/*;q=0.5, a/b;q=0.4", "a/b"), 400);
	assert_int_equal(node_http_request_weight("a/b;q=0.", "a/b"), 0);
	assert_int_equal(node_http_request_weight("a/b;q=1.0", "a/b"), 1000);
}

static void test_the_host_of_the_public_url_is_ours(void **state)
{
	static const char url[] = "https://Data.example.org:8443/cat";

	(void)state;
	assert_true(node_http_request_is_public("data.example.org:8443", url));
	assert_true(node_http_request_is_public("data.example.org", "http://data.example.org"));
	assert_true(node_http_request_is_public("data.example.org:80", "http://data.example.org/"));
	assert_true(
		node_http_request_is_public("data.example.org:443", "https://data.example.org"));
	assert_true(
		node_http_request_is_public("data.example.org", "https://data.example.org:443"));
	assert_true(node_http_request_is_public("[2001:db8::1]:443", "https://[2001:db8::1]"));
	assert_false(
		node_http_request_is_public("data.example.org:80", "https://data.example.org"));
	assert_false(node_http_request_is_public("data.example.org", url));
	assert_false(node_http_request_is_public(":443", "https://"));
	assert_false(node_http_request_is_public("data.example.org:8443/cat", url));
	assert_false(node_http_request_is_public("data.example.org:84430", url));
	assert_false(node_http_request_is_public("", url));
	assert_false(node_http_request_is_public("", ""));
	assert_false(node_http_request_is_public("", NULL));
}

static void expect_names(const char *template, const char *path, const char *first,
			 const char *second)
{
	const char *const wanted[] = {first, second};
	struct catalog_span names[2] = {{NULL, 0}, {NULL, 0}};

	if (!node_http_route_fits(template, path, strlen(path), names))
		fail_msg("%s does not fit %s", path, template);
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(names[i].len, strlen(wanted[i]));
		assert_true(names[i].len == 0 ||
			    memcmp(names[i].bytes, wanted[i], names[i].len) == 0);
	}
}

static void test_a_path_fits_its_template(void **state)
{
	struct catalog_span names[2];

	(void)state;
	expect_names("/members", "/members", "", "");
	expect_names("/log/{member}", "/log/nbs", "nbs", "");
	expect_names("/table/{member}.csv", "/table/nbs.csv", "nbs", "");
	expect_names("/listing/{member}/{id}", "/listing/nbs/a/b.ttl", "nbs", "a/b.ttl");
	expect_names("/listing/{member}/{id}.ttl", "/listing/nbs/a/b.ttl.ttl", "nbs", "a/b.ttl");
	assert_false(node_http_route_fits("/members", "/members/", 9, names));
	assert_false(node_http_route_fits("/log/{member}", "/log/", 5, names));
	assert_false(node_http_route_fits("/log/{member}", "/log/nbs/x", 10, names));
	assert_false(node_http_route_fits("/l/{member}/{id}.ttl", "/l/nbs/.ttl", 11, names));
	assert_false(node_http_route_fits("/l/{member}/{id}.ttl", "/l/nbs/a.csv", 12, names));
}

static void test_entity_tags_are_compared(void **state)
{
	(void)state;
	assert_false(node_http_request_matches(NULL, "\"a\""));
	assert_true(node_http_request_matches("*", "\"a\""));
	assert_true(node_http_request_matches("\"b\" , W/\"a\"", "\"a\""));
	assert_false(node_http_request_matches("\"ab\"", "\"a\""));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_status_members_and_health_answer),
		cmocka_unit_test(test_metrics_are_openmetrics),
		cmocka_unit_test(test_metrics_are_text_for_who_prefers_it),
		cmocka_unit_test(test_search_finds_and_filters),
		cmocka_unit_test(test_a_listing_is_named_by_any_id),
		cmocka_unit_test(test_errors_are_problem_details),
		cmocka_unit_test(test_what_was_withdrawn_is_gone_with_who_when_and_why),
		cmocka_unit_test(test_methods_but_get_and_head_are_refused),
		cmocka_unit_test(test_what_the_client_has_is_not_sent_again),
		cmocka_unit_test(test_a_search_is_tagged_anew_when_the_catalogue_changes),
		cmocka_unit_test(test_a_search_is_tagged_anew_when_the_index_has_caught_up),
		cmocka_unit_test(test_export_gives_every_current_listing_a_line),
		cmocka_unit_test(test_a_connection_takes_one_request_after_another),
		cmocka_unit_test(test_requests_that_hide_another_are_refused),
		cmocka_unit_test(test_hosts_that_are_not_ours_are_refused),
		cmocka_unit_test(test_headers_have_limits),
		cmocka_unit_test(test_accept_headers_are_read),
		cmocka_unit_test(test_the_host_of_the_public_url_is_ours),
		cmocka_unit_test(test_a_path_fits_its_template),
		cmocka_unit_test(test_entity_tags_are_compared),
	};

	return cmocka_run_group_tests_name("http", tests, set_up, tear_down) == 0 ? 0 : 1;
}
