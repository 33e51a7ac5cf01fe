/* catalog/base/scan.h - finds the first of a few special bytes in a text, testing 16 bytes at a
 * time.
 */
#ifndef CATALOG_BASE_SCAN_H
#define CATALOG_BASE_SCAN_H

#include <endian.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#ifdef __SSE2__
#include <emmintrin.h>
#endif

#define CATALOG_SCAN_STOPS 4
#define CATALOG_SCAN_BYTES 16

/* Bytes that end a plain text: some, of which the same may be there twice, and all below one.  The
 * letter a is none of them. */
struct catalog_scan {
	uint8_t stops[CATALOG_SCAN_STOPS], below;
};

typedef uint8_t catalog_scan_sixteen __attribute__((vector_size(CATALOG_SCAN_BYTES)));

static inline catalog_scan_sixteen catalog_scan_load(const void *bytes)
{
	catalog_scan_sixteen held;

	memcpy(&held, bytes, sizeof held);
	return held;
}

/* A bit for each of sixteen bytes that a comparison has set, the lowest for the first. */
static inline uint32_t catalog_scan_bits(catalog_scan_sixteen marks)
{
#ifdef __SSE2__
	return (uint32_t)_mm_movemask_epi8((__m128i)marks);
#else
	uint64_t halves[2];

	memcpy(halves, &marks, sizeof halves);
	for (size_t i = 0; i < 2; i++) /* the product has the highest bit of each byte at its top */
		halves[i] = (le64toh(halves[i]) & UINT64_C(0x8080808080808080)) *
				    UINT64_C(0x0002040810204081) >>
			    56;
	return (uint32_t)(halves[0] | halves[1] << 8);
#endif
}

/* The first of them; 16 if none is set. */
static inline size_t catalog_scan_first(catalog_scan_sixteen marks)
{
	return (size_t)__builtin_ctz(catalog_scan_bits(marks) | 1u << CATALOG_SCAN_BYTES);
}

/* The first of sixteen bytes that ends it; 16 if none does. */
static inline size_t catalog_scan_end_of(catalog_scan_sixteen held,
					 const struct catalog_scan *plain)
{
	catalog_scan_sixteen ends = (catalog_scan_sixteen)(held < plain->below);

#pragma GCC unroll 4
	for (size_t i = 0; i < CATALOG_SCAN_STOPS; i++)
		ends |= (catalog_scan_sixteen)(held == plain->stops[i]);
	return catalog_scan_first(ends);
}

static inline size_t catalog_scan_end(const uint8_t *bytes, const struct catalog_scan *plain)
{
	return catalog_scan_end_of(catalog_scan_load(bytes), plain);
}

/* Load 1 to 16 bytes without reading past them.  The other places are filled with the same bytes
 * again or with the letter a, so this tells whether a byte is there, but not where. */
static inline catalog_scan_sixteen catalog_scan_load_few(const uint8_t *bytes, size_t len)
{
	typedef uint64_t halves __attribute__((vector_size(CATALOG_SCAN_BYTES)));
	const uint64_t letters = UINT64_C(0x6161616161616161);
	uint64_t eights[2];
	uint32_t fours[2];

	if (len >= sizeof *eights) {
		memcpy(&eights[0], bytes, sizeof *eights);
		memcpy(&eights[1], bytes + len - sizeof *eights, sizeof *eights);
		return (catalog_scan_sixteen)(halves){eights[0], eights[1]};
	}
	if (len < sizeof *fours)
		return (catalog_scan_sixteen)(halves){letters << 24 | (uint64_t)bytes[0] << 16 |
							      (uint64_t)bytes[len / 2] << 8 |
							      bytes[len - 1],
						      letters};
	memcpy(&fours[0], bytes, sizeof *fours);
	memcpy(&fours[1], bytes + len - sizeof *fours, sizeof *fours);
	return (catalog_scan_sixteen)(halves){(uint64_t)fours[0] << 32 | fours[1], letters};
}

/* How many of bytes[0..len) come before the first that ends it; len if none does. */
static inline size_t catalog_scan_len(const void *bytes, size_t len,
				      const struct catalog_scan *plain)
{
	const uint8_t *at = bytes;
	uint8_t rest[CATALOG_SCAN_BYTES];
	size_t i = 0, end;

	for (; len - i >= CATALOG_SCAN_BYTES; i += CATALOG_SCAN_BYTES) {
		end = catalog_scan_end(at + i, plain);
		if (end < CATALOG_SCAN_BYTES)
			return i + end;
	}
	if (i == len)
		return len;
	if (i > 0) /* the last sixteen, of which the first are plain */
		return len - CATALOG_SCAN_BYTES +
		       catalog_scan_end(at + len - CATALOG_SCAN_BYTES, plain);
	if (catalog_scan_end_of(catalog_scan_load_few(at, len), plain) == CATALOG_SCAN_BYTES)
		return len;
	memset(rest, 'a', sizeof rest);
	memcpy(rest, at, len);
	end = catalog_scan_end(rest, plain);
	return end < len ? end : len;
}

/* How many of bytes[0..len) are ASCII, from the first on. */
static inline size_t catalog_scan_ascii(const void *bytes, size_t len)
{
	const uint8_t *at = bytes;
	size_t i = 0;

	for (; len - i >= CATALOG_SCAN_BYTES; i += CATALOG_SCAN_BYTES) {
		size_t first = catalog_scan_first(
			(catalog_scan_sixteen)(catalog_scan_load(at + i) >= 0x80));

		if (first < CATALOG_SCAN_BYTES)
			return i + first;
	}
	while (i < len && at[i] < 0x80)
		i++;
	return i;
}

/* As memmem() for a few bytes in a short text, where that spends most of its time on a table. */
static inline const char *catalog_scan_find(const char *text, size_t len, const char *sought)
{
	size_t own = strlen(sought);

	for (const char *at = text; len - (size_t)(at - text) >= own; at++) {
		at = memchr(at, sought[0], len - (size_t)(at - text) - own + 1);
		if (at == NULL || memcmp(at, sought, own) == 0)
			return at;
	}
	return NULL;
}

#endif
