/* Creators, columns and members are searched; titles stand in for a missing country or period; NOT
 * and AND are operators; and each filter counts what it leaves out for stating nothing. */
#include "tests/catalog/search/index/asking.h"

#include <string.h>

#include "catalog/base/json.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/words.h"
#include "catalog/search/query/left_out.h"

static const struct catalog_member members[] = {
	{.index = 1, .name = "mombasa-c", .title = "Mombasa County", .country = "KE"},
	{.index = 2, .name = "moi", .title = "Interior Ministry", .country = "TW"},
	{.index = 3, .name = "archive", .title = "Open Archive"},
};

/* Results are written as letters: "a" is the first listing.  ' stands for ". */
static const struct {
	size_t member;
	const char *json;
} listings[] = {
	{0, "{'title':{'en':'Village wells'},'creator':[{'name':{'und':'Amina Okello'}},"
	    "{'name':{'und':'Jean de la Roche'}}],'issued':'2021-06-01','license':'CC-BY-4.0',"
	    "'distribution':[{'format':'csv','extra':{'schema':{'fields':[{'name':'arsenic_mg'},"
	    "{'name':'waterDepth','title':'Salinity','description':'Read from piezometers'},"
	    "{'name':7,'description':7},'x']}}}]}"},
	{0, "{'title':{'en':'Arsenic in maize 2015'},'theme':['Health']}"},
	{0, "{'title':{'en':'Irrigated maize of India, 2001-2003'},'modified':'2020-01-01'}"},
	{0, "{'title':{'en':'Maize of India 2015'},'temporal':[{'start':'1990','end':'1990'}],"
	    "'spatial':[{'country':'UG','bbox':[30,-1,35,4]}],'license':'CC0-1.0'}"},
	{1, "{'title':{'zh-Hant':'105年交通事故'}}"},
	{2, "{'title':{'und':'Maize'},'distribution':[{'format':'xlsx'}]}"},
	{2, "{'title':{'en':'Rice since 2010'},'publisher':{'name':{'en':'Okello Trust'}}}"},
};
#define COUNT (sizeof listings / sizeof *listings)

static struct catalog_value *listing_at(size_t i)
{
	struct catalog_value *listing;
	char json[512];
	size_t len = strlen(listings[i].json);

	assert_true(len <= sizeof json);
	for (size_t k = 0; k < len; k++)
		json[k] = (char)(listings[i].json[k] == '\'' ? '"' : listings[i].json[k]);
	assert_int_equal(
		catalog_json_read((struct catalog_span){(uint8_t *)json, len}, &listing, NULL), 0);
	return listing;
}

static int add_all(struct catalog_txn *txn, void *arg)
{
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	(void)arg;
	for (size_t i = 0; r == 0 && i < COUNT; i++) {
		struct catalog_value *listing = listing_at(i);

		r = catalog_index_batch_add(batch, &members[listings[i].member], i, listing,
					    INT64_MAX);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

static int setup_listings(void **state)
{
	(void)setup(state);
	return catalog_store_write(((struct fixture *)*state)->store, add_all, NULL);
}

static void expect(struct fixture *fixture, const char *text, const char *expected)
{
	struct catalog_found found =
		ask(fixture, (struct catalog_query){.text = text, .sort = CATALOG_QUERY_BY_ENTRY});
	char letters[COUNT + 1] = "";

	for (size_t i = 0; i < found.count; i++)
		letters[i] = (char)('a' + found.hits[found.count - 1 - i].index);
	catalog_index_found_close(&found);
	if (strcmp(letters, expected) != 0)
		fail_msg("%s: found \"%s\", expected \"%s\"", text, letters, expected);
}

static void test_names_are_searched(void **state)
{
	expect(*state, "Okello", "ag");
	expect(*state, "creator:okello", "a");
	expect(*state, "creator:\"Amina Okello\"", "a");
	expect(*state, "creator:\"Okello Jean\"", "");
	expect(*state, "publisher:okello", "g");
	expect(*state, "language:fr", "");
	expect(*state, "Mombasa", "abcd");
	expect(*state, "\"Mombasa County\" wells", "a");
	expect(*state, "counties", "abcd");
	expect(*state, "moi", "e");
	expect(*state, "publisher:mombasa", "");
	expect(*state, "member:archive", "fg");
	expect(*state, "member:open", "");
}

static void test_columns_are_searched_with_a_low_weight(void **state)
{
	struct catalog_found found = ask(*state, (struct catalog_query){.text = "arsenic"});

	assert_int_equal(found.count, 2);
	assert_int_equal(found.hits[0].index, 1);
	assert_true(found.hits[0].score > 2 * found.hits[1].score);
	catalog_index_found_close(&found);
	expect(*state, "column:arsenic", "a");
	expect(*state, "column:arsenic_mg", "a");
	expect(*state, "column:arsen*", "a");
	expect(*state, "column:depth column:waterdepth column:salinity", "a");
	expect(*state, "piezometer column:piezometer", "a");
	expect(*state, "column:wells", "");
}

static void test_titles_stand_in_for_what_is_not_stated(void **state)
{
	expect(*state, "country:IN", "c");
	expect(*state, "country:KE", "ab");
	expect(*state, "region:\"Southern Asia\"", "c");
	expect(*state, "time:2015", "bg");
	expect(*state, "time:2016-12-31", "eg");
	expect(*state, "time:2002", "c");
	expect(*state, "time:..2000", "d");
}

static void test_not_and_and_are_operators(void **state)
{
	expect(*state, "maize NOT irrigated", "bdf");
	expect(*state, "maize AND NOT irrigated", "bdf");
	expect(*state, "NOT irrigated AND maize", "bdf");
	expect(*state, "NOT maize", "aeg");
	expect(*state, "maize NOT (india OR arsenic)", "f");
	expect(*state, "maize NOT(india NOT irrigated)", "bcf");
	expect(*state, "maize NOT \"maize of india\"", "bf");
	expect(*state, "maize NOT “maize of india”", "bf");
	expect(*state, "maize -title:« maize of india »", "bf");
	expect(*state, "maize -irrigated", "bdf");
	expect(*state, "maize -irrigated-", "c");
	expect(*state, "「india maize」", "");
	expect(*state, "“india maize", "cd");
	expect(*state, "maize NOT country:KE", "cdf");
	expect(*state, "irrigated OR NOT maize", "aceg");
	expect(*state, "maize NOT NOT india", "cd");
	expect(*state, "maize NOT -india", "cd");
	expect(*state, "AND maize AND AND india NOT", "cd");
	expect(*state, "(rice NOT) OR wells NOT OR NOT ()", "ag");
	expect(*state, "maize not irrigated", "");
	expect(*state, "maize \"NOT\" irrigated", "");
	expect(*state, "maize NOTirrigated", "");
}

static void expect_left_out(struct fixture *fixture, struct catalog_query query,
			    const char *expected)
{
	struct catalog_found found = ask(fixture, query);
	struct catalog_txn *txn;
	char counts[128] = "";

	assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
	for (int f = 0; f < CATALOG_INDEX_LEFT_OUT_FILTERS; f++) {
		size_t len = strlen(counts);
		uint64_t count;

		if ((found.filters >> f & 1) == 0)
			continue;
		assert_int_equal(catalog_index_left_out_count(txn, &query, f, &found, &count), 0);
		snprintf(counts + len, sizeof counts - len, "%s=%d ",
			 catalog_index_left_out_name(f), (int)count);
	}
	catalog_store_end(txn);
	assert_false(found.partial);
	catalog_index_found_close(&found);
	assert_string_equal(counts, expected);
}

static void test_filters_count_what_states_nothing(void **state)
{
	static const struct {
		struct catalog_query query;
		const char *counts;
	} cases[] = {
		{{.text = "maize"}, ""},
		{{.text = "maize -format:csv (country:KE OR rice)"}, ""},
		{{.text = "", .time_from = 1, .time_to = 2}, "time=2 "},
		{{.text = "maize", .time_from = 1, .time_to = 2}, "time=1 "},
		{{.text = "maize wells time:1970", .lenient = true}, "time=0 "},
		{{.text = "maize", .box = CATALOG_QUERY_BOX_WITHIN, .bbox = {0, 0, 1, 1}},
		 "bbox=3 "},
		{{.text = "", .since = 1}, "since=5 "},
		{{.text = "issued:2021..2022"}, "issued=6 "},
		{{.text = "modified:2020.."}, "modified=5 "},
		{{.text = "year:2021"}, "year=5 "},
		{{.text = "maize", .country = "FR"}, "country=1 "},
		{{.text = "country:FR OR country:KE"}, "country=2 "},
		{{.text = "", .theme = "heal"}, "theme=6 "},
		{{.text = "licence:CC0-1.0"}, "licence=5 "},
		{{.text = "language:en"}, "language=1 "},
		{{.text = "sector:health"}, "sector=7 "},
		{{.text = "use:yes"}, "use=5 "},
		{{.text = "use:unsaid"}, "use=0 "},
		{{.text = "", .usage = "research", .usage_answer = CATALOG_USE_YES}, "usage=5 "},
		{{.text = "format:csv", .member = "archive"}, "member=0 format=1 "},
		{{.text = "format:csv time:2015"}, "format=2 time=1 "},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		expect_left_out(*state, cases[i].query, cases[i].counts);
}

static void test_words_that_were_prepared_before_a_rename_are_stale(void **state)
{
	struct fixture *fixture = *state;
	struct catalog_value *listing = listing_at(0);
	struct catalog_member member = members[0];
	struct catalog_index_words *words;
	uint32_t slot;

	assert_int_equal(
		catalog_index_words_new(catalog_index_lender_of(fixture->store), 1, &words), 0);
	assert_int_equal(catalog_index_words_begin(words, &slot), 0);
	assert_int_equal(catalog_index_words_add(words, &member, listing, INT64_MAX), 0);
	assert_false(catalog_index_words_are_stale(words, &member));
	member.title[0] = 'N';
	assert_true(catalog_index_words_are_stale(words, &member));
	catalog_index_words_free(words);
	catalog_value_free(listing);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_names_are_searched),
		cmocka_unit_test(test_columns_are_searched_with_a_low_weight),
		cmocka_unit_test(test_titles_stand_in_for_what_is_not_stated),
		cmocka_unit_test(test_not_and_and_are_operators),
		cmocka_unit_test(test_filters_count_what_states_nothing),
		cmocka_unit_test(test_words_that_were_prepared_before_a_rename_are_stale),
	};

	return cmocka_run_group_tests(tests, setup_listings, teardown);
}
