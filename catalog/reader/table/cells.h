/* catalog/reader/table/cells.h - splits CSV text (RFC 4180, with any delimiter and line end) into
 * rows and cells, one byte at a time.
 *
 * Memory   one row of at most CATALOG_READER_RECORD_BYTES_MAX; a longer row is skipped.
 */
#ifndef CATALOG_READER_TABLE_CELLS_H
#define CATALOG_READER_TABLE_CELLS_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"

/* What a byte did. */
enum catalog_reader_cells_found {
	CATALOG_READER_CELLS_MORE,  /* the row goes on */
	CATALOG_READER_CELLS_ROW,   /* it is whole, with this byte */
	CATALOG_READER_CELLS_STRAY, /* the quote that opened a cell lines ago stands there by
				       mistake: another cell opens here */
};

struct catalog_reader_cells {
	char delimiter;
	size_t expected; /* cells that a row has; 0 if nobody knows yet */

	struct catalog_value *row; /* list of the cells so far; NULL before the first */
	struct catalog_buffer cell;
	size_t count, len;
	bool is_too_long; /* row is not kept */
	enum { CELLS_BEGIN, CELLS_PLAIN, CELLS_QUOTED, CELLS_QUOTE } state;
	bool has_line_end; /* in the quoted cell */
	size_t line_cells; /* that the row would have, did it end with the quoted cell's first line
			    */
	char before, before_quote;
	bool has_escapes; /* the file writes \" for a quote within quotes, and not "" */
	int error;        /* 0, -ENOMEM: then nothing more is kept */
};

/* Take the next byte of a row.  A "\n" after a row that "\r" ended is no row: skip it. */
enum catalog_reader_cells_found catalog_reader_cells_take(struct catalog_reader_cells *cells,
							  char byte);

/* Nothing comes any more.  Returns whether that ends the row: false if a quote is open. */
bool catalog_reader_cells_end(struct catalog_reader_cells *cells);

/* Begin the next row; delimiter and expected stay. */
void catalog_reader_cells_next(struct catalog_reader_cells *cells);

void catalog_reader_cells_close(struct catalog_reader_cells *cells);

#endif
