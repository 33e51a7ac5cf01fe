#include "catalog/reader/profile/tally.h"

#include <string.h>

void catalog_reader_tally_examine(struct catalog_reader_tally *tally, size_t column,
				  const char *text, size_t len)
{
	unsigned types;

	if (tally->rows == 0) {
		catalog_reader_first_row_name(&tally->columns[column], text, len);
		tally->types[column] = CATALOG_READER_TYPE_ALL;
		return;
	}
	if (tally->rows <= CATALOG_READER_TALLY_SAMPLE_ROWS)
		catalog_reader_first_row_sample(&tally->columns[column], text, len);
	types = catalog_reader_type_find(text, len);
	if (tally->omits_midnight && types == CATALOG_READER_TYPE_BIT(DATE))
		types |= CATALOG_READER_TYPE_BIT(DATETIME);
	tally->types[column] &= (uint8_t)types;
}

void catalog_reader_tally_end_row(struct catalog_reader_tally *tally)
{
	if (tally->width > 0) {
		if (tally->rows++ == 0) {
			tally->first_cells = tally->cells;
			tally->first_width = tally->width;
		}
		tally->even_rows += tally->cells == tally->first_cells;
		if (tally->width_max < tally->width)
			tally->width_max = tally->width;
	}
	tally->cells = tally->width = 0;
}

static enum catalog_reader_result_outcome outcome_of(const struct catalog_reader_tally *tally)
{
	size_t names_bytes = 0;

	/* One line of text is more likely to be an error message. */
	if (tally->rows == 0 || (tally->rows == 1 && tally->width_max == 1))
		return CATALOG_READER_RESULT_NO_TABLE;
	if (tally->width_max > CATALOG_READER_RESULT_COLUMNS_MAX)
		return CATALOG_READER_RESULT_TOO_WIDE;
	if (tally->width_max > tally->first_width ||
	    !catalog_reader_first_row_is_header(tally->columns, (size_t)tally->first_width))
		return CATALOG_READER_RESULT_NO_HEADER;
	for (size_t i = 0; i < tally->first_width; i++)
		names_bytes += strlen(tally->columns[i].name) + 1;
	return names_bytes > CATALOG_READER_RESULT_NAMES_BYTES ? CATALOG_READER_RESULT_TOO_WIDE
							       : CATALOG_READER_RESULT_COMPLETE;
}

void catalog_reader_tally_result(const struct catalog_reader_tally *tally,
				 struct catalog_reader_result *ret_result)
{
	enum catalog_reader_result_outcome outcome = outcome_of(tally);
	bool has_header = outcome == CATALOG_READER_RESULT_COMPLETE;

	ret_result->outcome = outcome;
	ret_result->row_count =
		outcome == CATALOG_READER_RESULT_NO_TABLE ? 0 : tally->rows - has_header;
	ret_result->column_count = has_header ? (size_t)tally->first_width : 0;
	for (size_t i = 0; i < ret_result->column_count; i++) {
		unsigned types = tally->types[i];

		memcpy(ret_result->columns[i].name, tally->columns[i].name,
		       sizeof ret_result->columns[i].name);
		ret_result->columns[i].type =
			types == 0 || types == CATALOG_READER_TYPE_ALL /* it has no values */
				? CATALOG_READER_RESULT_STRING
				: (enum catalog_reader_result_type)__builtin_ctz(types);
	}
}
