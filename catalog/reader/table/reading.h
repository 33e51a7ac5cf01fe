/* catalog/reader/table/reading.h - private to table.c, kind.c and rules.c: the state of a table
 * being read.
 */
#ifndef CATALOG_READER_TABLE_READING_H
#define CATALOG_READER_TABLE_READING_H

#include "catalog/format/spool/duplicates.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/dataset.h"
#include "catalog/reader/table/footer.h"
#include "catalog/reader/table/heading.h"
#include "catalog/reader/table/left_out.h"
#include "catalog/reader/table/rules.h"
#include "catalog/reader/table/section.h"
#include "catalog/reader/table/withheld.h"

#define LINKS          3
#define FULL_CELLS_MIN 3 /* of a row beside which one with a single cell is no dataset */

struct table {
	const struct catalog_reader_rows *rows;
	const struct catalog_reader_options *options;
	struct catalog_reader_sink *sink;
	struct catalog_reader_heading header;
	struct catalog_reader_columns *columns;
	/* What names a dataset: its identifier, one of its links, its title. */
	const struct catalog_reader_property *identifier, *links[LINKS], *title;
	struct catalog_reader_duplicates shared; /* links of several datasets */
	size_t full_rows, lone_rows;             /* with several cells; with one */
	size_t pairs, numbered_pairs;      /* rows with two cells and more; "1. Lakes" as title */
	bool has_chapters;                 /* "1. Introduction" */
	bool is_apart;                     /* the last row was empty, or a heading */
	bool has_rows;                     /* of whatever kind */
	bool is_below;                     /* another table, whose datasets were taken */
	struct catalog_reader_footer foot; /* notes below the datasets */
	bool has_merged;                   /* cells were merged */
	struct catalog_value *above;       /* then the last row, with what they say */
	uint64_t next_line;                /* of the next table's header; 0 if there is none */
	bool has_sections;                 /* the first row has one */
	bool is_beside;                    /* the sheet has other tables next to it */
	struct catalog_reader_left_out fired[CATALOG_READER_RULE_COUNT]; /* the rows of each rule */
	struct catalog_reader_describe *samples; /* NULL unless a description is wanted */
	struct catalog_reader_section section;
	size_t hidden_rows; /* in the workbook: left out */
	struct catalog_reader_dataset *open;
	uint64_t open_line;
	struct catalog_reader_hidden_flags open_flags; /* why it is not for the public */
	struct catalog_buffer
		name; /* of the open one, NUL-terminated; empty if its listing tells */
};

#endif
