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
#include "catalog/reader/header/names.h"
#include "catalog/base/utf8.h"

/* A byte gives a unit of UTF-16, in few encodings two, and a unit at most three bytes of UTF-8. */
#define DECODED_BYTES (CATALOG_READER_SOURCE_BLOCK_BYTES / 8)
#define NO_CHARACTER  0xdc00u /* half a surrogate, which UTF-8 has not */
#define REPLACEMENT   0xfffdu /* what stands for a character that nobody knows */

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

/* A catalog_reader_encoding_knows. */
static bool is_name(const char *word, size_t len)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(word, len, normal);
	return catalog_reader_names_find(normal) != NULL;
}

/* Find out which characters the bytes beyond ASCII are in an encoding, alone; "": none. */
static int read_strays(const char *encoding, uint32_t ret_characters[128])
{
	UErrorCode error = U_ZERO_ERROR;
	UConverter *converter = ucnv_open(encoding[0] == '\0' ? "US-ASCII" : encoding, &error);

	if (U_FAILURE(error))
		return -ENOMEM; /* the name is one of ours */
	for (int i = 0; i < 128; i++) {
		const char byte = (char)(0x80 + i), *from = &byte;
		UChar32 character = ucnv_getNextUChar(converter, &from, from + 1, &error);

		/* What is no character, or a sign for machines alone. */
		ret_characters[i] =
			U_FAILURE(error) || character < 0xa0 ? REPLACEMENT : (uint32_t)character;
		error = U_ZERO_ERROR;
		ucnv_resetToUnicode(converter);
	}
	ucnv_close(converter);
	return 0;
}

int catalog_reader_source_decode(struct catalog_reader_source *source, const char *encoding,
				 const char *tag)
{
	struct catalog_reader_encoding found;
	UErrorCode error = U_ZERO_ERROR;
	int r = encoding != NULL ? catalog_reader_encoding_named(encoding, &found)
				 : catalog_reader_encoding_find(source->file, tag, is_name, &found);

	if (r == 0 && encoding != NULL)
		r = catalog_reader_encoding_look(source->file, &found);
	if (r == 0 && found.has_strays)
		r = read_strays(found.strays, source->stray_characters);
	if (r != 0)
		return r;
	ucnv_close(source->converter);
	source->converter = NULL;
	source->encoding = found;
	if (found.name[0] != '\0') {
		source->converter = ucnv_open(found.name, &error);
		ucnv_setToUCallBack(source->converter, UCNV_TO_U_CALLBACK_STOP, NULL, NULL, NULL,
				    &error);
	}
	if (U_FAILURE(error))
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

/* Count the lines that end in the first len bytes of block, but for those counted before. */
static void count_lines(struct catalog_reader_source *source, const char *block, size_t len)
{
	while (source->counted < len)
		source->lines += block[source->counted++] == '\n';
}

/* Take notice of a byte behind the len bytes of block that is no character. */
static void note_stray(struct catalog_reader_source *source, const char *block, size_t len)
{
	struct catalog_reader_source_strays *strays = &source->strays;

	if (!source->encoding.has_strays)
		return;
	count_lines(source, block, len);
	strays->count++;
	if (strays->line_count == CATALOG_READER_SOURCE_STRAYS_TOLD ||
	    (strays->line_count > 0 && strays->lines[strays->line_count - 1] == source->lines + 1))
		return;
	strays->lines[strays->line_count++] = source->lines + 1;
}

/* Copy some bytes of a file in UTF-8 into block, and for each that is none the character that it
 * seems to be.  Returns likewise. */
static size_t mend(struct catalog_reader_source *source, char *block)
{
	char bytes[DECODED_BYTES];
	size_t read = 1, len = 0;

	while (len == 0 && read > 0) {
		size_t have = source->cut_len, i = 0;

		memcpy(bytes, source->cut, have);
		read = fread(bytes + have, 1, sizeof bytes - have, source->file);
		source->done_bytes += read;
		have += read;
		while (i < have && (read == 0 || have - i >= sizeof source->cut)) {
			uint32_t character;
			int used = catalog_utf8_next(bytes + i, have - i, &character);

			if (used < 0) {
				note_stray(source, block, len);
				character = source->stray_characters[(uint8_t)bytes[i] & 0x7f];
			}
			len += catalog_utf8_write(character, block + len);
			i += used < 0 ? 1 : (size_t)used;
		}
		source->cut_len = have - i;
		memcpy(source->cut, bytes + i, source->cut_len);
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
			if (error != U_BUFFER_OVERFLOW_ERROR) {
				note_stray(source, block, len);
				len += catalog_utf8_write(
					source->encoding.has_strays ? REPLACEMENT : NO_CHARACTER,
					block + len);
			}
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
	if (source->converter == NULL && source->encoding.has_strays) {
		len = mend(source, block);
	} else if (source->converter == NULL) {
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
	if (source->encoding.has_strays)
		count_lines(source, block, len);
	source->counted = 0;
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
	source->strays = (struct catalog_reader_source_strays){.count = 0};
	source->lines = source->counted = 0;
	source->cut_len = 0;
	return 0;
}
