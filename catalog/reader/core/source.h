/* catalog/reader/core/source.h - the text of a source: read in blocks, rewound, with progress.
 *
 * It comes as UTF-8, whatever the file's encoding is (see catalog/reader/core/encoding.h).  A few
 * bytes that are no character of it come as the one that they seem to be, or as U+FFFD, and are
 * counted; many come as what is no UTF-8, so that their records are rejected.  What an XML
 * declaration says of the encoding is then no longer true, and comes as spaces.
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
#define CATALOG_READER_SOURCE_STRAYS_TOLD 5

/* Bytes that are no character of the file's encoding, and the first lines with such. */
struct catalog_reader_source_strays {
	uint64_t count;
	uint64_t lines[CATALOG_READER_SOURCE_STRAYS_TOLD];
	size_t line_count;
};

struct catalog_reader_source {
	FILE *file;
	struct catalog_reader_encoding encoding;
	struct UConverter *converter; /* NULL for UTF-8 */
	bool is_begun;                /* the first block was read */
	struct catalog_reader_source_strays strays; /* since the beginning */
	uint32_t stray_characters[128];             /* what bytes from 0x80 on are among UTF-8 */
	uint64_t lines; /* that ended so far, if there are strays */
	size_t counted; /* how much of the block was looked at for them */
	char cut[4];    /* a character that goes on in the next block */
	size_t cut_len;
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

/* Decode from now on, and begin again: from the encoding of this name, or, if it is NULL, from the
 * one that the bytes show; tag is as in catalog_reader_encoding_find().  Returns 0, -EINVAL if nobody knows the name, -EIO, -ENOMEM. */
int catalog_reader_source_decode(struct catalog_reader_source *source, const char *encoding,
				 const char *tag);

void catalog_reader_source_close(struct catalog_reader_source *source);

/* Fill block with the next at most CATALOG_READER_SOURCE_BLOCK_BYTES; *ret_len is 0 at the end.
 * Returns 0, -EIO. */
int catalog_reader_source_read(struct catalog_reader_source *source, void *block, size_t *ret_len);

/* Begin again.  Returns 0, -EIO. */
int catalog_reader_source_rewind(struct catalog_reader_source *source);

#endif
