/* catalog/search/semantic/vector.h - the embedding of a text, in the form in which it is stored. */
#ifndef CATALOG_SEARCH_SEMANTIC_VECTOR_H
#define CATALOG_SEARCH_SEMANTIC_VECTOR_H

#include <stddef.h>
#include <stdint.h>

#define CATALOG_VECTOR_DIMENSIONS_MAX 1024

/* The 64-bit words that hold the sign bits of that many dimensions. */
#define CATALOG_VECTOR_WORDS(dimensions) (((dimensions) + 63) / 64)

/* Values and bits beyond the dimensions are zero. */
struct catalog_vector {
	size_t dimensions;
	uint64_t bits[CATALOG_VECTOR_WORDS(CATALOG_VECTOR_DIMENSIONS_MAX)]; /* set if positive */
	int8_t values[CATALOG_VECTOR_DIMENSIONS_MAX]; /* the largest magnitude is 127 */
};

/* Convert a model's output.  Returns 0, -E2BIG for too many dimensions, -EINVAL if a value is not
 * finite or none differs from zero. */
int catalog_vector_init(const double *values, size_t dimensions, struct catalog_vector *ret_vector);

/* Return the cosine of a vector and as many stored values; 0 if all of these are zero. */
double catalog_vector_cosine(const struct catalog_vector *vector, const int8_t *values);

/* Replace a vector with the mean direction of it and another.  It stays as it is if their
 * dimensions differ, or they are opposite. */
void catalog_vector_blend(struct catalog_vector *vector, const struct catalog_vector *other);

#endif
