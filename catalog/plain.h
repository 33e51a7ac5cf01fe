/* catalog/plain.h - how far a text goes without any of a few bytes, sixteen at a time: most of what
 * is read is plain. */
#ifndef CATALOG_PLAIN_H
#define CATALOG_PLAIN_H

#include <endian.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#define CATALOG_PLAIN_STOPS 4
#define CATALOG_PLAIN_BYTES 16

/* Bytes that end a plain text: some, of which the same may be there twice, and all below one.  The
 * letter a is none of them. */
struct catalog_plain {
	uint8_t stops[CATALOG_PLAIN_STOPS], below;
};

typedef uint8_t catalog_plain_sixteen __attribute__((vector_size(CATALOG_PLAIN_BYTES)));

/* The first of sixteen bytes that is not 0; 16 if all are. */
static inline size_t catalog_plain_first(catalog_plain_sixteen marks)
{
	uint64_t halves[2];

	memcpy(halves, &marks, sizeof halves);
	if (halves[0] != 0)
		return (size_t)__builtin_ctzll(le64toh(halves[0])) / 8;
	return halves[1] != 0 ? 8 + (size_t)__builtin_ctzll(le64toh(halves[1])) / 8
			      : CATALOG_PLAIN_BYTES;
}

/* The first of sixteen bytes that ends it; 16 if none does. */
static inline size_t catalog_plain_end(const uint8_t *bytes, const struct catalog_plain *plain)
{
	catalog_plain_sixteen held, ends;

	memcpy(&held, bytes, sizeof held);
	ends = (catalog_plain_sixteen)(held < plain->below);
	for (size_t i = 0; i < CATALOG_PLAIN_STOPS; i++)
		ends |= (catalog_plain_sixteen)(held == plain->stops[i]);
	return catalog_plain_first(ends);
}

/* How many of bytes[0..len) come before the first that ends it; len if none does. */
static inline size_t catalog_plain_len(const void *bytes, size_t len,
				       const struct catalog_plain *plain)
{
	const uint8_t *at = bytes;
	uint8_t rest[CATALOG_PLAIN_BYTES];
	size_t i = 0, end;

	for (; len - i >= CATALOG_PLAIN_BYTES; i += CATALOG_PLAIN_BYTES) {
		end = catalog_plain_end(at + i, plain);
		if (end < CATALOG_PLAIN_BYTES)
			return i + end;
	}
	if (i == len)
		return len;
	memset(rest, 'a', sizeof rest);
	memcpy(rest, at + i, len - i);
	end = catalog_plain_end(rest, plain);
	return end < len - i ? i + end : len;
}

#endif
