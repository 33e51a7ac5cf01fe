/* More listings than one window holds: totals, counts of facets and of listings with one title are
 * those that the numbers of the listings give, before the segments are merged and after. */
#include "tests/catalog/search/index/asking.h"

#include <string.h>

#include "catalog/search/index/batch.h"
#include "catalog/search/lists/list.h"
#include "catalog/search/index/segment.h"
#include "catalog/base/json.h"

#define BATCH     2000
#define LISTINGS  (11 * BATCH)
#define TITLES    7
#define COUNTRIES 3
#define KEYWORDS  301 /* more than a byte tells apart */
#define RARE      211 /* one listing in so many has the word */

static_assert(LISTINGS > CATALOG_INDEX_LIST_WINDOW, "they are more than one window");

static const char *const countries[COUNTRIES] = {"ke", "pe", "tw"};

struct adding {
	const struct catalog_member *member;
	unsigned first;
};

static int add_batch(struct catalog_txn *txn, void *arg)
{
	const struct adding *adding = arg;
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (unsigned n = adding->first; r == 0 && n < adding->first + BATCH; n++) {
		struct catalog_value *listing = NULL;
		struct catalog_json_error error;
		char json[300];
		int len = snprintf(
			json, sizeof json,
			"{\"title\":{\"en\":\"Wells t%u\"},\"keyword\":{\"en\":[\"k%u\"]},"
			"\"description\":{\"en\":\"%s %s\"},\"spatial\":[{\"country\":\"%s\"}],"
			"\"distribution\":[{\"format\":\"CSV\"},{\"format\":\"%s\"}]}",
			n % TITLES, n % KEYWORDS, n % 5 == 0 ? "deep" : "flat",
			n % RARE == 0 ? "salty" : "sweet", countries[n % COUNTRIES],
			n % 2 == 0 ? "PDF" : "CSV");

		assert_int_equal(
			catalog_json_read((struct catalog_span){(const uint8_t *)json, (size_t)len},
					  &listing, &error),
			0);
		r = catalog_index_batch_add(batch, adding->member, n, listing, INT64_MAX);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

static int tidy(struct catalog_txn *txn, void *arg)
{
	return catalog_index_tidy(txn, arg);
}

static uint32_t oldest_slots(struct fixture *fixture)
{
	struct catalog_index_state state;
	struct catalog_txn *txn;
	uint32_t slots;

	assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
	assert_int_equal(catalog_index_segment_state_open(txn, &state), 0);
	slots = state.segments[0].slots;
	catalog_index_segment_state_close(&state);
	catalog_store_end(txn);
	return slots;
}

static uint64_t count_of(const struct catalog_facet *facet, const char *value)
{
	for (size_t i = 0; i < facet->count; i++)
		if (strcmp(facet->values[i].value, value) == 0)
			return facet->values[i].count;
	return 0;
}

/* Ask what one listing in `every` has, of the second country alone or of all. */
static void check(struct fixture *fixture, const char *text, unsigned every, bool is_filtered)
{
	uint64_t titled[TITLES] = {0}, placed[COUNTRIES] = {0}, total = 0, even = 0, keyed = 0;
	struct catalog_found found =
		ask(fixture, (struct catalog_query){.text = text,
						    .country = is_filtered ? "PE" : NULL,
						    .gather = true,
						    .facets = 1u << CATALOG_INDEX_FACET_COUNTRY |
							      1u << CATALOG_INDEX_FACET_FORMAT |
							      1u << CATALOG_INDEX_FACET_KEYWORD,
						    .facet_values = KEYWORDS});

	for (unsigned n = 0; n < LISTINGS; n += every) {
		placed[n % COUNTRIES]++;
		if (is_filtered && n % COUNTRIES != 1)
			continue;
		total++;
		titled[n % TITLES]++;
		even += n % 2 == 0;
		keyed += n % KEYWORDS == RARE;
	}
	assert_int_equal(found.total, total);
	assert_int_equal(found.count, TITLES);
	for (size_t i = 0; i < found.count; i++)
		assert_int_equal(found.hits[i].like, titled[found.hits[i].index % TITLES] - 1);
	for (size_t i = 0; i < COUNTRIES; i++)
		assert_int_equal(count_of(&found.facets[CATALOG_INDEX_FACET_COUNTRY], countries[i]),
				 placed[i]);
	assert_int_equal(count_of(&found.facets[CATALOG_INDEX_FACET_FORMAT], "csv"), total);
	assert_int_equal(count_of(&found.facets[CATALOG_INDEX_FACET_FORMAT], "pdf"), even);
	assert_int_equal(count_of(&found.facets[CATALOG_INDEX_FACET_KEYWORD], "k211"), keyed);
	catalog_index_found_close(&found);
}

static void check_all(struct fixture *fixture)
{
	for (int is_filtered = 0; is_filtered < 2; is_filtered++) {
		check(fixture, "wells", 1, is_filtered != 0);
		check(fixture, "deep wells", 5, is_filtered != 0);
		check(fixture, "salty wells", RARE, is_filtered != 0);
	}
}

static void test_all_windows_are_counted(void **state)
{
	struct fixture *fixture = *state;
	struct adding adding = {&fixture->member, 0};

	for (; adding.first < LISTINGS; adding.first += BATCH)
		assert_int_equal(catalog_store_write(fixture->store, add_batch, &adding), 0);
	check_all(fixture);
	for (bool more = true; more;)
		assert_int_equal(catalog_store_write(fixture->store, tidy, &more), 0);
	assert_true(oldest_slots(fixture) > CATALOG_INDEX_LIST_WINDOW);
	check_all(fixture);
}

TEST_MAIN("windows", A_TEST(test_all_windows_are_counted))
