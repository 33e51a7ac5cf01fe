#include "catalog/search/translate/input.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <zlib.h>

#define READ_BYTES (64u * 1024)

struct catalog_words_input {
	gzFile file;          /* zlib passes a file through that is not compressed */
	const uint8_t *block; /* what was unpacked and not yet taken */
	size_t left;
	struct catalog_buffer line;
	uint8_t room[READ_BYTES];
};

int catalog_words_input_open(const char *path, struct catalog_words_input **ret_input)
{
	struct catalog_words_input *input = calloc(1, sizeof *input);

	if (input == NULL)
		return -ENOMEM;
	errno = ENOMEM; /* gzopen() sets it only if open() fails */
	input->file = gzopen(path, "rbe");
	if (input->file == NULL) {
		int r = -errno;

		free(input);
		return r;
	}
	*ret_input = input;
	return 0;
}

void catalog_words_input_close(struct catalog_words_input *input)
{
	if (input == NULL)
		return;
	(void)gzclose(input->file); /* only read */
	catalog_buffer_close(&input->line);
	free(input);
}

/* Unpack more, if nothing is left.  Returns 0, -ENOENT at the end, -EBADMSG, -EIO, -ENOMEM. */
static int fill(struct catalog_words_input *input)
{
	int len, status;

	if (input->left > 0)
		return 0;
	len = gzread(input->file, input->room, sizeof input->room);
	if (len > 0) {
		input->block = input->room;
		input->left = (size_t)len;
		return 0;
	}
	(void)gzerror(input->file, &status); /* its text is not needed */
	switch (status) {
	case Z_OK: return -ENOENT;
	case Z_ERRNO: return errno == EISDIR ? -EBADMSG : -EIO;
	case Z_MEM_ERROR: return -ENOMEM;
	default: return -EBADMSG; /* truncated, damaged, or a wrong checksum */
	}
}

int catalog_words_input_finish(struct catalog_words_input *input)
{
	int r;

	while ((r = fill(input)) == 0)
		input->left = 0;
	return r == -ENOENT ? 0 : r;
}

static void pass(struct catalog_words_input *input, size_t len)
{
	input->block += len;
	input->left -= len;
}

int catalog_words_input_skip(struct catalog_words_input *input, uint64_t len)
{
	while (len > 0) {
		int r = fill(input);
		size_t own = input->left < len ? input->left : (size_t)len;

		if (r != 0)
			return r == -ENOENT ? -ENODATA : r;
		pass(input, own);
		len -= own;
	}
	return 0;
}

int catalog_words_input_take(struct catalog_words_input *input, size_t len,
			     struct catalog_buffer *ret_bytes)
{
	while (len > 0) {
		int r = fill(input);
		size_t own = input->left < len ? input->left : len;

		if (r == 0)
			r = catalog_buffer_append(ret_bytes, input->block, own);
		if (r != 0)
			return r == -ENOENT ? -ENODATA : r;
		pass(input, own);
		len -= own;
	}
	return 0;
}

int catalog_words_input_line(struct catalog_words_input *input, struct catalog_span *ret_line)
{
	bool any = false;
	int r;

	input->line.len = 0;
	while ((r = fill(input)) == 0) {
		const uint8_t *end = memchr(input->block, '\n', input->left);
		size_t own = end != NULL ? (size_t)(end - input->block) : input->left;
		size_t room = CATALOG_WORDS_INPUT_LINE_BYTES - input->line.len;

		any = true;
		r = catalog_buffer_append(&input->line, input->block, own < room ? own : room);
		if (r != 0)
			return r;
		pass(input, own + (end != NULL));
		if (end != NULL)
			break;
	}
	if (r != 0 && (r != -ENOENT || !any))
		return r;
	if (input->line.len > 0 && input->line.bytes[input->line.len - 1] == '\r')
		input->line.len--;
	r = catalog_buffer_append(&input->line, "", 1);
	if (r != 0)
		return r;
	*ret_line = (struct catalog_span){input->line.bytes, input->line.len - 1};
	return 0;
}
