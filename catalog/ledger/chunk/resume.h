/* catalog/ledger/chunk/resume.h - resumes a chunk transfer that a broken connection interrupted.
 *
 * On a low-bandwidth connection a chunk can take half a minute. The sender builds the chunk again,
 * which gives the same bytes if its log and its zstd version are unchanged, and sends only the
 * remainder. The wire format is the MessagePack array [SHA-256 of the prefix, remainder], so a
 * receiver can detect that its prefix differs.
 */
#ifndef CATALOG_LEDGER_CHUNK_RESUME_H
#define CATALOG_LEDGER_CHUNK_RESUME_H

#include <stddef.h>

#include "catalog/base/buffer.h"

/* Test whether begun is the prefix of a resumable chunk, that is, one in the most compact
 * encoding. */
[[nodiscard]] bool catalog_chunk_resume_is_of(struct catalog_span begun);

/* Replace a chunk with its remainder from byte `from`.  A chunk of at most that length is left
 * unchanged.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_chunk_resume_cut(struct catalog_buffer *wire, size_t from);

/* Append a remainder, which may be incomplete, to the prefix.  Returns 0, -ENOENT if rest is a
 * chunk and not a remainder, -ESTALE if it belongs to another prefix, -EBADMSG, -E2BIG, -ENOMEM. */
[[nodiscard]] int catalog_chunk_resume_join(struct catalog_buffer *begun, struct catalog_span rest);

#endif
