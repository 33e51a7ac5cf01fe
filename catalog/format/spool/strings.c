/* The file holds each text behind its length.  Where every sixteenth begins is remembered, and the
 * others are found from there.  Programs number the texts as cells first use them, so that most are
 * near the last one; pages of the file that were read are kept.
 */
#include "catalog/format/spool/strings.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/array.h"
#include "catalog/format/spool/temporary.h"

#define STEP       16
#define PAGES      128
#define PAGE_BYTES ((size_t)32 * 1024)

struct page {
	uint64_t number; /* from 1; 0: nothing is in it */
	size_t len;
	uint8_t bytes[PAGE_BYTES];
};

struct catalog_reader_strings {
	FILE *file;
	struct page *pages; /* page n is in pages[n % PAGES] */
	uint64_t *begins;   /* of every text whose number STEP divides */
	size_t begin_room;
	uint64_t count, bytes;
	bool is_written; /* all that was added is in the file */
};

int catalog_reader_strings_new(const char *temporary_dir,
			       struct catalog_reader_strings **ret_strings)
{
	struct catalog_reader_strings *strings = calloc(1, sizeof *strings);
	int r = strings == NULL ? -ENOMEM
				: catalog_reader_temporary_open(temporary_dir, &strings->file);

	if (r == 0) {
		strings->pages = calloc(PAGES, sizeof *strings->pages);
		r = strings->pages == NULL ? -ENOMEM : 0;
	}
	if (r != 0) {
		catalog_reader_strings_free(strings);
		return r;
	}
	*ret_strings = strings;
	return 0;
}

void catalog_reader_strings_free(struct catalog_reader_strings *strings)
{
	if (strings == NULL)
		return;
	if (strings->file != NULL)
		fclose(strings->file);
	free(strings->pages);
	free(strings->begins);
	free(strings);
}

int catalog_reader_strings_add(struct catalog_reader_strings *strings, struct catalog_span text)
{
	uint32_t len = (uint32_t)text.len;

	assert(!strings->is_written);
	if (text.len > UINT32_MAX)
		return -E2BIG;
	if (CATALOG_ARRAY_RESERVE(&strings->begins, &strings->begin_room,
				  strings->count / STEP + 1) != 0)
		return -ENOMEM;
	if (fwrite(&len, 1, sizeof len, strings->file) != sizeof len ||
	    fwrite(text.bytes, 1, text.len, strings->file) != text.len)
		return errno == ENOSPC ? -ENOSPC : -EIO;
	if (strings->count % STEP == 0)
		strings->begins[strings->count / STEP] = strings->bytes;
	strings->count++;
	strings->bytes += sizeof len + text.len;
	return 0;
}

/* Copy len bytes from offset on, which the file has. */
static int copy(struct catalog_reader_strings *strings, uint64_t offset, void *to, size_t len)
{
	while (len > 0) {
		uint64_t number = offset / PAGE_BYTES;
		size_t at = (size_t)(offset % PAGE_BYTES), part;
		struct page *page = &strings->pages[number % PAGES];

		if (page->number != number + 1) {
			ssize_t got = pread(fileno(strings->file), page->bytes, PAGE_BYTES,
					    (off_t)(number * PAGE_BYTES));

			page->number = 0;
			if (got < 0)
				return -EIO;
			page->number = number + 1;
			page->len = (size_t)got;
		}
		if (at >= page->len)
			return -EIO;
		part = page->len - at < len ? page->len - at : len;
		memcpy(to, page->bytes + at, part);
		to = (uint8_t *)to + part;
		offset += part;
		len -= part;
	}
	return 0;
}

int catalog_reader_strings_get(struct catalog_reader_strings *strings, uint64_t number,
			       struct catalog_buffer *buffer)
{
	uint64_t offset;
	uint32_t len = 0;
	int r = 0;

	if (number >= strings->count)
		return -ENOENT;
	if (!strings->is_written && fflush(strings->file) != 0)
		return errno == ENOSPC ? -ENOSPC : -EIO;
	strings->is_written = true;
	offset = strings->begins[number / STEP];
	for (uint64_t i = number / STEP * STEP; r == 0 && i <= number; i++) {
		offset += len;
		r = copy(strings, offset, &len, sizeof len);
		offset += sizeof len;
	}
	if (r == 0)
		r = catalog_buffer_reserve(buffer, len);
	if (r == 0)
		r = copy(strings, offset, buffer->bytes + buffer->len, len);
	if (r == 0)
		buffer->len += len;
	return r;
}
