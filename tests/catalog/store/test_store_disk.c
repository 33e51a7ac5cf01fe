/* The store on a disk that fails: what was acknowledged is there, and all goes on by itself. */
#include "tests/scratch.h"
#include "tests/test.h"

#include <errno.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/subscriber.h"
#include "catalog/store/store.h"

#define KEYS   50
#define ROUNDS 300
#define SEEDS  4

/* What the disk is to do from now on (tests/catalog/bad_disk.c). */
static void order(const char *dir, const char *which, unsigned skip, unsigned fail, int code,
		  bool is_kept)
{
	char path[SCRATCH_BYTES + 16];
	FILE *file;

	(void)snprintf(path, sizeof path, "%s/order", dir);
	assert_int_equal(setenv("BAD_DISK", path, 1), 0);
	file = fopen(path, "w");
	assert_non_null(file);
	assert_true(fprintf(file, "%s %u %u %d %d\n", which, skip, fail, code, is_kept) > 0);
	assert_int_equal(fclose(file), 0);
}

/* A number under each key, in a value that fills a page or more. */
struct pair {
	uint8_t key;
	uint64_t number;
	size_t len;
};

static int put_pair(struct catalog_txn *txn, void *arg)
{
	const struct pair *pair = arg;
	uint64_t value[1000];

	for (size_t i = 0; i < sizeof value / sizeof value[0]; i++)
		value[i] = pair->number;
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, (struct catalog_span){&pair->key, 1},
				 (struct catalog_span){(const uint8_t *)value, pair->len});
}

/* What is under a key; 0 if there is none. */
static uint64_t get(struct catalog_store *store, uint8_t key)
{
	struct catalog_span value;
	struct catalog_txn *txn;
	uint64_t number = 0;
	int r;

	assert_int_equal(catalog_store_begin(store, &txn), 0);
	r = catalog_store_get(txn, CATALOG_TABLE_INDEX, (struct catalog_span){&key, 1}, &value);
	if (r == 0)
		memcpy(&number, value.bytes, sizeof number);
	for (size_t i = 0; r == 0 && i < value.len; i += sizeof number)
		assert_memory_equal(value.bytes + i, &number, sizeof number);
	catalog_store_end(txn);
	assert_true(r == 0 || r == -ENOENT);
	return number;
}

static void test_a_meta_page_that_fails_once_ends_nothing(void **state)
{
	static const int codes[] = {EIO, ENOSPC};
	struct pair pair = {1, 1, 8};
	struct catalog_store *store;

	assert_int_equal(catalog_store_open(*state, 77, &catalog_index_subscriber, &store), 0);
	assert_int_equal(catalog_store_write(store, put_pair, &pair), 0);
	for (size_t i = 0; i < 2; i++) {
		order(*state, "meta", 0, 1, codes[i], false);
		pair.number++;
		assert_int_equal(catalog_store_write(store, put_pair, &pair), -codes[i]);
		assert_int_equal(catalog_store_trouble(store), -codes[i]);
		assert_int_equal(get(store, 1), pair.number - 1);
		assert_int_equal(catalog_store_write(store, put_pair, &pair), 0);
		assert_int_equal(catalog_store_trouble(store), 0);
		assert_int_equal(get(store, 1), pair.number);
	}
	catalog_store_close(store);
}

static void test_what_is_there_is_read_while_nothing_can_be_written(void **state)
{
	struct pair pair = {1, 1, 8};
	struct catalog_store *store;

	assert_int_equal(catalog_store_open(*state, 77, &catalog_index_subscriber, &store), 0);
	assert_int_equal(catalog_store_write(store, put_pair, &pair), 0);
	order(*state, "any", 0, 1000, EIO, false);
	pair.number = 2;
	for (unsigned i = 0; i < 5; i++) {
		assert_int_equal(catalog_store_write(store, put_pair, &pair), -EIO);
		assert_int_equal(get(store, 1), 1);
	}
	assert_int_equal(catalog_store_try(store, 0), -EIO);
	order(*state, "any", 0, 0, 0, false);
	assert_int_equal(catalog_store_trouble(store), -EIO);
	assert_int_equal(catalog_store_try(store, 0), 0);
	assert_int_equal(get(store, 1), 1);
	order(*state, "any", 0, 1000, EIO, false);
	assert_int_equal(catalog_store_try(store, 9999), 0); /* who asks often costs no writes */
	assert_int_equal(catalog_store_try(store, 10000), -EIO);
	catalog_store_close(store);
}

static uint32_t next_of(uint32_t *random, uint32_t limit)
{
	*random = *random * 1664525u + 1013904223u;
	return (uint32_t)(((uint64_t)*random * limit) >> 32);
}

/* Fail at any write; a change that failed is there whole or not at all. */
static void fail_anywhere(const char *dir, uint32_t seed)
{
	static const int codes[] = {EIO, ENOSPC, EDQUOT};
	uint64_t kept[KEYS] = {0};
	struct catalog_store *store;
	uint32_t random = seed;
	unsigned failed = 0;

	assert_int_equal(catalog_store_open(dir, 77, &catalog_index_subscriber, &store), 0);
	for (uint64_t i = 1; i <= ROUNDS; i++) {
		struct pair pair = {(uint8_t)next_of(&random, KEYS), i + ((uint64_t)seed << 32),
				    8 * (1 + next_of(&random, 1000))};
		uint64_t found;
		int r;

		if (next_of(&random, 3) == 0)
			order(dir, next_of(&random, 2) == 0 ? "meta" : "any", next_of(&random, 9),
			      1 + next_of(&random, 3), codes[next_of(&random, 3)],
			      next_of(&random, 2) == 0);
		r = catalog_store_write(store, put_pair, &pair);
		found = get(store, pair.key);
		if (r == 0 || found != kept[pair.key])
			assert_int_equal(found, pair.number);
		kept[pair.key] = found;
		failed += r != 0;
		if (next_of(&random, 20) == 0) {
			order(dir, "any", 0, 0, 0, false);
			catalog_store_close(store);
			assert_int_equal(
				catalog_store_open(dir, 77, &catalog_index_subscriber, &store), 0);
		}
	}
	order(dir, "any", 0, 0, 0, false);
	assert_true(failed > ROUNDS / 20);
	assert_int_equal(catalog_store_try(store, 0), 0);
	for (unsigned i = 0; i < KEYS; i++)
		assert_int_equal(get(store, (uint8_t)i), kept[i]);
	catalog_store_close(store);
}

static void test_nothing_acknowledged_is_lost_wherever_a_write_fails(void **state)
{
	(void)state;
	for (uint32_t seed = 1; seed <= SEEDS; seed++) {
		char dir[SCRATCH_BYTES];

		print_message("seed %u\n", seed);
		scratch_make(dir);
		fail_anywhere(dir, seed);
		scratch_remove(dir);
	}
}

/* Reads until told to stop; the two keys are always written together. */
struct reader {
	struct catalog_store *store;
	_Atomic bool stop;
};

static void *read_on(void *arg)
{
	struct reader *reader = arg;

	while (!reader->stop)
		if (get(reader->store, 1) == 0)
			return reader; /* what was there is not */
	return NULL;
}

static void test_readers_go_on_while_it_is_opened_again(void **state)
{
	struct pair pair = {1, 1, 8000};
	struct reader readers[3];
	struct catalog_store *store;
	pthread_t threads[3];

	assert_int_equal(catalog_store_open(*state, 77, &catalog_index_subscriber, &store), 0);
	assert_int_equal(catalog_store_write(store, put_pair, &pair), 0);
	for (size_t i = 0; i < 3; i++) {
		readers[i] = (struct reader){store, false};
		assert_int_equal(pthread_create(&threads[i], NULL, read_on, &readers[i]), 0);
	}
	for (pair.number = 2; pair.number < 100; pair.number++) {
		order(*state, "meta", 0, 1, EIO, false);
		assert_int_equal(catalog_store_write(store, put_pair, &pair), -EIO);
		assert_int_equal(catalog_store_write(store, put_pair, &pair), 0);
	}
	for (size_t i = 0; i < 3; i++)
		readers[i].stop = true;
	for (size_t i = 0; i < 3; i++) {
		void *lost;

		assert_int_equal(pthread_join(threads[i], &lost), 0);
		assert_null(lost);
	}
	catalog_store_close(store);
}

#define IN_A_DIRECTORY(test)                                                                       \
	cmocka_unit_test_setup_teardown(test, scratch_set_up, scratch_tear_down)

TEST_MAIN("catalog/store/store on a bad disk",
	  IN_A_DIRECTORY(test_a_meta_page_that_fails_once_ends_nothing),
	  IN_A_DIRECTORY(test_what_is_there_is_read_while_nothing_can_be_written),
	  cmocka_unit_test(test_nothing_acknowledged_is_lost_wherever_a_write_fails),
	  IN_A_DIRECTORY(test_readers_go_on_while_it_is_opened_again))
