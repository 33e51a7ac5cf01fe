/* Entity tags, the progress of indexing and the readiness probe follow the node's state. */
#include "tests/node/asking.h"

#include "catalog/upkeep/index_rebuild.h"
#include "node/budget.h"
#include "node/http/ckan/roster.h"

#define MAIZE "{'op':'publish-put','items':[{'id':'maize','listing':{'title':{'en':'Maize'}}}]}"

static char tag[64];

static void put(const char *request)
{
	do_control("{'op':'publish-begin'}");
	do_control(request);
	do_control("{'op':'publish-end'}");
}

static void publish(void)
{
	put("{'op':'publish-put','items':[{'id':'rice','listing':{'title':{'en':'Rice yield'}}},"
	    "{'id':'tea','listing':{'title':{'en':'Tea yield'}}}]}");
}

static void take_tag(const char *target)
{
	get(target);
	expect(200, "ETag: \"");
	assert_int_equal(sscanf(strstr(f.answer, "ETag: "), "ETag: %63s", tag), 1);
}

static unsigned revalidate(const char *target, const char *more)
{
	char headers[256];

	(void)snprintf(headers, sizeof headers, "If-None-Match: %s\r\n%s", tag, more);
	ask_with("GET", target, headers);
	return f.status;
}

static void test_a_tag_covers_the_request(void **state)
{
	(void)state;
	take_tag("/");
	assert_int_equal(revalidate("/", ""), 304);
	assert_int_equal(revalidate("/", "Accept-Language: fr\r\n"), 200);
	assert_int_equal(revalidate("/?q=tea", ""), 200);
	take_tag("/catalog");
	assert_int_equal(revalidate("/catalog", ""), 304);
	assert_int_equal(revalidate("/catalog", "Accept: application/ld+json\r\n"), 200);
	ask_with("GET", "/listing/nbs/none", "If-None-Match: *\r\n");
	expect(404, NULL);
}

static unsigned handler_calls;

static int count_call(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	(void)context;
	(void)ret_error;
	return catalog_buffer_print(&reply->body, "%u", ++handler_calls);
}

static void serve(const struct node_http_routes *routes)
{
	node_http_close(f.http);
	f.routes = routes;
	open_http();
}

static void test_the_handler_is_skipped_while_the_state_lasts(void **state)
{
	static const struct node_http_route route = {.path = "/",
						     .forms = {NODE_HTTP_REQUEST_TEXT},
						     .parameters = "",
						     .has_state_tag = true,
						     .answer = count_call};
	static struct node_http_routes routes;

	(void)state;
	routes = node_routes;
	routes.reads = &route;
	routes.read_count = 1;
	serve(&routes);
	take_tag("/");
	assert_int_equal(catalog_store_try(f.store, UINT64_MAX / 2), 0); /* a health check */
	if (revalidate("/", "") != 304) { /* only if the hour has just changed */
		assert_in_range(time(NULL) % 3600, 0, SECONDS_MAX);
		take_tag("/");
	}
	assert_int_equal(revalidate("/", ""), 304);
	serve(&routes); /* as after a reload */
	assert_int_equal(revalidate("/", ""), 200);
	serve(NULL);
}

static void test_a_tag_lasts_until_the_content_changes(void **state)
{
	(void)state;
	take_tag("/api/v1/listings/nbs/rice");
	do_control("{'op':'hide','targets':['nbs/tea'],'reason':'legal'}");
	assert_int_equal(revalidate("/api/v1/listings/nbs/rice", ""), 304);
	assert_non_null(strstr(f.answer, tag));
	take_tag("/listing/nbs/rice");
	do_control("{'op':'hide','targets':['nbs/rice'],'reason':'legal'}");
	assert_int_equal(revalidate("/listing/nbs/rice", ""), 451);
	do_control("{'op':'unhide','targets':['nbs/rice','nbs/tea']}");
}

static void test_a_search_by_rarest_words_needs_only_one(void **state)
{
	struct catalog_value *found = control("{'op':'search','text':'rice yield','rarest':true}");

	(void)state;
	assert_string_equal(scratch_text(found, "hits/0/id"), "rice");
	assert_string_equal(scratch_text(found, "hits/1/id"), "tea");
	catalog_value_free(found);
}

static int outdate_index(struct catalog_txn *txn, void *arg)
{
	static const uint8_t old[512] = {19};

	(void)arg;
	return catalog_store_put(txn, CATALOG_TABLE_INDEX,
				 (struct catalog_span){(const uint8_t *)"state", 5},
				 (struct catalog_span){old, sizeof old});
}

static int rebuild_step(struct catalog_txn *txn, void *more)
{
	uint64_t done;

	return catalog_index_rebuild_step(txn, f.scratch.charter, &done, more);
}

static void expect_rebuilding(const char *progress)
{
	static const char *const pages[] = {"/?q=rice", "/members/nbs", "/"};

	for (size_t i = 0; i < sizeof pages / sizeof *pages; i++) {
		get(pages[i]);
		expect(200, NULL);
		expect_text(progress);
		assert_null(strstr(f.body, "No datasets"));
		assert_null(strstr(f.body, "0 datasets"));
		assert_null(strstr(f.body, "timed out"));
	}
	expect_text("Search 2 datasets");
	get("/listing/nbs/rice");
	expect(200, NULL);
	get("/healthz");
	expect(200, NULL);
	get("/readyz");
	expect(503, "Retry-After");
}

static void test_a_rebuild_shows_progress_and_is_not_ready(void **state)
{
	bool more = true;

	(void)state;
	assert_int_equal(catalog_store_write(f.store, outdate_index, NULL), 0);
	expect_rebuilding("Datasets indexed: 0 of 2");
	assert_int_equal(catalog_store_write(f.store, rebuild_step, &more), 0);
	expect_rebuilding("Datasets indexed: 2 of 2");
	while (more)
		assert_int_equal(catalog_store_write(f.store, rebuild_step, &more), 0);
	get("/readyz");
	expect(200, "Cache-Control: no-store");
	get("/");
	assert_null(strstr(f.body, "Datasets indexed"));
}

static void put_many(int first, int count)
{
	do_control("{'op':'publish-begin'}");
	for (int i = first; i < first + count; i++) {
		char request[200];

		(void)snprintf(request, sizeof request,
			       "{'op':'publish-put','items':[{'id':'%d','listing':"
			       "{'title':{'en':'Survey'}}}]}",
			       i);
		do_control(request);
	}
	do_control("{'op':'publish-end'}");
}

static bool has_example(void)
{
	get("/");
	return strstr(f.body, "?q=zebras") != NULL;
}

static void test_a_large_catalogue_has_current_examples_and_bounded_searches(void **state)
{
	struct catalog_value *found;

	(void)state;
	put("{'op':'publish-put','items':[{'id':'z','listing':{'title':{'en':'Herds'},"
	    "'keyword':{'en':['zebras']}}}]}");
	put_many(0, 10000);
	found = control("{'op':'search','text':'survey rice tea yield','rarest':true}");
	assert_int_equal(catalog_value_count(scratch_at(found, "hits")), 2);
	catalog_value_free(found);
	assert_true(has_example());
	do_control("{'op':'hide','targets':['nbs/z'],'reason':'legal'}");
	assert_false(has_example());
	do_control("{'op':'unhide','targets':['nbs/z']}");
	assert_true(has_example());
	do_control("{'op':'withdraw','id':'z'}");
	assert_false(has_example());
}

static void test_only_a_large_lag_is_not_ready(void **state)
{
	(void)state;
	catalog_store_search_later(f.store, 0);
	put(MAIZE);
	catalog_store_search_later(f.store, 1);
	get("/");
	expect_text("Datasets indexed: 10,002 of 10,003");
	get("/readyz");
	expect(200, NULL);
	put_many(10000, 20010);
	get("/readyz");
	expect(503, NULL);
	catalog_store_search_later(f.store, 0); /* search = off */
	get("/readyz");
	expect(200, NULL);
}

static bool stop_at_third_check(void *checks)
{
	return ++*(unsigned *)checks == 3;
}

/* The budget is checked once a millisecond, and the earlier tests left 20,000 listings. */
static void test_a_roster_is_continued_after_its_budget(void **state)
{
	unsigned checks = 0;
	struct node_budget budget = {.must_stop = stop_at_third_check, .arg = &checks};
	struct node_ckan_roster *continued, *again;
	struct node_ckan *ckan;
	struct catalog_txn *txn;
	size_t count;

	(void)state;
	assert_int_equal(node_ckan_new(f.store, f.scratch.charter, &ckan), 0);
	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	node_budget_set(&budget);
	assert_int_equal(node_ckan_roster_get(ckan, txn, &continued), -EBUSY);
	node_budget_set(NULL);
	count = ckan->rosters->newest->count;
	assert_int_equal(node_ckan_roster_get(ckan, txn, &continued), 0);
	assert_true(count > 0 && count < continued->count);
	node_ckan_roster_forget(ckan);
	assert_int_equal(node_ckan_roster_get(ckan, txn, &again), 0);
	assert_int_equal(continued->count, again->count);
	assert_int_equal(continued->text.len, again->text.len);
	assert_memory_equal(continued->text.bytes, again->text.bytes, again->text.len);
	node_ckan_roster_release(continued);
	node_ckan_roster_release(again);
	catalog_store_end(txn);
	node_ckan_free(ckan);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_tag_covers_the_request),
		cmocka_unit_test(test_the_handler_is_skipped_while_the_state_lasts),
		cmocka_unit_test(test_a_tag_lasts_until_the_content_changes),
		cmocka_unit_test(test_a_search_by_rarest_words_needs_only_one),
		cmocka_unit_test(test_a_rebuild_shows_progress_and_is_not_ready),
		cmocka_unit_test(test_a_large_catalogue_has_current_examples_and_bounded_searches),
		cmocka_unit_test(test_only_a_large_lag_is_not_ready),
		cmocka_unit_test(test_a_roster_is_continued_after_its_budget),
	};

	return cmocka_run_group_tests_name("state", tests, set_up, tear_down) == 0 ? 0 : 1;
}
