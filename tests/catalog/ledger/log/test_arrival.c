#include "tests/scratch.h"

#include <errno.h>

#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/log.h"
#include "catalog/base/value.h"

static int64_t clock_s, signed_s;

static int64_t now_s(void)
{
	return clock_s;
}

/* One entry at a time, in logs 3 and 5. */
struct step {
	uint32_t log;
	enum catalog_entry_kind kind;
	const char *id;
};

static int append(struct catalog_txn *txn, void *arg)
{
	const struct step *step = arg;
	struct catalog_member member = {.index = step->log, .name = "nbs", .country = "KE"};
	struct catalog_value *listing = catalog_value_new_map(), *title = catalog_value_new_map();
	struct catalog_buffer body = {0}, bytes = {0};
	struct catalog_entry entry = {
		.kind = step->kind, .time_s = signed_s, .prev = CATALOG_ENTRY_PREV_NONE};
	struct catalog_span span;
	int r;

	assert_int_equal(catalog_value_set(title, "en", catalog_value_new_string("Rice")), 0);
	assert_int_equal(catalog_value_set(listing, "title", title), 0);
	if (step->kind == CATALOG_ENTRY_WITHDRAW)
		catalog_value_free(catalog_value_take(listing, "title"));
	assert_int_equal(catalog_value_encode(listing, &body), 0);
	(void)snprintf(entry.id, sizeof entry.id, "%s", step->id);
	entry.body = catalog_buffer_span(&body);
	r = catalog_log_find(txn, step->log, CATALOG_ENTRY_PUT, step->id, &entry.prev, NULL);
	assert_true(r == 0 || r == -ENOENT);
	assert_int_equal(catalog_entry_encode(&entry, &bytes), 0);
	span = catalog_buffer_span(&bytes);
	r = catalog_log_append(txn, &member, &span, 1);
	catalog_value_free(listing);
	catalog_buffer_close(&body);
	catalog_buffer_close(&bytes);
	return r;
}

static void take(struct catalog_store *store, int64_t at_s, uint32_t log,
		 enum catalog_entry_kind kind, const char *id)
{
	struct step step = {log, kind, id};

	clock_s = at_s;
	assert_int_equal(catalog_store_write(store, append, &step), 0);
}

/* What a walk from a place on tells: "5a@20 3b@30-", a dash after what is withdrawn. */
static const char *told(struct catalog_store *store, uint64_t from, uint64_t *ret_place)
{
	static char text[2000];
	struct catalog_arrival_walk *walk;
	struct catalog_arrival arrival;
	struct catalog_txn *txn;
	size_t len = 0;
	int r;

	text[0] = '\0';
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_arrival_walk_open(txn, from, &walk), 0);
	while ((r = catalog_arrival_walk_next(walk, 1, &arrival)) == 0 || r == -EAGAIN)
		if (r == 0)
			len += (size_t)snprintf(
				text + len, sizeof text - len, "%s%u%s@%lld%s", len > 0 ? " " : "",
				arrival.log, arrival.entry.id, (long long)arrival.time_s,
				arrival.entry.kind == CATALOG_ENTRY_WITHDRAW ? "-" : "");
	assert_int_equal(r, -ENOENT);
	if (ret_place != NULL)
		*ret_place = catalog_arrival_walk_place(walk);
	catalog_arrival_walk_close(walk);
	catalog_store_end(txn);
	return text;
}

static const char *told_since(struct catalog_store *store, int64_t time_s)
{
	struct catalog_txn *txn;
	uint64_t place = 0;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_arrival_since(txn, time_s, &place), 0);
	catalog_store_end(txn);
	return told(store, place, NULL);
}

static void test_each_listing_is_told_once_where_it_changed_last(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	uint64_t place;

	(void)state;
	catalog_store_use_clock(store, now_s);
	assert_string_equal(told(store, 0, &place), "");
	take(store, 10, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 10, 3, CATALOG_ENTRY_PUT, "b");
	take(store, 20, 5, CATALOG_ENTRY_PUT, "a");
	assert_string_equal(told(store, 0, &place), "3a@10 3b@10 5a@20");
	take(store, 30, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 40, 3, CATALOG_ENTRY_WITHDRAW, "b");
	assert_string_equal(told(store, 0, NULL), "5a@20 3a@30 3b@40-");
	assert_string_equal(told(store, place, &place), "3a@30 3b@40-");
	assert_string_equal(told(store, place, NULL), "");
	scratch_end(dir, store);
}

static void test_stamps_never_go_back(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	catalog_store_use_clock(store, now_s);
	take(store, 100, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 50, 3, CATALOG_ENTRY_PUT, "b"); /* the clock was set back */
	take(store, 101, 3, CATALOG_ENTRY_PUT, "c");
	assert_string_equal(told(store, 0, NULL), "3a@100 3b@100 3c@101");
	assert_string_equal(told_since(store, 0), "3a@100 3b@100 3c@101");
	assert_string_equal(told_since(store, 100), "3a@100 3b@100 3c@101");
	assert_string_equal(told_since(store, 101), "3c@101");
	assert_string_equal(told_since(store, 102), "");
	scratch_end(dir, store);
}

static void test_many_seconds_are_found_quickly_and_rightly(void **state)
{
	char dir[SCRATCH_BYTES], id[20];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	catalog_store_use_clock(store, now_s);
	for (unsigned i = 0; i < 60; i++) {
		(void)snprintf(id, sizeof id, "%u", i);
		take(store, 1000 + i / 3 * 10, i % 2 == 0 ? 3 : 5, CATALOG_ENTRY_PUT, id);
	}
	for (unsigned i = 0; i < 20; i++) {
		(void)snprintf(id, sizeof id, "%u%u@%u", i * 3 % 2 == 0 ? 3 : 5, i * 3,
			       1000 + i * 10);
		assert_memory_equal(told_since(store, 1000 + i * 10), id, strlen(id));
		assert_memory_equal(told_since(store, 1000 + i * 10 - 5), id, strlen(id));
	}
	scratch_end(dir, store);
}

static int forget(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return catalog_store_clear(txn, CATALOG_TABLE_ARRIVALS);
}

static int catch_up(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return catalog_arrival_catch_up(txn);
}

static void test_what_an_earlier_version_took_has_the_time_of_opening(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	take(store, 0, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 0, 5, CATALOG_ENTRY_PUT, "b");
	take(store, 0, 3, CATALOG_ENTRY_PUT, "c");
	assert_int_equal(catalog_store_write(store, forget, NULL), 0);
	catalog_store_use_clock(store, now_s);
	clock_s = 500;
	assert_int_equal(catalog_store_write(store, catch_up, NULL), 0);
	assert_string_equal(told(store, 0, NULL), "3a@500 5b@500 3c@500");
	clock_s = 600;
	assert_int_equal(catalog_store_write(store, catch_up, NULL), 0);
	take(store, 700, 3, CATALOG_ENTRY_PUT, "a");
	assert_string_equal(told(store, 0, NULL), "5b@500 3c@500 3a@700");
	assert_int_equal(catalog_store_write(store, forget, NULL), 0);
	take(store, 800, 3, CATALOG_ENTRY_PUT, "d"); /* nobody has caught up */
	assert_string_equal(told(store, 0, NULL), "5b@800 3c@800 3a@800 3d@800");
	scratch_end(dir, store);
}

static int last_reset(struct catalog_store *store, struct catalog_arrival_reset *ret_reset)
{
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	r = catalog_arrival_last_reset(txn, ret_reset);
	catalog_store_end(txn);
	return r;
}

static void test_future_times_are_reset(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_arrival_reset reset;

	(void)state;
	catalog_store_use_clock(store, now_s);
	take(store, 1000, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 90000, 3, CATALOG_ENTRY_PUT, "b");
	take(store, 90001, 5, CATALOG_ENTRY_PUT, "c");
	take(store, 1010, 3, CATALOG_ENTRY_PUT, "d");
	take(store, 1020, 3, CATALOG_ENTRY_PUT, "e");
	assert_string_equal(told(store, 0, NULL), "3a@1000 3b@1010 5c@1010 3d@1010 3e@1020");
	assert_int_equal(last_reset(store, &reset), 0);
	assert_int_equal(reset.time_s, 1010);
	assert_int_equal(reset.future_s, 90001);
	/* The dates stay when that time really comes. */
	take(store, 60000, 3, CATALOG_ENTRY_PUT, "f");
	take(store, 90005, 3, CATALOG_ENTRY_PUT, "g");
	assert_string_equal(told_since(store, 1020), "3e@1020 3f@60000 3g@90005");
	assert_int_equal(last_reset(store, &reset), -ENOENT);
	scratch_end(dir, store);
}

static void test_a_clock_that_was_behind_loses_no_times(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	catalog_store_use_clock(store, now_s);
	take(store, 80000, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 90000, 3, CATALOG_ENTRY_PUT, "b");
	take(store, 1000, 3, CATALOG_ENTRY_PUT, "c");
	take(store, 1010, 3, CATALOG_ENTRY_PUT, "d");
	clock_s = 90100;
	assert_int_equal(catalog_store_write(store, catch_up, NULL), 0);
	assert_string_equal(told(store, 0, NULL), "3a@80000 3b@90000 3c@90100 3d@90100");
	scratch_end(dir, store);
}

static void test_times_that_two_members_confirm_are_not_reset(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	catalog_store_use_clock(store, now_s);
	signed_s = 90000;
	take(store, 90000, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 90001, 5, CATALOG_ENTRY_PUT, "b");
	take(store, 1000, 3, CATALOG_ENTRY_PUT, "c");
	signed_s = 0;
	assert_string_equal(told(store, 0, NULL), "3a@90000 5b@90001 3c@90001");
	scratch_end(dir, store);
}

static void test_a_store_without_a_clock_resets_nothing(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	catalog_store_use_clock(store, now_s);
	take(store, 90000, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 0, 3, CATALOG_ENTRY_PUT, "b");
	assert_string_equal(told(store, 0, NULL), "3a@90000 3b@90000");
	scratch_end(dir, store);
}

static void test_one_entry_is_asked_for(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_txn *txn;
	uint64_t place = 0;
	int64_t time_s = 0;

	(void)state;
	catalog_store_use_clock(store, now_s);
	take(store, 10, 3, CATALOG_ENTRY_PUT, "a");
	take(store, 20, 5, CATALOG_ENTRY_PUT, "b");
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_arrival_of(txn, 5, 0, &place, &time_s), 0);
	assert_int_equal(place, 1);
	assert_int_equal(time_s, 20);
	assert_int_equal(catalog_arrival_of(txn, 5, 1, &place, &time_s), -ENOENT);
	assert_int_equal(catalog_arrival_end(txn, &place, &time_s), 0);
	assert_int_equal(place, 2);
	assert_int_equal(time_s, 20);
	catalog_store_end(txn);
	scratch_end(dir, store);
}

TEST_MAIN("arrival", cmocka_unit_test(test_each_listing_is_told_once_where_it_changed_last),
	  cmocka_unit_test(test_stamps_never_go_back),
	  cmocka_unit_test(test_future_times_are_reset),
	  cmocka_unit_test(test_a_store_without_a_clock_resets_nothing),
	  cmocka_unit_test(test_a_clock_that_was_behind_loses_no_times),
	  cmocka_unit_test(test_times_that_two_members_confirm_are_not_reset),
	  cmocka_unit_test(test_many_seconds_are_found_quickly_and_rightly),
	  cmocka_unit_test(test_what_an_earlier_version_took_has_the_time_of_opening),
	  cmocka_unit_test(test_one_entry_is_asked_for))
