/* catalog/reader/profile/result.h - the profile of a data file: its row count and its columns.
 *
 * It declares no functions, so the parent of fedcat-reader can use it.
 */
#ifndef CATALOG_READER_PROFILE_RESULT_H
#define CATALOG_READER_PROFILE_RESULT_H

#include <stddef.h>
#include <stdint.h>

#define CATALOG_READER_RESULT_COLUMNS_MAX    500
#define CATALOG_READER_RESULT_NAME_BYTES_MAX 200
#define CATALOG_READER_RESULT_NAMES_BYTES    ((size_t)16 * 1024) /* all names with their NULs */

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

enum catalog_reader_result_outcome {
	CATALOG_READER_RESULT_COMPLETE,
	/* Rows, but no columns. */
	CATALOG_READER_RESULT_NO_HEADER,
	CATALOG_READER_RESULT_TOO_WIDE,
	/* Neither. */
	CATALOG_READER_RESULT_NO_TABLE,
	CATALOG_READER_RESULT_OPEN_QUOTE,
	CATALOG_READER_RESULT_BAD_WORKBOOK,
	CATALOG_READER_RESULT_OUTCOME_COUNT
};

struct catalog_reader_result {
	enum catalog_reader_result_outcome outcome;
	uint64_t row_count;  /* without empty rows, and without the header if there are columns */
	size_t column_count; /* 0 unless the outcome is COMPLETE */
	struct {
		char name[CATALOG_READER_RESULT_NAME_BYTES_MAX + 1];
		enum catalog_reader_result_type type;
	} columns[CATALOG_READER_RESULT_COLUMNS_MAX];
};

#endif
