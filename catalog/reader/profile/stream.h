/* catalog/reader/profile/stream.h - computes the profile of a CSV file in one pass.
 *
 * The start of the file decides the encoding, the delimiter, and whether the file is a table at
 * all.  The result does not depend on how the file is divided into pieces.
 *
 * Memory   under 3 MB, whatever the size of the file or of a cell.
 */
#ifndef CATALOG_READER_PROFILE_STREAM_H
#define CATALOG_READER_PROFILE_STREAM_H

#include "catalog/base/buffer.h"
#include "catalog/reader/core/encoding.h"
#include "catalog/reader/profile/result.h"

#define CATALOG_READER_STREAM_HEAD_BYTES ((size_t)256 * 1024)

struct catalog_reader_stream;

/* The caller owns *ret_stream.  Returns 0, -ENOMEM. */
int catalog_reader_stream_new(struct catalog_reader_stream **ret_stream);
void catalog_reader_stream_free(struct catalog_reader_stream *stream); /* NULL is allowed */

/* Take the next bytes, or end the file.  Each returns 0, -ENOMEM, -EIO; after an error, the stream
 * can only be freed.  confirmed may be NULL. */
int catalog_reader_stream_feed(struct catalog_reader_stream *stream, struct catalog_span bytes);
int catalog_reader_stream_end(struct catalog_reader_stream *stream,
			      const struct catalog_reader_result_header *confirmed,
			      struct catalog_reader_result *ret_result);

/* The encoding of a file that has ended; borrowed from the stream. */
const struct catalog_reader_encoding *
catalog_reader_stream_encoding(const struct catalog_reader_stream *stream);

#endif
