/* catalog/reader/table/annotation.h - recognises notes, totals and other annotations in a table. */
#ifndef CATALOG_READER_TABLE_ANNOTATION_H
#define CATALOG_READER_TABLE_ANNOTATION_H

#include <stdbool.h>

#include "catalog/base/value.h"

struct catalog_reader_column;
struct catalog_reader_columns;

/* Whether a row of cells begins with a word for a sum, and has nothing but numbers besides. */
bool catalog_reader_annotation_is_total(const struct catalog_value *cells);

/* Whether a row without a title, of these cells, is the total of a group: "Health Total", as Excel
 * writes it below each. */
bool catalog_reader_annotation_is_subtotal(const struct catalog_value *cells);

/* Whether a row says of each column what belongs into it ("Text, required", "Date") or gives an
 * example ("e.g. Rice yield"), as forms do below their header. */
bool catalog_reader_annotation_is_hint(const struct catalog_value *cells);

/* Whether the text of a cell that stands alone is a note: "Source: Water board", "* provisional".
 */
bool catalog_reader_annotation_is_note(const char *text);

/* Whether a cell is the heading of notes, and no more: "Legend:", "Abbreviations". */
bool catalog_reader_annotation_heads_notes(const char *text);

/* Whether a text begins as the headings of a document do, "2. Lakes", "2.1 Depth"; and whether it
 * is that of a part which every document has: "1. Introduction", "4. Licence". */
bool catalog_reader_annotation_is_numbered(const char *text);
bool catalog_reader_annotation_is_chapter(const char *text);

/* How many cells hold something, and which is the last that does.  A dash stands for nothing, and
 * so does a rule such as "---" or ":-:" below the header of a table in Markdown. */
size_t catalog_reader_annotation_count(const struct catalog_value *cells, size_t *ret_last);

/* Whether none does. */
bool catalog_reader_annotation_is_empty(const struct catalog_value *cells);

/* Whether the type of a row is "folder", as in Eurostat's table of contents. */
bool catalog_reader_annotation_is_folder(const struct catalog_reader_columns *columns,
					 const struct catalog_value *cells);

/* Take notice of a cell, in the first reading: whether its column says "dataset" of some rows. */
void catalog_reader_annotation_look(struct catalog_reader_column *column, const char *text);

/* Whether a row is a book, an article or a chart, by a column "Item Type" as Zotero has it, or one
 * that calls other rows datasets. */
bool catalog_reader_annotation_is_literature(const struct catalog_reader_columns *columns,
					     const struct catalog_value *cells);

#endif
