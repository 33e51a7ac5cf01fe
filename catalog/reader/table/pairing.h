/* catalog/reader/table/pairing.h - private to dataset.c: decides to which file a format or a size
 * belongs.
 *
 * "JSON, Parquet" and "20 GB" beside a link to a web page do not make that page a JSON file of
 * 20 GB.  They give four distributions: the link, each format, and the size.
 *
 * A table pairs cells by numbered headings, by lists of equal length divided by "|", or by having
 * one file in each row.  Other formats and sizes are *loose* until the links of their row are
 * known:
 *   - A format joins the links whose extension names it.
 *   - A row's only format also joins its only download link, unless that link's extension names
 *     another kind of text or workbook: "CSV" joins data.zip, but not schema.json.
 *   - A size joins a file only if the row has at most one format and one link.
 */
#ifndef CATALOG_READER_TABLE_PAIRING_H
#define CATALOG_READER_TABLE_PAIRING_H

#include "catalog/reader/table/put.h"

/* How cell i, whose value is text, is assigned to files. */
enum catalog_reader_pairing
catalog_reader_pairing_find(const struct catalog_reader_columns *columns,
			    const struct catalog_value *cells, size_t i, const char *text);

/* Assign the loose values of the current row.  is_file_row: each row describes one file. */
void catalog_reader_pairing_place(struct catalog_reader_dataset *dataset, bool is_file_row);

#endif
