/* node/reader/cells.h - the uninterpreted cells of a workbook, read by fedcat-reader.
 *
 * The request NODE_READER_CELLS has a file and the name of the marker sheet.  Each row is an ITEM:
 * its number, its state (1: unreadable; 2: struck or hidden), the number of cells, and the text and
 * link of each cell. Each sheet ends with a RESULT: the number of formulas that have an error or no
 * saved result.
 */
#ifndef NODE_READER_CELLS_H
#define NODE_READER_CELLS_H

#include "node/reader/reader.h"

#define NODE_READER_CELLS_COLUMNS_MAX 500

struct node_reader_cells_row {
	uint64_t number;    /* from 1 */
	bool is_unreadable; /* too wide, too long or not UTF-8; count is then 0 */
	bool is_marked;     /* it is hidden, or has struck-through text */
	size_t count;
	/* UTF-8, "" if there is none.  Numbers appear as displayed, and dates in ISO 8601. */
	struct {
		const char *text, *link;
	} cells[NODE_READER_CELLS_COLUMNS_MAX];
};

/* Non-zero stops reading and is returned.  The row is borrowed. */
struct node_reader_cells_handler {
	int (*row)(void *arg, const struct node_reader_cells_row *row);
	int (*end_sheet)(void *arg, uint64_t formula_errors); /* such cells read as empty */
	void *arg;
};

/* Read the sheet named `marker`, and then the other visible sheets.  file is borrowed.  Returns 0,
 * -ENOENT if the file is not a workbook with that sheet, or as node_reader_call().  With the marker
 * "", any workbook is read, and any text file as one sheet of CSV. */
int node_reader_cells_read(struct node_reader *reader, int file, const char *marker,
			   const struct node_reader_cells_handler *handler,
			   struct node_error *ret_error);

/* Read and validate an ITEM, from which the row borrows.  Returns 0, -EBADMSG. */
int node_reader_cells_take(struct node_reader_in *in, struct node_reader_cells_row *ret_row);

#endif
