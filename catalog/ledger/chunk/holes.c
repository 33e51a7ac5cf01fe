#include "catalog/ledger/chunk/holes.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/pack.h"
#include "catalog/base/unpack.h"
#include "catalog/base/utf8.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/log/hole.h"

int catalog_chunk_holes_count(struct catalog_txn *txn, uint32_t log, uint64_t from, uint64_t to,
			      size_t *ret_count)
{
	int r = 0;

	for (*ret_count = 0;
	     *ret_count <= CATALOG_CHUNK_HOLES_MAX &&
	     (r = catalog_erased_next_current(txn, log, from, to, &from, NULL)) == 0;
	     from++)
		++*ret_count;
	return r == -ENOENT ? 0 : r;
}

int catalog_chunk_holes_write(struct catalog_txn *txn, uint32_t log, uint64_t from, uint64_t to,
			      struct catalog_buffer *field)
{
	uint64_t limit;
	size_t count;
	int r = catalog_chunk_holes_count(txn, log, from, to, &count);

	if (r != 0 || count == 0 || (r = catalog_hole_limit(txn, log, &limit)) != 0)
		return r;
	if (count > CATALOG_CHUNK_HOLES_MAX)
		return -ENOENT;
	r = catalog_pack_array(field, (uint32_t)(2 * count));
	for (; r == 0 && count > 0; count--, from++) {
		struct catalog_erased hole;

		r = catalog_erased_next_current(txn, log, from, to, &from, &hole);
		if (r == 0 && from >= limit)
			r = -ENOENT;
		if (r == 0 && (r = catalog_pack_number(field, from)) == 0)
			r = catalog_pack_text(field, hole.id);
	}
	return r;
}

int catalog_chunk_holes_read(struct catalog_span *rest, struct catalog_chunk *chunk)
{
	struct catalog_unpack in = catalog_unpack_of(*rest);
	size_t count = catalog_unpack_array(&in, 2 * CATALOG_CHUNK_HOLES_MAX);
	uint64_t least = chunk->from;

	if (count == 0 || count % 2 != 0)
		return -EBADMSG;
	chunk->holes = calloc(count / 2, sizeof *chunk->holes);
	if (chunk->holes == NULL)
		return -ENOMEM;
	while (chunk->hole_count < count / 2) {
		struct catalog_chunk_hole *hole = &chunk->holes[chunk->hole_count++];

		hole->index = catalog_unpack_unsigned(&in, chunk->to - 1);
		catalog_unpack_text(&in, hole->id, sizeof hole->id);
		catalog_unpack_require(&in, hole->index >= least);
		catalog_unpack_require(&in, catalog_utf8_check(hole->id, strlen(hole->id)) == 0);
		least = hole->index + 1;
	}
	*rest = in.rest;
	return in.is_bad ? -EBADMSG : 0;
}

int catalog_chunk_holes_check(const struct catalog_chunk *chunk)
{
	const struct catalog_chunk_item *item = chunk->items;

	for (size_t i = 0; i < chunk->hole_count; i++) {
		while (!catalog_chunk_item_covers(item, chunk->holes[i].index))
			item++; /* the items fill the chunk's range */
		if (item->entry != NULL)
			return -EBADMSG;
	}
	return 0;
}

int catalog_chunk_holes_end(struct catalog_span wire, uint64_t *ret_end)
{
	struct catalog_chunk chunk = {};
	int r = catalog_chunk_read_frame(&wire, &chunk);

	*ret_end = 0;
	if (r == 0 && chunk.has_holes && (r = catalog_chunk_holes_read(&wire, &chunk)) == 0)
		*ret_end = chunk.holes[chunk.hole_count - 1].index + 1;
	free(chunk.holes);
	return r;
}
