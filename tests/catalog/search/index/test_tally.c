/* Counting the facets of a window whose columns are written here, byte by byte. */
#include "tests/scratch.h"

#include <errno.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/query/tally.h"

#define FACET  CATALOG_INDEX_FACET_MEMBER /* the first in the header of rows */
#define SLOTS  3
#define VALUES 2
#define APART  CATALOG_INDEX_COLUMNS_APART

#define BYTES(...)                                                                                 \
	((struct catalog_span){(const uint8_t[]){__VA_ARGS__},                                     \
			       sizeof(const uint8_t[]){__VA_ARGS__}})
#define NONE ((struct catalog_span){NULL, 0})

struct columns {
	struct catalog_span rows, apart;
};

static int put(struct catalog_txn *txn, uint8_t kind, struct catalog_span bytes)
{
	/* Segment 1, window 0. */
	return bytes.len == 0 ? 0
			      : catalog_store_put(txn, CATALOG_TABLE_DOCS,
						  BYTES(0, 0, 0, 1, 0, 0, 0, 0, kind), bytes);
}

static int write_columns(struct catalog_txn *txn, void *arg)
{
	const struct columns *columns = arg;
	int r = put(txn, CATALOG_INDEX_COLUMNS_ROWS, columns->rows);

	return r == 0 ? put(txn, CATALOG_INDEX_COLUMNS_FACET + FACET, columns->apart) : r;
}

/* Count all slots.  Returns the count of the first value times ten and that of the second, or what
 * fails. */
static int count(struct catalog_span rows, struct catalog_span apart)
{
	static const uint16_t slots[SLOTS] = {0, 1, 2};
	const struct catalog_index_segment segment = {.id = 1, .slots = SLOTS};
	const struct catalog_index_state state = {.values[FACET] = VALUES};
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_index_tally tally;
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_write(store, write_columns, &(struct columns){rows, apart}),
			 0);
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_index_tally_open(txn, 1u << FACET, &state, &tally), 0);
	r = catalog_index_tally_window(&tally, 1u << FACET, &segment, 0, slots, SLOTS);
	if (r == 0)
		r = catalog_index_tally_sum(&tally);
	if (r == 0)
		r = (int)(10 * tally.counts[FACET][0] + tally.counts[FACET][1]);
	catalog_index_tally_close(&tally);
	catalog_store_end(txn);
	scratch_end(dir, store);
	return r;
}

/* Rows are: their bytes, the count of facets; where the facet's ids are, how many; ids and one. */
static void test_sound_rows_are_counted(void **state)
{
	(void)state;
	assert_int_equal(count(BYTES(1, 1, 0, 1, 1, 2, 1), NONE), 21);
	assert_int_equal(count(BYTES(2, 1, 0, 2, 1, 2, 0, 0, 2, 0), NONE), 12);
	assert_int_equal(count(BYTES(0, 1, 0, APART), BYTES(1, 1, 2, 2, 0)), 2);
}

static void test_a_value_that_the_index_lacks_is_refused(void **state)
{
	(void)state;
	assert_int_equal(count(BYTES(1, 1, 0, 1, 1, VALUES + 1, 1), NONE), -EIO);
	assert_int_equal(count(BYTES(2, 1, 0, 2, 1, 0, 1, 0, 1, UINT8_MAX), NONE), -EIO);
	assert_int_equal(count(BYTES(0, 1, 0, APART), BYTES(1, 1, 1, VALUES + 1, 0)), -EIO);
}

static void test_rows_of_another_length_are_refused(void **state)
{
	(void)state;
	assert_int_equal(count(NONE, NONE), -EIO);
	assert_int_equal(count(BYTES(1), NONE), -EIO);
	assert_int_equal(count(BYTES(1, 1, 0, 1, 1, 2), NONE), -EIO);
	assert_int_equal(count(BYTES(1, 1, 0, 1, 1, 2, 1, 1), NONE), -EIO);
	assert_int_equal(count(BYTES(1, 200, 0, 1, 1, 2, 1), NONE), -EIO);
	assert_int_equal(count(BYTES(0, 1, 0, APART), BYTES(1, 1, 2, 2)), -EIO);
}

static void test_ids_beyond_their_row_are_refused(void **state)
{
	(void)state;
	assert_int_equal(count(BYTES(1, 1, 1, 1, 1, 2, 1), NONE), -EIO);
	assert_int_equal(count(BYTES(1, 1, 0, 2, 1, 2, 1), NONE), -EIO);
	assert_int_equal(count(BYTES(3, 1, 0, 3, 1, 0, 0, 1, 0, 0, 1, 0, 0), NONE), -EIO);
}

TEST_MAIN("catalog/index/tally", cmocka_unit_test(test_sound_rows_are_counted),
	  cmocka_unit_test(test_a_value_that_the_index_lacks_is_refused),
	  cmocka_unit_test(test_rows_of_another_length_are_refused),
	  cmocka_unit_test(test_ids_beyond_their_row_are_refused))
