/* A plain text ends at the first byte that ends it, wherever that is and whatever is behind it. */
#include "catalog/base/scan.h"
#include "tests/test.h"

#define BYTES  70
#define ROUNDS 20000
#define SEED   31

static void test_it_ends_at_the_first_that_ends_it(void **state)
{
	uint64_t rng = SEED;

	(void)state;
	for (unsigned round = 0; round < ROUNDS; round++) {
		struct catalog_scan plain = {{'"', '\\', '"', 0xc2}, .below = round % 2 ? ' ' : 0};
		uint8_t bytes[BYTES];
		size_t len, expected = 0;

		for (size_t i = 0; i < BYTES; i++) {
			rng = rng * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
			bytes[i] = (uint8_t)(rng >> 40);
			if (rng >> 59 != 0) /* mostly what ends nothing */
				bytes[i] = (uint8_t)('b' + bytes[i] % 100 % 40);
		}
		len = (rng >> 33) % (BYTES + 1);
		while (expected < len && bytes[expected] != '"' && bytes[expected] != '\\' &&
		       bytes[expected] != 0xc2 && bytes[expected] >= plain.below)
			expected++;
		if (catalog_scan_len(bytes, len, &plain) != expected)
			fail_msg("seed %d, round %u: %zu bytes end at %zu, not at %zu", SEED, round,
				 len, catalog_scan_len(bytes, len, &plain), expected);
	}
}

static void test_ascii_and_a_few_bytes_are_found_at_any_place(void **state)
{
	char text[BYTES];

	(void)state;
	for (size_t len = 0; len <= BYTES; len++)
		for (size_t at = 0; at + 3 <= BYTES; at++) {
			memset(text, '1', sizeof text);
			text[at + 1] = '\xc3';
			text[at + 2] = '\xa9';
			assert_int_equal(catalog_scan_ascii(text, len),
					 at + 1 < len ? at + 1 : len);
			assert_ptr_equal(catalog_scan_find(text, len, "1\xc3\xa9"),
					 at + 3 <= len ? text + at : NULL);
		}
}

TEST_MAIN("plain", cmocka_unit_test(test_it_ends_at_the_first_that_ends_it),
	  cmocka_unit_test(test_ascii_and_a_few_bytes_are_found_at_any_place))
