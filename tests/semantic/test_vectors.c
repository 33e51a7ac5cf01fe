/* Vectors, the texts that they are made of, and the search among them. */
#include "tests/test.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/search/semantic/passage.h"
#include "catalog/search/semantic/vectors.h"
#include "tests/semantic/generated.h"

#define SEED     77
#define ROWS_MAX 1500
#define DOCS_MAX (ROWS_MAX * 4)

static uint64_t rng = SEED;

static uint32_t below(uint32_t end)
{
	return (uint32_t)(next_random(&rng) % end);
}

static void invalid_values_are_refused(void **state)
{
	static double values[CATALOG_VECTOR_DIMENSIONS_MAX + 1];
	struct catalog_vector vector;

	(void)state;
	assert_int_equal(catalog_vector_init(values, 0, &vector), -EINVAL);
	assert_int_equal(catalog_vector_init(values, 3, &vector), -EINVAL);
	values[0] = -1e308;
	values[1] = 1e-300;
	assert_int_equal(catalog_vector_init(values, CATALOG_VECTOR_DIMENSIONS_MAX, &vector), 0);
	assert_int_equal(vector.values[0], -127);
	assert_int_equal(vector.bits[0], 2);
	assert_int_equal(catalog_vector_init(values, CATALOG_VECTOR_DIMENSIONS_MAX + 1, &vector),
			 -E2BIG);
	values[2] = NAN;
	assert_int_equal(catalog_vector_init(values, 3, &vector), -EINVAL);
	values[2] = INFINITY;
	assert_int_equal(catalog_vector_init(values, 3, &vector), -EINVAL);
}

static void bytes_keep_the_cosine(void **state)
{
	(void)state;
	print_message("seed %d\n", SEED);
	for (int round = 0; round < 100; round++) {
		double a[CATALOG_VECTOR_DIMENSIONS_MAX], b[CATALOG_VECTOR_DIMENSIONS_MAX];
		double product = 0, own = 0, other = 0, share = below(5) - 2.0;
		size_t dimensions = 16 + below(CATALOG_VECTOR_DIMENSIONS_MAX - 15);
		struct catalog_vector x, y;

		for (size_t i = 0; i < dimensions; i++) {
			a[i] = below(2001) - 1000.0;
			b[i] = (share * a[i] + below(2001) - 1000) / 1e6;
			product += a[i] * b[i];
			own += a[i] * a[i];
			other += b[i] * b[i];
		}
		assert_int_equal(catalog_vector_init(a, dimensions, &x), 0);
		assert_int_equal(catalog_vector_init(b, dimensions, &y), 0);
		assert_true(fabs(catalog_vector_cosine(&x, y.values) -
				 product / sqrt(own * other)) < 0.01);
		for (size_t i = 0; i < CATALOG_VECTOR_DIMENSIONS_MAX; i++)
			assert_int_equal(x.bits[i / 64] >> i % 64 & 1, i < dimensions && a[i] > 0);
	}
}

static const char *passage_of(const char *json)
{
	static struct catalog_passage passage;
	struct catalog_json_error error;
	struct catalog_value *listing;

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &listing, &error),
		0);
	catalog_passage_of_listing(listing, &passage);
	catalog_value_free(listing);
	assert_int_equal(passage.len, strlen(passage.text));
	return passage.text;
}

static void a_listing_has_title_description_and_keywords(void **state)
{
	char json[1024], expected[512];

	(void)state;
	assert_string_equal(passage_of("{\"title\":{\"en\":\"Rain\",\"fr\":\"Pluie\"},"
				       "\"description\":{\"en\":\"Daily\"},\"modified\":\"2020\","
				       "\"keyword\":{\"en\":[\"a\",\"b\"],\"fr\":[\"c\"]}}"),
			    "Rain, Pluie. Daily. a, b, c");
	assert_string_equal(
		passage_of("{\"title\":{\"en\":\"Rain\"},\"description\":{\"en\":\"Rain\"}}"),
		"Rain");
	snprintf(json, sizeof json,
		 "{\"title\":{\"en\":\"T\"},\"description\":{\"en\":\"%0299dé\"},"
		 "\"keyword\":{\"en\":[\"%0200d\"]}}",
		 1, 2);
	snprintf(expected, sizeof expected, "T. %0299d. %0146d", 1, 0);
	assert_string_equal(passage_of(json), expected);
}

static void texts_are_cut_between_characters(void **state)
{
	static const char *const characters[] = {"a", "é", "水", "🌧"};

	(void)state;
	for (int round = 0; round < 200; round++) {
		size_t len = 0, fitting = 0, wanted = 400 + below(100);
		struct catalog_passage passage;
		char query[512];

		while (len < wanted) {
			len = (size_t)(stpcpy(query + len, characters[below(4)]) - query);
			fitting = len <= CATALOG_PASSAGE_BYTES_MAX ? len : fitting;
		}
		catalog_passage_of_query(query, &passage);
		query[fitting] = '\0';
		assert_string_equal(passage.text, query);
		assert_int_equal(passage.len, fitting);
	}
}

/* --- searching -------------------------------------------------------------------------------- */

static struct catalog_vectors view;
static struct catalog_vector stored[ROWS_MAX], query;
static uint32_t docs[ROWS_MAX];
static uint64_t bits[ROWS_MAX * CATALOG_VECTOR_WORDS(CATALOG_VECTOR_DIMENSIONS_MAX)];
static _Atomic uint64_t ready[ROWS_MAX / 64 + 1];

static bool read_row(void *arg, uint32_t row, int8_t ret_values[CATALOG_VECTOR_DIMENSIONS_MAX])
{
	(void)arg;
	memcpy(ret_values, stored[row].values, view.dimensions);
	return true;
}

/* Rows that are not ready have the query's bits, so they would be the nearest. */
static void make_view(size_t dimensions, uint32_t count, uint32_t ready_percent)
{
	size_t words = CATALOG_VECTOR_WORDS(dimensions);

	view = (struct catalog_vectors){dimensions, count, 0, docs, bits, ready, read_row, NULL};
	generate_vector(next_random(&rng), dimensions, &query);
	for (uint32_t row = 0; row < count; row++) {
		bool is_ready = below(100) < ready_percent;

		docs[row] = row * 4 + below(4);
		generate_vector(next_random(&rng), dimensions, &stored[row]);
		memcpy(bits + row * words, (is_ready ? &stored[row] : &query)->bits, words * 8);
		ready[row / 64] = (row % 64 > 0 ? ready[row / 64] : 0) | (uint64_t)is_ready
										 << row % 64;
		view.ready_count += is_ready;
	}
}

static int compare_keys(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static void check_nearest(const uint64_t *allowed, uint32_t doc_count)
{
	uint32_t found[CATALOG_VECTORS_NEAREST_MAX];
	size_t count = 0, found_count;
	uint64_t keys[ROWS_MAX];
	bool is_found[DOCS_MAX] = {0};

	for (uint32_t row = 0; row < view.count && docs[row] < doc_count; row++) {
		uint64_t distance = 0;

		for (size_t i = 0; i < CATALOG_VECTOR_WORDS(view.dimensions); i++)
			distance +=
				(uint64_t)__builtin_popcountll(stored[row].bits[i] ^ query.bits[i]);
		if (catalog_vectors_is_ready(&view, row) &&
		    (allowed == NULL || (allowed[docs[row] / 64] >> docs[row] % 64 & 1) != 0))
			keys[count++] = distance << 32 | docs[row];
	}
	qsort(keys, count, sizeof *keys, compare_keys);
	count = count < CATALOG_VECTORS_NEAREST_MAX ? count : CATALOG_VECTORS_NEAREST_MAX;
	found_count = catalog_vectors_nearest(&view, &query, allowed, doc_count, found);
	assert_int_equal(found_count, count);
	for (size_t i = 0; i < count; i++)
		is_found[found[i]] = true;
	for (size_t i = 0; i < count; i++)
		assert_true(is_found[(uint32_t)keys[i]]);
}

static void check_spread(void)
{
	double cosines[ROWS_MAX], sum = 0, squares = 0, mean, deviation, cosine;
	uint32_t count = 0, sample;

	for (uint32_t row = 0; row < view.count; row++) {
		bool has_vector = catalog_vectors_cosine(&view, docs[row], &query, &cosine);

		assert_int_equal(has_vector, catalog_vectors_is_ready(&view, row));
		if (has_vector) {
			cosines[count] = catalog_vector_cosine(&query, stored[row].values);
			assert_true(fabs(cosine - cosines[count++]) < 1e-12);
		}
		assert_false(catalog_vectors_cosine(&view, docs[row] ^ 1, &query, &cosine));
	}
	assert_int_equal(catalog_vectors_spread(&view, &query, &mean, &deviation),
			 count >= CATALOG_VECTORS_COUNT_MIN);
	if (count < CATALOG_VECTORS_COUNT_MIN)
		return;
	sample = count < CATALOG_VECTORS_SAMPLE_MAX ? count : CATALOG_VECTORS_SAMPLE_MAX;
	for (uint32_t i = 0; i < sample; i++) {
		sum += cosines[i * count / sample];
		squares += pow(cosines[i * count / sample] - mean, 2);
	}
	assert_true(fabs(mean - sum / sample) < 1e-9);
	assert_true(fabs(deviation - sqrt(squares / sample)) < 1e-9);
}

static void a_search_equals_brute_force(void **state)
{
	static const size_t dimensions[] = {8, 65, 384, 384, 768, 1024};
	static const uint32_t counts[] = {0, 19, 20, 201, 700, ROWS_MAX, ROWS_MAX};
	uint64_t allowed[DOCS_MAX / 64 + 1];

	(void)state;
	for (unsigned round = 0; round < 42; round++) {
		make_view(dimensions[round % 6], counts[round % 7], below(2) ? 100 : below(100));
		for (size_t i = 0; i < sizeof allowed / sizeof *allowed; i++)
			allowed[i] = below(4) > 0 ? next_random(&rng) : 0;
		check_nearest(NULL, DOCS_MAX);
		check_nearest(allowed, DOCS_MAX);
		check_nearest(allowed, below(DOCS_MAX));
		check_spread();
	}
}

static void equal_vectors_have_no_deviation(void **state)
{
	double mean, deviation;

	(void)state;
	make_view(384, 300, 100);
	for (size_t row = 1; row < 300; row++)
		stored[row] = stored[0];
	assert_false(catalog_vectors_spread(&view, &query, &mean, &deviation));
}

TEST_MAIN("vectors", cmocka_unit_test(invalid_values_are_refused),
	  cmocka_unit_test(bytes_keep_the_cosine),
	  cmocka_unit_test(a_listing_has_title_description_and_keywords),
	  cmocka_unit_test(texts_are_cut_between_characters),
	  cmocka_unit_test(a_search_equals_brute_force),
	  cmocka_unit_test(equal_vectors_have_no_deviation))
