/* The sieve that spares a search most texts. */
#include "tests/test.h"

#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"

static struct catalog_casefold_sieve random_text(unsigned *seed, int count, char *ret_text)
{
	static const char *const pieces[] = {"a", "A", "Ａ", "é", "E\xcc\x81", "水", "٣", "3", " "};
	struct catalog_casefold_sieve sieve = {0};

	for (char *end = ret_text; count > 0; count--)
		end = stpcpy(end, pieces[(size_t)rand_r(seed) % COUNT(pieces)]);
	catalog_casefold_sieve_add(&sieve, ret_text);
	return sieve;
}

static void test_a_sieve_keeps_every_match_and_few_others(void **state)
{
	unsigned seed = 5, found = 0, refused = 0;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 5000; round++) {
		char text[100], query[20], lower[20];
		struct catalog_casefold_sieve of_text = random_text(&seed, 20, text);
		struct catalog_casefold_sieve of_query = random_text(&seed, 3, query);
		bool passes = catalog_casefold_sieve_has(&of_text, &of_query), is_found;

		catalog_casefold_write(query, lower, sizeof lower);
		is_found = catalog_casefold_find(text, lower, false, &(size_t){0}) != NULL;
		assert_true(passes || !is_found);
		found += is_found;
		refused += !passes;
	}
	assert_true(found > 500 && refused > 2000);
}

TEST_MAIN("casefold", cmocka_unit_test(test_a_sieve_keeps_every_match_and_few_others))
