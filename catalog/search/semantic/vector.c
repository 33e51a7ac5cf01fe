#include "catalog/search/semantic/vector.h"

#include <assert.h>
#include <errno.h>
#include <math.h>

int catalog_vector_init(const double *values, size_t dimensions, struct catalog_vector *ret_vector)
{
	double largest = 0;

	if (dimensions > CATALOG_VECTOR_DIMENSIONS_MAX)
		return -E2BIG;
	for (size_t i = 0; i < dimensions; i++) {
		if (!isfinite(values[i]))
			return -EINVAL;
		largest = fmax(largest, fabs(values[i]));
	}
	if (largest <= 0)
		return -EINVAL;
	*ret_vector = (struct catalog_vector){.dimensions = dimensions};
	for (size_t i = 0; i < dimensions; i++) {
		ret_vector->values[i] = (int8_t)lround(values[i] / largest * INT8_MAX);
		if (values[i] > 0)
			ret_vector->bits[i / 64] |= UINT64_C(1) << i % 64;
	}
	return 0;
}

double catalog_vector_cosine(const struct catalog_vector *vector, const int8_t *values)
{
	int32_t product = 0, own = 0, other = 0;

	assert(vector->dimensions <= CATALOG_VECTOR_DIMENSIONS_MAX); /* the sums cannot overflow */
	for (size_t i = 0; i < vector->dimensions; i++) {
		product += vector->values[i] * values[i];
		own += vector->values[i] * vector->values[i];
		other += values[i] * values[i];
	}
	return own == 0 || other == 0 ? 0 : product / sqrt((double)own * other);
}

static double length_of(const struct catalog_vector *vector)
{
	int32_t squares = 0;

	for (size_t i = 0; i < vector->dimensions; i++)
		squares += vector->values[i] * vector->values[i];
	return sqrt(squares);
}

void catalog_vector_blend(struct catalog_vector *vector, const struct catalog_vector *other)
{
	double sums[CATALOG_VECTOR_DIMENSIONS_MAX] = {0},
	       scale = length_of(vector) / length_of(other);

	if (vector->dimensions != other->dimensions)
		return;
	for (size_t i = 0; i < vector->dimensions; i++)
		sums[i] = vector->values[i] + scale * other->values[i];
	(void)catalog_vector_init(sums, vector->dimensions, vector); /* a failure changes nothing */
}
