/* Canonical URLs, and what search engines and harvesters read.  This node belongs to nbs.  The
 * tests run in order. */
#include "tests/node/asking.h"

#include <time.h>

#include "catalog/base/count.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"
#include "node/answer/trust.h"
#include "node/http/export/canonical.h"
#include "node/http/page/prose.h"
#include "tests/catalog/council.h"

#define LOCAL "https://data.example.org"
#define OTHER "https://uni.example.org"
#define PAGE  "/listing/uni/wells"
#define SITE  "/members/uni"

static void publish(void)
{
	f.public_url = LOCAL;
	do_control("{'op':'member-set','url':'https://host.example.org/catalogue'}");
}

/* Publish a new version of uni's closed dataset, with these details. */
static void publish_uni(const char *details_json)
{
	static unsigned count;
	struct catalog_value *details = scratch_value(details_json), *listing;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};
	int64_t now_s = (int64_t)time(NULL);
	enum catalog_publisher_outcome outcome;
	struct catalog_publisher *publisher;
	struct catalog_buffer body = {0};
	char text[100];

	(void)snprintf(text, sizeof text, "{'title':{'en':'Wells %u'},'accessRights':'restricted'}",
		       ++count);
	listing = scratch_value(text);
	assert_int_equal(catalog_value_encode(details, &body), 0);
	assert_int_equal(catalog_publisher_new(f.store, f.scratch.charter, SCRATCH_UNI,
					       &f.scratch.uni, &publisher),
			 0);
	assert_int_equal(catalog_publisher_append(publisher, CATALOG_ENTRY_MEMBER,
						  CATALOG_DETAILS_ID, catalog_buffer_span(&body),
						  now_s, salt, &outcome),
			 0);
	assert_int_equal(catalog_publisher_put(publisher, "wells", listing, now_s, salt, &outcome),
			 0);
	assert_int_equal(catalog_publisher_flush(publisher, now_s, salt), 0);
	catalog_publisher_free(publisher);
	catalog_buffer_close(&body);
	catalog_value_free(listing);
	catalog_value_free(details);
}

static void expect_canonical(const char *start)
{
	static const char *const targets[] = {PAGE, SITE PAGE};
	static const char *const places[] = {
		"rel=\"canonical\" href=", "\"og:url\" content=", "\"url\":"};
	char text[200];

	for (size_t i = 0; i < COUNT(targets); i++) {
		get(targets[i]);
		for (size_t k = 0; k < COUNT(places); k++) {
			(void)snprintf(text, sizeof text, "%s\"%s" PAGE "\"", places[k], start);
			expect_text(text);
		}
	}
}

static void test_the_home_is_a_public_host_or_own_node(void **state)
{
	static const char *const cases[][2] = {
		{"{'site':'https://own.example.org'}", LOCAL SITE},
		{"{'url':'" OTHER "/'}", OTHER SITE},
		{"{'url':'http://uni.example.org'}", LOCAL SITE},
		{"{'url':'https://localhost'}", LOCAL SITE},
		{"{'url':'" OTHER "','host':'nobody'}", LOCAL SITE},
		{"{'url':'" OTHER "','host':'uni'}", LOCAL SITE},
		{"{'url':'" OTHER "','host':'nbs'}", "https://host.example.org/catalogue" SITE},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		publish_uni(cases[i][0]);
		expect_canonical(cases[i][1]);
		get(PAGE ".bib");
		expect_text(LOCAL PAGE);
	}
}

static void test_a_silent_host_is_no_home(void **state)
{
	const struct catalog_member *uni = catalog_charter_member(f.scratch.charter, SCRATCH_UNI);
	struct node_http_canonical_home home;
	struct catalog_txn *txn;

	(void)state;
	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(node_http_canonical_find(
				 txn, f.scratch.charter, uni, LOCAL,
				 (int64_t)time(NULL) + (int64_t)NODE_TRUST_OLD_S + 60, &home),
			 0);
	catalog_store_end(txn);
	assert_string_equal(home.url, "");
}

static void test_the_node_of_a_member_is_its_home(void **state)
{
	(void)state;
	publish_uni("{'url':'" OTHER "'}");
	expect_canonical(OTHER SITE);
	get("/dataset/uni/wells.nt");
	expect_text("<" OTHER SITE PAGE ">");
}

static void test_the_base_url_comes_first(void **state)
{
	static const char *const cases[][2] = {
		{LOCAL, LOCAL SITE},
		{OTHER, OTHER SITE},
		{"https://unknown.example.org", "https://unknown.example.org"}};
	static struct council council;

	(void)state;
	council.charter = f.scratch.charter;
	council.secrets[0] = f.scratch.nbs;
	for (size_t i = 0; i < COUNT(cases); i++) {
		council.change.verb = CATALOG_CHANGE_BASE;
		(void)snprintf(council.change.as.base, sizeof council.change.as.base, "%s",
			       cases[i][0]);
		council_add(&council);
		assert_int_equal(council_amend(&council, 1), 0);
		expect_canonical(cases[i][1]);
		get("/sitemap-1.xml");
		expect_text("<loc>" LOCAL SITE PAGE "</loc>");
	}
	catalog_buffer_close(&council.changes);
	catalog_buffer_close(&council.amendment);
}

static void expect_summary(const char *text, const char *expected)
{
	struct catalog_buffer line = {0};

	assert_int_equal(node_prose_summarise(text, &line), 0);
	assert_int_equal(catalog_buffer_append(&line, "", 1), 0);
	assert_string_equal((const char *)line.bytes, expected);
	catalog_buffer_close(&line);
}

static void test_a_summary_is_one_short_line(void **state)
{
	char text[3001] = "", cut[601];

	(void)state;
	expect_summary(" \n", "");
	expect_summary("# Wells\n**Dai**ly [depths](https://example.org).\n\n- a\n- b<br>c",
		       "Wells Daily depths. a b c");
	for (size_t i = 0; i < 3000; i++)
		text[i] = "井"[i % 3];
	(void)snprintf(cut, sizeof cut, "%.597s…", text);
	expect_summary(text, cut);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_the_home_is_a_public_host_or_own_node),
		cmocka_unit_test(test_a_silent_host_is_no_home),
		cmocka_unit_test(test_the_node_of_a_member_is_its_home),
		cmocka_unit_test(test_the_base_url_comes_first),
		cmocka_unit_test(test_a_summary_is_one_short_line),
	};

	return cmocka_run_group_tests_name("canonical", tests, set_up, tear_down) == 0 ? 0 : 1;
}
