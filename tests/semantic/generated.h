/* tests/semantic/generated.h - pseudo-random vectors. */
#ifndef TESTS_SEMANTIC_GENERATED_H
#define TESTS_SEMANTIC_GENERATED_H

#include <stdlib.h>

#include "catalog/search/semantic/vector.h"

/* SplitMix64. */
static inline uint64_t next_random(uint64_t *state)
{
	uint64_t n = *state += UINT64_C(0x9e3779b97f4a7c15);

	n = (n ^ n >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
	n = (n ^ n >> 27) * UINT64_C(0x94d049bb133111eb);
	return n ^ n >> 31;
}

static inline void generate_vector(uint64_t seed, size_t dimensions,
				   struct catalog_vector *ret_vector)
{
	double values[CATALOG_VECTOR_DIMENSIONS_MAX];

	for (size_t i = 0; i < dimensions; i++)
		values[i] = (double)(next_random(&seed) >> 48) - 32767.5;
	if (catalog_vector_init(values, dimensions, ret_vector) != 0)
		abort();
}

#endif
