/* catalog/reader/table/term_columns.h - reads the columns of a fee, of personal data and of
 * purposes.  Their cells wait in the record under CATALOG_READER_TERM_COLUMNS_KEY until the rows of
 * a dataset have been combined, and then become its terms (catalog/vocabulary/terms.h).
 */
#ifndef CATALOG_READER_TABLE_TERM_COLUMNS_H
#define CATALOG_READER_TABLE_TERM_COLUMNS_H

#include "catalog/reader/table/columns.h"

#define CATALOG_READER_TERM_COLUMNS_KEY     "@terms"
#define CATALOG_READER_TERM_COLUMNS_WORDING "wording" /* the member for conditions (meanings.h) */

/* The target that the heading of an otherwise unrecognised column names; NULL if there is none. */
const char *catalog_reader_term_columns_target(const struct catalog_reader_column *column);

/* Whether its heading names a sample, although its links may have been taken for the data. */
bool catalog_reader_term_columns_names_sample(const struct catalog_reader_column *column);

/* Whether a column has one of these targets. */
bool catalog_reader_term_columns_is(const struct catalog_reader_column *column);

/* Whether a table has prices, or a heading such as "Product name". */
bool catalog_reader_term_columns_lists_products(const struct catalog_reader_columns *columns);

/* If cell i gives a row's fee, write that fee and a NUL to an empty buffer: "50 GBP / month", or
 * "Monthly price: $5; Annual price: $50".  Returns 0, -ENOMEM. */
int catalog_reader_term_columns_fee(const struct catalog_reader_columns *columns,
				    const struct catalog_value *cells, size_t i,
				    struct catalog_buffer *fee);

/* Whether cell i is a fee that is a bare number, for which the table has no currency. */
bool catalog_reader_term_columns_lacks_currency(const struct catalog_reader_columns *columns,
						const struct catalog_value *cells, size_t i);

/* Whether cell i is a fee that another column of its row gives, so that it is no price of its own.
 */
bool catalog_reader_term_columns_is_further_fee(const struct catalog_reader_columns *columns,
						const struct catalog_value *cells, size_t i);

/* Whether a cell (may be NULL) of such a column says nothing, or is a clear yes or no. */
bool catalog_reader_term_columns_is_clear(const struct catalog_reader_column *column,
					  const char *text);

/* Write the cells of a dataset's rows to its listing.  The strictest cell of each column applies,
 * and an empty one ("") is stricter than a permission.  The fee lists every different one.
 *  Returns 0, -ENOMEM. */
int catalog_reader_term_columns_write(const struct catalog_value *rows,
				      struct catalog_value *listing);

/* Write a fee such as "Free" if the listing is on request, or will be because the source
 * is_restricted by default.  Nodes take any fee on open data for "paid".  Returns 0, -ENOMEM. */
int catalog_reader_term_columns_add_free(const struct catalog_value *rows, bool is_restricted,
					 struct catalog_value *listing);

/* Add their wording to the rights, after all other terms.  Returns 0, -ENOMEM. */
int catalog_reader_term_columns_add_wording(const struct catalog_value *rows,
					    struct catalog_value *listing);

#endif
