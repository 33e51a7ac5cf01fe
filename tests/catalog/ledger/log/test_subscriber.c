/* The ledger reports changes to its subscriber, inside the transaction that makes them. */
#include "tests/scratch.h"
#include "tests/test.h"

#include <errno.h>

#include "catalog/ledger/log/back.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/subscriber.h"

#define NO_PUT CATALOG_SUBSCRIBER_NO_PUT

static const struct catalog_member member = {.index = 3, .name = "nbs", .country = "KE"};

static struct {
	struct catalog_subscriber_change changes[8];
	size_t count;
	int append_result, finish_result;
	unsigned freed;
} seen;

static void record(const struct catalog_subscriber_change *changes, size_t count)
{
	assert_in_range(count, 0, 8);
	memcpy(seen.changes, changes, count * sizeof *changes);
	seen.count = count;
}

static int on_append(struct catalog_txn *txn, void **update, const struct catalog_member *of,
		     const struct catalog_subscriber_load *load,
		     const struct catalog_subscriber_change *changes, size_t count)
{
	(void)txn, (void)load;
	assert_ptr_equal(of, &member);
	record(changes, count);
	*update = &seen;
	return seen.append_result;
}

static int on_finish(void *update)
{
	assert_ptr_equal(update, &seen);
	return seen.finish_result;
}

static void on_free(void *update)
{
	assert_ptr_equal(update, &seen);
	seen.freed++;
}

static int on_roll_back(struct catalog_txn *txn, const struct catalog_member *of, uint64_t size,
			const struct catalog_subscriber_change *changes, size_t count)
{
	(void)txn, (void)of, (void)size;
	record(changes, count);
	return seen.append_result;
}

static const struct catalog_subscriber recorder = {.append = on_append,
						   .finish = on_finish,
						   .free_update = on_free,
						   .roll_back = on_roll_back};

static int append_entry(struct catalog_txn *txn, void *arg)
{
	const struct catalog_span bytes = catalog_buffer_span(arg);

	return catalog_log_append(txn, &member, &bytes, 1);
}

static int append(struct catalog_store *store, enum catalog_entry_kind kind, uint64_t prev)
{
	const struct catalog_entry entry = {
		.kind = kind, .id = "rice", .prev = prev, .body = {(const uint8_t *)"\x80", 1}};
	struct catalog_buffer bytes = {0};
	int r;

	assert_int_equal(catalog_entry_encode(&entry, &bytes), 0);
	r = catalog_store_write(store, append_entry, &bytes);
	catalog_buffer_close(&bytes);
	return r;
}

static int roll_back(struct catalog_txn *txn, void *arg)
{
	return catalog_log_back_to(txn, &member, *(const uint64_t *)arg);
}

static struct catalog_store *open_store(void **state)
{
	struct catalog_store *store = NULL;

	memset(&seen, 0, sizeof seen);
	assert_int_equal(catalog_store_open(*state, 1, &recorder, &store), 0);
	return store;
}

static uint64_t log_size(struct catalog_store *store)
{
	struct catalog_log_status status;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_log_status(txn, member.index, &status), 0);
	catalog_store_end(txn);
	return status.size;
}

static void assert_change(uint64_t old_index, uint64_t new_index)
{
	assert_int_equal(seen.count, 1);
	assert_int_equal(seen.changes[0].old_index, old_index);
	assert_int_equal(seen.changes[0].new_index, new_index);
}

static void test_a_store_is_not_writable_without_a_subscriber(void **state)
{
	struct catalog_store *store = NULL;

	assert_int_equal(catalog_store_open(*state, 1, NULL, &store), -EINVAL);
	assert_int_equal(catalog_store_open_empty(NULL, &store), -EINVAL);
	assert_null(store);
}

static void test_puts_withdrawals_and_rollbacks_are_reported(void **state)
{
	struct catalog_store *store = open_store(state);
	uint64_t size = 0;

	assert_int_equal(append(store, CATALOG_ENTRY_PUT, CATALOG_ENTRY_PREV_NONE), 0);
	assert_change(NO_PUT, 0);
	assert_int_equal(append(store, CATALOG_ENTRY_PUT, 0), 0);
	assert_change(0, 1);
	assert_int_equal(append(store, CATALOG_ENTRY_WITHDRAW, 1), 0);
	assert_change(1, NO_PUT);
	assert_int_equal(append(store, CATALOG_ENTRY_PUT, 2), 0);
	assert_change(NO_PUT, 3);
	assert_int_equal(seen.freed, 4);
	assert_int_equal(catalog_store_write(store, roll_back, &size), 0);
	assert_change(3, NO_PUT);
	catalog_store_close(store);
}

static void test_a_failing_subscriber_aborts_the_transaction(void **state)
{
	struct catalog_store *store = open_store(state);
	uint64_t size = 0;

	assert_int_equal(append(store, CATALOG_ENTRY_PUT, CATALOG_ENTRY_PREV_NONE), 0);
	seen.finish_result = -EDOM;
	assert_int_equal(append(store, CATALOG_ENTRY_PUT, 0), -EDOM);
	seen.append_result = -ERANGE;
	assert_int_equal(append(store, CATALOG_ENTRY_PUT, 0), -ERANGE);
	assert_int_equal(catalog_store_write(store, roll_back, &size), -ERANGE);
	assert_int_equal(log_size(store), 1);
	assert_int_equal(seen.freed, 3);
	catalog_store_close(store);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, scratch_set_up, scratch_tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_a_store_is_not_writable_without_a_subscriber),
		TEST(test_puts_withdrawals_and_rollbacks_are_reported),
		TEST(test_a_failing_subscriber_aborts_the_transaction),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
