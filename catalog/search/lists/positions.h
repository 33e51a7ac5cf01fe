/* catalog/search/lists/positions.h - word positions within listings, for phrase queries.
 *
 * Each listing has one head byte. A value below CATALOG_INDEX_POSITIONS_SEVERAL is the only
 * position. That constant plus a count means that the positions follow in the tail, one byte each.
 * CATALOG_INDEX_POSITIONS_ANY means that the tail has its own length and then the gaps between
 * positions, as varints. A block of postings stores all heads, then all tails.
 */
#ifndef CATALOG_SEARCH_LISTS_POSITIONS_H
#define CATALOG_SEARCH_LISTS_POSITIONS_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_INDEX_POSITIONS_SEVERAL 0xf0
#define CATALOG_INDEX_POSITIONS_ANY     0xff

/* The positions in one listing.  A head of SEVERAL without a tail means none. */
struct catalog_index_positions {
	uint8_t head;
	struct catalog_span tail;
	size_t spare; /* readable bytes after the tail */
};

/* Append the head and tail for ascending positions.  Returns 0, -ENOMEM. */
int catalog_index_positions_put(struct catalog_buffer *buffer, const uint32_t *positions,
				size_t count);

/* Split the output of _put into head and tail. */
static inline struct catalog_index_positions catalog_index_positions_of(struct catalog_span put)
{
	return (struct catalog_index_positions){.head = put.bytes[0],
						.tail = {put.bytes + 1, put.len - 1}};
}

/* Return the tail length for any head except CATALOG_INDEX_POSITIONS_ANY.  The code is branchless
 * because repeated words are unpredictable. */
static inline uint32_t catalog_index_positions_tail_len(uint8_t head)
{
	uint32_t is_more = head > CATALOG_INDEX_POSITIONS_SEVERAL;

	return (0 - is_more) & (uint32_t)(head - CATALOG_INDEX_POSITIONS_SEVERAL);
}

/* Consume the tail for a head from the front of tails.  Returns false if it is malformed. */
bool catalog_index_positions_take(uint8_t head, struct catalog_span *tails,
				  struct catalog_index_positions *ret_positions);

/* The positions in a block of postings. */
struct catalog_index_positions_block {
	const uint8_t *heads; /* NULL: no positions */
	struct catalog_span tails;
	uint32_t count, next; /* the posting that tails begins with */
};
/* Open the positions of count postings at the start of bytes; other data may follow. */
bool catalog_index_positions_open(struct catalog_span bytes, uint32_t count,
				  struct catalog_index_positions_block *ret_block);
/* Skip the positions of count postings. */
bool catalog_index_positions_pass(struct catalog_span *bytes, uint32_t count);
/* Get the positions of posting i, which must not precede the last one requested. */
bool catalog_index_positions_get(struct catalog_index_positions_block *block, uint32_t i,
				 struct catalog_index_positions *ret_positions);

/* Access a newly opened block at random: _find computes the offset of each tail, and _at gets the
 * positions of one posting.  They return false if there are none. */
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

/* An iterator over positions, which it borrows. */
struct catalog_index_places {
	struct catalog_span left;
	uint32_t position;
	bool gaps; /* left holds gaps */
};
struct catalog_index_places
catalog_index_positions_begin(const struct catalog_index_positions *positions);
/* Advance to the next position.  Returns false at the end. */
bool catalog_index_positions_next(struct catalog_index_places *places);

/* Return whether a position in b follows one in a by exactly distance. */
bool catalog_index_positions_follow(const struct catalog_index_positions *a,
				    const struct catalog_index_positions *b, uint32_t distance);

#endif
