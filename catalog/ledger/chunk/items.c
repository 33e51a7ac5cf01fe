/* catalog/ledger/chunk/items.c - the array is made smaller as a whole, which takes the fewest bytes; or
 * its entries travel as the sender's disk has them.  Then nobody compresses anything: the receiver
 * unpacks them to see what they are, and keeps them packed as they came, unless it would have done
 * better itself. */
#include "catalog/ledger/chunk/items.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>

#include "catalog/base/unpack.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/store/codec.h"
#include "catalog/base/pack.h"
#include "catalog/ledger/log/tree.h"

#define ITEMS_MAX  (CATALOG_CHUNK_LEAVES_MAX + CATALOG_CHUNK_NODES_MAX)
#define NODE_BYTES (1 + 2 + 2 + sizeof(struct catalog_hash)) /* [level, hash] */
/* Before what is not one zstd frame. */
#define AS_IT_IS 0
#define BY_CODEC 1
#define KEPT     2
/* Of the array; more is fewer bytes without a dictionary, as we do it. */
#define DICTIONARY_BYTES_MAX ((size_t)64 * 1024)
/* Of the items as one msgpack array: a bin's header each, and the array's. */
#define PLAIN_BYTES_MAX                                                                            \
	(CATALOG_CHUNK_BYTES_MAX + 5 * CATALOG_CHUNK_LEAVES_MAX +                                  \
	 NODE_BYTES * CATALOG_CHUNK_NODES_MAX + 5)
/* Of entries that are packed one by one, and get no shorter by it: what each has more, at most. */
#define LONGER_BYTES 128
#define ARRAY_BYTES_MAX                                                                            \
	(PLAIN_BYTES_MAX + PLAIN_BYTES_MAX / 200 + LONGER_BYTES * CATALOG_CHUNK_LEAVES_MAX)
/* Of entries that came packed one in so many is packed anew, to compare. */
#define SAMPLE 16

_Static_assert(ARRAY_BYTES_MAX + 8192 <= CATALOG_CHUNK_WIRE_MAX,
	       "what zstd makes no shorter fits, with its proof");

/* --- writing ---------------------------------------------------------------------------------- */

/* The items before leaf `to`, as one msgpack array. */
static int pack_items(const struct catalog_chunk_walk *walk, uint64_t to,
		      struct catalog_buffer *ret_array)
{
	uint32_t count = 0;
	size_t start = 0;
	int r;

	while (count < walk->count && walk->items[count].at < to)
		count++;
	r = catalog_buffer_reserve(ret_array, walk->bytes.len + 8 * (size_t)count);
	if (r == 0)
		r = catalog_pack_array(ret_array, count);
	for (uint32_t i = 0; i < count && r == 0; i++) {
		const struct catalog_chunk_walk_item *item = &walk->items[i];

		if (item->is_entry) {
			r = catalog_pack_bin(ret_array, walk->bytes.bytes + start,
					     item->end - start);
			start = item->end;
		} else if ((r = catalog_pack_array(ret_array, 2)) == 0 &&
			   (r = catalog_pack_number(ret_array, item->level)) == 0) {
			r = catalog_pack_bin(ret_array, item->hash.bytes, sizeof item->hash.bytes);
		}
	}
	assert(r != 0 || ret_array->len <= ARRAY_BYTES_MAX);
	return r;
}

static enum catalog_chunk_packing packing_of(enum catalog_chunk_packing packing, size_t len)
{
	return packing == CATALOG_CHUNK_DICTIONARY && len > DICTIONARY_BYTES_MAX
		       ? CATALOG_CHUNK_ZSTD
		       : packing;
}

/* What is said before the bytes, if it is not one zstd frame. */
static int write_kind(struct catalog_buffer *wire, unsigned kind)
{
	int r = catalog_pack_array(wire, 2);

	return r != 0 ? r : catalog_pack_number(wire, kind);
}

int catalog_chunk_items_write(const struct catalog_chunk_walk *walk, uint64_t to,
			      enum catalog_chunk_packing packing, const struct catalog_codec *codec,
			      struct catalog_buffer *ret_wire)
{
	struct catalog_buffer array = {0}, packed = {0};
	struct catalog_span bytes;
	int r = pack_items(walk, to, &array);

	bytes = catalog_buffer_span(&array);
	if (r != 0)
		goto out;
	switch (packing_of(packing, array.len)) {
	case CATALOG_CHUNK_ZSTD:
		r = catalog_codec_squeeze(codec, bytes, &packed);
		bytes = catalog_buffer_span(&packed);
		break;
	case CATALOG_CHUNK_DICTIONARY:
		r = catalog_codec_pack(codec, bytes, &packed);
		bytes = catalog_buffer_span(&packed);
		if (r == 0)
			r = write_kind(ret_wire, BY_CODEC);
		break;
	case CATALOG_CHUNK_PLAIN: r = write_kind(ret_wire, AS_IT_IS); break;
	case CATALOG_CHUNK_KEPT: r = write_kind(ret_wire, KEPT); break;
	}
	if (r == 0)
		r = catalog_pack_bin(ret_wire, bytes.bytes, bytes.len);
out:
	catalog_buffer_close(&array);
	catalog_buffer_close(&packed);
	return r;
}

/* --- reading ---------------------------------------------------------------------------------- */

static size_t lesser(size_t a, size_t b)
{
	return a < b ? a : b;
}

/* Copy bytes that came as they are. */
static int copy(struct catalog_span bytes, size_t memory_max, struct catalog_buffer *ret_copy)
{
	if (bytes.len > ARRAY_BYTES_MAX)
		return -E2BIG;
	return bytes.len > memory_max ? -ENOSPC
				      : catalog_buffer_append(ret_copy, bytes.bytes, bytes.len);
}

/* The array's bytes, in whichever way they were packed: what is to be kept is in packed, else plain
 * has all. */
static int take_array(struct catalog_span rest, const struct catalog_chunk_reader *reader,
		      struct catalog_chunk *chunk)
{
	size_t memory_max = reader->memory_max, bytes_max = lesser(memory_max, PLAIN_BYTES_MAX);
	struct catalog_unpack in = catalog_unpack_of(rest);
	bool is_frame = !catalog_unpack_is_array(&in);
	struct catalog_span packed;
	uint64_t kind = 0;
	int r;

	if (!is_frame) {
		catalog_unpack_tuple(&in, 2);
		kind = catalog_unpack_unsigned(&in, KEPT);
	}
	packed = catalog_unpack_bin(&in);
	if (!catalog_unpack_done(&in))
		return -EBADMSG;
	if (!is_frame && kind == AS_IT_IS)
		return packed.len > PLAIN_BYTES_MAX ? -E2BIG
						    : copy(packed, memory_max, &chunk->plain);
	if (!is_frame && reader->codec == NULL)
		return -ENOENT;
	if (!is_frame && kind == KEPT)
		return copy(packed, memory_max, &chunk->packed);
	r = is_frame ? catalog_codec_expand(reader->codec, packed, bytes_max, &chunk->plain)
		     : catalog_codec_unpack(reader->codec, packed, bytes_max, &chunk->plain);
	return r == -E2BIG && bytes_max < PLAIN_BYTES_MAX ? -ENOSPC : r;
}

static int take_pruned(struct catalog_unpack *in, struct catalog_chunk_item *item)
{
	catalog_unpack_tuple(in, 2);
	item->level = (unsigned)catalog_unpack_unsigned(in, CATALOG_TREE_LEVEL_MAX);
	catalog_unpack_bytes(in, item->hash.bytes, sizeof item->hash.bytes);
	return in->is_bad ? -EBADMSG : 0;
}

/* Unpack an entry that came as the sender keeps it, into plain, where there is room for it. */
static int take_kept(const struct catalog_chunk_reader *reader, struct catalog_chunk *chunk,
		     struct catalog_span packed, struct catalog_span *ret_bytes)
{
	size_t before = chunk->plain.len, room = chunk->plain.room - before;
	int r = catalog_codec_unpack(reader->codec, packed, room, &chunk->plain);

	*ret_bytes = (struct catalog_span){chunk->plain.bytes + before, chunk->plain.len - before};
	return r;
}

static int take_entry(struct catalog_unpack *in, const struct catalog_chunk_reader *reader,
		      struct catalog_chunk *chunk, struct catalog_chunk_item *item)
{
	bool is_kept = chunk->packed.len > 0;
	struct catalog_span came = catalog_unpack_bin(in), bytes = came;
	int r = in->is_bad ? -EBADMSG : 0;

	if (r == 0 && chunk->entry_count == CATALOG_CHUNK_LEAVES_MAX)
		return -E2BIG;
	if (r == 0 && is_kept)
		r = take_kept(reader, chunk, came, &bytes);
	if (r != 0 || bytes.len == 0)
		return r != 0 ? r : -EBADMSG;
	if (bytes.len > CATALOG_ENTRY_BYTES_MAX)
		return -E2BIG;
	item->entry = &chunk->entries[chunk->entry_count++];
	catalog_log_entry_read(bytes, item->entry);
	item->hash = item->entry->leaf;
	if (is_kept) /* the end of the bin's length is the byte of room */
		item->entry->packed = (struct catalog_span){came.bytes - 1, came.len + 1};
	return 0;
}

/* Make room for what the entries become that came as the sender keeps them: what each says of
 * itself is believed no further than a chunk may go. */
static int make_room(const struct catalog_chunk_reader *reader, struct catalog_chunk *chunk)
{
	struct catalog_unpack in = catalog_unpack_of(catalog_buffer_span(&chunk->packed));
	size_t bytes = 0, count = catalog_unpack_array(&in, UINT32_MAX);

	if (in.is_bad)
		return -EBADMSG;
	for (; count > 0 && bytes <= PLAIN_BYTES_MAX; count--) {
		struct catalog_chunk_item pruned;
		struct catalog_span packed;
		size_t len = 0;
		int r;

		if (catalog_unpack_is_array(&in)) {
			r = take_pruned(&in, &pruned);
		} else {
			packed = catalog_unpack_bin(&in);
			r = in.is_bad ? -EBADMSG
				      : catalog_codec_measure(reader->codec, packed, &len);
		}
		if (r != 0)
			return r;
		bytes = len > PLAIN_BYTES_MAX ? SIZE_MAX : bytes + len;
	}
	if (bytes > PLAIN_BYTES_MAX)
		return -E2BIG;
	return bytes > reader->memory_max ? -ENOSPC : catalog_buffer_reserve(&chunk->plain, bytes);
}

/* Find the items.  They follow each other from `from` on, each where a subtree of its level can be,
 * and end where the chunk's own subtree does. */
static int split(const struct catalog_chunk_reader *reader, struct catalog_chunk *chunk)
{
	struct catalog_unpack in = catalog_unpack_of(
		catalog_buffer_span(chunk->packed.len > 0 ? &chunk->packed : &chunk->plain));
	uint64_t count = catalog_unpack_array(&in, UINT32_MAX), at = chunk->from;

	if (count == 0)
		return -EBADMSG;
	if (count > ITEMS_MAX)
		return -E2BIG;
	chunk->items = calloc((size_t)count, sizeof *chunk->items);
	chunk->entries =
		calloc(lesser((size_t)count, CATALOG_CHUNK_LEAVES_MAX), sizeof *chunk->entries);
	if (chunk->items == NULL || chunk->entries == NULL)
		return -ENOMEM;
	for (; chunk->item_count < count; chunk->item_count++) {
		struct catalog_chunk_item *item = &chunk->items[chunk->item_count];
		int r = catalog_unpack_is_array(&in) ? take_pruned(&in, item)
						     : take_entry(&in, reader, chunk, item);

		if (r != 0)
			return r;
		item->at = at;
		if (at % ((uint64_t)1 << item->level) != 0 ||
		    chunk->to - at < (uint64_t)1 << item->level)
			return -EBADMSG;
		at += (uint64_t)1 << item->level;
	}
	return at != chunk->to || !catalog_unpack_done(&in) ? -EBADMSG : 0;
}

/* Whether entries came in clearly more bytes than we would keep them in, by those that chance
 * picks. */
static int is_bloated(const struct catalog_chunk_reader *reader, const struct catalog_chunk *chunk,
		      bool *ret_bloated)
{
	size_t every = lesser(SAMPLE, chunk->entry_count);
	struct catalog_buffer ours = {0};
	int r = 0;

	*ret_bloated = false;
	for (size_t i = every > 0 ? reader->chance % every : 0;
	     i < chunk->entry_count && r == 0 && !*ret_bloated; i += every) {
		ours.len = 0;
		r = catalog_codec_pack(reader->codec, chunk->entries[i].bytes, &ours);
		*ret_bloated = ours.len + ours.len / 8 + 8 < chunk->entries[i].packed.len;
	}
	catalog_buffer_close(&ours);
	return r;
}

int catalog_chunk_items_read(struct catalog_span rest, const struct catalog_chunk_reader *reader,
			     struct catalog_chunk *chunk)
{
	bool bloated = false;
	int r = take_array(rest, reader, chunk);

	if (r == 0 && chunk->packed.len > 0)
		r = make_room(reader, chunk);
	if (r == 0)
		r = split(reader, chunk);
	if (r == 0 && chunk->packed.len > 0)
		r = is_bloated(reader, chunk, &bloated);
	if (r == 0 && bloated) /* it is packed here, as if it had come otherwise */
		catalog_chunk_unpack(chunk);
	return r;
}
