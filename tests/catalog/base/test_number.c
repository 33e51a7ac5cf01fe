#include "tests/test.h"

#include <string.h>

#include "catalog/base/number.h"

static void test_the_highest_byte_comes_first(void **state)
{
	static const uint8_t expected[] = {0x01, 0x02, 0x03, 0xff, 0x00};
	uint8_t bytes[5];
	uint8_t *end = catalog_number_put(bytes, 0x010203, 3);

	(void)state;
	end = catalog_number_put(end, 0xff00, 2);
	assert_ptr_equal(end, bytes + sizeof bytes);
	assert_memory_equal(bytes, expected, sizeof bytes);
	assert_int_equal(catalog_number_get(bytes, 3), 0x010203);
	assert_int_equal(catalog_number_get(bytes, 0), 0);
}

static void test_the_largest_number_comes_back(void **state)
{
	uint8_t bytes[8];

	(void)state;
	catalog_number_put(bytes, UINT64_MAX - 1, 8);
	assert_true(catalog_number_get(bytes, 8) == UINT64_MAX - 1);
}

static void test_bytes_are_in_the_order_of_their_numbers(void **state)
{
	static const uint64_t numbers[] = {0, 1, 255, 256, 65535, 1u << 24, UINT64_MAX / 2};
	uint8_t before[8], after[8];

	(void)state;
	for (size_t i = 1; i < sizeof numbers / sizeof *numbers; i++) {
		catalog_number_put(before, numbers[i - 1], 8);
		catalog_number_put(after, numbers[i], 8);
		assert_true(memcmp(before, after, 8) < 0);
	}
}

TEST_MAIN("catalog/base/number", cmocka_unit_test(test_the_highest_byte_comes_first),
	  cmocka_unit_test(test_the_largest_number_comes_back),
	  cmocka_unit_test(test_bytes_are_in_the_order_of_their_numbers))
