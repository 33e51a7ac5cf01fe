/* catalog/reader/table/columns.h - the columns of a table: the property of each, and facts that
 * need all its cells, such as the order of day and month.
 */
#ifndef CATALOG_READER_TABLE_COLUMNS_H
#define CATALOG_READER_TABLE_COLUMNS_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/date.h"
#include "catalog/reader/core/types.h"
#include "catalog/reader/header/property.h"
#include "catalog/reader/table/release.h"
#include "catalog/reader/table/rows.h"
#include "catalog/vocabulary/restriction.h"
#include "catalog/vocabulary/sale.h"

#define CATALOG_READER_COLUMNS_NAME_BYTES 200
#define CATALOG_READER_COLUMNS_NONE       SIZE_MAX

/* The kind of content in a column with an unrecognised heading. */
enum catalog_reader_columns_content {
	CATALOG_READER_COLUMNS_LINKS,
	CATALOG_READER_COLUMNS_EMAILS,
	CATALOG_READER_COLUMNS_TOLD_LINKS, /* annotated links */
	CATALOG_READER_COLUMNS_LINKED,     /* hyperlinked text */
	CATALOG_READER_COLUMNS_PATHS,      /* local paths: "S:\\list.xlsx" */
	CATALOG_READER_COLUMNS_OTHER,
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

/* What a column may do to the rows that it marks as not public. */
enum catalog_reader_gate {
	CATALOG_READER_GATE_LISTED,    /* its heading is listed or confirmed; see release.h */
	CATALOG_READER_GATE_UNDECIDED, /* it holds them until the user decides */
	CATALOG_READER_GATE_HOLDS,     /* the layout lets it hold them */
	CATALOG_READER_GATE_VALUES,    /* the layout lists its public and private values */
	CATALOG_READER_GATE_NONE,
};

struct catalog_reader_column {
	char name[CATALOG_READER_COLUMNS_NAME_BYTES];     /* from the header, or "column 3" */
	char key[CATALOG_READER_COLUMNS_NAME_BYTES + 12]; /* see layout.h */
	struct catalog_reader_header header;
	size_t better;      /* a column that takes precedence for the same single value */
	const char *unit;   /* of a size, if given in the header: "KB" */
	size_t unit_column; /* of a size: 1 + the index of the column with its unit, or 0 */
	bool may_have_units, has_units; /* by its heading; by its cells */
	bool is_unit;                   /* it is the unit_column of another */
	bool has_name, has_cells;
	bool is_mapped; /* the caller specified its property */
	enum catalog_reader_gate gate;
	const char *meanings; /* see meanings.h */
	bool is_new_access;   /* unlisted, and its heading is about access */
	bool is_visibility;   /* mapped to "visibility" */
	bool is_flag;         /* named like a flag of catalog/format/build/hidden.h: "is_draft" */
	bool is_unlisted;     /* in a closed layout */
	bool is_asked;        /* its cells or, as access rights, its unknown texts need an answer */
	bool is_as_written;   /* its unknown texts of access need none, although it decides */
	bool is_tier;         /* one of the prices below a merged heading; see tiers.h */
	bool is_internal;     /* its heading marks it as not for publication */
	bool is_geometry_file; /* links below "GeoJSON"; ids are never derived from them */
	bool is_below_contact; /* a heading such as "Contact" spans it */
	bool is_likely_rights; /* it withholds and groups rows as an unknown column does */
	bool groups_files, groups_datasets; /* as in catalog_reader_fact */
	bool is_notes;                      /* its heading announces remarks */
	bool is_left_out;
	bool is_extra;     /* mapped to "extra": it can still withhold rows */
	bool is_omitted;   /* mapped to "omit": left out, but it can still withhold rows */
	bool is_guessed;   /* property inferred from the cells, not the heading */
	unsigned contents; /* a bit for each kind of content */
	bool is_hidden;    /* omitted because the workbook hides it */
	struct catalog_sale_heading sale;
	enum catalog_restriction_topic topic; /* of its heading; see bans.h */
	enum catalog_reader_release release;  /* its role in withholding rows */
	bool is_release_likely;               /* by its words; see release.h */
	bool is_release_unclear;              /* it concerns release, but "yes" may mean either */
	bool has_tick, has_x;                 /* beside a tick or a circle, "x" means no */
	size_t answers, non_answers;          /* cells that do and do not say yes or no */
	bool has_datasets;                    /* some cells label their row as a dataset */
	bool has_levels;                      /* some cells resemble access levels */
	bool has_secrets;                     /* some cells withhold their row */
	bool has_other_than_answers;          /* some cells are not release values */
	bool has_mark, has_other_than_mark;   /* non-empty cells that are, or are not, "x" */
	/* The length of the sequence 1, 2, 3, ... so far, and whether any cell broke it. */
	size_t counted;
	bool is_other_than_count, is_from_zero;
	size_t integers; /* number of integer cells, and their maximum */
	unsigned long largest;
	unsigned long last; /* the previous integer, and how many did not increase */
	size_t falls;
	bool has_other_than_integers;
	struct catalog_reader_column_dates dates[CATALOG_READER_YEAR_FORMS];
	size_t listopads; /* dates with the ambiguous month "listopad" */
	size_t relative_links;
	size_t cut_numbers;         /* identifiers rounded by a spreadsheet */
	bool has_other_than_digits; /* some cells do not start with a digit */
	bool has_other_than_numbers;
	bool has_dates;       /* some cells may be dates */
	bool has_frequencies; /* cells such as "monthly" */
	bool is_tally;        /* omitted as a visit or download counter */
	size_t fits, misfits; /* cells valid and invalid for the inferred property */
};

struct catalog_reader_columns {
	const struct catalog_reader_options *options; /* borrowed */
	/* The key of a column that needs an accepted value, but is only in other sheets; or "". */
	char lacked_hold[CATALOG_READER_COLUMNS_NAME_BYTES + 12];
	bool lacks_visibility; /* the layout's visibility column is in another table */
	const char *base_url;  /* NULL: none */
	size_t count, known;   /* known is 0 without a title column */
	size_t group;          /* 1 + the index of options->group_column, or 0 */
	uint64_t line;         /* of the heading row; 0 if there is none */
	bool has_title, has_geometry_files;
	bool has_fields;         /* a column is "column.name"; see fields.h */
	bool has_other_calendar; /* see catalog_reader_order_year() */
	uint64_t rules;          /* a bit for each rule that fired (catalog/reader/table/rules.h) */
	struct catalog_reader_column columns[CATALOG_READER_ROWS_CELLS_MAX];
};

/* Create columns from a header row; options->maps override the built-in headings.  above is the
 * preceding row, which may name column groups, or NULL.  The caller owns *ret_columns.  Returns 0,
 * -E2BIG if there are too many, -ENOMEM. */
int catalog_reader_columns_new(const struct catalog_value *cells, const struct catalog_value *above,
			       const struct catalog_reader_options *options,
			       struct catalog_reader_columns **ret_columns);
void catalog_reader_columns_free(struct catalog_reader_columns *columns);

/* Whether a column has one of these targets, which are separated by spaces. */
bool catalog_reader_columns_is(const struct catalog_reader_column *column, const char *targets);

/* Omit the columns that hides reports as hidden in the workbook.  The identifier, the title if no
 * other column has one, and columns that withhold rows or ban a purpose are still read. */
void catalog_reader_columns_hide(struct catalog_reader_columns *columns,
				 bool (*hides)(void *arg, size_t column), void *arg);

/* Build a hyperlink cell, {"@value": text, "@id": url}, taking ownership of text.  Returns NULL
 * when out of memory. */
struct catalog_value *catalog_reader_columns_link(struct catalog_value *text,
						  struct catalog_span url);

/* Return cell with "@struck": true, taking ownership of it; NULL when out of memory. */
struct catalog_value *catalog_reader_columns_strike(struct catalog_value *cell);

/* Test whether cell i is struck through, which marks its value as obsolete. */
bool catalog_reader_columns_is_struck(const struct catalog_value *cells, size_t i);

/* Return a cell's text, borrowed from cells or written to room; NULL if it is empty. */
const char *catalog_reader_columns_cell(const struct catalog_value *cells, size_t i, char room[32]);

/* Return the value that the format of cell i conceals, or else text.  It may withhold a row, but
 * must never be published. */
const char *catalog_reader_columns_marker(const struct catalog_value *cells, size_t i,
					  const char *text);

/* Return the effective value of cell i: in a link column, the link's target instead of its text.  A
 * struck-through cell has no value, unless it is the title of a struck-through row. */
const char *catalog_reader_columns_value(const struct catalog_reader_columns *columns,
					 const struct catalog_value *cells, size_t i,
					 char room[32]);

/* Return the hyperlink target of cell i, or NULL. */
const char *catalog_reader_columns_linked(const struct catalog_value *cells, size_t i);

/* Return the hyperlink target of the title cell in a workbook, or NULL. */
const char *catalog_reader_columns_page(const struct catalog_reader_columns *columns,
					const struct catalog_value *cells);

/* Test whether non-empty cell i supplies its property: no preferred column has a value. */
bool catalog_reader_columns_counts(const struct catalog_reader_columns *columns,
				   const struct catalog_value *cells, size_t i);

/* Return a row's text for a property, or NULL. */
const char *catalog_reader_columns_text(const struct catalog_reader_columns *columns,
					const struct catalog_value *cells,
					const struct catalog_reader_property *property,
					char room[32]);

/* Examine a row in the first pass. */
void catalog_reader_columns_look(struct catalog_reader_columns *columns,
				 const struct catalog_value *cells);

/* Finish the first pass: omit row-number columns and report unrecognised content. */
void catalog_reader_columns_settle(struct catalog_reader_columns *columns,
				   const struct catalog_reader_options *options);

#endif
