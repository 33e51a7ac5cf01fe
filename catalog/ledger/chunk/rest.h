/* catalog/ledger/chunk/rest.h - the rest of a chunk, for whoever has its beginning from a link that
 * broke.
 *
 * Behind a thin line a chunk is half a minute on its way.  The sender makes it anew, which gives
 * the same bytes as long as it holds the same and has the same zstd, and sends what follows the
 * beginning.  On the wire: msgpack [SHA-256 of the beginning, the rest], so that whoever has
 * another beginning sees it.
 */
#ifndef CATALOG_LEDGER_CHUNK_REST_H
#define CATALOG_LEDGER_CHUNK_REST_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/base/buffer.h"

/* Whether this is the beginning of a chunk of which the rest can be had: one that travels in the
 * fewest bytes. */
bool catalog_chunk_rest_is_of(struct catalog_span begun);

/* Make a chunk its rest, from byte `from` on.  One that is no longer than that stays whole.
 * Returns 0, -ENOMEM. */
int catalog_chunk_rest_cut(struct catalog_buffer *wire, size_t from);

/* Append the rest, or what came of it, to the beginning.  Returns 0, -ENOENT if it is no rest but a
 * chunk, -ESTALE if it is that of another beginning, -EBADMSG, -E2BIG, -ENOMEM. */
int catalog_chunk_rest_join(struct catalog_buffer *begun, struct catalog_span rest);

#endif
