/* catalog/reader/core/source.h - the text of a source: read in blocks, rewound, with progress.
 *
 * It comes as UTF-8, whatever the file's encoding is (see catalog/reader/core/encoding.h).  Bytes
 * that are no character of it come as what is no UTF-8, so that their records are rejected.
 * What an XML declaration says of the encoding is then no longer true, and comes as spaces.
 *
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_CORE_SOURCE_H
#define CATALOG_READER_CORE_SOURCE_H

#include <stdio.h>

#include "catalog/base/buffer.h"
#include "catalog/reader/core/types.h"
#include "catalog/format/spool/temporary.h"
#include "catalog/reader/core/encoding.h"

#define CATALOG_READER_SOURCE_BLOCK_BYTES (64u * 1024)

struct catalog_reader_source {
	FILE *file;
	struct catalog_reader_encoding encoding;
	struct UConverter *converter; /* NULL for UTF-8 */
	bool is_begun;                /* the first block was read */
	uint64_t done_bytes;
	uint64_t total_bytes;
	catalog_reader_progress progress; /* NULL while a file is only being looked at */
	void *progress_arg;
};

/* Open path; "-" is standard input: all of it if it is a regular file, else as in
 * catalog_reader_input_open().  The caller ends it with catalog_reader_source_close().
 * Returns 0, -EISDIR, or what the file system says.  Until catalog_reader_source_decode() the
 * bytes come as they are. */
int catalog_reader_source_open(const char *path, const char *temporary_dir,
			       struct catalog_reader_source *ret_source);

/* Read from bytes in memory, borrowed until the close.  Returns 0, -ENOMEM. */
int catalog_reader_source_of_bytes(struct catalog_span bytes,
				   struct catalog_reader_source *ret_source);

/* Decode from now on, and begin again.  The arguments and errors are those of
 * catalog_reader_encoding_find(). */
int catalog_reader_source_decode(struct catalog_reader_source *source, const char *encoding,
				 const struct catalog_reader_options *options);

void catalog_reader_source_close(struct catalog_reader_source *source);

/* Fill block with the next at most CATALOG_READER_SOURCE_BLOCK_BYTES; *ret_len is 0 at the end.
 * Returns 0, -EIO. */
int catalog_reader_source_read(struct catalog_reader_source *source, void *block, size_t *ret_len);

/* Begin again.  Returns 0, -EIO. */
int catalog_reader_source_rewind(struct catalog_reader_source *source);

#endif
