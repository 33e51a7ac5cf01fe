/* Positions of many listings, few and many, near and far, are read as they were put, one by one and
 * sought; whether words follow one another is what a look at all of them says. */
#include "tests/scratch.h"

#include <stdio.h>
#include <string.h>

#include "catalog/search/lists/positions.h"

#define ROUNDS   300
#define BLOCK    128
#define MOST     30
#define DISTANCE 20

static uint32_t random_below(uint32_t *seed, uint32_t below)
{
	*seed = *seed * 1664525u + 1013904223u;
	return (*seed >> 8) % below;
}

struct listing {
	uint32_t positions[MOST];
	size_t count;
};

/* Of a short text, of a longer one, or of a book. */
static struct listing make(uint32_t *seed)
{
	static const uint32_t gaps[] = {4, 40, 40, 9000};
	uint32_t gap = gaps[random_below(seed, 4)];
	struct listing listing = {.count = random_below(seed, 3) > 0 ? 1 + random_below(seed, 5)
								     : random_below(seed, MOST)};

	for (size_t i = 0; i < listing.count; i++)
		listing.positions[i] =
			(i > 0 ? listing.positions[i - 1] : 0) + 1 + random_below(seed, gap);
	return listing;
}

static void check(const struct listing *listing, const struct catalog_index_positions *positions)
{
	struct catalog_index_places places = catalog_index_positions_begin(positions);

	for (size_t i = 0; i < listing->count; i++) {
		assert_true(catalog_index_positions_next(&places));
		assert_int_equal(places.position, listing->positions[i]);
	}
	assert_false(catalog_index_positions_next(&places));
}

static bool do_follow(const struct listing *a, const struct listing *b, uint32_t distance)
{
	for (size_t i = 0; i < a->count; i++)
		for (size_t k = 0; k < b->count; k++)
			if (a->positions[i] + distance == b->positions[k])
				return true;
	return false;
}

/* Put the heads of all, then the tails. */
static void put_block(const struct listing *listings, uint32_t count, struct catalog_buffer *bytes)
{
	struct catalog_buffer own = {0}, tails = {0};

	for (uint32_t i = 0; i < count; i++) {
		struct catalog_index_positions positions;

		own.len = 0;
		assert_int_equal(
			catalog_index_positions_put(&own, listings[i].positions, listings[i].count),
			0);
		positions = catalog_index_positions_of(catalog_buffer_span(&own));
		check(&listings[i], &positions);
		assert_int_equal(catalog_buffer_append(bytes, &positions.head, 1), 0);
		assert_int_equal(
			catalog_buffer_append(&tails, positions.tail.bytes, positions.tail.len), 0);
	}
	assert_int_equal(catalog_buffer_append(bytes, tails.bytes, tails.len), 0);
	catalog_buffer_close(&own);
	catalog_buffer_close(&tails);
}

static void test_positions_are_read_as_they_were_put(void **state)
{
	uint32_t seed = 20261222;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < ROUNDS; round++) {
		struct listing listings[BLOCK];
		struct catalog_index_positions before, positions;
		struct catalog_index_positions_block block, sought;
		struct catalog_buffer bytes = {0};
		uint32_t count = 1 + random_below(&seed, BLOCK), tails[BLOCK];
		struct catalog_span all;

		for (uint32_t i = 0; i < count; i++)
			listings[i] = make(&seed);
		put_block(listings, count, &bytes);
		all = catalog_buffer_span(&bytes);
		assert_true(catalog_index_positions_open(all, count, &block));
		assert_true(catalog_index_positions_find(&block, tails));
		sought = block;
		for (uint32_t i = 0; i < count; i += 1 + random_below(&seed, 3)) {
			assert_true(catalog_index_positions_get(&sought, i, &positions));
			check(&listings[i], &positions);
		}
		for (uint32_t i = 0; i < count; i++) {
			uint32_t distance = 1 + random_below(&seed, DISTANCE);

			assert_true(catalog_index_positions_at(&block, tails, i, &positions));
			check(&listings[i], &positions);
			if (i > 0)
				assert_int_equal(
					catalog_index_positions_follow(&before, &positions,
								       distance),
					do_follow(&listings[i - 1], &listings[i], distance));
			before = positions;
		}
		assert_true(catalog_index_positions_pass(&all, count));
		assert_int_equal(all.len, 0);
		catalog_buffer_close(&bytes);
	}
}

TEST_MAIN("catalog/search/lists/positions",
	  cmocka_unit_test(test_positions_are_read_as_they_were_put))
