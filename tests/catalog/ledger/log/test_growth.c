#include "tests/test.h"

#include "catalog/ledger/log/growth.h"
#include "tests/catalog/proving.h"

#define DAY 86400

static size_t read_growth(struct fixture *f, size_t most,
			  struct catalog_log_growth points[CATALOG_LOG_GROWTH_MAX])
{
	struct catalog_txn *txn;
	size_t count = SIZE_MAX;

	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	assert_int_equal(catalog_log_growth_read(txn, SELF, most, points, &count), 0);
	catalog_store_end(txn);
	return count;
}

/* Publish so many more in a batch, as on a day. */
static void add(struct fixture *f, int64_t day, unsigned *listings, unsigned count)
{
	char id[32];

	f->time_s = TIME + day * DAY;
	for (unsigned i = 0; i < count; i++) {
		(void)snprintf(id, sizeof id, "dataset-%u", (*listings)++);
		put(f, id, id);
	}
	flush(f);
}

static void test_a_log_without_entries_has_not_grown(void **state)
{
	struct catalog_log_growth points[CATALOG_LOG_GROWTH_MAX];

	assert_int_equal(read_growth(*state, CATALOG_LOG_GROWTH_MAX, points), 0);
}

static void test_each_day_ends_with_what_there_was(void **state)
{
	struct catalog_log_growth points[CATALOG_LOG_GROWTH_MAX];
	unsigned listings = 0;

	add(*state, 0, &listings, 20);
	add(*state, 0, &listings, 20); /* a second batch of the day */
	add(*state, 100, &listings, 30);
	add(*state, 300, &listings, 40);
	assert_int_equal(read_growth(*state, CATALOG_LOG_GROWTH_MAX, points), 3);
	assert_int_equal(points[0].live, 40);
	assert_int_equal(points[0].time_s, TIME);
	assert_int_equal(points[1].live, 70);
	assert_int_equal(points[1].time_s, TIME + 100 * DAY);
	assert_int_equal(points[2].live, 110);
	assert_int_equal(read_growth(*state, 1, points), 1);
	assert_int_equal(points[0].live, 110);
}

/* Of many days there are as many points as asked for, each of them true. */
static void test_a_long_history_is_told_in_few_points(void **state)
{
	struct catalog_log_growth points[CATALOG_LOG_GROWTH_MAX];
	unsigned listings = 0;
	size_t count;

	for (int64_t day = 0; day < 60; day++)
		add(*state, day, &listings, 3);
	count = read_growth(*state, 8, points);
	assert_int_equal(count, 8);
	for (size_t i = 0; i < count; i++)
		assert_int_equal(points[i].live, 3 * ((points[i].time_s - TIME) / DAY + 1));
	assert_int_equal(points[count - 1].live, 180);
}

#define WITH_A_STORE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

TEST_MAIN("catalog/ledger/log/growth", WITH_A_STORE(test_a_log_without_entries_has_not_grown),
	  WITH_A_STORE(test_each_day_ends_with_what_there_was),
	  WITH_A_STORE(test_a_long_history_is_told_in_few_points))
