/* catalog/search/lists/positions.h - word positions within listings, for phrase queries.
 *
 * Each listing has one head byte. A value below CATALOG_INDEX_POSITIONS_SEVERAL is the only
 * position. That constant plus a count means that the positions follow in the tail, one byte each.
 * CATALOG_INDEX_POSITIONS_ANY means that the tail has its own length and then the gaps between
 * positions, as varints. A block of postings stores all heads, then all tails.
 */
#ifndef CATALOG_SEARCH_LISTS_POSITIONS_H
#define CATALOG_SEARCH_LISTS_POSITIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_POSITIONS_SEVERAL 0xf0
#define CATALOG_INDEX_POSITIONS_ANY     0xff

/* Those of one listing.  No tail and a head of SEVERAL: none. */
struct catalog_index_positions {
	uint8_t head;
	struct catalog_span tail;
	size_t spare; /* bytes behind it that may be read */
};

/* Append the head and the tail of positions, ascending.  Returns 0, -ENOMEM. */
int catalog_index_positions_put(struct catalog_buffer *buffer, const uint32_t *positions,
				size_t count);

/* What was put. */
static inline struct catalog_index_positions catalog_index_positions_of(struct catalog_span put)
{
	return (struct catalog_index_positions){.head = put.bytes[0],
						.tail = {put.bytes + 1, put.len - 1}};
}

/* How long the tail is that belongs to any other head than CATALOG_INDEX_POSITIONS_ANY: without a
 * branch, since nothing foresees which words stand in a text more than once. */
static inline uint32_t catalog_index_positions_tail_len(uint8_t head)
{
	uint32_t is_more = head > CATALOG_INDEX_POSITIONS_SEVERAL;

	return (0 - is_more) & (uint32_t)(head - CATALOG_INDEX_POSITIONS_SEVERAL);
}

/* Take the tail that belongs to a head from the front of tails; false if the bytes are none. */
bool catalog_index_positions_take(uint8_t head, struct catalog_span *tails,
				  struct catalog_index_positions *ret_positions);

/* Those of a block. */
struct catalog_index_positions_block {
	const uint8_t *heads; /* NULL: it has none */
	struct catalog_span tails;
	uint32_t count, next; /* the posting that tails begins with */
};
/* Open those of count postings at the front of bytes, which may have others behind. */
bool catalog_index_positions_open(struct catalog_span bytes, uint32_t count,
				  struct catalog_index_positions_block *ret_block);
/* Go past them. */
bool catalog_index_positions_pass(struct catalog_span *bytes, uint32_t count);
/* Get those of a posting, which must not be before the one that was asked for last. */
bool catalog_index_positions_get(struct catalog_index_positions_block *block, uint32_t i,
				 struct catalog_index_positions *ret_positions);

/* The same for whoever wants those of many, of a block that was just opened: where each tail
 * begins, then those of one.  False if there are none. */
bool catalog_index_positions_find(const struct catalog_index_positions_block *block,
				  uint32_t *ret_tails);
static inline bool catalog_index_positions_at(const struct catalog_index_positions_block *block,
					      const uint32_t *tails, uint32_t i,
					      struct catalog_index_positions *ret_positions)
{
	uint8_t head = block->heads[i];
	struct catalog_span left = {block->tails.bytes + tails[i], block->tails.len - tails[i]};
	uint32_t len = catalog_index_positions_tail_len(head);

	if (head == CATALOG_INDEX_POSITIONS_ANY)
		return catalog_index_positions_take(head, &left, ret_positions);
	*ret_positions = (struct catalog_index_positions){
		.head = head, .tail = {left.bytes, len}, .spare = left.len - len};
	return true;
}

/* One after the other, borrowed from those that it begins with. */
struct catalog_index_places {
	struct catalog_span left;
	uint32_t position;
	bool gaps; /* are left */
};
struct catalog_index_places
catalog_index_positions_begin(const struct catalog_index_positions *positions);
/* Go to the next; false if there is none. */
bool catalog_index_positions_next(struct catalog_index_places *places);

/* Whether one of b is that far behind one of a. */
bool catalog_index_positions_follow(const struct catalog_index_positions *a,
				    const struct catalog_index_positions *b, uint32_t distance);

#endif
