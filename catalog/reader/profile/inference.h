/* catalog/reader/profile/inference.h - predicts how a reader that infers types, such as pandas,
 * treats a column of CSV.
 *
 * mlcroissant reads with the defaults of pandas, whatever type the description states.
 */
#ifndef CATALOG_READER_PROFILE_INFERENCE_H
#define CATALOG_READER_PROFILE_INFERENCE_H

#include "catalog/reader/profile/type.h"

#define CATALOG_READER_INFERENCE_EXACT_MAX "9007199254740992" /* 2^53 */

/* The kinds of cells, as bits.  A column has the union of those of its cells. */
enum {
	CATALOG_READER_INFERENCE_TEXT = 1 << 0,
	CATALOG_READER_INFERENCE_MARKER = 1 << 1, /* of a missing value, such as "NA" */
	CATALOG_READER_INFERENCE_SPACES = 1 << 2,
	CATALOG_READER_INFERENCE_INTEGER = 1 << 3,
	CATALOG_READER_INFERENCE_FRACTION = 1 << 4,
	CATALOG_READER_INFERENCE_CODE = 1 << 5,  /* "007" or "+254" */
	CATALOG_READER_INFERENCE_LONG = 1 << 6,  /* an integer above 2^53 */
	CATALOG_READER_INFERENCE_TYPED = 1 << 7, /* a workbook may store it as other than text */
};

/* The kind of text[0..len), which is not empty.  A text over CATALOG_READER_RESULT_NAME_BYTES_MAX
 * is not read. */
unsigned catalog_reader_inference_kind(const char *text, size_t len);

/* A shortcut for a cell whose types are known.  Returns 0 if they do not decide its kind. */
static inline unsigned catalog_reader_inference_kind_of_types(unsigned types, size_t len)
{
	if ((types & CATALOG_READER_TYPE_BIT(INTEGER)) != 0)
		return len < sizeof CATALOG_READER_INFERENCE_EXACT_MAX - 1
			       ? CATALOG_READER_INFERENCE_INTEGER
			       : 0;
	if ((types & CATALOG_READER_TYPE_BIT(NUMBER)) != 0)
		return CATALOG_READER_INFERENCE_FRACTION;
	return types != 0 ? CATALOG_READER_INFERENCE_TEXT : 0;
}

/* The hint for a column of this type with these kinds of cells.  has_gaps says whether a row has no
 * value in it, and table_cells is the size of the whole table. */
enum catalog_reader_result_hint catalog_reader_inference_hint(enum catalog_reader_result_type type,
							      unsigned kinds, bool has_gaps,
							      uint64_t table_cells);

#endif
