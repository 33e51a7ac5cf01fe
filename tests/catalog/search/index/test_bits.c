/* Which slots are set, however many: with room for a whole window they may be listed in another way
 * than without. */
#include "tests/test.h"

#include <stdio.h>

#include "catalog/search/index/bits.h"

#define WINDOW CATALOG_INDEX_LIST_WINDOW
#define WORDS  CATALOG_INDEX_LIST_WINDOW_WORDS
#define ROUNDS 300

static uint32_t random_below(uint32_t *seed, uint32_t end)
{
	*seed = *seed * 1664525u + 1013904223u;
	return (*seed >> 8) % end;
}

/* Set a bit out of `out_of`, by chance; 0: none. */
static size_t make(uint32_t *seed, uint32_t out_of, uint64_t bits[WORDS], uint16_t set[WINDOW])
{
	size_t count = 0;

	for (uint32_t i = 0; i < WORDS; i++)
		bits[i] = 0;
	for (uint32_t i = 0; i < WINDOW; i++)
		if (out_of > 0 && random_below(seed, out_of) == 0) {
			bits[i / 64] |= UINT64_C(1) << i % 64;
			set[count++] = (uint16_t)i;
		}
	return count;
}

static void test_set_bits_are_counted_and_listed(void **state)
{
	static const uint32_t densities[] = {0, 1, 2, 5, 40, 1000, WINDOW};
	static uint16_t set[WINDOW], listed[WINDOW];
	uint64_t bits[WORDS];
	uint32_t seed = 20261222;

	(void)state;
	printf("seed %u\n", seed);
	for (size_t round = 0; round < ROUNDS; round++) {
		size_t count = make(&seed, densities[round % 7], bits, set), found;

		assert_int_equal(catalog_index_bits_count(bits), count);
		assert_int_equal(catalog_index_bits_are_none(bits), count == 0);
		for (int whole = 0; whole < 2; whole++) {
			assert_true(catalog_index_bits_list(bits, whole != 0 ? WINDOW : count,
							    listed, &found));
			assert_int_equal(found, count);
			assert_memory_equal(listed, set, count * sizeof *set);
		}
		if (count > 0)
			assert_false(catalog_index_bits_list(bits, count - 1, listed, &found));
	}
}

TEST_MAIN("bits", cmocka_unit_test(test_set_bits_are_counted_and_listed))
