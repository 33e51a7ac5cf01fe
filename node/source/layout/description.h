/* node/source/layout/description.h - collects the reader's facts about a file.
 *
 * A description is a map:
 *
 *   format, encoding   as the reader names them; absent if it has none
 *   encoding_example   decoded non-ASCII text, unless the encoding is Unicode
 *   proposed_encoding  that of the files which are not Unicode and state none; "" if they differ
 *   other_encoding, other_example   the first proposal that would give other text (encoding.h)
 *   sheets             [{name, hidden}]
 *   sheet              the first sheet that was read
 *   heading_row        of the first table; absent if it has none
 *   top                {line: [cell]}: the first rows of that table
 *   columns            [{name, key, sheet, target, language, samples, values, more_values, mapped,
 *                      guessed, hidden, internal, release, withholds, may_withdraw, groups_files,
 *                      groups_datasets, order, unclear, position, proposed, asks, names,
 *                      about_access, gives_access, names_price, may_be_price, lacks_currency}]
 *   rows               {headings, cells, doubt, example, count, titles}, as in
 *                      catalog/reader/core/rows.h; absent with a closed layout or without a table
 *   unproven           true if a table is accepted only because it is read for a source
 *   tables             the number of tables
 *   more               the number of columns beyond NODE_SOURCE_DESCRIPTION_COLUMNS_MAX
 *   unclear            the number of dates that were omitted because their order is unknown
 *
 * The tables and columns of data contracts are columns too.  They have `grant`, the target that
 * publishes them, `about`, `table` and `personal`, and their sheet is the contract's title.
 *
 * An omitted column has `recognised`, the target that its heading suggests.
 * Only columns of the first table have a position, from 1.  `repeats` counts the further tables
 * that have a column.
 * A column's key is its name in a layout.  Its target is a property, "extra" or "omit"; its order
 * is "day", "month", "year" or "unclear", or absent.  Its values are [{value, rows, verdict}],
 * where
 * "" is an empty cell and the verdict is "public", "private" or "undecided".  See
 * catalog/reader/core/fact.h for the rest.
 */
#ifndef NODE_SOURCE_LAYOUT_DESCRIPTION_H
#define NODE_SOURCE_LAYOUT_DESCRIPTION_H

#include "catalog/base/value.h"
#include "catalog/reader/core/fact.h"

#define NODE_SOURCE_DESCRIPTION_COLUMNS_MAX 500
#define NODE_SOURCE_DESCRIPTION_SCHEMA_MAX  1000 /* instead, for data contracts */
#define NODE_SOURCE_DESCRIPTION_SHEETS_MAX  1000
#define NODE_SOURCE_DESCRIPTION_ROWS_MAX    30

/* {0} is empty. */
struct node_source_description {
	struct catalog_value *map, *sheets, *columns, *top;
	char sheet[256]; /* of the current table */
	uint64_t more, unclear, tables;
	int error;
};

/* A catalog_reader_described whose argument is a struct node_source_description. */
void node_source_description_add(void *description, const struct catalog_reader_fact *fact);

/* Take the collected facts as a map, and empty the collector.  The caller owns the map; NULL when
 * out of memory. */
struct catalog_value *node_source_description_take(struct node_source_description *description);

/* The column with this key, with its values in all sheets.  The caller owns it; NULL if there is
 * none, or when out of memory. */
struct catalog_value *node_source_description_column(const struct catalog_value *description,
						     const char *key);

#endif
