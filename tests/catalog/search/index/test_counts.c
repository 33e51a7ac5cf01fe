/* A count equals the number of results behind it, for every facet, in random listings. */
#include "tests/catalog/search/index/asking.h"

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/search/query/close_set.h"
#include "catalog/search/query/left_out.h"

constexpr uint32_t SEED = 7;
constexpr size_t LISTINGS = 240;
constexpr size_t BATCH = 80;
constexpr size_t ROUNDS = 18;

#define BAN(purpose)                                                                               \
	"{'prohibition':{'action':'use','constraint':{'leftOperand':'purpose',"                    \
	"'operator':'eq','rightOperand':'" purpose "'}}}"

/* A listing has a title, and each other property or not.  The values overlap in many ways. */
static const struct {
	const char *key, *values[14];
} properties[] = {
	{"title",
	 {"{'en':'Water prices'}", "{'en':'Water pumps of Kenya'}", "{'en':'Bus stops'}",
	  "{'en':'Weekly bus prices'}", "{'en':'Weekly water tests'}", "{'zh-Hant':'公車站'}",
	  "{'und':'Los precios del agua en las ciudades'}", "{'en':'Schools in Peru 2020'}"}},
	{"language",
	 {"['zh']", "['zh-Hant']", "['zh-Hant-TW','zh-Hans']", "['zh','zh-Hant']", "['spa']",
	  "['es-419','en']", "['en-GB']", "['en-x-legal']", "['sw']"}},
	{"spatial",
	 {"[{'country':'KE'}]", "[{'country':'PE'},{'country':'KE'}]", "[{'name':{'en':'Europe'}}]",
	  "[{'name':{'en':'France'}}]", "[{'bbox':[1,2,3,4]}]"}},
	{"theme",
	 {"['Health']", "['Tourism']", "['Travel']", "['Sport','Housing']", "['Construction']",
	  "['Tourism, Housing']", "['Banking']", "['Bees (12)']", "['Bees']", "['Information']",
	  "['Communications']", "['https://example.org/themes/bees']", "['Health, Energy']"}},
	{"license",
	 {"'CC BY 4.0'", "'CC BY'", "'CC BY 3.0 DE'", "'CC BY-NC 4.0'", "'CC0'", "'Own terms'",
	  "'https://example.org/terms'", "'https://example.org/terms/2'", "'All rights reserved'",
	  "'https://creativecommons.org/licenses/by/4.0/legalcode'",
	  "'Code only: [BY](https://creativecommons.org/licenses/by/4.0/legalcode)'"}},
	{"policy", {BAN("ai training"), BAN("commercial"), BAN("education")}},
	{"accessRights", {"'public'", "'restricted'", "'https://example.org/NON_PUBLIC'"}},
	{"distribution",
	 {"[{'format':'CSV'},{'mediaType':'text/csv'}]", "[{'format':'xls, csv'}]",
	  "[{'downloadURL':'https://example.org/a.csv.gz'}]", "[{'format':'Tape'}]",
	  "[{'accessURL':'https://example.org/a.json'},{'format':'zip','license':'MIT'}]"}},
	{"keyword", {"{'en':['Rain','rain']}", "{'fr':['Été','pluie']}", "{'en':['ete','a, b']}"}},
	{"publisher", {"{'name':{'en':'Water Board'}}", "{'name':{'de':'Straßenamt'}}"}},
	{"frequency", {"'daily'", "'R/P1Y'", "'annual'", "'irregular'"}},
	{"issued", {"'2020-03-01'", "'2021'"}},
	{"identifier", {"['10.5281/zenodo.1']"}},
};

static const struct catalog_member members[] = {
	{.name = "nbs", .country = "KE", .sector = "statistics"},
	{.index = 1, .name = "uni", .country = "DE", .sector = "research"},
	{.index = 2, .name = "club"},
};

static uint32_t chance = SEED;

static size_t below(size_t end)
{
	chance = chance * 1664525U + 1013904223U;
	return (chance >> 12) % end;
}

static struct catalog_value *read_json(const char *text)
{
	struct catalog_value *value = NULL;
	char json[300];
	size_t len = 0;

	for (; text[len] != '\0'; len++)
		json[len] = (char)(text[len] == '\'' ? '"' : text[len]);
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, len}, &value, NULL),
		0);
	return value;
}

static int publish(struct catalog_txn *txn, void *arg)
{
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (size_t i = 0; r == 0 && i < BATCH; i++) {
		struct catalog_value *listing = catalog_value_new_map();

		for (size_t k = 0; k < COUNT(properties); k++) {
			size_t count = 1;

			while (properties[k].values[count] != NULL)
				count++;
			if (k == 0 || below(3) > 0)
				put(listing, properties[k].key,
				    read_json(properties[k].values[below(count)]));
		}
		r = catalog_index_batch_add(batch, &members[below(COUNT(members))],
					    *(size_t *)arg + i, listing, INT64_MAX);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

static int set_up(void **state)
{
	print_message("seed %u\n", SEED);
	setup(state);
	for (size_t i = 0; i < LISTINGS; i += BATCH)
		assert_int_equal(
			catalog_store_write(((struct fixture *)*state)->store, publish, &i), 0);
	return 0;
}

static uint64_t count_hits(struct fixture *fixture, struct catalog_query query)
{
	struct catalog_found found;
	uint64_t count;

	query.facets = 0;
	found = ask(fixture, query);
	count = found.count;
	assert_int_equal(count, found.total + found.more);
	catalog_index_found_close(&found);
	return count;
}

/* Each text is searched for its full matches, its close matches and all matches. */
static struct catalog_query query_of(size_t round)
{
	static const char *const texts[] = {
		"", "water", "water Kenya", "weekly bus pumps", "prices Peru", "bus tests"};
	static const enum catalog_query_partial kinds[] = {
		CATALOG_QUERY_PARTIAL_NONE, CATALOG_QUERY_PARTIAL_CLOSE, CATALOG_QUERY_PARTIAL_ALL};

	return (struct catalog_query){.text = texts[round / COUNT(kinds) % COUNT(texts)],
				      .partial = kinds[round % COUNT(kinds)],
				      .lenient = true,
				      .recognise = true,
				      .for_reader = true,
				      .facets = (UINT32_C(1) << CATALOG_INDEX_FACET_COUNTED) - 1,
				      .facet_values = CATALOG_INDEX_VALUES_MAX};
}

/* A value replaces the filter of its facet, but a permitted use joins the others. */
static void check_counts(struct fixture *fixture, const struct catalog_query *query,
			 const struct catalog_found *found, size_t checked[])
{
	for (enum catalog_index_facet f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		for (size_t i = 0;
		     catalog_index_facet_name(f) != NULL && i < found->facets[f].count; i++) {
			const struct catalog_facet_value *one = &found->facets[f].values[i];
			bool joins = f == CATALOG_INDEX_FACET_PERMITS && query->values[f] != NULL;
			struct catalog_query narrow = *query;
			char lines[CATALOG_INDEX_FACET_BYTES_MAX];
			uint64_t count;

			snprintf(lines, sizeof lines, "%s%s%s", one->value, joins ? "\n" : "",
				 joins ? query->values[f] : "");
			narrow.values[f] = lines;
			count = count_hits(fixture, narrow);
			if (count != one->count)
				fail_msg("seed %u, \"%s\": %s=%s counts %d, and finds %d", SEED,
					 query->text, catalog_index_facet_name(f), lines,
					 (int)one->count, (int)count);
			checked[f]++;
		}
}

static void test_a_count_equals_its_results(void **state)
{
	size_t checked[CATALOG_INDEX_FACET_COUNTED] = {0};

	for (size_t round = 0; round < ROUNDS; round++) {
		struct catalog_query query = query_of(round);
		struct catalog_found all = ask(*state, query), found;

		check_counts(*state, &query, &all, checked);
		for (size_t i = 0; i < 2; i++) {
			size_t f = i == 0 && round % 2 == 0 ? CATALOG_INDEX_FACET_PERMITS
							    : below(CATALOG_INDEX_FACET_COUNTED);

			if (catalog_index_facet_name(f) != NULL && all.facets[f].count > 0)
				query.values[f] =
					all.facets[f].values[below(all.facets[f].count)].value;
		}
		found = ask(*state, query);
		check_counts(*state, &query, &found, checked);
		catalog_index_found_close(&found);
		catalog_index_found_close(&all);
	}
	for (enum catalog_index_facet f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		assert_true(catalog_index_facet_name(f) == NULL || checked[f] >= ROUNDS);
}

/* A filter with all values of its facet removes exactly the listings that have none. */
static void test_left_out_counts_the_same_matches_as_the_heading(void **state)
{
	static const enum catalog_index_facet facets[] = {
		CATALOG_INDEX_FACET_FORMAT, CATALOG_INDEX_FACET_PLACE, CATALOG_INDEX_FACET_YEAR};
	struct fixture *fixture = *state;
	size_t with_partial = 0;

	for (size_t round = 0; round < ROUNDS * COUNT(facets); round++) {
		enum catalog_index_facet facet = facets[round / ROUNDS];
		struct catalog_query query = query_of(round);
		struct catalog_found all = ask(fixture, query), found;
		struct catalog_close_set set = {0};
		struct catalog_txn *txn;
		char lines[200] = "none";
		const char *why;
		uint64_t count;

		for (size_t i = 0; i < all.facets[facet].count; i++)
			snprintf(lines + strlen(lines), sizeof lines - strlen(lines), "\n%s",
				 all.facets[facet].values[i].value);
		query.values[facet] = lines;
		query.limit = 1;
		query.set = &set;
		assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
		assert_int_equal(catalog_index_find(txn, &query, &found, &why), 0);
		assert_int_equal(catalog_index_left_out_count(txn, &query, facet, &found, &count),
				 0);
		catalog_store_end(txn);
		assert_int_equal(count, all.total + all.more - found.total - found.more);
		with_partial +=
			query.partial == CATALOG_QUERY_PARTIAL_CLOSE && all.more > found.more;
		catalog_close_set_close(&set);
		catalog_index_found_close(&found);
		catalog_index_found_close(&all);
	}
	assert_true(with_partial > 0);
}

static void test_all_permitted_uses_must_hold(void **state)
{
	struct catalog_query query = {.text = ""};
	uint64_t both = total_of(*state, "permits:commercial permits:ai-training");

	assert_in_range(both, 1, total_of(*state, "permits:commercial") - 1);
	query.values[CATALOG_INDEX_FACET_PERMITS] = "commercial\nai-training";
	assert_int_equal(count_hits(*state, query), both);
	query = (struct catalog_query){
		.text = "", .usage = "commercial ai-training", .usage_answer = CATALOG_USE_YES};
	assert_int_equal(count_hits(*state, query), both);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_count_equals_its_results),
		cmocka_unit_test(test_left_out_counts_the_same_matches_as_the_heading),
		cmocka_unit_test(test_all_permitted_uses_must_hold),
	};

	return cmocka_run_group_tests(tests, set_up, teardown) == 0 ? 0 : 1;
}
