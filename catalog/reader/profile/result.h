/* catalog/reader/profile/result.h - the profile of a data file: its row count and its columns.
 *
 * It needs no code of the reader, so the parent of fedcat-reader can use it.
 */
#ifndef CATALOG_READER_PROFILE_RESULT_H
#define CATALOG_READER_PROFILE_RESULT_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/model/dialect.h"

#define CATALOG_READER_RESULT_COLUMNS_MAX    500
#define CATALOG_READER_RESULT_NAME_BYTES_MAX 200
#define CATALOG_READER_RESULT_NAMES_BYTES    ((size_t)16 * 1024) /* all names with their NULs */
#define CATALOG_READER_RESULT_CANDIDATES_MAX 5

/* A row that a person confirmed as the header.  It applies only while that row has the same digest.
 * {0} is none. */
struct catalog_reader_result_header {
	uint32_t row;    /* as header_row in struct catalog_dialect */
	char digest[33]; /* of the row's cells, in hexadecimal */
};

/* Digests for a caller that asks a person.  The first accepts a clear header, or else the given or
 * likeliest row, which is then also the only candidate.  The second accepts the given row. */
#define CATALOG_READER_RESULT_LIKELIEST "likeliest"
#define CATALOG_READER_RESULT_CHOSEN    "chosen"

/* The columns to remove from a CSV file (cut.h). */
struct catalog_reader_result_cut {
	uint32_t header_row; /* 0: the file has no header */
	size_t columns;      /* that the file must have; 0: any number */
	bool is_removed[CATALOG_READER_RESULT_COLUMNS_MAX];
};

/* The parts of a sheet that its author may overlook.  Only rows and columns with content count. */
struct catalog_reader_result_sheet {
	char name[CATALOG_READER_RESULT_NAME_BYTES_MAX + 1];
	bool is_hidden;
	bool is_described;   /* by the profile, instead of any earlier sheet */
	bool is_unread;      /* wholly or in part */
	bool has_other_data; /* of the first sheet: as in catalog/reader/workbook/workbook.h */
	uint64_t hidden_rows, hidden_columns, comments;
	uint64_t hidden_cells; /* that their format conceals */
};

/* A row that may be the header.  It may also be data, so it must never be published. */
struct catalog_reader_result_candidate {
	struct catalog_reader_result_header header;
	/* The names that it would give, joined by " | ". */
	char text[CATALOG_READER_RESULT_NAMES_BYTES +
		  (size_t)2 * CATALOG_READER_RESULT_COLUMNS_MAX];
};

/* If several types fit all values of a column, the first after STRING applies. */
enum catalog_reader_result_type {
	CATALOG_READER_RESULT_STRING,
	CATALOG_READER_RESULT_INTEGER,
	CATALOG_READER_RESULT_NUMBER,
	CATALOG_READER_RESULT_BOOLEAN,
	CATALOG_READER_RESULT_DATE,
	CATALOG_READER_RESULT_DATETIME,
	CATALOG_READER_RESULT_TYPE_COUNT
};

/* What a client needs to know about a column besides its type: docs/formats.md. */
enum catalog_reader_result_hint {
	CATALOG_READER_RESULT_NO_HINT,
	CATALOG_READER_RESULT_INTEGERS,
	CATALOG_READER_RESULT_NUMBERS,
	CATALOG_READER_RESULT_FRAGILE,
	CATALOG_READER_RESULT_MIXED,
	CATALOG_READER_RESULT_HINT_COUNT
};

/* Counts that are 0 for a regular table: docs/formats.md. */
enum catalog_reader_result_flaw {
	CATALOG_READER_RESULT_TITLE_ROWS,
	CATALOG_READER_RESULT_WIDTH,
	CATALOG_READER_RESULT_EXTRA_CELLS,
	CATALOG_READER_RESULT_ERROR_CELLS,
	CATALOG_READER_RESULT_SHEETS,
	CATALOG_READER_RESULT_FLAW_COUNT
};

enum catalog_reader_result_outcome {
	CATALOG_READER_RESULT_COMPLETE,
	/* The others have neither a row count nor columns. */
	CATALOG_READER_RESULT_NO_HEADER,
	CATALOG_READER_RESULT_TOO_WIDE,
	CATALOG_READER_RESULT_NO_TABLE,
	CATALOG_READER_RESULT_OPEN_QUOTE,
	CATALOG_READER_RESULT_BAD_WORKBOOK,
	CATALOG_READER_RESULT_OUTCOME_COUNT
};

struct catalog_reader_result {
	enum catalog_reader_result_outcome outcome;
	uint64_t row_count;  /* below the header, without empty rows */
	size_t column_count; /* 0 unless the outcome is COMPLETE */
	struct {
		char name[CATALOG_READER_RESULT_NAME_BYTES_MAX + 1];
		enum catalog_reader_result_type type;
		enum catalog_reader_result_hint hint;
	} columns[CATALOG_READER_RESULT_COLUMNS_MAX];
	size_t heading_count; /* the header row's cells, including empty ones at its end */
	char headings[CATALOG_READER_RESULT_COLUMNS_MAX][CATALOG_READER_RESULT_NAME_BYTES_MAX + 1];
	uint64_t flaws[CATALOG_READER_RESULT_FLAW_COUNT];
	char format[8];                                       /* "" if there is no table */
	char sheet[CATALOG_READER_RESULT_NAME_BYTES_MAX + 1]; /* "" unless it is a workbook */
	struct catalog_dialect dialect;
	size_t candidate_count; /* 0 unless the header is unclear */
	struct catalog_reader_result_candidate candidates[CATALOG_READER_RESULT_CANDIDATES_MAX];
};

/* Whether text is UTF-8 without control characters other than tabs and line ends. */
static inline bool catalog_reader_result_is_heading(const char *text)
{
	for (size_t len; *text != '\0'; text += len + (text[len] != '\0')) {
		len = strcspn(text, "\r");
		if (!catalog_utf8_is_text(text, len, true))
			return false;
	}
	return true;
}

#endif
