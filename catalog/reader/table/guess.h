/* catalog/reader/table/guess.h - infers the property of a column with an ambiguous heading from its
 * cells and the other columns.
 */
#ifndef CATALOG_READER_TABLE_GUESS_H
#define CATALOG_READER_TABLE_GUESS_H

#include "catalog/reader/table/columns.h"

/* Where no column is called title, the one that says what is listed holds it: "Survey", "Layer".
 * Returns whether there is one. */
bool catalog_reader_guess_title(struct catalog_reader_columns *columns);

/* Where still none is, the first that holds a name or title of something that is no person, place
 * or file: "Asset name".  Returns whether there is one. */
bool catalog_reader_guess_name(struct catalog_reader_columns *columns);

/* Where still none is, and no doubt that these are datasets, the first column that nobody knows, by
 * the usual order: number, title, description.  The report says so.  Returns whether there is one.
 */
bool catalog_reader_guess_first(struct catalog_reader_columns *columns);

/* Whether a column is called as those are that count the rows: "No." */
bool catalog_reader_guess_counts(const struct catalog_reader_column *column);

/* Where no column says when a dataset was issued or changed, "Date" is the day of issue, as in
 * Dublin Core.  Returns whether there is one. */
bool catalog_reader_guess_date(struct catalog_reader_columns *columns);

/* Whether the text of a cell is an address of the web or of e-mail.  An image is no page of a
 * dataset. */
enum catalog_reader_columns_content catalog_reader_guess_content(const char *text);

/* After the first reading: correct what columns hold by what their cells do.  Numbers of visits and
 * downloads are left out, "Updates: monthly" is a frequency, and where no column is known to have
 * links, or e-mail addresses, one that holds nothing else has them.  Returns whether one with links
 * was found so. */
bool catalog_reader_guess_by_cells(struct catalog_reader_columns *columns);

/* Give "property", "title" and "value" of a register of open data, as agencies in Russia keep it
 * (list.csv), their meanings: what names a dataset, its title, and where more is said of it. */
void catalog_reader_guess_list(struct catalog_reader_columns *columns);

#endif
