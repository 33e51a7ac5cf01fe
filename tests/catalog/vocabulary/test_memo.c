/* A text that was read of late has the number that it had, and no other text has it meanwhile. */
#include "catalog/vocabulary/memo.h"

#include <stdio.h>
#include <string.h>

#include "tests/test.h"

#define TEXTS  3000 /* more than are remembered */
#define ROUNDS 50000
#define SEED   17

/* Text n, of a length that tells nothing: some are longer than may have a number. */
static size_t write_text(unsigned n, char text[2 * CATALOG_MEMO_BYTES_MAX])
{
	size_t len = n % 97 == 0 ? CATALOG_MEMO_BYTES_MAX + n % 3 : 4 + n % 60;

	memset(text, 'x', len);
	memcpy(text + len - sizeof n, &n, sizeof n);
	return len;
}

static void test_a_number_is_that_of_its_text_alone(void **state)
{
	static struct catalog_memo recent;
	static unsigned owners[CATALOG_MEMO_COUNT]; /* 1 + the text that got the number last */
	static char text[2 * CATALOG_MEMO_BYTES_MAX];
	unsigned known = 0;
	uint32_t rng = SEED;

	(void)state;
	for (unsigned round = 0; round < ROUNDS; round++) {
		unsigned n;
		size_t len, number;
		bool was_there;

		rng = rng * 1664525u + 1013904223u;
		n = rng % 2 == 0 ? (rng >> 8) % 100 : (rng >> 8) % TEXTS; /* some are frequent */
		len = write_text(n, text);
		was_there = catalog_memo_find(&recent, text, len, &number);
		known += was_there;
		if (len > CATALOG_MEMO_BYTES_MAX) {
			assert_false(was_there);
			assert_int_equal(number, CATALOG_MEMO_COUNT);
			continue;
		}
		assert_in_range(number, 0, CATALOG_MEMO_COUNT - 1);
		if (was_there && owners[number] != n + 1)
			fail_msg("seed %d, round %u: text %u has the number of text %u", SEED,
				 round, n, owners[number] - 1);
		owners[number] = n + 1;
	}
	assert_in_range(known, ROUNDS / 10, ROUNDS);
}

TEST_MAIN("recent", cmocka_unit_test(test_a_number_is_that_of_its_text_alone))
