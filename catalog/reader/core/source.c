#include "catalog/reader/core/source.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <unicode/ucnv.h>
#include <unicode/utf16.h>

#include "catalog/format/spool/input.h"
#include "catalog/reader/core/preamble.h"
#include "catalog/base/utf8.h"

/* A byte gives a unit of UTF-16, in few encodings two, and a unit at most three bytes of UTF-8. */
#define DECODED_BYTES (CATALOG_READER_SOURCE_BLOCK_BYTES / 8)
#define NO_CHARACTER  0xdc00u /* half a surrogate, which UTF-8 has not */

/* Standard input as it is, from its start, if it is a regular file; else NULL. */
static FILE *open_regular_input(void)
{
	struct stat status;
	FILE *file;
	int fd;

	if (fstat(STDIN_FILENO, &status) != 0 || !S_ISREG(status.st_mode) ||
	    lseek(STDIN_FILENO, 0, SEEK_SET) != 0 || (fd = dup(STDIN_FILENO)) < 0)
		return NULL;
	file = fdopen(fd, "rb");
	if (file == NULL)
		(void)close(fd); /* only read */
	return file;
}

int catalog_reader_source_open(const char *path, const char *temporary_dir,
			       struct catalog_reader_source *ret_source)
{
	FILE *file = strcmp(path, "-") == 0 ? open_regular_input() : NULL;
	int r = file != NULL ? 0 : catalog_reader_input_open(path, temporary_dir, &file);
	struct stat status;

	if (r != 0)
		return r;
	if (fstat(fileno(file), &status) != 0) {
		(void)fclose(file); /* only read */
		return -EIO;
	}
	*ret_source = (struct catalog_reader_source){.file = file,
						     .total_bytes = (uint64_t)status.st_size};
	return 0;
}

int catalog_reader_source_of_bytes(struct catalog_span bytes,
				   struct catalog_reader_source *ret_source)
{
	struct catalog_reader_source source = {.total_bytes = bytes.len};

	/* fmemopen() of nothing fails on some systems, and its "r" mode writes nothing. */
	if (bytes.len == 0)
		source.file = fopen("/dev/null", "rb");
	else
		source.file = fmemopen((void *)(uintptr_t)bytes.bytes, bytes.len, "rb");
	if (source.file == NULL)
		return -ENOMEM;
	*ret_source = source;
	return 0;
}

void catalog_reader_source_close(struct catalog_reader_source *source)
{
	if (source->file != NULL)
		fclose(source->file);
	ucnv_close(source->converter);
	*source = (struct catalog_reader_source){0};
}

int catalog_reader_source_decode(struct catalog_reader_source *source, const char *encoding,
				 const struct catalog_reader_options *options)
{
	struct catalog_reader_encoding found;
	int r = catalog_reader_encoding_find(source->file, encoding, options, &found);

	if (r != 0)
		return r;
	ucnv_close(source->converter);
	source->converter = NULL;
	source->encoding = found;
	if (found.name[0] != '\0' && (source->converter = catalog_reader_encoding_open(
					      found.name, CATALOG_READER_ENCODING_STRICT)) == NULL)
		return -ENOMEM; /* the name was tried before */
	return catalog_reader_source_rewind(source);
}

/* Write units of UTF-16 as UTF-8.  One that is half a character gives what is no UTF-8. */
static size_t write_units(const UChar *units, int32_t count, char *to)
{
	size_t len = 0;

	for (int32_t i = 0; i < count;) {
		UChar32 character;

		U16_NEXT(units, i, count, character);
		len += catalog_utf8_write((uint32_t)character, to + len);
	}
	return len;
}

/* Decode some bytes of the file into block.  Returns how many it takes, 0 only at the end. */
static size_t decode(struct catalog_reader_source *source, char *block)
{
	char bytes[DECODED_BYTES];
	UChar units[DECODED_BYTES];
	size_t read = DECODED_BYTES, len = 0;

	while (len == 0 && read > 0) {
		const char *from = bytes, *end;

		read = fread(bytes, 1, sizeof bytes, source->file);
		source->done_bytes += read;
		end = bytes + read;
		for (;;) {
			UErrorCode error = U_ZERO_ERROR;
			UChar *to = units;

			ucnv_toUnicode(source->converter, &to, units + DECODED_BYTES, &from, end,
				       NULL, read == 0, &error);
			len += write_units(units, (int32_t)(to - units), block + len);
			if (U_SUCCESS(error))
				break;
			if (error != U_BUFFER_OVERFLOW_ERROR)
				len += catalog_utf8_write(NO_CHARACTER, block + len);
			if (error == U_TRUNCATED_CHAR_FOUND)
				break;
		}
	}
	return len;
}

int catalog_reader_source_read(struct catalog_reader_source *source, void *block, size_t *ret_len)
{
	size_t len;

	assert(source->file != NULL);
	if (source->converter == NULL) {
		len = fread(block, 1, CATALOG_READER_SOURCE_BLOCK_BYTES, source->file);
		source->done_bytes += len;
	} else {
		len = decode(source, block);
	}
	if (len == 0 && ferror(source->file) != 0)
		return -EIO;
	if (!source->is_begun)
		catalog_reader_preamble_blank(block, len);
	source->is_begun = true;
	if (source->progress != NULL)
		source->progress(source->progress_arg, source->done_bytes, source->total_bytes);
	*ret_len = len;
	return 0;
}

int catalog_reader_source_rewind(struct catalog_reader_source *source)
{
	if (fseeko(source->file, (off_t)source->encoding.mark_bytes, SEEK_SET) != 0)
		return -EIO;
	if (source->converter != NULL)
		ucnv_resetToUnicode(source->converter);
	source->done_bytes = source->encoding.mark_bytes;
	source->is_begun = false;
	return 0;
}
