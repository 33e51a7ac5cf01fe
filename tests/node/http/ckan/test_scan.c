/* CKAN searches that read listings: which ones they skip, and when they stop early. */
#include "tests/node/asking.h"

#include "catalog/base/value_get.h"
#include "catalog/search/index/trigrams.h"
#include "node/http/ckan/match.h"

static struct node_ckan *ckan;

static void publish(void)
{
	do_control("{'op':'publish-begin'}");
	do_control("{'op':'publish-put','items':["
		   "{'id':'a','listing':{'title':{'en':'A'},'landingPage':'https://a.example/"
		   "Rainfall',"
		   "'distribution':[{'downloadURL':'https://a.example/Barley.csv'}]}},"
		   "{'id':'b','listing':{'title':{'en':'B'},"
		   "'distribution':[{'downloadURL':'https://a.example/b.csv'}]}},"
		   "{'id':'c','listing':{'title':{'en':'C'},"
		   "'distribution':[{'downloadURL':'https://a.example/c.csv'}]}},"
		   "{'id':'d','listing':{'title':{'en':'D'},"
		   "'distribution':[{'downloadURL':'https://a.example/d.csv'}]}}]}");
	do_control("{'op':'publish-end'}");
}

static void check(const char *call, int64_t count, size_t shown, bool is_partial)
{
	struct catalog_value *answer;
	char target[200];

	(void)snprintf(target, sizeof target, "/api/3/action/%s", call);
	get(target);
	expect(200, NULL);
	answer = json();
	assert_int_equal(scratch_int(answer, "result/count"), count);
	assert_int_equal(catalog_value_count(scratch_at(answer, "result/results")), shown);
	assert_int_equal(catalog_value_get_bool(scratch_at(answer, "result"), "partial"),
			 is_partial);
	catalog_value_free(answer);
}

static size_t candidates(enum catalog_index_trigrams_field field, const char *pattern)
{
	struct node_ckan_match match;
	size_t count;

	assert_int_equal(node_ckan_match_open(ckan, NULL, &match, &f.error), 0);
	assert_int_equal(catalog_index_trigrams_narrow(match.txn, &match.table, field, pattern, "",
						       match.rows),
			 0);
	count = node_ckan_match_size(&match);
	node_ckan_match_close(&match);
	return count;
}

static void test_trigrams_exclude_listings(void **state)
{
	(void)state;
	assert_int_equal(candidates(CATALOG_INDEX_TRIGRAMS_URL, "*rainFALL*"), 1);
	assert_int_equal(candidates(CATALOG_INDEX_TRIGRAMS_NAMES, "barley"), 1);
	assert_int_equal(candidates(CATALOG_INDEX_TRIGRAMS_NAMES, "rainfall"), 0);
	assert_int_equal(candidates(CATALOG_INDEX_TRIGRAMS_NAMES, "zz"), 4);
}

static void test_a_late_search_stops_only_beyond_the_page(void **state)
{
	(void)state;
	check("resource_search?query=name:csv&limit=1", 2, 1, true);
	assert_false(has_header("ETag:"));
	check("resource_search?query=name:csv&limit=1&offset=1", 3, 1, true);
	check("resource_search?query=name:csv&limit=1&offset=3", 4, 1, false);
	check("resource_search?query=state:active&limit=1", 2, 1, true);
	check("resource_search?query=name:csv&limit=1&order_by=name", 4, 1, false);
	check("resource_search?query=url:barley&limit=1", 1, 1, false);
}

static int new_state(struct catalog_store *store, const struct catalog_charter *charter,
		     struct node_log *log, void **ret_state)
{
	assert_int_equal(node_routes.new_state(store, charter, log, ret_state), 0);
	ckan = ((struct node_http_state *)*ret_state)->ckan;
	ckan->count_ms = -1; /* every search is late from the start */
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_trigrams_exclude_listings),
		cmocka_unit_test(test_a_late_search_stops_only_beyond_the_page),
	};
	static struct node_http_routes routes;

	routes = node_routes;
	routes.new_state = new_state;
	f.routes = &routes;
	return cmocka_run_group_tests(tests, set_up, tear_down);
}
