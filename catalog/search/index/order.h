/* catalog/search/index/order.h - terms put in order: mostly their first bytes tell. */
#ifndef CATALOG_SEARCH_INDEX_ORDER_H
#define CATALOG_SEARCH_INDEX_ORDER_H

#include <endian.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/buffer.h"

struct catalog_index_place {
	uint64_t first; /* eight bytes, big-endian, zeros after a shorter term */
	uint32_t term;  /* place in the owner's terms */
	uint32_t at;    /* the owner's */
};

/* The first bytes of a term, as a place has them. */
static inline uint64_t catalog_index_order_first(struct catalog_span term)
{
	uint64_t first = 0;

	if (term.len >= sizeof first) {
		memcpy(&first, term.bytes, sizeof first);
		return be64toh(first);
	}
	for (size_t i = 0; i < term.len; i++)
		first |= (uint64_t)term.bytes[i] << 8 * (sizeof first - 1 - i);
	return first;
}

/* As strcmp() of two terms, with their first bytes. */
static inline int catalog_index_order_of(uint64_t a_first, struct catalog_span a, uint64_t b_first,
					 struct catalog_span b)
{
	size_t len = a.len < b.len ? a.len : b.len;
	int order = 0;

	if (a_first != b_first)
		return a_first < b_first ? -1 : 1;
	if (len > sizeof a_first)
		order = memcmp(a.bytes, b.bytes, len);
	return order != 0 ? order : (a.len > b.len) - (a.len < b.len);
}

/* Sort by first, those of the same first by compare, which may be NULL.  Returns 0, -ENOMEM. */
int catalog_index_order_sort(struct catalog_index_place *places, size_t count,
			     int (*compare)(const void *a, const void *b, void *arg), void *arg);

#endif
