#include "catalog/format/spool/tape.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#define HEADER_BYTES CATALOG_READER_TAPE_HEADER_BYTES /* hash, length of key or 0, of value */
#define BLOCK_BYTES  (16u * 1024)                     /* read at once */

void catalog_reader_tape_init(struct catalog_reader_tape *tape, FILE *file, uint64_t offset,
			      uint64_t end)
{
	tape->fd = fileno(file);
	tape->offset = offset;
	tape->end = end;
	tape->bytes.len = tape->used = 0;
	tape->key.len = 0;
}

void catalog_reader_tape_close(struct catalog_reader_tape *tape)
{
	catalog_buffer_close(&tape->bytes);
	catalog_buffer_close(&tape->key);
}

/* Have len more bytes.  Returns 0, -ENOENT if the part ends before, -EIO, -ENOMEM. */
static int need(struct catalog_reader_tape *tape, size_t len)
{
	size_t have = tape->bytes.len - tape->used, want;
	ssize_t n;
	int r;

	if (have >= len)
		return 0;
	if (tape->used > 0) {
		memmove(tape->bytes.bytes, tape->bytes.bytes + tape->used, have);
		tape->bytes.len = have;
		tape->used = 0;
	}
	want = len > BLOCK_BYTES ? len : BLOCK_BYTES;
	r = catalog_buffer_reserve(&tape->bytes, want - have);
	if (r < 0)
		return r;
	while (tape->bytes.len < want && tape->offset < tape->end) {
		uint64_t left = tape->end - tape->offset;
		size_t ask = want - tape->bytes.len;

		if (ask > left)
			ask = (size_t)left;
		n = pread(tape->fd, tape->bytes.bytes + tape->bytes.len, ask, (off_t)tape->offset);
		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return -EIO;
		tape->bytes.len += (size_t)n;
		tape->offset += (uint64_t)n;
	}
	return tape->bytes.len >= len ? 0 : -ENOENT;
}

int catalog_reader_tape_next(struct catalog_reader_tape *tape)
{
	uint32_t key_len, value_len;
	int r = need(tape, HEADER_BYTES);

	if (r < 0)
		return r;
	memcpy(&tape->hash, tape->bytes.bytes + tape->used, 8);
	memcpy(&key_len, tape->bytes.bytes + tape->used + 8, 4);
	memcpy(&value_len, tape->bytes.bytes + tape->used + 12, 4);
	r = need(tape, HEADER_BYTES + (size_t)key_len + value_len);
	if (r < 0)
		return r == -ENOENT ? -EIO : r;
	tape->is_new_key = key_len > 0;
	if (tape->is_new_key) {
		tape->key.len = 0;
		r = catalog_buffer_append(&tape->key, tape->bytes.bytes + tape->used + HEADER_BYTES,
					  key_len);
		if (r < 0)
			return r;
	}
	tape->value.bytes = tape->bytes.bytes + tape->used + HEADER_BYTES + key_len;
	tape->value.len = value_len;
	tape->used += HEADER_BYTES + (size_t)key_len + value_len;
	return 0;
}

int catalog_reader_tape_write(FILE *file, uint64_t hash, struct catalog_span key, bool is_new_key,
			      struct catalog_span value, uint64_t *offset)
{
	uint8_t header[HEADER_BYTES];
	uint32_t key_len = is_new_key ? (uint32_t)key.len : 0, value_len = (uint32_t)value.len;

	memcpy(header, &hash, 8);
	memcpy(header + 8, &key_len, 4);
	memcpy(header + 12, &value_len, 4);
	errno = 0;
	if (fwrite(header, 1, sizeof header, file) != sizeof header ||
	    fwrite(key.bytes, 1, key_len, file) != key_len ||
	    fwrite(value.bytes, 1, value_len, file) != value_len)
		return errno != 0 ? -errno : -EIO;
	*offset += sizeof header + key_len + value_len;
	return 0;
}

int catalog_reader_tape_flush(FILE *file)
{
	errno = 0;
	if (fflush(file) != 0)
		return errno != 0 ? -errno : -EIO;
	return 0;
}
