/* catalog/reader/table/reading.h - private to this folder: the state of a table being read. */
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
#define FULL_CELLS_MIN 3 /* next to rows this full, a single cell is not a dataset */

/* The numbers of cells in the rows of a CSV table; see whole/fault.h. */
struct catalog_reader_widths {
	size_t full, padded;  /* rows with a cell for each column; those whose last cell is empty */
	size_t narrow;        /* rows with fewer cells */
	size_t wide, width;   /* rows with the smallest number of cells above that; this number */
	size_t rows, last;    /* all rows so far; the cells of the last one that was counted */
	bool was_narrow;      /* that row may be the first half of one with a line break */
	bool varies_in_block; /* unlike the rows that Excel writes */
};

struct table {
	const struct catalog_reader_rows *rows;
	const struct catalog_reader_options *options;
	struct catalog_reader_sink *sink;
	struct catalog_reader_error *error;
	bool is_mismatched; /* it lacks a column of the stored layout */
	struct catalog_reader_heading header;
	struct catalog_reader_columns *columns;
	/* The properties that identify a dataset: its identifier, a link or its title. */
	const struct catalog_reader_property *identifier, *links[LINKS], *title;
	struct catalog_reader_duplicates shared; /* links shared by several datasets */
	size_t full_rows, lone_rows;             /* with several cells; with one */
	size_t pairs, numbered_pairs;      /* rows with two or more cells; titled like "1. Lakes" */
	bool has_chapters;                 /* "1. Introduction" */
	bool is_apart;                     /* the last row was empty, or a heading */
	bool has_rows;                     /* of any kind */
	bool is_below;                     /* follows a table whose datasets were imported */
	struct catalog_reader_footer foot; /* notes below the datasets */
	struct catalog_reader_widths widths;
	size_t width;         /* columns, if the header has fewer cells; see tiers.h */
	size_t widest;        /* the position of the last filled cell of any row */
	uint64_t next_line;   /* of the next table's header; 0 if there is none */
	bool has_sections;    /* the first row is a section heading */
	bool has_bare_fields; /* fields without a title, so a title alone is their dataset's */
	bool is_beside;       /* the sheet has other tables next to it */
	struct catalog_reader_left_out fired[CATALOG_READER_RULE_COUNT]; /* the rows of each rule */
	struct catalog_reader_describe *samples; /* NULL unless a description is wanted */
	struct catalog_reader_section section;
	uint64_t body_rows;                       /* below the header, unless empty */
	struct catalog_reader_left_out preceding; /* above it, with several cells */
	size_t hidden_rows;                       /* skipped because the workbook hides them */
	struct catalog_reader_groups *groups;     /* see group.h; may be NULL */
	struct catalog_reader_dataset *open;
	uint64_t open_line;
	struct catalog_reader_withheld open_withheld; /* reasons to withhold the open dataset */
	struct catalog_buffer
		name;    /* of the open dataset, NUL-terminated; empty: derived from its listing */
	bool has_enough; /* see CATALOG_READER_TABLE_ENOUGH */
};

#endif
