#include "catalog/reader/table/whole/fault.h"

#include "catalog/reader/table/columns.h"
#include "catalog/base/utf8.h"

static bool is_utf8(const struct catalog_value *cells)
{
	for (size_t i = 0; i < catalog_value_count(cells); i++) {
		const struct catalog_value *cell = catalog_value_at(cells, i, NULL);

		if (catalog_value_type(cell) == CATALOG_VALUE_STRING &&
		    catalog_utf8_check(catalog_value_text(cell), catalog_value_text_len(cell)) != 0)
			return false;
	}
	return true;
}

const char *catalog_reader_fault_beside(const struct catalog_reader_row *row, size_t columns,
					char room[32])
{
	const char *text = NULL;

	for (size_t i = columns; text == NULL && i < catalog_value_count(row->cells); i++)
		text = catalog_reader_columns_cell(row->cells, i, room);
	return text;
}

const char *catalog_reader_fault_find(const struct catalog_reader_row *row, size_t columns,
				      const char **ret_expected)
{
	char room[32];

	if (row->cells == NULL) {
		*ret_expected = row->expected;
		return row->found;
	}
	if (catalog_reader_fault_beside(row, columns, room) != NULL) {
		*ret_expected = "one cell per column; put quotation marks around a cell that "
				"contains the delimiter";
		return "more cells than the header has columns";
	}
	if (is_utf8(row->cells))
		return NULL;
	*ret_expected = "text in a single encoding, preferably UTF-8";
	return "bytes that are not valid in the encoding of the file";
}
