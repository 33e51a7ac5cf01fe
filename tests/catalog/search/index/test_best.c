/* The best of many hits are those that sorting all of them gives, whichever way they are kept. */
#include <stdlib.h>

#include "catalog/search/query/best.h"
#include "tests/test.h"

#define HITS_MAX 3000
#define ROUNDS   400
#define SEED     20

static int compare(const void *a, const void *b)
{
	const struct catalog_index_hit *x = a, *y = b;

	if (x->whole != y->whole)
		return x->whole ? -1 : 1;
	if (x->key < y->key || x->key > y->key)
		return x->key > y->key ? -1 : 1;
	if (x->segment != y->segment)
		return x->segment > y->segment ? -1 : 1;
	return x->slot > y->slot ? -1 : 1;
}

static size_t below(uint64_t *rng, size_t most)
{
	*rng = *rng * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
	return (size_t)(*rng >> 33) % most;
}

/* A heap, and hits that gather: room for any number, from a place of the answer on. */
static void test_the_best_are_kept_in_order(void **state)
{
	static struct catalog_index_hit all[HITS_MAX], kept[2 * HITS_MAX];
	uint64_t rng = SEED;

	(void)state;
	for (unsigned round = 0; round < ROUNDS; round++) {
		size_t count = 1 + below(&rng, HITS_MAX), from;
		uint32_t keys = 1 + (uint32_t)below(&rng, 1000); /* few: many are equal */
		struct catalog_index_best best = {.hits = kept, .room = 1 + count / 3};

		best.spare = round % 2 == 0 ? 0 : 1 + below(&rng, best.room);
		from = below(&rng, best.room + 1);
		for (size_t i = 0; i < count; i++) {
			all[i] = (struct catalog_index_hit){.key = (double)below(&rng, keys),
							    .whole = below(&rng, 3) > 0,
							    .segment = (uint32_t)(i / 1000),
							    .slot = (uint32_t)(i % 1000)};
			catalog_index_best_keep(&best, &all[i]);
		}
		qsort(all, count, sizeof *all, compare);
		catalog_index_best_sort(&best, from);
		assert_int_equal(best.count, count < best.room ? count : best.room);
		for (size_t i = from; i < best.count; i++)
			if (best.hits[i].segment != all[i].segment ||
			    best.hits[i].slot != all[i].slot)
				fail_msg("seed %d, round %u: hit %zu of %zu is another", SEED,
					 round, i, count);
	}
}

TEST_MAIN("best", cmocka_unit_test(test_the_best_are_kept_in_order))
