/* catalog/ledger/chunk/items.h - the items of a chunk, entries and pruned subtrees, as the last field of
 * what travels: one msgpack array, packed in one of several ways.
 */
#ifndef CATALOG_LEDGER_CHUNK_ITEMS_H
#define CATALOG_LEDGER_CHUNK_ITEMS_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/chunk/chunk.h"
#include "catalog/ledger/chunk/walk.h"

/* Append the items before leaf `to`.  For CATALOG_CHUNK_KEPT the walk gathered them so.  Returns 0,
 * -ENOMEM. */
int catalog_chunk_items_write(const struct catalog_chunk_walk *walk, uint64_t to,
			      enum catalog_chunk_packing packing, const struct catalog_codec *codec,
			      struct catalog_buffer *ret_wire);

/* Read them from all that is left of a chunk that is being read, into it: its ends are known.  What
 * is returned, and what the arguments are, is as with catalog_chunk_read(); what was made of the
 * chunk until then is freed with it. */
int catalog_chunk_items_read(struct catalog_span rest, const struct catalog_chunk_reader *reader,
			     struct catalog_chunk *chunk);

#endif
