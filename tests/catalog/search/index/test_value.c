/* Values of facets get numbers that they keep, and are found by them: many values, long and short,
 * of two facets in turn, over several transactions. */
#include "tests/scratch.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/value.h"

#define VALUES 5000
#define BATCH  700

static const enum catalog_index_facet facets[2] = {CATALOG_INDEX_FACET_KEYWORD,
						   CATALOG_INDEX_FACET_PUBLISHER};

/* The nth value; every hundredth is as long as one may be. */
static struct catalog_span value_of(uint32_t n, char bytes[CATALOG_INDEX_FACET_BYTES_MAX + 1])
{
	int len = snprintf(bytes, CATALOG_INDEX_FACET_BYTES_MAX + 1, "value %u", n * 2654435761u);

	if (n % 100 == 0) {
		memset(bytes + len, 'x', CATALOG_INDEX_FACET_BYTES_MAX - (size_t)len);
		len = CATALOG_INDEX_FACET_BYTES_MAX;
	}
	return (struct catalog_span){(const uint8_t *)bytes, (size_t)len};
}

/* Number the values from *arg on, and some of those before once more. */
static int number(struct catalog_txn *txn, void *arg)
{
	uint32_t *first = arg;
	struct catalog_index_state state;
	char bytes[CATALOG_INDEX_FACET_BYTES_MAX + 1];
	int r = catalog_index_segment_state_open(txn, &state);

	assert_int_equal(r, 0);
	for (uint32_t i = 0; i < BATCH && *first + i < VALUES; i++)
		for (size_t f = 0; f < 2; f++) {
			uint32_t n = *first + i, known = n / 3, id;

			assert_int_equal(catalog_index_value_number(txn, &state, facets[f],
								    value_of(n, bytes), &id),
					 0);
			assert_int_equal(id, n);
			assert_int_equal(catalog_index_value_number(txn, &state, facets[f],
								    value_of(known, bytes), &id),
					 0);
			assert_int_equal(id, known);
		}
	*first += BATCH;
	r = catalog_index_segment_state_save(txn, &state);
	catalog_index_segment_state_close(&state);
	return r;
}

static void test_values_keep_their_numbers(void **state)
{
	char dir[SCRATCH_BYTES], bytes[CATALOG_INDEX_FACET_BYTES_MAX + 1];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_txn *txn;

	(void)state;
	for (uint32_t first = 0; first < VALUES;)
		assert_int_equal(catalog_store_write(store, number, &first), 0);
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	for (size_t f = 0; f < 2; f++) {
		struct catalog_index_value_group group = {0};
		struct catalog_span value;

		for (uint32_t i = 0; i < VALUES; i++) {
			uint32_t n = i % 2 == 0 ? i : VALUES - i; /* near and far in turn */
			struct catalog_span wanted = value_of(n, bytes);

			assert_int_equal(catalog_index_value_get(txn, facets[f], n, &group, &value),
					 0);
			assert_int_equal(value.len, wanted.len);
			assert_memory_equal(value.bytes, wanted.bytes, wanted.len);
		}
		assert_int_equal(catalog_index_value_get(txn, facets[f], VALUES, &group, &value),
				 -EIO); /* nobody has it */
	}
	catalog_store_end(txn);
	scratch_end(dir, store);
}

TEST_MAIN("catalog/search/index/value", cmocka_unit_test(test_values_keep_their_numbers))
