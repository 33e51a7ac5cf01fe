/* catalog/reader/table/annotation.h - recognises notes, totals and other annotations in a table. */
#ifndef CATALOG_READER_TABLE_ANNOTATION_H
#define CATALOG_READER_TABLE_ANNOTATION_H

#include "catalog/base/value.h"

struct catalog_reader_column;
struct catalog_reader_columns;

/* Test whether a row starts with a word for "total" and otherwise has only numbers. */
bool catalog_reader_annotation_is_total(const struct catalog_value *cells);

/* Test whether a row without a title is a subtotal, as Excel writes below each group: "Health
 * Total". */
bool catalog_reader_annotation_is_subtotal(const struct catalog_value *cells);

/* Test whether a row has instructions ("Text, required", "Date") or examples ("e.g. Rice yield")
 * for each column, as forms do below their header. */
bool catalog_reader_annotation_is_hint(const struct catalog_value *cells);

/* Test whether a row's only cell is a note: "Source: Water board", "* provisional". */
bool catalog_reader_annotation_is_note(const char *text);

/* Test whether a cell is just a heading for notes: "Legend:", "Abbreviations". */
bool catalog_reader_annotation_heads_notes(const char *text);

/* Test whether text is a numbered heading ("2. Lakes", "2.1 Depth"), or the heading of a standard
 * document section ("1. Introduction", "4. Licence"). */
bool catalog_reader_annotation_is_numbered(const char *text);
bool catalog_reader_annotation_is_chapter(const char *text);

/* Count the non-empty cells and get the index of the last.  A dash counts as empty, as does a
 * Markdown header rule such as "---" or ":-:". */
size_t catalog_reader_annotation_count(const struct catalog_value *cells, size_t *ret_last);

/* The same, but stop counting at limit. */
size_t catalog_reader_annotation_count_to(const struct catalog_value *cells, size_t limit,
					  size_t *ret_last);

/* Test whether all cells are empty in that sense. */
bool catalog_reader_annotation_is_empty(const struct catalog_value *cells);

/* Test whether the type of a row is "folder", as in Eurostat's table of contents. */
bool catalog_reader_annotation_is_folder(const struct catalog_reader_columns *columns,
					 const struct catalog_value *cells);

/* Examine a cell in the first pass, noting whether its column labels rows as "dataset". */
void catalog_reader_annotation_look(struct catalog_reader_column *column, const char *text);

/* Test whether a row is a book, article or chart, according to Zotero's "Item Type" column or a
 * column that labels other rows as datasets. */
bool catalog_reader_annotation_is_literature(const struct catalog_reader_columns *columns,
					     const struct catalog_value *cells);

#endif
