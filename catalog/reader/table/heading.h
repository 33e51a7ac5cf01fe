/* catalog/reader/table/heading.h - finds the header of a table: the row or column that names the
 * properties.
 */
#ifndef CATALOG_READER_TABLE_HEADING_H
#define CATALOG_READER_TABLE_HEADING_H

#include "catalog/reader/core/types.h"
#include "catalog/reader/table/rows.h"

#define CATALOG_READER_HEADING_ROWS_MAX 20 /* among which the header is looked for */

/* What speaks for a row as the header. */
struct catalog_reader_heading {
	uint64_t line;
	size_t known;      /* columns that hold a property; 0 if none holds the title */
	size_t columns;    /* all of them */
	bool is_too_wide;  /* none does, but a row has more cells than the limit */
	bool has_two_rows; /* line is the lower one */
	bool is_turned;    /* the names stand in a column instead, this one: */
	size_t turned_column;
};

/* Find the row that names a title and the most properties; ret_heading->known is 0 if there is
 * none.  Returns 0, or as the rows do. */
int catalog_reader_heading_find(const struct catalog_reader_rows *rows,
				const struct catalog_reader_options *options,
				struct catalog_reader_heading *ret_heading);

/* Say why there is none.  Returns -EBADMSG. */
int catalog_reader_heading_refuse(const struct catalog_reader_heading *heading,
				  struct catalog_reader_error *ret_error);

/* Whether a cell holds what no header does: an address, a day. */
bool catalog_reader_heading_has_data(const struct catalog_value *cells);

/* Make the columns of the header that these cells are, and read the row below it: its first cell
 * may be a number that has no name.  above is as in catalog_reader_columns_new(), whose codes this
 * returns, or those of rows. */
struct catalog_reader_columns;
int catalog_reader_heading_columns(const struct catalog_reader_rows *rows,
				   const struct catalog_value *cells,
				   const struct catalog_value *above,
				   const struct catalog_reader_options *options,
				   struct catalog_reader_columns **ret_columns);

#endif
