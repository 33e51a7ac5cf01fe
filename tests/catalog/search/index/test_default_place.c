#include "catalog/search/index/default_place.h"

#include <stdio.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/ledger/charter/founding.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/search/index/entry.h"
#include "catalog/search/query/index.h"
#include "tests/scratch.h"
#include "tests/test.h"

#define STEP CATALOG_INDEX_DEFAULT_PLACE_STEP

enum { FIRST, SECOND, MEMBERS }; /* the members' logs */

static struct {
	struct catalog_secret secrets[MEMBERS];
	struct catalog_charter *charter;
	char dir[SCRATCH_BYTES];
	struct catalog_store *store;
	size_t turn;
} f;

static const uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};

static int set_up(void **state)
{
	struct catalog_member members[MEMBERS] = {
		{.index = FIRST, .name = "moh", .title = "Health", .country = "UG"},
		{.index = SECOND, .name = "nbs", .title = "Statistics", .country = "UG"}};
	struct catalog_founding founding = {.name = "Test",
					    .members = members,
					    .member_count = MEMBERS,
					    .council = &members[0].key,
					    .council_count = 1,
					    .threshold = 1};
	struct catalog_buffer amendment = {0};

	(void)state;
	for (size_t i = 0; i < MEMBERS; i++) {
		(void)snprintf(members[i].sector, sizeof members[i].sector, "health");
		crypto_sign_seed_keypair(members[i].key.bytes, f.secrets[i].bytes,
					 (const uint8_t[32]){(uint8_t)(i + 1)});
	}
	assert_int_equal(catalog_founding_sign(&founding, f.secrets, 1, &amendment, NULL), 0);
	assert_int_equal(catalog_charter_new(catalog_buffer_span(&amendment), &f.charter), 0);
	catalog_buffer_close(&amendment);
	f.store = scratch_store(f.dir, 1);
	f.turn = 0;
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	scratch_end(f.dir, f.store);
	catalog_charter_free(f.charter);
	return 0;
}

static struct catalog_publisher *begin(uint32_t log)
{
	struct catalog_publisher *publisher;

	assert_int_equal(
		catalog_publisher_new(f.store, f.charter, log, &f.secrets[log], &publisher), 0);
	return publisher;
}

static void finish(struct catalog_publisher *publisher)
{
	assert_int_equal(catalog_publisher_flush(publisher, 100, salt), 0);
	catalog_publisher_free(publisher);
}

static void publish(uint32_t log, unsigned first, unsigned count, const char *title)
{
	struct catalog_value *listing =
		catalog_map_of("title", catalog_map_of("en", catalog_value_new_string(title)));
	struct catalog_publisher *publisher = begin(log);
	enum catalog_publisher_outcome outcome;
	char id[32];

	for (unsigned i = first; i < first + count; i++) {
		(void)snprintf(id, sizeof id, "dataset-%u", i);
		assert_int_equal(catalog_publisher_put(publisher, id, listing, 100, salt, &outcome),
				 0);
	}
	finish(publisher);
	catalog_value_free(listing);
}

static void set_place(uint32_t log, const char *code)
{
	struct catalog_value *details = catalog_map_of("place", catalog_value_new_string(code));
	struct catalog_publisher *publisher = begin(log);
	enum catalog_publisher_outcome outcome;
	struct catalog_buffer body = {0};

	assert_int_equal(catalog_value_encode(details, &body), 0);
	assert_int_equal(catalog_publisher_append(publisher, CATALOG_ENTRY_MEMBER,
						  CATALOG_DETAILS_ID, catalog_buffer_span(&body),
						  100, salt, &outcome),
			 0);
	finish(publisher);
	catalog_buffer_close(&body);
	catalog_value_free(details);
}

static int step(void)
{
	return catalog_index_default_place_step(f.store, f.charter, &f.turn);
}

/* Count the listings of a place, or all for NULL. */
static uint64_t found(const char *place)
{
	struct catalog_query query = {
		.text = "", .limit = 1, .values[CATALOG_INDEX_FACET_PLACE] = place};
	struct catalog_found result;
	struct catalog_txn *txn;
	const char *why;
	uint64_t total;

	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(catalog_index_find(txn, &query, &result, &why), 0);
	total = result.total;
	catalog_index_found_close(&result);
	catalog_store_end(txn);
	return total;
}

/* The document of the first indexed entry from index on.  Reindexing gives it another number. */
static uint32_t document(uint32_t log, uint64_t index)
{
	struct catalog_txn *txn;
	uint32_t doc;

	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(catalog_index_entry_next(txn, log, &index), 0);
	assert_int_equal(catalog_index_entry_get(txn, log, index, &doc), 0);
	catalog_store_end(txn);
	return doc;
}

static void test_only_affected_listings_are_reindexed(void **state)
{
	uint32_t other, placed, silent;

	(void)state;
	publish(SECOND, 0, 1, "Rainfall");
	publish(FIRST, 0, 1, "Ports of Peru");
	publish(FIRST, 1, 1, "Rainfall");
	other = document(SECOND, 0);
	placed = document(FIRST, 0);
	silent = document(FIRST, 1);
	assert_int_equal(step(), 0);
	set_place(FIRST, "TZ");
	assert_int_equal(step(), 1);
	assert_int_equal(step(), 0);
	assert_int_equal(found("TZ"), 1);
	assert_int_equal(found("PE"), 1);
	assert_int_equal(document(SECOND, 0), other);
	assert_int_equal(document(FIRST, 0), placed);
	assert_int_not_equal(document(FIRST, 1), silent);
}

static void test_changes_are_coalesced(void **state)
{
	(void)state;
	set_place(FIRST, "TZ");
	publish(FIRST, 0, STEP + 10, "Rainfall");
	set_place(FIRST, "KE");
	set_place(FIRST, "TZ");
	assert_int_equal(step(), 0);

	set_place(FIRST, "KE");
	assert_int_equal(step(), 1);
	assert_int_equal(found("KE"), STEP);
	assert_int_equal(found("TZ"), 10);
	set_place(FIRST, "GH");
	set_place(FIRST, "MW");
	assert_int_equal(step(), 1);
	publish(FIRST, STEP + 10, 1, "Soils");
	assert_int_equal(found(NULL), STEP + 11);
	f.turn = 0; /* all that a restart loses */
	assert_int_equal(step(), 1);
	assert_int_equal(step(), 0);
	assert_int_equal(found("MW"), STEP + 11);
}

static void test_members_take_turns(void **state)
{
	(void)state;
	publish(FIRST, 0, STEP + 10, "Rainfall");
	publish(SECOND, 0, 3, "Rainfall");
	set_place(FIRST, "TZ");
	set_place(SECOND, "GH");
	assert_int_equal(step(), 1);
	set_place(FIRST, "KE");
	assert_int_equal(step(), 1);
	assert_int_equal(found("GH"), 3);
}

static void test_superseded_entries_cost_no_step(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 6; i++)
		publish(FIRST, 0, STEP / 4, i % 2 == 0 ? "Rainfall" : "Soils");
	set_place(FIRST, "TZ");
	assert_int_equal(step(), 1);
	assert_int_equal(step(), 0);
	assert_int_equal(found("TZ"), STEP / 4);
}

#define PLACE_TEST(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

TEST_MAIN("default_place", PLACE_TEST(test_only_affected_listings_are_reindexed),
	  PLACE_TEST(test_changes_are_coalesced), PLACE_TEST(test_members_take_turns),
	  PLACE_TEST(test_superseded_entries_cost_no_step))
