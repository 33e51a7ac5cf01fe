/* tools/editor/workbook/row.h - applies the changed cells of a row to a listing.  Pure functions.
 */
#ifndef TOOLS_EDITOR_WORKBOOK_ROW_H
#define TOOLS_EDITOR_WORKBOOK_ROW_H

#include "catalog/model/listing.h"
#include "tools/editor/workbook/columns.h"

struct editor_workbook_row {
	const struct editor_workbook_columns *columns;
	const struct catalog_value *choices; /* as in cell.h */
	const struct catalog_value *cells;   /* a list of strings; missing ones are empty */
};

enum editor_workbook_result {
	EDITOR_WORKBOOK_UNCHANGED,
	EDITOR_WORKBOOK_CHANGED,
	EDITOR_WORKBOOK_CONFLICT, /* the row and the current listing changed the same field */
	EDITOR_WORKBOOK_INVALID,
};

/* The text of the cell at a position, borrowed; "" if there is none. */
const char *editor_workbook_row_cell(const struct editor_workbook_row *row, size_t position);

/* Apply the cells that differ from base, the listing that the row was made from, to current.  Both
 * are valid listings, or the same empty map for a new one.
 *
 * If the row is changed or in conflict, *ret_listing has all its changes; the caller owns it, and
 * checks its limits.  If it is invalid, *ret_problem has advice.  Returns the result, or -ENOMEM.
 */
int editor_workbook_row_apply(const struct editor_workbook_row *row,
			      const struct catalog_value *base, const struct catalog_value *current,
			      struct catalog_value **ret_listing,
			      struct catalog_problem *ret_problem);

/* Describe the problem of a cell.  advice is a NODE_WORDS() sentence, which becomes `expected`. */
void editor_workbook_row_problem(const struct editor_workbook_column *column, const char *text,
				 const char *advice, struct catalog_problem *ret_problem);

#endif
