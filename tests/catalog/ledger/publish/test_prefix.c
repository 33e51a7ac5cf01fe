#include "tests/scratch.h"

#include "catalog/ledger/publish/prefix.h"

struct change {
	uint32_t log;
	const char *prefix;
	int (*make)(struct catalog_txn *txn, uint32_t log, const char *prefix);
};

static int make(struct catalog_txn *txn, void *arg)
{
	const struct change *change = arg;

	return change->make(txn, change->log, change->prefix);
}

static void change(struct catalog_store *store, uint32_t log, const char *prefix,
		   int (*how)(struct catalog_txn *, uint32_t, const char *))
{
	struct change one = {log, prefix, how};

	assert_int_equal(catalog_store_write(store, make, &one), 0);
}

static struct catalog_value *load(struct catalog_store *store, uint32_t log)
{
	struct catalog_value *prefixes = NULL;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_prefix_load(txn, log, &prefixes), 0);
	catalog_store_end(txn);
	return prefixes;
}

static void test_an_id_belongs_to_the_longest_prefix(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_value *prefixes = load(store, 3);

	(void)state;
	assert_true(catalog_prefix_owns(prefixes, "", "hospital-1"));
	catalog_value_free(prefixes);
	change(store, 3, "hospital-", catalog_prefix_note);
	change(store, 3, "hospital-north-", catalog_prefix_note);
	change(store, 3, "hospital-", catalog_prefix_note);
	change(store, 4, "h", catalog_prefix_note);
	prefixes = load(store, 3);
	assert_int_equal(catalog_value_count(prefixes), 2);
	assert_true(catalog_prefix_owns(prefixes, "", "hospital"));
	assert_false(catalog_prefix_owns(prefixes, "", "hospital-1"));
	assert_true(catalog_prefix_owns(prefixes, "hospital-", "hospital-1"));
	assert_false(catalog_prefix_owns(prefixes, "hospital-", "hospital-north-1"));
	assert_false(catalog_prefix_owns(prefixes, "hospital-", "school-1"));
	assert_true(catalog_prefix_owns(prefixes, "hospital-north-", "hospital-north-1"));
	catalog_value_free(prefixes);
	change(store, 3, "hospital-", catalog_prefix_forget);
	change(store, 3, "school-", catalog_prefix_forget);
	prefixes = load(store, 3);
	assert_int_equal(catalog_value_count(prefixes), 1);
	assert_true(catalog_prefix_owns(prefixes, "", "hospital-1"));
	catalog_value_free(prefixes);
	catalog_store_close(store);
	scratch_remove(dir);
}

TEST_MAIN("catalog/prefix", cmocka_unit_test(test_an_id_belongs_to_the_longest_prefix))
