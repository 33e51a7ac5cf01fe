/* catalog/ledger/chunk/resume.h - resumes a chunk transfer that a broken connection interrupted.
 *
 * On a low-bandwidth connection a chunk can take half a minute. The sender builds the chunk again,
 * which gives the same bytes if its log and its zstd version are unchanged, and sends only the
 * remainder. The wire format is the MessagePack array [SHA-256 of the prefix, remainder], so a
 * receiver can detect that its prefix differs.
 */
#ifndef CATALOG_LEDGER_CHUNK_RESUME_H
#define CATALOG_LEDGER_CHUNK_RESUME_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/base/buffer.h"

/* Whether this is the beginning of a chunk of which the rest can be had: one that travels in the
 * fewest bytes. */
bool catalog_chunk_resume_is_of(struct catalog_span begun);

/* Make a chunk its rest, from byte `from` on.  One that is no longer than that stays whole.
 * Returns 0, -ENOMEM. */
int catalog_chunk_resume_cut(struct catalog_buffer *wire, size_t from);

/* Append the rest, or what came of it, to the beginning.  Returns 0, -ENOENT if it is no rest but a
 * chunk, -ESTALE if it is that of another beginning, -EBADMSG, -E2BIG, -ENOMEM. */
int catalog_chunk_resume_join(struct catalog_buffer *begun, struct catalog_span rest);

#endif
