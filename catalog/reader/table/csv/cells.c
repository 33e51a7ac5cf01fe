/* An unclosed quotation mark would join all cells up to the next mark, which can move private text
 * into a public cell.  That next mark reveals it, because text follows, which CSV does not allow:
 *
 *     1,"Wells,"note"                it opens a cell of the same row: is_unclosed
 *     1,"Wells,12" pipes             it stands within such a cell: may_join_cells
 *     1,"Wells,note \n 2,"Pipes"     it opens a cell of a later row: CATALOG_READER_CELLS_STRAY
 *     1,"Wells,note \n 2,12" pipes   it stands within such a cell: CATALOG_READER_CELLS_TEXT
 *
 * The last two need enough delimiters to complete the first row; otherwise the writer only failed
 * to double a mark.  If the next mark ends a cell, the file is valid CSV and is read as such.
 */
#include "catalog/reader/table/csv/cells.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/core/types.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/rows.h"
#include "catalog/reader/table/struck.h"

static void keep(struct catalog_reader_cells *cells, char byte)
{
	cells->is_too_long = cells->is_too_long || cells->len > CATALOG_READER_RECORD_BYTES_MAX;
	if (!cells->is_too_long && cells->error == 0)
		cells->error = catalog_buffer_append(&cells->cell, &byte, 1);
}

/* The value of a Markdown cell without strikethrough: "[Wells](https://...)" is a link. */
static struct catalog_value *link_or_text(const struct catalog_buffer *cell)
{
	const char *text = cell->len > 0 ? (const char *)cell->bytes : "";
	const char *end = text + cell->len, *middle;

	while (text < end && *text == ' ')
		text++;
	while (text < end && end[-1] == ' ')
		end--;
	middle = end - text > 4 && *text == '[' && end[-1] == ')'
			 ? memmem(text, (size_t)(end - text), "](http", 6)
			 : NULL;
	/* "[a.csv](https://...) (12 MB)" says more, and is text. */
	if (middle == NULL || memchr(middle, ' ', (size_t)(end - middle)) != NULL)
		return catalog_value_new_string_n(text, (size_t)(end - text));
	return catalog_reader_columns_link(
		catalog_value_new_string_n(text + 1, (size_t)(middle - text) - 1),
		(struct catalog_span){(const uint8_t *)middle + 2, (size_t)(end - middle) - 3});
}

/* The length of the sign that starts a struck text, which *ret_end closes; 0 if there is none. */
static size_t find_struck(const char *text, size_t len, const char **ret_end)
{
	static const char *const signs[][2] = {
		{"~~", "~~"}, {"<s>", "</s>"}, {"<del>", "</del>"}, {"<strike>", "</strike>"}};

	for (size_t i = 0; (*text == '~' || *text == '<') && i < COUNT(signs); i++) {
		const size_t sign = strlen(signs[i][0]);

		*ret_end = signs[i][1];
		if (len > sign && memcmp(text, signs[i][0], sign) == 0)
			return sign;
	}
	return 0;
}

/* Copy a Markdown cell with marks (struck.h) in place of its signs.  Returns 0, -ENOMEM. */
static int mark_struck(const char *text, size_t len, struct catalog_buffer *ret_marked)
{
	bool is_closed = true; /* all signs so far; after an open one, the rest is text */
	int r = 0;

	for (const char *end = text + len; r == 0 && text < end;) {
		const char *closing = NULL;
		const size_t sign =
			is_closed ? find_struck(text, (size_t)(end - text), &closing) : 0;
		const char *last = sign == 0 ? NULL
					     : memmem(text + sign, (size_t)(end - text) - sign,
						      closing, strlen(closing));

		if (last == NULL) {
			is_closed &= sign == 0;
			r = catalog_buffer_append(ret_marked, text++, 1);
			continue;
		}
		r = catalog_reader_struck_mark(ret_marked, CATALOG_READER_STRUCK_YES);
		if (r == 0)
			r = catalog_buffer_append(ret_marked, text + sign,
						  (size_t)(last - text) - sign);
		if (r == 0)
			r = catalog_reader_struck_mark(ret_marked, CATALOG_READER_STRUCK_NO);
		text = last + strlen(closing);
	}
	return r;
}

/* The value of the open cell; NULL when out of memory. */
static struct catalog_value *value_of(const struct catalog_reader_cells *cells)
{
	const char *text = cells->cell.len > 0 ? (const char *)cells->cell.bytes : "";
	const size_t len = cells->cell.len;
	struct catalog_buffer marked = {};
	struct catalog_value *value = NULL;

	if (cells->delimiter != '|')
		return catalog_value_new_string_n(text, len);
	if ((memchr(text, '~', len) == NULL && memchr(text, '<', len) == NULL) ||
	    catalog_utf8_check(text, len) != 0)
		return link_or_text(&cells->cell);
	if (mark_struck(text, len, &marked) == 0) {
		const enum catalog_reader_struck struck =
			catalog_reader_struck_resolve(&marked, false, true);

		value = catalog_reader_struck_cell(link_or_text(&marked), struck);
	}
	catalog_buffer_close(&marked);
	return value;
}

static void end_cell(struct catalog_reader_cells *cells)
{
	cells->count++;
	cells->state = CELLS_BEGIN;
	if (cells->error == 0 && cells->row == NULL) {
		cells->row = catalog_value_new_list();
		cells->error = cells->row == NULL ? -ENOMEM : 0;
	}
	/* Of what lies beyond all columns it only matters whether anything does. */
	if (cells->error == 0 && !cells->is_too_long &&
	    (cells->count <= CATALOG_READER_ROWS_CELLS_MAX ||
	     (cells->cell.len > 0 &&
	      catalog_value_count(cells->row) <= CATALOG_READER_ROWS_CELLS_MAX)))
		cells->error = catalog_value_append(cells->row, value_of(cells));
	cells->cell.len = 0;
}

static enum catalog_reader_cells_found take_plain(struct catalog_reader_cells *cells, char byte)
{
	/* "a \| b" in a table of Markdown */
	if (byte == '|' && cells->delimiter == '|' && cells->before == '\\' &&
	    cells->cell.len > 0 && cells->error == 0) {
		cells->cell.bytes[cells->cell.len - 1] = '|';
		return CATALOG_READER_CELLS_MORE;
	}
	if (byte == cells->delimiter) {
		end_cell(cells);
	} else if (byte == '\n' || byte == '\r') {
		end_cell(cells);
		return CATALOG_READER_CELLS_ROW;
	} else {
		cells->state = CELLS_PLAIN;
		keep(cells, byte);
	}
	return CATALOG_READER_CELLS_MORE;
}

static void take_quoted(struct catalog_reader_cells *cells, char byte)
{
	if (byte == '"') {
		cells->state = CELLS_QUOTE;
		cells->before_quote = cells->before;
		return;
	}
	cells->has_line_end = cells->has_line_end || byte == '\n' || byte == '\r';
	cells->line_cells += byte == cells->delimiter;
	keep(cells, byte);
}

/* Whether the quote before byte is one of the text, as MySQL, PHP and GeoNetwork write it: \". What
 * follows shows that the first time; a text may end in a backslash, too. */
static bool is_escaped(struct catalog_reader_cells *cells, char byte)
{
	const uint8_t *text = cells->cell.bytes;
	size_t len = cells->cell.len;

	if (cells->before_quote != '\\' || len == 0 || cells->error != 0 ||
	    (len > 1 && text[len - 2] == '\\'))
		return false;
	cells->has_escapes = cells->has_escapes || (byte != cells->delimiter && byte != '"' &&
						    byte != '\n' && byte != '\r' && byte != ' ');
	if (cells->has_escapes)
		cells->cell.bytes[len - 1] = '"';
	return cells->has_escapes;
}

static bool may_join_rows(const struct catalog_reader_cells *cells)
{
	return cells->has_line_end && cells->line_cells >= cells->expected;
}

/* Consume a byte after the closing quote.  Spaces and punctuation may be padding. */
static enum catalog_reader_cells_found take_closed(struct catalog_reader_cells *cells, char byte)
{
	enum catalog_reader_cells_found found = take_plain(cells, byte);

	if (cells->state != CELLS_PLAIN)
		return found;
	if (isalnum((uint8_t)byte) == 0 && (uint8_t)byte < 0xc3) { /* 0xc3 begins U+00C0 */
		cells->state = CELLS_CLOSED;
		return found;
	}
	cells->may_join_cells |= cells->line_cells > cells->count + 1;
	if (!may_join_rows(cells))
		return found;
	cells->is_unclosed = true;
	return CATALOG_READER_CELLS_TEXT;
}

/* Whether the quote before byte opened a cell, so that the open one was never meant to be. */
static bool is_stray(const struct catalog_reader_cells *cells, char byte)
{
	if (byte == cells->delimiter || byte == '\n' || byte == '\r')
		return false;
	if (cells->before_quote == cells->delimiter) /* padding may follow: "1,Wells,";; */
		return strchr(" \t,;", byte) == NULL || may_join_rows(cells);
	return (cells->before_quote == '\n' || cells->before_quote == '\r') && may_join_rows(cells);
}

enum catalog_reader_cells_found catalog_reader_cells_take(struct catalog_reader_cells *cells,
							  char byte)
{
	enum catalog_reader_cells_found found = CATALOG_READER_CELLS_MORE;

	cells->len++;
	switch (cells->state) {
	case CELLS_BEGIN:
		if (byte == '"') {
			cells->state = CELLS_QUOTED;
			cells->has_line_end = false;
			cells->line_cells = cells->count + 1;
		} else if (byte != ' ') { /* as in: a, "b" */
			found = take_plain(cells, byte);
		}
		break;
	case CELLS_PLAIN: found = take_plain(cells, byte); break;
	case CELLS_QUOTED: take_quoted(cells, byte); break;
	case CELLS_QUOTE: /* the second of two, or the cell was closed before */
		if (is_escaped(cells, byte)) {
			cells->state = CELLS_QUOTED;
			take_quoted(cells, byte);
		} else if (byte == '"') {
			cells->state = CELLS_QUOTED;
			keep(cells, byte);
		} else if (is_stray(cells, byte)) {
			cells->is_unclosed = true;
			cells->state = CELLS_QUOTED;
			if (may_join_rows(cells))
				found = CATALOG_READER_CELLS_STRAY;
		} else {
			found = take_closed(cells, byte);
		}
		break;
	case CELLS_CLOSED: found = take_closed(cells, byte); break;
	}
	cells->before = byte;
	return found;
}

size_t catalog_reader_cells_take_text(struct catalog_reader_cells *cells, struct catalog_span bytes)
{
	const char *text = (const char *)bytes.bytes;
	size_t len = 0;

	if ((cells->state != CELLS_PLAIN && cells->state != CELLS_QUOTED) || cells->error != 0)
		return 0;
	while (len < bytes.len && cells->len + len < CATALOG_READER_RECORD_BYTES_MAX &&
	       text[len] != cells->delimiter && text[len] != '"' && text[len] != '\n' &&
	       text[len] != '\r')
		len++;
	if (len > 0) {
		cells->error = catalog_buffer_append(&cells->cell, text, len);
		cells->len += len;
		cells->before = text[len - 1];
	}
	return len;
}

bool catalog_reader_cells_end(struct catalog_reader_cells *cells)
{
	if (cells->state == CELLS_QUOTED)
		return false;
	end_cell(cells);
	return true;
}

void catalog_reader_cells_next(struct catalog_reader_cells *cells)
{
	struct catalog_reader_cells next = {.delimiter = cells->delimiter,
					    .expected = cells->expected,
					    .has_escapes = cells->has_escapes,
					    .cell = cells->cell};

	next.cell.len = 0;
	catalog_value_free(cells->row);
	*cells = next;
}

void catalog_reader_cells_close(struct catalog_reader_cells *cells)
{
	catalog_value_free(cells->row);
	catalog_buffer_close(&cells->cell);
	*cells = (struct catalog_reader_cells){0};
}
