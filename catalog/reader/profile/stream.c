#include "catalog/reader/profile/stream.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <unicode/ucnv.h>

#include "catalog/base/scan.h"
#include "catalog/vocabulary/fold.h"
#include "catalog/reader/core/source.h"
#include "catalog/reader/magic.h"
#include "catalog/reader/profile/split.h"

#define HEAD_BYTES     CATALOG_READER_STREAM_HEAD_BYTES
#define BLOCK_BYTES    ((size_t)32 * 1024)
#define PIVOT_UNITS    4096
#define MARKUP_BYTES   1024 /* in which the start of an HTML page is looked for */
#define CONTROLS_SHARE 100  /* one byte in so many may be a control character */
#define CONTEXT_BYTES  1024 /* of an ASCII head, kept for a later detection of the encoding */
#define SPACES         " \t\r\n"

extern const struct catalog_wordlist catalog_list_encoding_names;

struct catalog_reader_stream {
	enum { HEAD, BODY, NO_TABLE } stage;
	struct catalog_buffer head; /* as it is in the file */
	struct catalog_buffer text; /* the head in UTF-8 */
	UConverter *from, *to;      /* NULL for UTF-8 */
	bool extends_ascii;
	bool is_ascii; /* the head is, so later bytes decide the encoding */
	struct catalog_reader_encoding encoding;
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
	       !(stream->extends_ascii && stream->split.tally.sample.is_full);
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

static size_t ascii_len(struct catalog_span text)
{
	const size_t step = CATALOG_SCAN_BYTES;
	size_t len = 0;

	while (text.len - len >= 2 * step &&
	       catalog_scan_bits((catalog_scan_sixteen)((catalog_scan_load(text.bytes + len) |
							 catalog_scan_load(text.bytes + len +
									   step)) >= 0x80)) == 0)
		len += 2 * step;
	while (len < text.len && text.bytes[len] < 0x80)
		len++;
	return len;
}

/* Refill an ASCII head, from the first other byte of the file. */
static int refill_head(struct catalog_reader_stream *stream, struct catalog_span bytes)
{
	size_t skipped = stream->head.len == CONTEXT_BYTES ? ascii_len(bytes) : 0;
	size_t len = bytes.len - skipped, room = HEAD_BYTES - stream->head.len;

	return len == 0 ? 0
			: catalog_buffer_append(&stream->head, bytes.bytes + skipped,
						len < room ? len : room);
}

/* Returns 0, -ENOMSG for a known binary format, or an error. */
static int find_encoding(struct catalog_reader_stream *stream)
{
	struct catalog_reader_source source;
	struct catalog_reader_error format;
	int r = catalog_reader_source_of_bytes(whole_characters(catalog_buffer_span(&stream->head)),
					       &source);

	if (r != 0)
		return r;
	r = stream->stage == HEAD && catalog_reader_magic_is(source.file, &format)
		    ? -ENOMSG
		    : catalog_reader_source_decode(&source, NULL, NULL);
	stream->encoding = source.encoding;
	catalog_reader_source_close(&source);
	return r;
}

/* Write a name that Python and iconv know. */
static void name_encoding(const struct catalog_reader_encoding *encoding,
			  char ret_name[CATALOG_DIALECT_ENCODING_BYTES])
{
	const char *name = encoding->name[0] != '\0' ? encoding->name : "utf-8";
	const char *alias = catalog_fold_concept(&catalog_list_encoding_names, name, strlen(name));

	name = alias != NULL ? alias : name;
	/* "utf-16" consumes a byte order mark, whereas "utf-16le" keeps it. */
	catalog_fold_ascii(name,
			   strnlen(name, encoding->mark_bytes > 0
						 ? strlen("utf-16")
						 : CATALOG_DIALECT_ENCODING_BYTES - 1),
			   ret_name);
}

/* Detect the encoding, and decode the head.  The text stays empty for a known binary format. */
static int decode_head(struct catalog_reader_stream *stream)
{
	struct catalog_span head = catalog_buffer_span(&stream->head);
	UErrorCode error = U_ZERO_ERROR;
	int r = find_encoding(stream);
	struct catalog_reader_encoding encoding = stream->encoding;

	if (r != 0)
		return r == -ENOMSG ? 0 : r;
	stream->is_ascii = encoding.name[0] == '\0' && ascii_len(head) == HEAD_BYTES;
	if (encoding.name[0] != '\0') {
		stream->from = catalog_reader_encoding_open(encoding.name,
							    CATALOG_READER_ENCODING_LENIENT);
		stream->to = ucnv_open("UTF-8", &error);
	}
	if (encoding.name[0] != '\0' && (stream->from == NULL || stream->to == NULL))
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

/* The largest percentage of sampled rows that have the same number of cells, and more than one. */
static size_t evenness(const struct catalog_reader_sample *sample)
{
	size_t most = 0;

	for (size_t i = 0; i < sample->count; i++) {
		size_t same = 0;

		for (size_t k = i; sample->rows[i].cells > 1 && k < sample->count; k++)
			same += sample->rows[k].cells == sample->rows[i].cells;
		if (most < same * 100 / sample->count)
			most = same * 100 / sample->count;
	}
	return most;
}

/* The delimiter that gives the most even rows; a clear header doubles its score.  The comma loses a
 * tie because it is also common within cells.
 * catalog_reader_csv_find_delimiter() does not apply: it looks for the columns of a catalogue. */
static uint8_t find_delimiter(struct catalog_reader_split *split, struct catalog_span text)
{
	size_t best_score = 0;
	uint8_t best = ',';

	for (const char *delimiter = CATALOG_DIALECT_DELIMITERS; *delimiter != '\0'; delimiter++) {
		size_t score;

		restart(split, (uint8_t)*delimiter, text);
		(void)catalog_reader_split_end(split); /* the head may end within quotes */
		score = evenness(&split->tally.sample);
		if (score > 0 && catalog_reader_tally_has_header(&split->tally))
			score *= 2;
		if (score > best_score) {
			best = split->delimiter;
			best_score = score;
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
	if (stream->is_ascii)
		stream->head.len = CONTEXT_BYTES;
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
	if (r == 0 && stream->is_ascii)
		r = refill_head(stream, bytes);
	return r == 0 && stream->stage == BODY ? decode(stream, bytes) : r;
}

int catalog_reader_stream_end(struct catalog_reader_stream *stream,
			      const struct catalog_reader_result_header *confirmed,
			      struct catalog_reader_result *ret_result)
{
	int r = stream->stage == HEAD ? end_head(stream) : 0;

	memset(ret_result, 0, sizeof *ret_result);
	if (stream->stage == NO_TABLE)
		ret_result->outcome = CATALOG_READER_RESULT_NO_TABLE;
	else if (!catalog_reader_split_end(&stream->split))
		ret_result->outcome = CATALOG_READER_RESULT_OPEN_QUOTE;
	else
		catalog_reader_tally_result(&stream->split.tally, (char)stream->split.delimiter,
					    confirmed, ret_result);
	if (r == 0 && stream->is_ascii)
		r = find_encoding(stream);
	if (ret_result->dialect.delimiter[0] != '\0')
		name_encoding(&stream->encoding, ret_result->dialect.encoding);
	return r;
}

const struct catalog_reader_encoding *
catalog_reader_stream_encoding(const struct catalog_reader_stream *stream)
{
	return &stream->encoding;
}
