#include "catalog/search/translate/input.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <archive.h>
#include <archive_entry.h>

#define READ_BYTES ((size_t)64 * 1024)

struct catalog_words_input {
	int fd;
	struct archive *archive;
	const uint8_t *block; /* what was unpacked and not yet taken */
	size_t left;
	bool is_empty;
	struct catalog_buffer line;
};

/* What libarchive says of a file that is no archive: its own bytes are all that can be wrong. */
static int failed(struct archive *archive)
{
	int code = archive_errno(archive);

	return code == ENOMEM ? -ENOMEM : code == EIO ? -EIO : -EBADMSG;
}

int catalog_words_input_open(const char *path, struct catalog_words_input **ret_input)
{
	struct catalog_words_input *input = calloc(1, sizeof *input);
	struct archive_entry *entry;
	int r = 0, status;

	if (input == NULL)
		return -ENOMEM;
	input->fd = open(path, O_RDONLY | O_CLOEXEC);
	if (input->fd < 0)
		r = -errno;
	else if ((input->archive = archive_read_new()) == NULL)
		r = -ENOMEM;
	else if (archive_read_support_filter_gzip(input->archive) != ARCHIVE_OK ||
		 archive_read_support_format_raw(input->archive) != ARCHIVE_OK ||
		 archive_read_support_format_empty(input->archive) != ARCHIVE_OK ||
		 archive_read_open_fd(input->archive, input->fd, READ_BYTES) != ARCHIVE_OK)
		r = failed(input->archive);
	if (r == 0) {
		status = archive_read_next_header(input->archive, &entry);
		input->is_empty = status == ARCHIVE_EOF;
		r = status == ARCHIVE_OK || status == ARCHIVE_EOF ? 0 : failed(input->archive);
	}
	if (r != 0) {
		catalog_words_input_close(input);
		return r;
	}
	*ret_input = input;
	return 0;
}

void catalog_words_input_close(struct catalog_words_input *input)
{
	if (input == NULL)
		return;
	if (input->archive != NULL)
		(void)archive_read_free(input->archive); /* only read */
	if (input->fd >= 0)
		(void)close(input->fd);
	catalog_buffer_close(&input->line);
	free(input);
}

/* Unpack more, if nothing is left.  Returns 0, -ENOENT at the end, ... */
static int fill(struct catalog_words_input *input)
{
	while (input->left == 0) {
		const void *block;
		la_int64_t offset;
		int status = input->is_empty ? ARCHIVE_EOF
					     : archive_read_data_block(input->archive, &block,
								       &input->left, &offset);

		if (status == ARCHIVE_EOF) {
			input->is_empty = true;
			input->left = 0;
			return -ENOENT;
		}
		if (status != ARCHIVE_OK) {
			input->left = 0;
			return failed(input->archive);
		}
		input->block = block;
	}
	return 0;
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
