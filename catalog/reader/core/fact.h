/* catalog/reader/core/fact.h - the description of how a file is read, as a sequence of facts.
 *
 * A reader reports facts to options->described, if that is set.  They do not affect the records.  A
 * table that is refused for lack of a title column is described too, so that the user can select
 * one.
 */
#ifndef CATALOG_READER_CORE_FACT_H
#define CATALOG_READER_CORE_FACT_H

#include <stddef.h>

#include "catalog/base/date.h"
#include "catalog/reader/core/rows.h"

#define CATALOG_READER_FACT_SAMPLES      3
#define CATALOG_READER_FACT_SAMPLE_BYTES 120 /* including the NUL; a longer value ends in "…" */
#define CATALOG_READER_FACT_VALUES       40
#define CATALOG_READER_FACT_ABOUT_BYTES  2000

enum catalog_reader_fact_kind {
	CATALOG_READER_FACT_FORMAT, /* name: as for --format */
	/* name, is_guessed, samples: example, other and other_example; not for binary workbooks */
	CATALOG_READER_FACT_ENCODING,
	CATALOG_READER_FACT_DATES,  /* order, unclear, samples[0]; of a format without columns */
	CATALOG_READER_FACT_SHEET,  /* name, is_hidden; for each sheet of a workbook */
	CATALOG_READER_FACT_TABLE,  /* name: its sheet, or ""; line, rows; its columns follow */
	CATALOG_READER_FACT_COLUMN, /* name: its heading; all members */
	/* line, values: cells of one of the first rows of the next table.  A wide row takes
	 * several facts.  Line 0 comes before the first row. */
	CATALOG_READER_FACT_ROW,
	CATALOG_READER_FACT_UNPROVEN, /* without is_source, the next table would be refused as data
				       */
	CATALOG_READER_FACT_KIND_COUNT
};

/* What becomes of a column's cells. */
enum catalog_reader_fact_use {
	CATALOG_READER_FACT_EXTRA,    /* they are kept in "extra" */
	CATALOG_READER_FACT_PROPERTY, /* they fill `property` */
	CATALOG_READER_FACT_IGNORED,
	CATALOG_READER_FACT_USE_COUNT
};

enum catalog_reader_verdict {
	CATALOG_READER_VERDICT_UNDECIDED,
	CATALOG_READER_VERDICT_PUBLIC,
	CATALOG_READER_VERDICT_PRIVATE,
	/* These are undecided in the visibility column.  In a column that only holds rows: */
	CATALOG_READER_VERDICT_ACCEPTABLE, /* it can be proposed as an accepted value */
	CATALOG_READER_VERDICT_EXEMPT,     /* it is not a category, and needs no decision */
	CATALOG_READER_VERDICT_MARKER,  /* private without a meaning, so listings are withdrawn */
	CATALOG_READER_VERDICT_SYNONYM, /* in any column, it has the meaning of another value */
};

/* A distinct value of a column.  Its verdict is the layout's for the visibility column, and
 * otherwise a suggestion. */
struct catalog_reader_fact_value {
	const char *text; /* "" for an empty cell */
	uint64_t rows;
	enum catalog_reader_verdict verdict;
};

/* Strings are borrowed.  NULL is allowed, and means the same as "". */
struct catalog_reader_fact {
	enum catalog_reader_fact_kind kind;
	const char *name;
	enum catalog_reader_fact_use use;
	const char *property; /* as for --map; of an ignored column, what its heading suggests */
	const char *language; /* of the column's text, if its heading or mapping gives one */
	bool is_mapped;       /* by options->maps */
	bool is_guessed;      /* from the content, the position or a part of the heading */
	bool is_hidden;       /* in the workbook */
	bool is_release;      /* it states whether a row may be published */
	/* The order of day and month; CATALOG_DATE_ORDER_NONE if no date depends on it. */
	enum catalog_date_order order;
	uint64_t unclear; /* dates that are omitted because the order is unknown */
	const char *samples[CATALOG_READER_FACT_SAMPLES]; /* the first distinct values */
	/* A column's name in a layout. */
	const char *key;
	uint64_t line; /* of the heading row, 0 if there is none; or a column's position from 1 */
	/* Some rows with the same value seem to be the files of a dataset, or different datasets.
	 */
	bool groups_files, groups_datasets;
	bool is_internal;  /* its heading marks it as not for publication */
	bool withholds;    /* its heading and some of its cells suggest that rows are not public */
	bool may_withdraw; /* it is known to state whether a row is published */
	/* For a table or column of a data contract (catalog/reader/json/schema.h): the contract's
	 * title, and the description.  `property` is the target that publishes it, the samples are
	 * its type and classification, and is_hidden means that it is within an omitted one. */
	const char *contract, *about;
	bool is_table;
	bool is_personal;     /* the name of a contract's column suggests personal data */
	bool has_names;       /* its heading suggests the names of people */
	bool is_about_access; /* a part of its heading suggests that */
	bool gives_access;    /* its answers apply whatever its target, as below "Open data" */
	bool names_price;     /* its heading names a selling price, unlike "Cost" or "Margin" */
	bool may_be_price;    /* it has amounts that may be internal: "Purchase price" */
	bool lacks_currency;  /* it gives fees that are bare numbers */
	const char *proposed; /* the target for a new source, if it differs */
	/* Why a new source must ask about the column if it omits it: "remarks", "unit", "unnamed"
	 * or "tier". */
	const char *asks;
	struct catalog_reader_row_check rows;
	bool has_more_values;
	size_t value_count; /* 0 if there are too many, unless the column withholds rows */
	struct catalog_reader_fact_value values[CATALOG_READER_FACT_VALUES];
};

#endif
