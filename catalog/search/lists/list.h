/* catalog/search/lists/list.h - the bytes of one term's documents in one segment.
 *
 * A list is cut into blocks of CATALOG_INDEX_LIST_BLOCK postings: full blocks are packed bits, the
 * last is variable bytes.  A short list stands in the dictionary; a long one is chunks of blocks,
 * each under its own key, whose header tells where each block is, its last slot and its largest
 * impact.  A plain list (of a filter) is a set of slots and nothing else.
 *
 * Nothing here allocates while reading, and nothing trusts lengths.
 */
#ifndef CATALOG_SEARCH_LISTS_LIST_H
#define CATALOG_SEARCH_LISTS_LIST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/lists/positions.h"

#define CATALOG_INDEX_LIST_BLOCK        128u
#define CATALOG_INDEX_LIST_CHUNK_BLOCKS 128u
#define CATALOG_INDEX_LIST_WINDOW       16384u /* slots that are looked at together */
#define CATALOG_INDEX_LIST_WINDOW_WORDS (CATALOG_INDEX_LIST_WINDOW / 64)
#define CATALOG_INDEX_LIST_VARINT_MAX   5

/* One document of a term. */
struct catalog_index_posting {
	uint32_t slot;
	uint8_t impact; /* see catalog/index_impact */
	uint8_t fields; /* a bit for each field that has the term */
	bool placed;    /* has positions: all of a list have, or none */
	struct catalog_index_positions positions;
};

/* Up to one block of postings, unpacked. */
struct catalog_index_block {
	uint32_t count;
	bool bare; /* of whom unpacks: leave out the fields */
	uint32_t slots[CATALOG_INDEX_LIST_BLOCK];
	uint8_t impacts[CATALOG_INDEX_LIST_BLOCK];
	uint8_t fields[CATALOG_INDEX_LIST_BLOCK];
};

size_t catalog_index_list_put_varint(uint8_t bytes[CATALOG_INDEX_LIST_VARINT_MAX], uint32_t n);
bool catalog_index_list_get_varint(struct catalog_span *bytes, uint32_t *ret_n);

/* Append a block whose slots are all at or after base.  Returns 0, -ENOMEM. */
int catalog_index_list_pack(struct catalog_buffer *buffer, const struct catalog_index_block *block,
			    uint32_t base);

/* Unpack the block at the front of bytes, which has count postings, and go past it, or to its
 * fields if they are left out; false if the bytes are no block. */
bool catalog_index_list_unpack(struct catalog_span *bytes, uint32_t count, uint32_t base,
			       struct catalog_index_block *ret_block);
/* Go past the fields. */
bool catalog_index_list_pass_fields(struct catalog_span *bytes, uint32_t count);

/* --- plain lists ----------------------------------------------------------------------- */

#define CATALOG_INDEX_LIST_FEW_MAX 32 /* slots that are written without containers */

/* Append the container of slots[0..count), ascending, all of them in one window: an array, runs or
 * a bitmap, whichever is shortest.  Returns 0, -ENOMEM. */
int catalog_index_list_put_container(struct catalog_buffer *buffer, const uint16_t *slots,
				     size_t count);

/* A whole plain list: a few slots, or containers and where each is.  Returns 0, -ENOMEM. */
int catalog_index_list_put_plain(struct catalog_buffer *buffer, const uint32_t *slots,
				 size_t count);

struct catalog_index_plain {
	struct catalog_span bytes;
	uint32_t count; /* slots, which tells how they are written */
};

/* The slots of a list that has at most CATALOG_INDEX_LIST_FEW_MAX, as most have; false if the bytes
 * are no such list. */
bool catalog_index_list_plain_few(const struct catalog_index_plain *plain,
				  uint32_t ret_slots[CATALOG_INDEX_LIST_FEW_MAX]);

/* Set the bits of a window's slots in bits; false if the bytes are no plain list. */
bool catalog_index_list_plain_bits(const struct catalog_index_plain *plain, uint32_t window,
				   uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);

/* The first window at or after `from` that has slots; UINT32_MAX if there is none. */
uint32_t catalog_index_list_plain_window(const struct catalog_index_plain *plain, uint32_t from);

#endif
