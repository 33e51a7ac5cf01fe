#include "tests/test.h"

#include "catalog/ledger/log/growth.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/ledger/log/row.h"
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

static int is_fast(struct fixture *f, int64_t now_s)
{
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	r = catalog_log_growth_is_fast(txn, SELF, now_s);
	catalog_store_end(txn);
	return r;
}

/* Change all of 1,000 listings so many times, and return how often the growth was fast. */
static int churn(struct fixture *f, unsigned rounds, int64_t interval_s)
{
	char id[32], title[32];
	int count = 0;

	for (unsigned round = 0; round < rounds; round++) {
		f->time_s += interval_s;
		(void)snprintf(title, sizeof title, "Round %u", round);
		for (unsigned i = 0; i < 1000; i++) {
			(void)snprintf(id, sizeof id, "dataset-%u", i);
			put(f, id, title);
		}
		flush(f);
		count += is_fast(f, f->time_s);
	}
	return count;
}

/* Pretend that a checkpoint has announced one more entry. */
static int announce_entry(struct catalog_txn *txn, void *arg)
{
	struct catalog_log_status status;

	(void)arg;
	assert_int_equal(catalog_log_status(txn, SELF, &status), 0);
	status.target_size++;
	return catalog_log_row_put(txn, SELF, &status);
}

static void test_hourly_changes_of_everything_are_fast_for_a_day(void **state)
{
	struct fixture *f = *state;

	assert_int_equal(churn(f, 21, 3600), 2);
	assert_int_equal(is_fast(f, f->time_s + DAY), 0);
	/* The number of listings in an incomplete log is not known yet. */
	assert_int_equal(catalog_store_write(f->store, announce_entry, NULL), 0);
	assert_int_equal(is_fast(f, f->time_s), 0);
}

static void test_a_daily_harvest_is_not_fast(void **state)
{
	struct fixture *f = *state;
	size_t count;

	assert_int_equal(churn(f, 21, DAY), 0);
	/* After pruning, all remaining entries are from the last day. */
	do
		assert_int_equal(catalog_prune_step(f->store, f->time_s + 1, &count), 0);
	while (count > 0);
	assert_int_equal(is_fast(f, f->time_s), 0);
}

static void test_a_large_new_log_is_not_fast(void **state)
{
	unsigned listings = 0;

	add(*state, 0, &listings, CATALOG_LOG_GROWTH_FLOOR + 1);
	assert_int_equal(is_fast(*state, TIME), 0);
}

#define WITH_A_STORE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

TEST_MAIN("catalog/ledger/log/growth", WITH_A_STORE(test_a_log_without_entries_has_not_grown),
	  WITH_A_STORE(test_hourly_changes_of_everything_are_fast_for_a_day),
	  WITH_A_STORE(test_a_daily_harvest_is_not_fast),
	  WITH_A_STORE(test_a_large_new_log_is_not_fast),
	  WITH_A_STORE(test_each_day_ends_with_what_there_was),
	  WITH_A_STORE(test_a_long_history_is_told_in_few_points))
