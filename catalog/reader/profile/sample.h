/* catalog/reader/profile/sample.h - the first rows of a table, without empty ones. */
#ifndef CATALOG_READER_PROFILE_SAMPLE_H
#define CATALOG_READER_PROFILE_SAMPLE_H

#include "catalog/reader/profile/result.h"

#define CATALOG_READER_SAMPLE_ROWS       100
#define CATALOG_READER_SAMPLE_CELL_BYTES (CATALOG_READER_RESULT_NAME_BYTES_MAX + 1)

struct catalog_reader_sample_row {
	uint32_t number;       /* from 1; empty rows count */
	uint64_t cells, width; /* the width ends at the last content */
	uint64_t lines_above;  /* that are not empty; they may have only delimiters */
	size_t filled;         /* cells with content */
	uint32_t offsets[CATALOG_READER_RESULT_COLUMNS_MAX]; /* in text; 0 for an empty cell */
};

/* {0} is empty.  A cell that is too long or has a NUL is stored as a control character. */
struct catalog_reader_sample {
	bool is_full;
	size_t count, text_len;
	struct catalog_reader_sample_row rows[CATALOG_READER_SAMPLE_ROWS];
	char text[512 * 1024];
};

static inline const char *catalog_reader_sample_cell(const struct catalog_reader_sample *sample,
						     size_t row, size_t column)
{
	return sample->text + sample->rows[row].offsets[column];
}

#endif
