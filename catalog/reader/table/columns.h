/* catalog/reader/table/columns.h - the columns of a table: the property of each, and facts that
 * need all its cells, such as the order of day and month.
 */
#ifndef CATALOG_READER_TABLE_COLUMNS_H
#define CATALOG_READER_TABLE_COLUMNS_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/date.h"
#include "catalog/reader/core/types.h"
#include "catalog/reader/table/header/property.h"
#include "catalog/reader/table/release.h"
#include "catalog/reader/table/rows.h"

#define CATALOG_READER_COLUMNS_NAME_BYTES 200
#define CATALOG_READER_COLUMNS_NONE       SIZE_MAX

/* What the cells of a column look like that nobody knows by its name. */
enum catalog_reader_columns_content {
	CATALOG_READER_COLUMNS_LINKS,
	CATALOG_READER_COLUMNS_EMAILS,
	CATALOG_READER_COLUMNS_TOLD_LINKS, /* with what is said of each */
	CATALOG_READER_COLUMNS_LINKED,     /* text that is a link */
	CATALOG_READER_COLUMNS_PATHS,      /* to files of the house: "S:\\list.xlsx" */
	CATALOG_READER_COLUMNS_OTHER,
};

enum catalog_reader_merged {
	CATALOG_READER_MERGED_UNCLEAR, /* no cell is empty so far */
	CATALOG_READER_MERGED,
	CATALOG_READER_NOT_MERGED,
};

/* A column can mix dates such as 4/1/11 and 31/01/2014, each form with its own order. */
enum catalog_reader_year_form {
	CATALOG_READER_YEAR_LONG,
	CATALOG_READER_YEAR_SHORT,
	CATALOG_READER_YEAR_FORMS,
};

/* The numeric dates of one form in a column; see catalog/reader/table/order.h. */
struct catalog_reader_column_dates {
	size_t count, ambiguous; /* ambiguous ones have several valid readings */
	unsigned excluded;       /* a bit for each order in which one of them is invalid */
	bool has_dots;
	uint64_t firsts, lasts; /* a bit for each first and last number up to 31 */
	char example[24];       /* an ambiguous one, if there is any */
	enum catalog_date_order order;
	bool is_assumed; /* the position of the year is probable, but not certain */
};

struct catalog_reader_column {
	char name[CATALOG_READER_COLUMNS_NAME_BYTES]; /* as the header has it; "column 3" */
	struct catalog_reader_header header;
	size_t better;      /* another for the same single value, whose cell counts first */
	const char *unit;   /* of a size, if the header tells it: "KB" */
	size_t unit_column; /* of a size: 1 + the index of the column with its unit, or 0 */
	bool may_have_units, has_units; /* by its heading; by its cells */
	bool is_unit;                   /* it is the unit_column of another */
	bool has_name, has_cells;
	bool is_mapped; /* the caller says what it holds */
	bool is_left_out;
	bool is_omitted;   /* mapped to "omit": left out, but it can still withhold rows */
	bool is_guessed;   /* its cells told what it holds, and not its name */
	unsigned contents; /* a bit for each content */
	bool is_hidden;    /* in the workbook, and left out for that */
	enum catalog_reader_release release; /* whether it says what is not for the public */
	bool is_release_likely;              /* by its words; see release.h */
	bool is_release_unclear;             /* it concerns release, but "yes" may mean either */
	bool has_tick, has_x;                /* beside a tick or a circle, "x" means no */
	size_t answers, non_answers;         /* cells that do and do not say yes or no */
	bool has_datasets;                   /* cells that say that their row is one */
	bool has_secrets;                    /* cells that leave out their row */
	bool has_other_than_answers;         /* other cells than those that say it */
	bool has_mark, has_other_than_mark;  /* "x" in each that is not empty */
	/* How often it has gone on with 1, 2, 3, ...; and whether it always has. */
	size_t counted;
	bool is_other_than_count, is_from_zero;
	size_t integers; /* how many cells are one, and the largest of them */
	unsigned long largest;
	unsigned long last; /* the one before, and how many were no larger than theirs */
	size_t falls;
	bool has_other_than_integers;
	struct catalog_reader_column_dates dates[CATALOG_READER_YEAR_FORMS];
	size_t listopads; /* dates in a month that languages differ on */
	size_t relative_links;
	size_t cut_numbers;         /* identifiers that a spreadsheet has cut */
	bool has_other_than_digits; /* cells that do not begin with one */
	bool has_other_than_numbers;
	bool has_dates;       /* cells that can be one */
	bool has_frequencies; /* cells that say "monthly" */
	bool is_tally;        /* it counts visits or downloads, and is left out for that */
	size_t fits, misfits; /* cells that may be what its words tell, and that cannot */
	enum catalog_reader_merged merged; /* whether empty cells hold what stands above */
	char above[40];                    /* how the last cell begins that is not empty */
	bool is_below;                     /* it is that of the last row */
};

struct catalog_reader_columns {
	const char *base_url; /* NULL: none */
	size_t count, known;  /* known is 0 if no column is the title's */
	bool has_title;
	uint64_t rules; /* a bit for each rule that fired (catalog/reader/table/rules.h) */
	struct catalog_reader_column columns[CATALOG_READER_ROWS_CELLS_MAX];
};

/* Read a header's cells; options->maps say what they mean before any table does.  above is the row
 * above it, which may name groups of columns, or NULL.  The caller owns *ret_columns.  Returns 0,
 * -E2BIG if there are too many, -ENOMEM. */
int catalog_reader_columns_new(const struct catalog_value *cells, const struct catalog_value *above,
			       const struct catalog_reader_options *options,
			       struct catalog_reader_columns **ret_columns);
void catalog_reader_columns_free(struct catalog_reader_columns *columns);

/* Leave out the columns that a workbook hides, as hides tells.  What names a dataset is read all
 * the same (its identifier, and the title if no other column has one), and so is what says that it
 * is not for the public. */
void catalog_reader_columns_hide(struct catalog_reader_columns *columns,
				 bool (*hides)(void *arg, size_t column), void *arg);

/* A cell that shows text (taken) and is a link to url: {"@value": text, "@id": url}.  NULL when out
 * of memory. */
struct catalog_value *catalog_reader_columns_link(struct catalog_value *text,
						  struct catalog_span url);

/* The same cell (taken), struck out: with "@struck": true.  NULL when out of memory. */
struct catalog_value *catalog_reader_columns_strike(struct catalog_value *cell);

/* Whether cell i is struck out: what it says does not hold any more. */
bool catalog_reader_columns_is_struck(const struct catalog_value *cells, size_t i);

/* The text of a cell; NULL if it is empty.  Borrowed from cells or written to room. */
const char *catalog_reader_columns_cell(const struct catalog_value *cells, size_t i, char room[32]);

/* What cell i says of its column: of a column of links where it leads, whatever its text is;
 * nothing if it is struck out, unless it is the title of a row that is. */
const char *catalog_reader_columns_value(const struct catalog_reader_columns *columns,
					 const struct catalog_value *cells, size_t i,
					 char room[32]);

/* Where cell i leads, whatever its text is; NULL if nowhere. */
const char *catalog_reader_columns_linked(const struct catalog_value *cells, size_t i);

/* The page to which the title is linked, in a workbook; NULL if to none. */
const char *catalog_reader_columns_page(const struct catalog_reader_columns *columns,
					const struct catalog_value *cells);

/* Whether cell i, which is not empty, gives its property: no better column has one in this row. */
bool catalog_reader_columns_counts(const struct catalog_reader_columns *columns,
				   const struct catalog_value *cells, size_t i);

/* The text that a row has for a property; NULL if none. */
const char *catalog_reader_columns_text(const struct catalog_reader_columns *columns,
					const struct catalog_value *cells,
					const struct catalog_reader_property *property,
					char room[32]);

/* Take notice of a row, in the first reading. */
void catalog_reader_columns_look(struct catalog_reader_columns *columns,
				 const struct catalog_value *cells);

/* After the first reading: leave out what only counts the rows, and note what was not understood.
 */
void catalog_reader_columns_settle(struct catalog_reader_columns *columns,
				   const struct catalog_reader_options *options);

#endif
