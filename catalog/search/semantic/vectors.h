/* catalog/search/semantic/vectors.h - reads the vectors of the index's documents.
 *
 * A document is a listing's store-wide number in the search index (catalog/search/index/segment.h).
 * A view may still have vectors of documents that are deleted, and of documents that are newer than
 * a transaction, so the caller checks each result against the index.
 *
 * Threads  any, several at once.
 */
#ifndef CATALOG_SEARCH_SEMANTIC_VECTORS_H
#define CATALOG_SEARCH_SEMANTIC_VECTORS_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/semantic/vector.h"

#define CATALOG_VECTORS_NEAREST_MAX 200
#define CATALOG_VECTORS_COUNT_MIN   20
#define CATALOG_VECTORS_SAMPLE_MAX  256

/* A view of mapped files (node/semantic/cache.h).  Queries must have its dimensions. */
struct catalog_vectors {
	size_t dimensions;
	_Atomic uint32_t count;        /* of rows; it grows while the view is read */
	_Atomic uint32_t ready_count;  /* of rows that have a vector */
	const uint32_t *docs;          /* of each row, ascending */
	const uint64_t *bits;          /* CATALOG_VECTOR_WORDS(dimensions) for each row */
	const _Atomic uint64_t *ready; /* a bit for each row, set if it has a vector */
	/* Copy the values of a row that was ready.  Returns false if they are gone or damaged. */
	bool (*read)(void *arg, uint32_t row, int8_t ret_values[CATALOG_VECTOR_DIMENSIONS_MAX]);
	void *arg;
};

/* Return the first row whose document is at least doc, or the number of rows. */
uint32_t catalog_vectors_seek(const struct catalog_vectors *vectors, uint32_t doc);

/* Return whether a row has a vector. */
bool catalog_vectors_is_ready(const struct catalog_vectors *vectors, uint32_t row);

/* Return whether a document has a vector, and its cosine with the query. */
bool catalog_vectors_cosine(const struct catalog_vectors *vectors, uint32_t doc,
			    const struct catalog_vector *query, double *ret_cosine);

/* Compute the mean and standard deviation of the query's cosines with evenly spaced documents.
 * Returns false if there are fewer than CATALOG_VECTORS_COUNT_MIN vectors, or no deviation. */
bool catalog_vectors_spread(const struct catalog_vectors *vectors,
			    const struct catalog_vector *query, double *ret_mean,
			    double *ret_deviation);

/* Find the documents below doc_count whose sign bits are nearest to the query's, in any order.
 * allowed has a bit for each of those documents; NULL allows all.  Returns how many were found. */
size_t catalog_vectors_nearest(const struct catalog_vectors *vectors,
			       const struct catalog_vector *query, const uint64_t *allowed,
			       uint32_t doc_count, uint32_t ret_docs[CATALOG_VECTORS_NEAREST_MAX]);

#endif
