/* catalog/format/spool/tape.h - pairs of a key and a value, one after the other in a part of a
 * file.
 *
 * Pairs of one key stand together, and the key is written with the first alone.
 */
#ifndef CATALOG_FORMAT_SPOOL_TAPE_H
#define CATALOG_FORMAT_SPOOL_TAPE_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "catalog/base/buffer.h"

#define CATALOG_READER_TAPE_HEADER_BYTES 16u /* of a pair, before key and value */

struct catalog_reader_tape {
	int fd;
	uint64_t offset, end; /* of what is not in bytes yet */
	struct catalog_buffer bytes;
	size_t used; /* of bytes */
	/* The pair that was read last; places in bytes, or in key. */
	uint64_t hash;
	struct catalog_buffer key;
	struct catalog_span value;
	bool is_new_key;
};

/* Write a pair at the end of file, and add its length to *offset; hash is the key's.  Returns 0,
 * -EIO or what the file system says. */
int catalog_reader_tape_write(FILE *file, uint64_t hash, struct catalog_span key, bool is_new_key,
			      struct catalog_span value, uint64_t *offset);

/* All that was written can be read.  Returns as catalog_reader_tape_write(). */
int catalog_reader_tape_flush(FILE *file);

/* Begin to read what is between two offsets of file, with a tape of zeros or one that was read
 * before. */
void catalog_reader_tape_init(struct catalog_reader_tape *tape, FILE *file, uint64_t offset,
			      uint64_t end);
void catalog_reader_tape_close(struct catalog_reader_tape *tape);

/* Read the next pair.  Returns 0, -ENOENT at the end, -EIO, -ENOMEM. */
int catalog_reader_tape_next(struct catalog_reader_tape *tape);

#endif
