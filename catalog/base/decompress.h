/* catalog/base/decompress.h - decompresses gzip, deflate, bzip2, xz and zstd, and verifies the
 * result.
 *
 * Output is delivered before its checksum is known: do not use it until
 * catalog_decompress_finish() has returned 0.  Concatenated streams are read as one.  NUL bytes and
 * line ends after a stream are padding; any other trailing data is an error.
 *
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_BASE_DECOMPRESS_H
#define CATALOG_BASE_DECOMPRESS_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "catalog/base/buffer.h"

enum catalog_decompress_format {
	CATALOG_DECOMPRESS_GZIP,
	CATALOG_DECOMPRESS_DEFLATE, /* HTTP's: with the zlib wrapper of RFC 1950, or without */
	CATALOG_DECOMPRESS_BZIP2,
	CATALOG_DECOMPRESS_XZ,
	CATALOG_DECOMPRESS_ZSTD,
};

/* Receives decompressed bytes.  Non-zero stops decompression and is returned. */
typedef int (*catalog_decompress_output)(void *arg, const void *bytes, size_t len);

struct catalog_decompress;

/* The caller owns *ret_stream.  Returns 0, -ENOMEM. */
int catalog_decompress_new(enum catalog_decompress_format format,
			   struct catalog_decompress **ret_stream, catalog_decompress_output output,
			   void *arg);
void catalog_decompress_free(struct catalog_decompress *stream); /* NULL is allowed */

/* Decompress more input.  Returns 0, -EBADMSG if it is damaged, -ENOMEM, or what output returned;
 * after an error the stream can only be freed. */
int catalog_decompress_feed(struct catalog_decompress *stream, struct catalog_span input);

/* Call at the end of the input.  Returns 0, -EBADMSG if the input is truncated or empty. */
int catalog_decompress_finish(const struct catalog_decompress *stream);

/* Whether file starts with the signature of gzip, bzip2, xz or zstd.  Rewinds it. */
bool catalog_decompress_detect(FILE *file, enum catalog_decompress_format *ret_format);

/* Decompress the rest of from into to, and flush that.  Returns 0, -EBADMSG if the input is damaged
 * or truncated, -E2BIG if the output exceeds bytes_max, -EIO, -ENOMEM, or the error of writing. */
int catalog_decompress_file(enum catalog_decompress_format format, FILE *from, uint64_t bytes_max,
			    FILE *to);

#endif
