/* catalog/ledger/chunk/submission.h - reads a bundle with a part of one log, as a member sends it
 * to its host: either exactly one batch, or a *range* that is sent again.
 *
 * Only the form is checked here.  The caller verifies the checkpoint, and catalog_chunk_commit_in()
 * verifies the chunks.
 */
#ifndef CATALOG_LEDGER_CHUNK_SUBMISSION_H
#define CATALOG_LEDGER_CHUNK_SUBMISSION_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/base/hash.h"

#define CATALOG_SUBMISSION_ENTRIES_MAX 1000                      /* without the state entry */
#define CATALOG_SUBMISSION_BYTES_MAX   ((size_t)4 * 1024 * 1024) /* of those entries */
#define CATALOG_SUBMISSION_CHUNKS_MAX  64
#define CATALOG_SUBMISSION_HEAD_BYTES  4352  /* so many bytes of a bundle contain its checkpoint */
#define CATALOG_SUBMISSION_RANGE_MAX   16384 /* entries of a range: as many as its chunks hold */
#define CATALOG_SUBMISSION_RANGE_BYTES_MAX ((size_t)8 * 1024 * 1024) /* of those entries */

struct catalog_chunk;

struct catalog_submission_head {
	struct catalog_hash federation;
	uint32_t log;
	struct catalog_span note; /* borrowed from the bundle */
};

struct catalog_submission {
	uint64_t from, to; /* the indices of the entries; a batch's state entry is to - 1 */
	uint64_t size;     /* of the checkpoint that the chunks name; at least `to` */
	size_t chunk_count;
	struct catalog_chunk *chunks[CATALOG_SUBMISSION_CHUNKS_MAX];
	size_t count; /* of the entries; less than to - from if some are hashes */
	struct catalog_span entries[CATALOG_SUBMISSION_RANGE_MAX]; /* in the chunks */
	uint64_t indices[CATALOG_SUBMISSION_RANGE_MAX];
};

/* Read the checkpoint from the start of a bundle, without decompressing anything.
 * Returns 0, -EBADMSG, -ENOMEM. */
[[nodiscard]] int catalog_submission_read_head(struct catalog_span bytes,
					       struct catalog_submission_head *ret_head);

/* Read the entries of a whole bundle.  They must be consecutive, none may be pruned, and only the
 * last is a state entry.  The caller owns *ret_submission.  Returns 0, -ENOMEM, or -EBADMSG or
 * -E2BIG with a constant sentence in *ret_why. */
[[nodiscard]] int catalog_submission_new(struct catalog_span bytes,
					 struct catalog_submission **ret_submission,
					 const char **ret_why);

/* Likewise for a range, which may have hashes and several batches, and may end before its
 * checkpoint. */
[[nodiscard]] int catalog_submission_new_range(struct catalog_span bytes,
					       struct catalog_submission **ret_submission,
					       const char **ret_why);

/* Whether one of its hashes covers both the entry at index and the one before it. */
[[nodiscard]] bool catalog_submission_spans(const struct catalog_submission *submission,
					    uint64_t index);

void catalog_submission_free(struct catalog_submission *submission);

#endif
