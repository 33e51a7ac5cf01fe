#include "catalog/reader/profile/stream.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <unicode/ucnv.h>

#include "catalog/reader/core/source.h"
#include "catalog/reader/magic.h"
#include "catalog/reader/profile/split.h"

#define HEAD_BYTES     CATALOG_READER_STREAM_HEAD_BYTES
#define BLOCK_BYTES    ((size_t)32 * 1024)
#define PIVOT_UNITS    4096
#define MARKUP_BYTES   1024 /* in which the start of an HTML page is looked for */
#define CONTROLS_SHARE 100  /* one byte in so many may be a control character */
#define SPACES         " \t\r\n"

struct catalog_reader_stream {
	enum { HEAD, BODY, NO_TABLE } stage;
	struct catalog_buffer head; /* as it is in the file */
	struct catalog_buffer text; /* the head in UTF-8 */
	UConverter *from, *to;      /* NULL for UTF-8 */
	bool extends_ascii;
	UChar pivot[PIVOT_UNITS], *pivot_source, *pivot_target;
	struct catalog_reader_split split;
};

int catalog_reader_stream_new(struct catalog_reader_stream **ret_stream)
{
	struct catalog_reader_stream *stream = calloc(1, sizeof *stream);

	if (stream == NULL)
		return -ENOMEM;
	stream->pivot_source = stream->pivot_target = stream->pivot;
	*ret_stream = stream;
	return 0;
}

void catalog_reader_stream_free(struct catalog_reader_stream *stream)
{
	if (stream == NULL)
		return;
	catalog_buffer_close(&stream->head);
	catalog_buffer_close(&stream->text);
	ucnv_close(stream->from);
	ucnv_close(stream->to);
	free(stream);
}

/* --- encodings ------------------------------------------------------------------------------- */

static int take_text(struct catalog_reader_stream *stream, struct catalog_span text)
{
	if (stream->stage == HEAD)
		return catalog_buffer_append(&stream->text, text.bytes, text.len);
	catalog_reader_split_feed(&stream->split, text);
	return 0;
}

/* After the sample only ASCII matters, and a Windows or ISO 8859 encoding of single bytes has it
 * unchanged. */
static bool needs_decoding(const struct catalog_reader_stream *stream)
{
	return stream->from != NULL &&
	       !(stream->extends_ascii &&
		 stream->split.tally.rows > CATALOG_READER_TALLY_SAMPLE_ROWS);
}

/* Invalid bytes become substitution characters. */
static int decode(struct catalog_reader_stream *stream, struct catalog_span bytes)
{
	const char *at = (const char *)bytes.bytes;
	UErrorCode error = U_BUFFER_OVERFLOW_ERROR;
	int r = 0;

	if (bytes.len == 0)
		return 0;
	if (!needs_decoding(stream))
		return take_text(stream, bytes);
	while (r == 0 && error == U_BUFFER_OVERFLOW_ERROR) {
		char block[BLOCK_BYTES], *to = block;

		error = U_ZERO_ERROR;
		ucnv_convertEx(stream->to, stream->from, &to, block + sizeof block, &at,
			       (const char *)bytes.bytes + bytes.len, stream->pivot,
			       &stream->pivot_source, &stream->pivot_target,
			       stream->pivot + PIVOT_UNITS, false, false, &error);
		r = take_text(stream,
			      (struct catalog_span){(const uint8_t *)block, (size_t)(to - block)});
	}
	return r == 0 && U_FAILURE(error) ? -EIO : r;
}

/* A character that is cut off would count against the true encoding.  Bytes below "0" continue no
 * character, and steps of four keep the units of UTF-16 and UTF-32 whole. */
static struct catalog_span whole_characters(struct catalog_span head)
{
	size_t len = head.len;

	while (head.len == HEAD_BYTES && len > HEAD_BYTES / 2 && head.bytes[len - 1] >= '0')
		len -= 4;
	return (struct catalog_span){head.bytes, len};
}

/* Detect the encoding, and decode the head.  The text stays empty for a known binary format. */
static int decode_head(struct catalog_reader_stream *stream)
{
	struct catalog_span head = catalog_buffer_span(&stream->head);
	struct catalog_reader_encoding encoding;
	struct catalog_reader_source source;
	struct catalog_reader_error format;
	UErrorCode error = U_ZERO_ERROR;
	bool is_binary;
	int r = catalog_reader_source_of_bytes(whole_characters(head), &source);

	if (r != 0)
		return r;
	is_binary = catalog_reader_magic_is(source.file, &format);
	r = is_binary ? 0 : catalog_reader_source_decode(&source, NULL, NULL);
	encoding = source.encoding;
	catalog_reader_source_close(&source);
	if (r != 0 || is_binary)
		return r;
	if (encoding.name[0] != '\0') {
		stream->from = ucnv_open(encoding.name, &error);
		stream->to = ucnv_open("UTF-8", &error);
	}
	if (U_FAILURE(error))
		return -ENOMEM; /* the detection has used the name */
	stream->extends_ascii = (strncmp(encoding.name, "windows-125", 11) == 0 ||
				 strncmp(encoding.name, "ISO-8859-", 9) == 0);
	return decode(stream, (struct catalog_span){head.bytes + encoding.mark_bytes,
						    head.len - encoding.mark_bytes});
}

/* --- the head -------------------------------------------------------------------------------- */

static bool is_binary(struct catalog_span text)
{
	size_t controls = 0;

	for (size_t i = 0; i < text.len; i++)
		controls += text.bytes[i] < '\t' || (text.bytes[i] > '\r' && text.bytes[i] < 0x1a);
	return controls * CONTROLS_SHARE > text.len;
}

/* Whether the text is HTML, XML or JSON, as servers send for errors and login pages. */
static bool is_document(struct catalog_span text)
{
	char start[MARKUP_BYTES + 1] = "";
	const char *at;

	while (text.len > 1 && strchr(SPACES, *text.bytes) != NULL)
		text = (struct catalog_span){text.bytes + 1, text.len - 1};
	memcpy(start, text.bytes, text.len < MARKUP_BYTES ? text.len : MARKUP_BYTES);
	if (start[0] == '<' && (start[1] == '!' || start[1] > '>'))
		return true;
	at = start + 1 + strspn(start + 1, SPACES);
	if ((start[0] == '{' || start[0] == '[') && *at != '\0' && strchr("\"{}[]", *at) != NULL)
		return true;
	return strcasestr(start, "\n<html") != NULL || strcasestr(start, "\n<!doctype") != NULL;
}

static void restart(struct catalog_reader_split *split, uint8_t delimiter, struct catalog_span text)
{
	memset(split, 0, sizeof *split);
	split->delimiter = delimiter;
	catalog_reader_split_feed(split, text);
}

/* The delimiter with which the most rows have as many cells as the first, and then the one that
 * gives the most cells.  The comma is last because it is also common within cells.
 * catalog_reader_csv_find_delimiter() does not apply: it looks for the columns of a catalogue. */
static uint8_t find_delimiter(struct catalog_reader_split *split, struct catalog_span text)
{
	const struct catalog_reader_tally *tally = &split->tally;
	uint64_t best_rows = 0, best_cells = 0;
	uint8_t best = ',';

	for (const char *delimiter = "\t;|,"; *delimiter != '\0'; delimiter++) {
		restart(split, (uint8_t)*delimiter, text);
		(void)catalog_reader_split_end(split); /* the head may end within quotes */
		if (tally->first_cells > 1 &&
		    (tally->even_rows > best_rows ||
		     (tally->even_rows == best_rows && tally->first_cells > best_cells))) {
			best = split->delimiter;
			best_rows = tally->even_rows;
			best_cells = tally->first_cells;
		}
	}
	return best;
}

static int end_head(struct catalog_reader_stream *stream)
{
	int r = stream->head.len > 0 ? decode_head(stream) : 0;
	struct catalog_span text = catalog_buffer_span(&stream->text);

	stream->stage =
		r != 0 || text.len == 0 || is_binary(text) || is_document(text) ? NO_TABLE : BODY;
	if (stream->stage == BODY)
		restart(&stream->split, find_delimiter(&stream->split, text), text);
	return r;
}

/* --- the stream ------------------------------------------------------------------------------ */

int catalog_reader_stream_feed(struct catalog_reader_stream *stream, struct catalog_span bytes)
{
	int r = 0;

	if (stream->stage == HEAD && bytes.len > 0) {
		size_t room = HEAD_BYTES - stream->head.len;
		size_t len = bytes.len < room ? bytes.len : room;

		r = catalog_buffer_append(&stream->head, bytes.bytes, len);
		if (r == 0 && len == room)
			r = end_head(stream);
		bytes = (struct catalog_span){bytes.bytes + len, bytes.len - len};
	}
	return r == 0 && stream->stage == BODY ? decode(stream, bytes) : r;
}

int catalog_reader_stream_end(struct catalog_reader_stream *stream,
			      struct catalog_reader_result *ret_result)
{
	int r = stream->stage == HEAD ? end_head(stream) : 0;

	ret_result->row_count = ret_result->column_count = 0;
	if (stream->stage == NO_TABLE)
		ret_result->outcome = CATALOG_READER_RESULT_NO_TABLE;
	else if (!catalog_reader_split_end(&stream->split))
		ret_result->outcome = CATALOG_READER_RESULT_OPEN_QUOTE;
	else
		catalog_reader_tally_result(&stream->split.tally, ret_result);
	return r;
}
