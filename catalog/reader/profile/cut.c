#include "catalog/reader/profile/cut.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/ucnv.h>

#include "catalog/reader/profile/stream.h"

#define END         (-1)
#define UTF8_MARK   "\xef\xbb\xbf"
#define UTF8_GROWTH 3 /* bytes for each byte of another encoding */

/* How the profile reads a file. */
struct layout {
	struct catalog_reader_encoding encoding;
	struct catalog_dialect dialect;
	size_t columns, header_cells;
};

struct cursor {
	const uint8_t *at, *end;
	UConverter *converter; /* NULL for UTF-8 */
	char delimiter;
};

struct cell {
	struct catalog_span text, after; /* with its quotation marks; the delimiter or line end */
	bool is_filled, is_last;
	bool has_tab;  /* within quotation marks */
	bool is_stray; /* a quotation mark within a text has closed several lines */
};

struct row {
	size_t cells, width; /* the width ends at the last filled cell */
	bool has_tab, has_stray;
};

struct headings {
	struct catalog_span texts[CATALOG_READER_RESULT_COLUMNS_MAX];
	size_t count;
};

static int profile(struct catalog_span file, uint32_t header_row, struct layout *ret_layout)
{
	const struct catalog_reader_result_header header = {header_row,
							    CATALOG_READER_RESULT_CHOSEN};
	struct catalog_reader_result *result = malloc(sizeof *result);
	struct catalog_reader_stream *stream = NULL;
	int r = result == NULL ? -ENOMEM : catalog_reader_stream_new(&stream);

	if (r == 0)
		r = catalog_reader_stream_feed(stream, file);
	if (r == 0)
		r = catalog_reader_stream_end(stream, &header, result);
	if (r == 0 && (result->outcome != CATALOG_READER_RESULT_COMPLETE ||
		       (header_row > 0 && result->dialect.header_row != header_row)))
		r = -EBADMSG;
	if (r == 0)
		*ret_layout =
			(struct layout){*catalog_reader_stream_encoding(stream), result->dialect,
					result->column_count, result->heading_count};
	catalog_reader_stream_free(stream);
	free(result);
	return r;
}

/* In Shift JIS and GBK, the byte of "|" can be part of a character, so bytes are not enough. */
static int32_t take_character(struct cursor *cursor)
{
	const char *at = (const char *)cursor->at;
	UErrorCode error = U_ZERO_ERROR;
	UChar32 character;

	if (cursor->at == cursor->end)
		return END;
	if (cursor->converter == NULL)
		return *cursor->at++;
	character = ucnv_getNextUChar(cursor->converter, &at, (const char *)cursor->end, &error);
	cursor->at = U_FAILURE(error) ? cursor->end : (const uint8_t *)at;
	return U_FAILURE(error) ? END : character;
}

static struct cell take_cell(struct cursor *cursor)
{
	const uint8_t *start = cursor->at, *end = start;
	bool is_quoted = false, follows_quote = false, has_line = false;
	struct cell cell = {0};
	int32_t c;

	for (; (c = take_character(cursor)) != END; end = cursor->at) {
		bool is_mark = c == '"' && (end == start || is_quoted || follows_quote);

		if (!is_quoted && (c == cursor->delimiter || c == '\n' || c == '\r'))
			break;
		has_line |= c == '\n' || c == '\r';
		cell.has_tab |= c == '\t' && cursor->delimiter == '\t';
		cell.is_stray |= has_line && follows_quote && !is_mark;
		cell.is_filled |= !is_mark || follows_quote;
		follows_quote = is_mark && is_quoted;
		is_quoted ^= is_mark;
	}
	if (c == '\r') {
		struct cursor ahead = *cursor;

		if (take_character(&ahead) == '\n')
			*cursor = ahead;
	}
	cell.text = (struct catalog_span){start, (size_t)(end - start)};
	cell.after = (struct catalog_span){end, (size_t)(cursor->at - end)};
	cell.is_last = c != cursor->delimiter;
	return cell;
}

static struct row measure_row(struct cursor cursor)
{
	struct row row = {0};
	struct cell cell;

	do {
		cell = take_cell(&cursor);
		row.cells++;
		row.width = cell.is_filled ? row.cells : row.width;
		row.has_tab |= cell.has_tab;
		row.has_stray |= cell.is_stray;
	} while (!cell.is_last);
	return row;
}

/* text is UTF-8. */
static int append_quoted(struct catalog_buffer *out, struct catalog_span text)
{
	int r = catalog_buffer_append(out, "\"", 1);

	for (size_t i = 0; r == 0 && i < text.len; i++)
		r = text.bytes[i] == '"' ? catalog_buffer_append(out, "\"\"", 2)
					 : catalog_buffer_append(out, text.bytes + i, 1);
	return r != 0 ? r : catalog_buffer_append(out, "\"", 1);
}

/* Copy at most cells_max cells of a row, except the removed ones.  cut may be NULL. */
static int copy_row(struct cursor *cursor, const struct catalog_reader_result_cut *cut,
		    size_t cells_max, bool quotes, struct catalog_buffer *out)
{
	struct cell cell = {0};
	size_t kept = 0;
	int r = 0;

	for (size_t i = 0; r == 0 && !cell.is_last; i++) {
		struct catalog_span delimiter = cell.after;

		cell = take_cell(cursor);
		if (kept == cells_max ||
		    (cut != NULL && i < CATALOG_READER_RESULT_COLUMNS_MAX && cut->is_removed[i]))
			continue;
		if (kept++ > 0)
			r = catalog_buffer_append(out, delimiter.bytes, delimiter.len);
		if (r == 0)
			r = quotes && (cell.text.len == 0 || *cell.text.bytes != '"')
				    ? append_quoted(out, cell.text)
				    : catalog_buffer_append(out, cell.text.bytes, cell.text.len);
	}
	return r != 0 ? r : catalog_buffer_append(out, cell.after.bytes, cell.after.len);
}

static size_t count_kept(const struct catalog_reader_result_cut *cut, size_t columns)
{
	size_t count = 0;

	for (size_t i = 0; i < columns; i++)
		count += !cut->is_removed[i];
	return count;
}

static struct catalog_span unquoted(struct catalog_span text)
{
	return text.len >= 2 && text.bytes[0] == '"'
		       ? (struct catalog_span){text.bytes + 1, text.len - 2}
		       : text;
}

static void read_headings(struct cursor cursor, uint32_t header_row, struct headings *ret_headings)
{
	ret_headings->count = 0;
	for (uint64_t number = 1; number <= header_row && cursor.at != cursor.end;) {
		const struct cell cell = take_cell(&cursor);

		if (number == header_row && ret_headings->count < CATALOG_READER_RESULT_COLUMNS_MAX)
			ret_headings->texts[ret_headings->count++] = unquoted(cell.text);
		number += cell.is_last;
	}
}

/* Whether a cell has the heading of a removed column, or with is_removed false, of a kept one. */
static bool is_heading(const struct cell *cell, const struct headings *headings,
		       const struct catalog_reader_result_cut *cut, bool is_removed)
{
	const struct catalog_span text = unquoted(cell->text);

	for (size_t i = 0; cell->is_filled && i < headings->count; i++)
		if (cut->is_removed[i] == is_removed && headings->texts[i].len == text.len &&
		    memcmp(headings->texts[i].bytes, text.bytes, text.len) == 0)
			return true;
	return false;
}

/* Whether a row heads another table, which has a removed column in a position that stays. */
static bool moves_column(struct cursor cursor, const struct headings *headings,
			 const struct catalog_reader_result_cut *cut, bool follows_gap)
{
	struct cursor again = cursor;
	struct cell cell = {0};
	bool moves = false;

	for (size_t i = 0; !cell.is_last && !moves; i++) {
		cell = take_cell(&cursor);
		moves = (i >= headings->count || !cut->is_removed[i]) &&
			is_heading(&cell, headings, cut, true) &&
			!is_heading(&cell, headings, cut, false);
	}
	if (!moves || follows_gap)
		return moves;
	do {
		cell = take_cell(&again);
		if (is_heading(&cell, headings, cut, false))
			return true;
	} while (!cell.is_last);
	return false;
}

static int copy_rows(struct cursor cursor, const struct layout *layout,
		     const struct catalog_reader_result_cut *cut, bool quotes,
		     struct catalog_buffer *out, uint64_t *ret_row)
{
	const size_t cells = layout->header_cells, kept = count_kept(cut, cells);
	size_t fewest = SIZE_MAX, most = cells; /* cells in a row of data */
	struct headings headings;
	bool follows_gap = false; /* an empty row below the header */
	int r = 0;

	read_headings(cursor, layout->dialect.header_row, &headings);
	for (uint64_t number = 1; r == 0 && cursor.at != cursor.end; number++) {
		const struct row row = measure_row(cursor);
		bool is_above = number < cut->header_row;
		bool is_title = is_above && (row.cells < cells || row.width <= 1);

		if (number > layout->dialect.header_row && row.width > 0 && row.cells > 1) {
			fewest = row.cells < fewest ? row.cells : fewest;
			*ret_row = row.cells > most ? number : *ret_row;
			most = row.cells > most ? row.cells : most;
		}
		if ((!is_above &&
		     (row.width > cells || row.has_stray || (row.has_tab && row.cells < cells))) ||
		    (row.width > 1 && ((follows_gap && row.cells < cells) ||
				       moves_column(cursor, &headings, cut, follows_gap)))) {
			*ret_row = number;
			return -EDOM;
		}
		if (row.width != 1) /* the next table may have a title */
			follows_gap = row.width == 0 && number > layout->dialect.header_row + 1;
		r = copy_row(&cursor, is_title ? NULL : cut,
			     is_title && row.width <= 1 ? kept : SIZE_MAX, quotes && row.width > 0,
			     out);
	}
	/* Further empty cells are harmless only if every row ends with them. */
	return r == 0 && most > cells && fewest < most ? -EDOM : r;
}

static bool is_ascii(struct catalog_span text)
{
	for (size_t i = 0; i < text.len; i++)
		if (text.bytes[i] == 0 || text.bytes[i] >= 0x80)
			return false;
	return true;
}

/* Check that the profile finds the remaining columns in the result. */
static int check_result(struct catalog_span result, const struct layout *layout,
			const struct catalog_reader_result_cut *cut, const char *encoding)
{
	size_t columns = count_kept(cut, layout->columns);
	struct layout found;
	int r = profile(result, cut->header_row, &found);

	if (r == 0 &&
	    (found.columns > columns ||
	     (columns > 1 && found.dialect.delimiter[0] != layout->dialect.delimiter[0]) ||
	     (strcmp(found.encoding.name, encoding) != 0 && !is_ascii(result))))
		r = -EBADMSG;
	return r;
}

/* Let the cursor read a copy of its text in UTF-8. */
static int transcode(struct cursor *cursor, struct catalog_buffer *text)
{
	size_t len = (size_t)(cursor->end - cursor->at);
	UErrorCode error = U_ZERO_ERROR;

	if (len > INT32_MAX / UTF8_GROWTH - 1 ||
	    catalog_buffer_reserve(text, UTF8_GROWTH * len + 1) != 0)
		return -ENOMEM;
	text->len = (size_t)ucnv_toAlgorithmic(UCNV_UTF8, cursor->converter, (char *)text->bytes,
					       (int32_t)(UTF8_GROWTH * len + 1),
					       (const char *)cursor->at, (int32_t)len, &error);
	if (U_FAILURE(error))
		return -EBADMSG;
	*cursor = (struct cursor){text->bytes, text->bytes + text->len, NULL, cursor->delimiter};
	return 0;
}

static int copy_plainly(struct cursor cursor, const struct layout *layout,
			const struct catalog_reader_result_cut *cut, struct catalog_buffer *out,
			uint64_t *ret_row)
{
	struct catalog_buffer text = {0};
	int r = cursor.converter != NULL ? transcode(&cursor, &text) : 0;

	out->len = 0;
	if (r == 0)
		r = catalog_buffer_append(out, UTF8_MARK, strlen(UTF8_MARK));
	if (r == 0)
		r = copy_rows(cursor, layout, cut, true, out, ret_row);
	catalog_buffer_close(&text);
	return r != 0 ? r : check_result(catalog_buffer_span(out), layout, cut, "");
}

int catalog_reader_cut_columns(struct catalog_span file,
			       const struct catalog_reader_result_cut *cut,
			       struct catalog_buffer *out, uint64_t *ret_row)
{
	struct layout layout;
	struct cursor cursor;
	int r = profile(file, cut->header_row, &layout);

	*ret_row = 0;
	if (r != 0)
		return r;
	if ((cut->columns > 0 && cut->columns != layout.columns) ||
	    count_kept(cut, layout.columns) == 0)
		return -EBADMSG;
	cursor = (struct cursor){file.bytes + layout.encoding.mark_bytes, file.bytes + file.len,
				 NULL, layout.dialect.delimiter[0]};
	if (layout.encoding.name[0] != '\0' &&
	    (cursor.converter = catalog_reader_encoding_open(
		     layout.encoding.name, CATALOG_READER_ENCODING_LENIENT)) == NULL)
		return -ENOMEM; /* the detection has used the name */
	r = catalog_buffer_append(out, file.bytes, layout.encoding.mark_bytes);
	if (r == 0)
		r = copy_rows(cursor, &layout, cut, false, out, ret_row);
	if (r == 0)
		r = check_result(catalog_buffer_span(out), &layout, cut, layout.encoding.name);
	if (r == -EBADMSG)
		r = copy_plainly(cursor, &layout, cut, out, ret_row);
	ucnv_close(cursor.converter);
	return r;
}
