#include "catalog/search/lists/positions.h"

#include <assert.h>
#include <endian.h>
#include <string.h>

#include "catalog/search/lists/list.h"

#define SEVERAL CATALOG_INDEX_POSITIONS_SEVERAL
#define ANY     CATALOG_INDEX_POSITIONS_ANY
#define MOST    (ANY - SEVERAL - 1) /* that have a byte each */
#define EIGHT   8                   /* bytes that are compared at once */

int catalog_index_positions_put(struct catalog_buffer *buffer, const uint32_t *positions,
				size_t count)
{
	uint8_t length[CATALOG_INDEX_LIST_VARINT_MAX];
	size_t room = 1 + sizeof length + count * CATALOG_INDEX_LIST_VARINT_MAX, len = 0, start;
	int r = catalog_buffer_reserve(buffer, room);
	uint8_t *to;

	if (r != 0)
		return r;
	to = buffer->bytes + buffer->len;
	if (count == 1 && positions[0] < SEVERAL) {
		*to = (uint8_t)positions[0];
		buffer->len++;
		return 0;
	}
	if (count <= MOST && (count == 0 || positions[count - 1] < SEVERAL)) {
		*to++ = (uint8_t)(SEVERAL + count);
		for (size_t i = 0; i < count; i++)
			*to++ = (uint8_t)positions[i];
		buffer->len += 1 + count;
		return 0;
	}
	*to++ = ANY;
	for (size_t i = 0; i < count; i++)
		len += catalog_index_list_put_varint(to + len,
						     positions[i] - (i > 0 ? positions[i - 1] : 0));
	start = catalog_index_list_put_varint(length, (uint32_t)len);
	memmove(to + start, to, len);
	memcpy(to, length, start);
	buffer->len += 1 + start + len;
	return 0;
}

bool catalog_index_positions_take(uint8_t head, struct catalog_span *tails,
				  struct catalog_index_positions *ret_positions)
{
	struct catalog_span gaps = *tails;
	size_t len = catalog_index_positions_tail_len(head);
	uint32_t gaps_len;

	if (head == ANY) {
		if (!catalog_index_list_get_varint(&gaps, &gaps_len))
			return false;
		len = tails->len - gaps.len + gaps_len;
	}
	if (len > tails->len)
		return false;
	*ret_positions = (struct catalog_index_positions){
		.head = head, .tail = {tails->bytes, len}, .spare = tails->len - len};
	tails->bytes += len;
	tails->len -= len;
	return true;
}

bool catalog_index_positions_open(struct catalog_span bytes, uint32_t count,
				  struct catalog_index_positions_block *ret_block)
{
	if (bytes.len < count || bytes.len == 0) {
		*ret_block = (struct catalog_index_positions_block){0};
		return bytes.len == 0;
	}
	*ret_block = (struct catalog_index_positions_block){
		.heads = bytes.bytes,
		.tails = {bytes.bytes + count, bytes.len - count},
		.count = count};
	return true;
}

bool catalog_index_positions_get(struct catalog_index_positions_block *block, uint32_t i,
				 struct catalog_index_positions *ret_positions)
{
	struct catalog_index_positions passed;
	size_t len = 0;

	if (block->heads == NULL || i >= block->count)
		return false;
	assert(i >= block->next);
	for (; block->next < i; block->next++) {
		uint8_t head = block->heads[block->next];

		if (head != ANY) { /* so that nearly all are only added up */
			len += catalog_index_positions_tail_len(head);
			continue;
		}
		if (len > block->tails.len)
			return false;
		block->tails.bytes += len;
		block->tails.len -= len;
		len = 0;
		if (!catalog_index_positions_take(head, &block->tails, &passed))
			return false;
	}
	if (len > block->tails.len)
		return false;
	block->tails.bytes += len;
	block->tails.len -= len;
	block->next++;
	return catalog_index_positions_take(block->heads[i], &block->tails, ret_positions);
}

/* Where the tail of a posting ends that begins at `at` and tells itself how long it is; UINT32_MAX
 * if it is none. */
static uint32_t end_of_any(struct catalog_span tails, uint32_t at)
{
	struct catalog_span left = {tails.bytes + at, tails.len - at};
	struct catalog_index_positions passed;

	if (at > tails.len || !catalog_index_positions_take(ANY, &left, &passed))
		return UINT32_MAX;
	return (uint32_t)(tails.len - left.len);
}

bool catalog_index_positions_find(const struct catalog_index_positions_block *block,
				  uint32_t *ret_tails)
{
	const uint8_t *heads = block->heads;
	uint32_t count = block->count, at = 0;

	if (heads == NULL)
		return false;
	if (memchr(heads, ANY, count) == NULL) {
		for (uint32_t i = 0; i < count; i++) { /* nothing to wait for */
			ret_tails[i] = at;
			at += catalog_index_positions_tail_len(heads[i]);
		}
		return at <= block->tails.len;
	}
	for (uint32_t i = 0; i < count && at <= block->tails.len; i++) {
		ret_tails[i] = at;
		at = heads[i] == ANY ? end_of_any(block->tails, at)
				     : at + catalog_index_positions_tail_len(heads[i]);
	}
	return at <= block->tails.len;
}

bool catalog_index_positions_pass(struct catalog_span *bytes, uint32_t count)
{
	struct catalog_index_positions_block block;
	struct catalog_index_positions last;

	if (!catalog_index_positions_open(*bytes, count, &block) || block.heads == NULL ||
	    !catalog_index_positions_get(&block, count - 1, &last))
		return false;
	*bytes = block.tails;
	return true;
}

/* --- one by one --------------------------------------------------------------------------- */

struct catalog_index_places
catalog_index_positions_begin(const struct catalog_index_positions *positions)
{
	struct catalog_index_places places = {.left = positions->tail,
					      .gaps = positions->head == ANY};
	uint32_t len;

	if (positions->head < SEVERAL)
		places.left = (struct catalog_span){&positions->head, 1};
	else if (places.gaps && !catalog_index_list_get_varint(&places.left, &len))
		places.left.len = 0;
	return places;
}

bool catalog_index_positions_next(struct catalog_index_places *places)
{
	uint32_t gap;

	if (places->left.len == 0)
		return false;
	if (places->gaps) {
		if (!catalog_index_list_get_varint(&places->left, &gap))
			return false;
		places->position += gap;
		return true;
	}
	places->position = *places->left.bytes++;
	places->left.len--;
	return true;
}

/* Whether one of second is that far behind one of first, read one by one. */
static bool follows(struct catalog_index_places first, struct catalog_index_places second,
		    uint32_t distance)
{
	if (!catalog_index_positions_next(&first))
		return false;
	while (catalog_index_positions_next(&second)) {
		while (first.position + distance < second.position)
			if (!catalog_index_positions_next(&first))
				return false;
		if (first.position + distance == second.position)
			return true;
	}
	return false;
}

static uint64_t bytes_of(uint32_t count) /* the lowest, 1 to EIGHT */
{
	return UINT64_MAX >> 8 * (EIGHT - count);
}

/* A byte for each position, at most EIGHT, and whatever is behind them. */
static inline uint64_t load(const struct catalog_index_positions *positions)
{
	uint64_t all = 0;

	if (positions->tail.len + positions->spare >= sizeof all)
		memcpy(&all, positions->tail.bytes, sizeof all);
	else if (positions->tail.len > 0)
		memcpy(&all, positions->tail.bytes, positions->tail.len);
	return positions->head < SEVERAL ? positions->head : le64toh(all);
}

/* All of a at once, and no branch but for words that come often: nothing foresees how often. */
bool catalog_index_positions_follow(const struct catalog_index_positions *a,
				    const struct catalog_index_positions *b, uint32_t distance)
{
	static const uint64_t ones = UINT64_C(0x0101010101010101);
	uint32_t a_count = a->head < SEVERAL ? 1 : (uint32_t)a->tail.len;
	uint32_t b_count = b->head < SEVERAL ? 1 : (uint32_t)b->tail.len;
	uint64_t wanted, there, met = 0;

	if (a_count - 1 >= EIGHT || b_count - 1 >= EIGHT || a->head == ANY || b->head == ANY ||
	    distance > UINT8_MAX - SEVERAL)
		return follows(catalog_index_positions_begin(a), catalog_index_positions_begin(b),
			       distance);
	wanted = load(a) + ones * distance; /* each stays a byte */
	there = load(b) & bytes_of(b_count);
	for (uint32_t i = 0, end = b_count <= EIGHT / 2 ? EIGHT / 2 : EIGHT; i < end; i++) {
		uint64_t same = wanted ^ ones * (uint8_t)(there >> 8 * i);

		met |= (same - ones) & ~same; /* the first zero byte gets its highest bit */
	}
	return (met & ones << 7 & bytes_of(a_count)) != 0;
}
