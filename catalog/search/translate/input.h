/* catalog/search/translate/input.h - reads a dictionary file that is plain or compressed with gzip
 * or dictzip.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_INPUT_H
#define CATALOG_SEARCH_TRANSLATE_INPUT_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

#define CATALOG_WORDS_INPUT_LINE_BYTES 65536 /* longer lines are truncated */

struct catalog_words_input;

/* Open a file.  The caller owns *ret_input.  Returns 0, -ENOENT, -EACCES, ..., -ENOMEM. */
int catalog_words_input_open(const char *path, struct catalog_words_input **ret_input);
void catalog_words_input_close(struct catalog_words_input *input); /* NULL is allowed */

/* Skip len bytes, or append them to ret_bytes.
 * Returns 0, -ENODATA if fewer remain, -EBADMSG, -EIO, -ENOMEM. */
int catalog_words_input_skip(struct catalog_words_input *input, uint64_t len);
int catalog_words_input_take(struct catalog_words_input *input, size_t len,
			     struct catalog_buffer *ret_bytes);

/* Read the next line without its line ending, NUL-terminated and valid until the next call.
 * Returns 0, -ENOENT at the end, -EBADMSG, -EIO, -ENOMEM. */
int catalog_words_input_line(struct catalog_words_input *input, struct catalog_span *ret_line);

/* Skip to the end, where the checksum of a compressed file is verified.
 * Returns 0, -EBADMSG, -EIO, -ENOMEM. */
int catalog_words_input_finish(struct catalog_words_input *input);

#endif
