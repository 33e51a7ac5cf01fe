#include "catalog/search/semantic/vectors.h"

#include <assert.h>
#include <math.h>

#define DEVIATION_MIN  1e-6
#define PREFETCH_BYTES 2048 /* the processor's own prefetching stops at the end of a page */

/* The nearest documents so far, as a heap with the farthest first. */
struct nearest {
	const struct catalog_vectors *vectors;
	const uint64_t *allowed;
	uint64_t heap[CATALOG_VECTORS_NEAREST_MAX]; /* distance << 32 | document, or UINT64_MAX */
};

uint32_t catalog_vectors_seek(const struct catalog_vectors *vectors, uint32_t doc)
{
	uint32_t low = 0, high = vectors->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (vectors->docs[middle] < doc)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

bool catalog_vectors_is_ready(const struct catalog_vectors *vectors, uint32_t row)
{
	return (vectors->ready[row / 64] >> row % 64 & 1) != 0;
}

static bool cosine_of_row(const struct catalog_vectors *vectors, uint32_t row,
			  const struct catalog_vector *query, double *ret_cosine)
{
	int8_t values[CATALOG_VECTOR_DIMENSIONS_MAX];

	assert(query->dimensions == vectors->dimensions);
	if (!catalog_vectors_is_ready(vectors, row) || !vectors->read(vectors->arg, row, values))
		return false;
	*ret_cosine = catalog_vector_cosine(query, values);
	return true;
}

bool catalog_vectors_cosine(const struct catalog_vectors *vectors, uint32_t doc,
			    const struct catalog_vector *query, double *ret_cosine)
{
	uint32_t row = catalog_vectors_seek(vectors, doc);

	return row < vectors->count && vectors->docs[row] == doc &&
	       cosine_of_row(vectors, row, query, ret_cosine);
}

bool catalog_vectors_spread(const struct catalog_vectors *vectors,
			    const struct catalog_vector *query, double *ret_mean,
			    double *ret_deviation)
{
	uint64_t total = vectors->ready_count, passed = 0, tried = 0, count = 0;
	uint64_t wanted = total < CATALOG_VECTORS_SAMPLE_MAX ? total : CATALOG_VECTORS_SAMPLE_MAX;
	double sum = 0, squares = 0, cosine;

	for (uint64_t first = 0; first < vectors->count && tried < wanted; first += 64) {
		uint64_t word = vectors->ready[first / 64];
		uint64_t end = passed + (uint64_t)__builtin_popcountll(word);

		/* The sample has the ready rows with the ranks tried * total / wanted. */
		for (; tried < wanted && tried * total < end * wanted; tried++) {
			for (; passed < tried * total / wanted; passed++)
				word &= word - 1;
			if (!cosine_of_row(vectors,
					   (uint32_t)first + (uint32_t)__builtin_ctzll(word), query,
					   &cosine))
				continue;
			sum += cosine;
			squares += cosine * cosine;
			count++;
		}
		passed = end;
	}
	if (count < CATALOG_VECTORS_COUNT_MIN)
		return false;
	*ret_mean = sum / (double)count;
	*ret_deviation = sqrt(fmax(0, squares / (double)count - *ret_mean * *ret_mean));
	return *ret_deviation >= DEVIATION_MIN;
}

/* Replace the farthest document if the row qualifies.  Returns the distance to beat from now on. */
static uint32_t offer(struct nearest *nearest, uint32_t row, uint32_t distance)
{
	uint32_t doc = nearest->vectors->docs[row];
	uint64_t *heap = nearest->heap, key = (uint64_t)distance << 32 | doc;
	size_t at = 0;

	if ((nearest->allowed != NULL && (nearest->allowed[doc / 64] >> doc % 64 & 1) == 0) ||
	    !catalog_vectors_is_ready(nearest->vectors, row))
		return (uint32_t)(heap[0] >> 32);
	for (size_t child = 1; child < CATALOG_VECTORS_NEAREST_MAX; child = 2 * at + 1) {
		child += child + 1 < CATALOG_VECTORS_NEAREST_MAX && heap[child + 1] > heap[child];
		if (heap[child] <= key)
			break;
		heap[at] = heap[child];
		at = child;
	}
	heap[at] = key;
	return (uint32_t)(heap[0] >> 32);
}

/* Most rows are too far away, so nothing but their bits is read. */
__attribute__((always_inline)) static inline void
scan_words(struct nearest *nearest, const uint64_t *query, uint32_t count, size_t words)
{
	const uint64_t *bits = nearest->vectors->bits;
	uint32_t limit = UINT32_MAX;

	for (uint32_t row = 0; row < count; row++, bits += words) {
		uint32_t distance = 0;

		__builtin_prefetch((const char *)bits + PREFETCH_BYTES);
#pragma GCC unroll 6
		for (size_t i = 0; i < words; i++)
			distance += (uint32_t)__builtin_popcountll(bits[i] ^ query[i]);
		if (distance < limit)
			limit = offer(nearest, row, distance);
	}
}

/* The tested model gets a loop of its own, which the compiler unrolls. */
__attribute__((always_inline)) static inline void
scan(struct nearest *nearest, const struct catalog_vector *query, uint32_t count)
{
	size_t words = CATALOG_VECTOR_WORDS(query->dimensions);

	if (words == CATALOG_VECTOR_WORDS(384))
		scan_words(nearest, query->bits, count, CATALOG_VECTOR_WORDS(384));
	else
		scan_words(nearest, query->bits, count, words);
}

#ifdef __x86_64__
__attribute__((target("popcnt"))) static void
scan_with_popcnt(struct nearest *nearest, const struct catalog_vector *query, uint32_t count)
{
	scan(nearest, query, count);
}
#endif

size_t catalog_vectors_nearest(const struct catalog_vectors *vectors,
			       const struct catalog_vector *query, const uint64_t *allowed,
			       uint32_t doc_count, uint32_t ret_docs[CATALOG_VECTORS_NEAREST_MAX])
{
	struct nearest nearest = {.vectors = vectors, .allowed = allowed};
	uint32_t rows = catalog_vectors_seek(vectors, doc_count);
	size_t count = 0;

	assert(query->dimensions == vectors->dimensions);
	for (size_t i = 0; i < CATALOG_VECTORS_NEAREST_MAX; i++)
		nearest.heap[i] = UINT64_MAX;
#ifdef __x86_64__
	if (__builtin_cpu_supports("popcnt"))
		scan_with_popcnt(&nearest, query, rows);
	else
#endif
		scan(&nearest, query, rows);
	for (size_t i = 0; i < CATALOG_VECTORS_NEAREST_MAX; i++)
		if (nearest.heap[i] != UINT64_MAX)
			ret_docs[count++] = (uint32_t)nearest.heap[i];
	return count;
}
