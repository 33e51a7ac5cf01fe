/* A stray or missing delimiter moves cells into other columns, and so can publish a private one:
 *
 *     Title,Description,Cost,Price,Comment
 *     Tides,Hourly,55,200,
 *     Rates,Weekly, by route,91,400,          the price would be 91
 *
 * The only sign is the number of cells.  A row must therefore have as many as the header, unless
 * the file has one of these regular forms:
 *
 *   - its rows end with further delimiters, and all with the same number;
 *   - its rows omit their empty cells at the end, as people and some scripts write them;
 *   - the number changes only between blocks of 16 rows, as Excel writes them.
 */
#include "catalog/reader/table/whole/fault.h"

#include "catalog/reader/table/annotation.h"
#include "catalog/reader/table/columns.h"
#include "catalog/base/utf8.h"

#define MORE_CELLS "more cells than the header has columns"
#define QUOTE_CELL                                                                                 \
	"one cell per column; put quotation marks around a cell that contains the delimiter"

static constexpr size_t BLOCK_ROWS = 16;
static constexpr size_t PADDED_WEIGHT = 3; /* such a row shows that the last column may be empty */
static constexpr size_t FULL_PER_NARROW_MAX = 10;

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
		*ret_expected = QUOTE_CELL;
		return MORE_CELLS;
	}
	if (is_utf8(row->cells))
		return NULL;
	*ret_expected = "text in a single encoding, preferably UTF-8";
	return "bytes that are not valid in the encoding of the file";
}

/* Whether a row's cells could have moved.  A heading or a note has only one. */
static bool may_shift(const struct table *table, const struct catalog_value *cells)
{
	size_t last;

	return table->rows->expect != NULL && !table->header.is_turned &&
	       catalog_reader_annotation_count_to(cells, 2, &last) == 2;
}

static bool ends_empty(const struct catalog_value *cells)
{
	char room[32];

	return catalog_reader_columns_cell(cells, catalog_value_count(cells) - 1, room) == NULL;
}

void catalog_reader_fault_look(struct table *table, const struct catalog_value *cells)
{
	struct catalog_reader_widths *widths = &table->widths;
	const size_t count = catalog_value_count(cells), columns = table->columns->count;
	const bool begins_block = (table->header.line + widths->rows++) % BLOCK_ROWS == 0;
	bool is_second_half;

	if (!may_shift(table, cells))
		return;
	is_second_half = widths->was_narrow && widths->last + count == columns + 1;
	widths->varies_in_block |=
		!begins_block && count != (widths->last > 0 ? widths->last : columns);
	widths->was_narrow = count < columns && !is_second_half;
	widths->last = count;
	widths->narrow += widths->was_narrow;
	widths->full += count == columns;
	widths->padded += count == columns && ends_empty(cells);
	if (count > columns && (widths->width == 0 || count < widths->width)) {
		widths->width = count;
		widths->wide = 0;
	}
	widths->wide += count == widths->width;
}

static bool omits_empty_cells(const struct catalog_reader_widths *widths)
{
	const size_t others = widths->full + widths->wide;

	return widths->narrow > others || (widths->padded == 0 && widths->narrow >= 2 &&
					   FULL_PER_NARROW_MAX * widths->narrow >= others);
}

/* Whether a row lacks only the delimiters at the end of the header. */
static bool fills_named_columns(const struct table *table, const struct catalog_value *cells)
{
	for (size_t i = catalog_value_count(cells); i < table->columns->count; i++)
		if (table->columns->columns[i].has_name)
			return false;
	return !ends_empty(cells);
}

/* The rest of such a title may be a new one, or a remark such as "(discontinued)". */
static bool has_partly_struck_title(const struct table *table, const struct catalog_value *cells)
{
	for (size_t i = 0; i < table->columns->count && i < catalog_value_count(cells); i++)
		if (table->columns->columns[i].header.property == table->title &&
		    catalog_value_get(catalog_value_at(cells, i, NULL), "@partly_struck") != NULL)
			return true;
	return false;
}

const char *catalog_reader_fault_cells(const struct table *table, const struct catalog_value *cells,
				       const char **ret_expected)
{
	const struct catalog_reader_widths *widths = &table->widths;
	const size_t count = catalog_value_count(cells), columns = table->columns->count;
	const bool is_wide =
		widths->wide > widths->full + widths->narrow + PADDED_WEIGHT * widths->padded;
	const size_t regular = is_wide ? widths->width : columns;

	if (has_partly_struck_title(table, cells)) {
		*ret_expected =
			"a title in one piece; delete the struck part, or strike the whole title";
		return "a title that is partly struck through";
	}
	if (count == regular || !may_shift(table, cells))
		return NULL;
	if (count > regular) {
		*ret_expected = QUOTE_CELL;
		return MORE_CELLS;
	}
	if (!widths->varies_in_block || omits_empty_cells(widths) ||
	    fills_named_columns(table, cells))
		return NULL;
	*ret_expected = "one cell per column; add the missing delimiter, also for an empty cell";
	return "fewer cells than the other rows";
}
