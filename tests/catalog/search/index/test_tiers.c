/* The order that people get: accidents, regions, and the facets of a page. */
#include "tests/scratch.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/search/index/derive.h"
#include "catalog/search/query/index.h"
#include "catalog/search/query/tiers.h"
#include "catalog/search/semantic/vectors.h"

#define OTHERS 200

/* A listing is named by a letter, starting with 'a'.  Its aside is lost in a long description. */
static const struct sample {
	const char *title, *place, *aside;
	size_t copies;
} samples[] = {
	{"Council minutes", "Kenya", "drinking water samples", 1},
	{"Drinking water", "Peru", "", 1},
	{"Samples of drinking water", "Kenya", "", 1},
	{"Truck rates", "Europe", "", 1},
	{"Weekly rates for the hire of a truck with or without a driver", "Germany", "", 1},
	{"Truck rates", "France", "", 1},
	{"Truck rates", "World", "", 1},
	{"Truck rates", "Western Africa", "", 1},
	{"Ferry tickets", "Peru", "", 1},
	{"Report", "Kenya", "ferry tickets refunds", CATALOG_INDEX_ENOUGH},
	{"Other tables", "Fiji", "", OTHERS},
};

static char dir[SCRATCH_BYTES];
static struct catalog_store *store;

static struct catalog_value *english(const char *text)
{
	return catalog_map_of("en", catalog_value_new_string(text));
}

static struct catalog_value *listing_of(const struct sample *sample)
{
	struct catalog_value *listing = catalog_map_of("title", english(sample->title));
	struct catalog_value *places = catalog_value_new_list();
	char text[4000];
	size_t len = (size_t)snprintf(text, sizeof text, "%s", sample->aside);

	while (len > 0 && len + 10 < sizeof text)
		len += (size_t)snprintf(text + len, sizeof text - len, " item");
	assert_int_equal(
		catalog_value_append(places, catalog_map_of("name", english(sample->place))), 0);
	catalog_map_value(&listing, "spatial", places);
	catalog_map_value(&listing, "description", english(text));
	return listing;
}

static int publish(struct catalog_txn *txn, void *arg)
{
	static const struct catalog_member member = {
		.name = "nbs", .title = "Statistics Germany", .country = "DE"};
	const struct sample *sample = &samples[*(size_t *)arg];
	struct catalog_value *listing = listing_of(sample);
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (size_t i = 0; r == 0 && i < sample->copies; i++)
		r = catalog_index_batch_add(batch, &member, *(size_t *)arg * OTHERS + i, listing,
					    0);
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	catalog_value_free(listing);
	return r;
}

static int set_up(void **state)
{
	(void)state;
	store = scratch_store(dir, 1);
	for (size_t i = 0; i < sizeof samples / sizeof *samples; i++)
		assert_int_equal(catalog_store_write(store, publish, &i), 0);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	scratch_end(dir, store);
	return 0;
}

static struct catalog_found find(struct catalog_query query)
{
	struct catalog_found found;
	struct catalog_txn *txn;
	const char *why;

	query.lenient = query.recognise = query.continues = query.for_reader = true;
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_index_find(txn, &query, &found, &why), 0);
	catalog_store_end(txn);
	return found;
}

/* Every page size gives the same list, in which capitals stand above the closest matches. */
static void check_order(const char *text, const char *expected, uint64_t total, uint64_t accidents)
{
	for (size_t limit = 1; limit <= strlen(expected); limit++) {
		struct catalog_found page = {0};
		char order[32] = "";
		size_t len = 0;

		do {
			struct catalog_found next = find((struct catalog_query){
				.text = text, .limit = limit, .cursor = page.cursor});

			catalog_index_found_close(&page);
			page = next;
			assert_int_equal(page.total, total);
			assert_int_equal(page.accidents, accidents);
			assert_true(len + page.count < sizeof order);
			for (size_t i = 0; i < page.count; i++)
				order[len++] = (char)((page.hits[i].is_closest ? 'a' : 'A') +
						      (int)(page.hits[i].index / OTHERS));
		} while (page.cursor != NULL);
		catalog_index_found_close(&page);
		assert_string_equal(order, expected);
	}
}

static void test_an_accident_is_among_the_closest_matches(void **state)
{
	struct catalog_found found = find(
		(struct catalog_query){.text = "drinking water samples", .offset = 2, .limit = 1});

	(void)state;
	assert_true(found.hits[0].is_closest && !found.hits[0].is_partial);
	catalog_index_found_close(&found);
	check_order("drinking water samples", "Cba", 2, 1);
	check_order("ferry tickets refunds", "JJJJJJJJJJi", 10, 0);
}

static uint64_t count_places(const char *text, bool for_page, const char *filter)
{
	struct catalog_query query = {.text = text,
				      .for_page = for_page,
				      .values[CATALOG_INDEX_FACET_PLACE] = filter,
				      .facets = 1u << CATALOG_INDEX_FACET_PLACE,
				      .limit = 1};
	struct catalog_found pages[2] = {find(query)};
	uint64_t sums[2] = {0};

	query.cursor = pages[0].cursor;
	pages[1] = find(query);
	for (size_t i = 0; i < 2; i++) {
		const struct catalog_facet *places = &pages[i].facets[CATALOG_INDEX_FACET_PLACE];

		for (size_t k = 0; k < places->count; k++)
			sums[i] += places->values[k].count;
		catalog_index_found_close(&pages[i]);
	}
	assert_int_equal(sums[0], sums[1]);
	return sums[0];
}

static void test_only_a_page_counts_the_partial_matches(void **state)
{
	(void)state;
	assert_int_equal(count_places("drinking water samples", true, NULL), 3);
	assert_int_equal(count_places("drinking water samples", true, "KE"), 3);
	assert_int_equal(count_places("drinking water samples", false, NULL), 2);
	assert_int_equal(count_places("ferry tickets refunds", true, NULL), 11);
	assert_int_equal(count_places("ferry tickets refunds", true, "PE"), 11);
}

static void test_a_region_follows_its_country(void **state)
{
	(void)state;
	check_order("truck rates France", "FDhge", 2, 0);
	check_order("truck rates Ghana", "Hgfde", 1, 0);
	check_order("truck rates Africa", "Hgfde", 1, 0);
	/* The member's country or name follows a named place, and another region comes last. */
	check_order("truck rates Germany", "EGFDH", 5, 0);
	check_order("truck rates Europe", "FDEGH", 5, 0);
	assert_int_equal(count_places("truck rates", true, NULL), 2);
}

static void test_a_stated_region_is_the_whole_name(void **state)
{
	static const struct {
		const char *name;
		size_t count;
	} names[] = {{"Europe", 1},
		     {"europe", 1},
		     {"EU", 1},
		     {"欧洲", 1},
		     {"Southeast Asia", 1},
		     {"Europe and Asia", 2},
		     {"Europe, Europe", 1},
		     {"Outside Europe", 0},
		     {"Europe without Germany", 0},
		     {"Kenya, East Africa", 0},
		     {"South Africa", 0},
		     {"World", 0},
		     {"Least developed countries", 0}};
	const struct catalog_place *regions[CATALOG_INDEX_DERIVE_REGIONS_MAX];

	(void)state;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		struct catalog_value *listing =
			listing_of(&(struct sample){"Exports to Asia", names[i].name, "", 1});

		if (catalog_index_derive_regions(listing, regions) != names[i].count)
			fail_msg("%s", names[i].name);
		catalog_value_free(listing);
	}
}

static void test_a_chinese_place_may_follow_a_year(void **state)
{
	struct catalog_found found =
		find((struct catalog_query){.text = "2019年宜蘭人口", .limit = 1});

	(void)state;
	assert_int_equal(found.understood_count, 2);
	assert_string_equal(found.understood[1].code, "TW-ILA");
	catalog_index_found_close(&found);
}

/* Only the first listing is near the query, with a cosine of 0.62. */
static bool read_vector(void *arg, uint32_t row, int8_t ret_values[CATALOG_VECTOR_DIMENSIONS_MAX])
{
	(void)arg;
	ret_values[0] = row == 0 ? 100 : 0;
	ret_values[1] = 127;
	return true;
}

static size_t count_neighbours(double cosine_min, const char *country)
{
	static const struct catalog_vector vector = {2, {1}, {127, 0}};
	const _Atomic uint64_t ready = UINT64_MAX;
	const uint64_t bits[64] = {1};
	uint32_t docs[64];
	const struct catalog_vectors vectors = {2, 64, 64, docs, bits, &ready, read_vector, NULL};
	struct catalog_found found;
	size_t count;

	for (uint32_t i = 0; i < 64; i++)
		docs[i] = i;
	found = find((struct catalog_query){.text = "parliament",
					    .country = country,
					    .limit = 10,
					    .vector = &vector,
					    .vectors = &vectors,
					    .cosine_min = cosine_min});
	assert_true(found.is_semantic);
	count = found.count;
	catalog_index_found_close(&found);
	return count;
}

static void test_a_neighbour_among_many_listings_needs_the_least_cosine(void **state)
{
	(void)state;
	assert_int_equal(count_neighbours(0, NULL), 1);
	assert_int_equal(count_neighbours(0.7, NULL), 0);
	assert_int_equal(count_neighbours(0, "KE"), 1);
	assert_int_equal(count_neighbours(0.7, "KE"), 0); /* few listings pass this filter */
	assert_int_equal(count_neighbours(0.7, "KE\nFJ"), 0);
	assert_int_equal(count_neighbours(0, "PE"), 0);
}

static void test_identifiers(void **state)
{
	static const char *const codes[] = {"XK-4471", " xk4471 ", "ABC-DEF", "a_b", "example.org"};
	static const char *const words[] = {"",       "GDP",       "rice.",
					    "e-bike", "rice 2019", "2019年人口"};

	(void)state;
	for (size_t i = 0; i < sizeof codes / sizeof *codes; i++)
		assert_true(catalog_index_tiers_is_identifier(codes[i]));
	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		assert_false(catalog_index_tiers_is_identifier(words[i]));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_an_accident_is_among_the_closest_matches),
		cmocka_unit_test(test_only_a_page_counts_the_partial_matches),
		cmocka_unit_test(test_a_region_follows_its_country),
		cmocka_unit_test(test_a_stated_region_is_the_whole_name),
		cmocka_unit_test(test_a_chinese_place_may_follow_a_year),
		cmocka_unit_test(test_a_neighbour_among_many_listings_needs_the_least_cosine),
		cmocka_unit_test(test_identifiers),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
