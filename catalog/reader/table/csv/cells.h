/* catalog/reader/table/csv/cells.h - splits CSV text (RFC 4180, with any delimiter and line end)
 * into rows and cells.
 *
 * Memory   one row of at most CATALOG_READER_RECORD_BYTES_MAX; a longer row is skipped.
 */
#ifndef CATALOG_READER_TABLE_CSV_CELLS_H
#define CATALOG_READER_TABLE_CSV_CELLS_H

#include <stddef.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* The result of consuming a byte. */
enum catalog_reader_cells_found {
	CATALOG_READER_CELLS_MORE,  /* the row continues */
	CATALOG_READER_CELLS_ROW,   /* this byte completes the row */
	CATALOG_READER_CELLS_STRAY, /* the quote that opened a cell on an earlier line was spurious:
				       another cell opens here */
	CATALOG_READER_CELLS_TEXT,  /* likewise, because text follows the next quote: 12" pipes */
};

struct catalog_reader_cells {
	char delimiter;
	size_t expected; /* cells per row; 0 if not yet known */

	struct catalog_value *row; /* list of the cells so far; NULL before the first */
	struct catalog_buffer cell;
	size_t count, len;
	bool is_too_long; /* row is not kept */
	enum { CELLS_BEGIN, CELLS_PLAIN, CELLS_QUOTED, CELLS_QUOTE, CELLS_CLOSED } state;
	bool has_line_end;   /* in the quoted cell */
	size_t line_cells;   /* cell count if the delimiters in the quoted cell ended cells */
	bool is_unclosed;    /* a quoted cell of this row was not closed */
	bool may_join_cells; /* likewise, if the row has too few cells */
	char before, before_quote;
	bool has_escapes; /* quotes within quotes are escaped as \" instead of "" */
	int error;        /* 0 or -ENOMEM; nothing is stored after an error */
};

/* Consume the next byte.  The caller must skip a "\n" after a row that ended with "\r". */
enum catalog_reader_cells_found catalog_reader_cells_take(struct catalog_reader_cells *cells,
							  char byte);

/* Consume the leading bytes that only extend the open cell, as catalog_reader_cells_take() would.
 * Returns their number, which may be 0.  They include no line end. */
size_t catalog_reader_cells_take_text(struct catalog_reader_cells *cells,
				      struct catalog_span bytes);

/* Signal the end of input.  Returns whether the row is complete: false if a quote is open. */
bool catalog_reader_cells_end(struct catalog_reader_cells *cells);

/* Begin the next row, preserving delimiter and expected. */
void catalog_reader_cells_next(struct catalog_reader_cells *cells);

void catalog_reader_cells_close(struct catalog_reader_cells *cells);

#endif
