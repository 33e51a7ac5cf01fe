/* catalog/reader/table/withheld.h - decides whether a row is withheld from publication, by its
 * release column and by markers such as "DO NOT PUBLISH".
 */
#ifndef CATALOG_READER_TABLE_WITHHELD_H
#define CATALOG_READER_TABLE_WITHHELD_H

#include "catalog/format/build/hidden.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/table/bans.h"
#include "catalog/reader/table/meanings.h"

struct catalog_reader_withheld {
	struct catalog_reader_hidden_flags flags;
	bool is_answered; /* a release column has a recognised value */
	bool is_of_field; /* only a remark on its field withholds the row; see fields.h */
	bool is_open;     /* an access column denies any restriction */
	bool is_struck;   /* struck through */
	/* A marker found outside the release columns; borrowed from the cells, or NULL. */
	const char *mark;
	/* The strongest cause, for the report; weight is 0 without one. */
	unsigned weight;
	const char *column; /* its heading, or NULL */
	char value[CATALOG_READER_FACT_SAMPLE_BYTES];
	bool is_undecided;
	bool is_asked;            /* only the open question about that column withholds the row */
	unsigned causes, remarks; /* the cells that withhold the row, and the remarks among them */
	struct catalog_reader_meanings meanings;
	struct catalog_reader_bans bans; /* the caller fills them */
};

/* Decide from its heading whether a column can withhold rows, once its property is known. */
void catalog_reader_withheld_classify(struct catalog_reader_column *column);

/* After the first pass, omit the unmapped columns whose headings mark them as internal. */
void catalog_reader_withheld_omit_internal(struct catalog_reader_columns *columns);

/* Suggest the verdict on a cell, which is NULL if it is empty. */
enum catalog_reader_verdict
catalog_reader_withheld_propose(const struct catalog_reader_column *column, const char *text);

/* Test whether a cell that has no meaning withdraws its listing, because a new source would propose
 * it as private: "Confidential" below "Classification", but not below "Access". */
bool catalog_reader_withheld_is_marker(const struct catalog_reader_columns *columns,
				       const struct catalog_reader_column *column,
				       const char *text);

/* After the first pass, test whether a column's heading and cells suggest that it holds rows. */
bool catalog_reader_withheld_may_hold(const struct catalog_reader_column *column);

/* Examine a cell in the first pass.  Returns whether it states its row's release status. */
bool catalog_reader_withheld_look(struct catalog_reader_column *column, const char *text);

/* Test like catalog_reader_release_answers(), but "x" means no in a column that also has ticks. */
bool catalog_reader_withheld_answers(const struct catalog_reader_column *column, const char *text,
				     enum catalog_reader_hidden *ret_hidden);

/* Add the status in a cell (text may be NULL) to flags.  Returns whether it is a recognised value
 * for its release column. */
bool catalog_reader_withheld_cell(const struct catalog_reader_column *column, const char *text,
				  struct catalog_reader_hidden_flags *flags);

/* Evaluate all cells of a row. */
struct catalog_reader_withheld
catalog_reader_withheld_row(const struct catalog_reader_columns *columns,
			    const struct catalog_value *cells);

#endif
