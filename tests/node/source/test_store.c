#include "tests/scratch.h"

#include <errno.h>

#include "catalog/base/number.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/source/erased.h"
#include "node/source/index.h"
#include "node/source/row.h"
#include "node/source/store.h"

#define IDS 60

struct change {
	uint32_t log;
	const char *prefix;
	bool is_used;
};

static int make(struct catalog_txn *txn, void *arg)
{
	const struct change *change = arg;

	return node_source_store_use_prefix(txn, change->log, change->prefix, change->is_used);
}

static void change(struct catalog_store *store, uint32_t log, const char *prefix, bool is_used)
{
	struct change one = {log, prefix, is_used};

	assert_int_equal(catalog_store_write(store, make, &one), 0);
}

static struct catalog_value *load(struct catalog_store *store, uint32_t log)
{
	struct catalog_value *prefixes = NULL;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(node_source_store_prefixes(txn, log, &prefixes), 0);
	catalog_store_end(txn);
	return prefixes;
}

/* The list ["hospital-"] of log 3, as release 0.3.0 stores it. */
static int write_as_released(struct catalog_txn *txn, void *arg)
{
	static const uint8_t key[] = "prefixes\0\0\0\3", list[] = "\x91\xa9hospital-";

	(void)arg;
	return catalog_store_put(txn, CATALOG_TABLE_META,
				 (struct catalog_span){key, sizeof key - 1},
				 (struct catalog_span){list, sizeof list - 1});
}

static void test_an_id_belongs_to_the_longest_prefix(void **state)
{
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_value *prefixes = load(store, 3);

	(void)state;
	assert_true(catalog_prefix_owns(prefixes, "", "hospital-1"));
	catalog_value_free(prefixes);
	assert_int_equal(catalog_store_write(store, write_as_released, NULL), 0);
	change(store, 3, "hospital-north-", true);
	change(store, 3, "hospital-", true);
	change(store, 4, "h", true);
	prefixes = load(store, 3);
	assert_int_equal(catalog_value_count(prefixes), 2);
	assert_true(catalog_prefix_owns(prefixes, "", "hospital"));
	assert_false(catalog_prefix_owns(prefixes, "", "hospital-1"));
	assert_true(catalog_prefix_owns(prefixes, "hospital-", "hospital-1"));
	assert_false(catalog_prefix_owns(prefixes, "hospital-", "hospital-north-1"));
	assert_false(catalog_prefix_owns(prefixes, "hospital-", "school-1"));
	assert_true(catalog_prefix_owns(prefixes, "hospital-north-", "hospital-north-1"));
	catalog_value_free(prefixes);
	change(store, 3, "hospital-", false);
	change(store, 3, "school-", false);
	prefixes = load(store, 3);
	assert_int_equal(catalog_value_count(prefixes), 1);
	assert_true(catalog_prefix_owns(prefixes, "", "hospital-1"));
	catalog_value_free(prefixes);
	catalog_store_close(store);
	scratch_remove(dir);
}

static int is_id(void *wanted, const char *id)
{
	return strcmp(wanted, id) == 0;
}

static uint64_t random_hash(unsigned *seed, int count)
{
	int number = rand_r(seed) % count;

	return node_base_hash(&(struct node_base_source){0}, &number, sizeof number);
}

static void check_waiting(struct catalog_txn *txn, const char *id, unsigned *seed)
{
	struct node_source_waiting read,
		made = {NODE_REASON_DUPLICATE, id, random_hash(seed, RAND_MAX)};
	struct catalog_buffer queue = {0};

	made.hash >>= rand_r(seed) % 64;
	assert_int_equal(node_source_row_queue_waiting(NODE_SOURCE_WAITING, id, &made, &queue), 0);
	assert_int_equal(node_source_row_store(txn, 0, catalog_buffer_span(&queue)), 0);
	assert_int_equal(node_source_row_waiting(txn, 0, NODE_SOURCE_WAITING, id, &read), 0);
	assert_int_equal(read.reason, made.reason);
	assert_string_equal(read.like, made.like);
	assert_int_equal(read.hash, made.hash);
	queue.len -= 1 + (size_t)rand_r(seed) % (queue.len - 1);
	assert_int_equal(node_source_row_store(txn, 0, catalog_buffer_span(&queue)), -EIO);
	catalog_buffer_close(&queue);
}

/* Store keys as a row's base, and as an erased version. */
static void store_keys(struct catalog_txn *txn, const char *id, const struct node_base_keys *keys)
{
	struct node_source_row row = {.source = "s", .column = "", .value = ""};
	struct catalog_buffer base = {0}, queue = {0};
	uint8_t bytes[24], *at = bytes;

	assert_int_equal(node_base_begin(NODE_BASE_CURRENT_RULES, 0, keys, &base), 0);
	row.versions[0].base = catalog_buffer_span(&base);
	assert_int_equal(node_source_row_queue(id, &row, &queue), 0);
	assert_int_equal(node_source_row_store(txn, 0, catalog_buffer_span(&queue)), 0);
	for (size_t i = NODE_BASE_LINK; i <= NODE_BASE_DESCRIPTION; i++)
		at = catalog_number_put(at, keys->exact[i], 8);
	for (size_t cut = 0; cut < 2; cut++)
		assert_int_equal(
			node_erased_merge(txn, 0, NODE_SOURCE_ERASED_KEYS, id,
					  (struct catalog_span){bytes, sizeof bytes - cut}),
			cut == 0 ? 0 : -EIO);
	catalog_buffer_close(&queue);
	catalog_buffer_close(&base);
}

/* Titles and links repeat, so that buckets overflow. */
static int change_at_random(struct catalog_txn *txn, void *seed)
{
	const struct node_index rows = {txn, 0, NODE_SOURCE_ROW_INDEX},
				erased = {txn, 0, NODE_SOURCE_ERASED_INDEX};
	struct node_base_keys versions[5 * IDS] = {0}, bare = {0};
	char id[12];

	for (int i = 0; i < 5 * IDS; i++) {
		(void)snprintf(id, sizeof id, "%d", i % IDS);
		versions[i].exact[NODE_BASE_TITLE] = random_hash(seed, 3);
		versions[i].exact[NODE_BASE_LINK] = random_hash(seed, 3);
		versions[i].exact[NODE_BASE_DESCRIPTION] = random_hash(seed, RAND_MAX);
		store_keys(txn, id, &versions[i]);
		check_waiting(txn, id, seed);
	}
	bare.exact[NODE_BASE_TITLE] = versions[0].exact[NODE_BASE_TITLE];
	(void)snprintf(id, sizeof id, "title-only");
	store_keys(txn, id, &bare);
	assert_int_equal(node_index_each(&erased, &bare, is_id, id), 1);
	for (int i = 0; i < 5 * IDS; i++) {
		bool matches = false;

		(void)snprintf(id, sizeof id, "%d", i % IDS);
		versions[i].exact[i % 2 == 0 ? NODE_BASE_TITLE : NODE_BASE_LINK] =
			1; /* two keys suffice */
		assert_int_equal(node_erased_match(txn, 0, id, &versions[i], &matches), 0);
		assert_true(matches);
		assert_int_equal(node_index_each(&erased, &versions[i], is_id, id), 1);
		if (i < 4 * IDS)
			continue;
		assert_int_equal(node_index_each(&rows, &versions[i], is_id, id), 1);
		assert_int_equal(node_source_row_delete(txn, 0, id), 0);
	}
	return 0;
}

static void test_stored_hashes_are_found_again(void **state)
{
	const char *given = getenv("TEST_SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 1;
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);

	(void)state;
	print_message("TEST_SEED=%u\n", seed);
	assert_int_equal(catalog_store_write(store, change_at_random, &seed), 0);
	scratch_end(dir, store);
}

TEST_MAIN("node/source/store", cmocka_unit_test(test_an_id_belongs_to_the_longest_prefix),
	  cmocka_unit_test(test_stored_hashes_are_found_again))
