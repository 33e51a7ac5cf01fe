#include "tools/reader/cells.h"

#include <errno.h>
#include <string.h>

#include "catalog/reader/magic.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/csv/csv.h"
#include "catalog/reader/workbook/workbook.h"
#include "node/reader/cells.h"
#include "tools/reader/channel.h"

#define SAMPLE_ROWS 100 /* that decide the delimiter */

static bool is_marked(const struct catalog_reader_row *row)
{
	for (size_t i = 0; i < catalog_value_count(row->cells); i++)
		if (catalog_reader_columns_is_struck(row->cells, i) ||
		    catalog_value_get(catalog_value_at(row->cells, i, NULL), "@partly_struck") !=
			    NULL)
			return true;
	return row->is_hidden;
}

int tools_cells_send_row(const struct catalog_reader_row *row)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_ITEM);
	/* The CSV parser leaves it to its caller to reject a row that is too wide. */
	bool is_too_wide = catalog_value_count(row->cells) > NODE_READER_CELLS_COLUMNS_MAX;
	size_t count = is_too_wide ? 0 : catalog_value_count(row->cells);

	node_reader_wire_put_number(out, row->line);
	node_reader_wire_put_number(out, row->cells == NULL || is_too_wide ? 1
					 : is_marked(row)                  ? 2
									   : 0);
	node_reader_wire_put_number(out, count);
	for (size_t i = 0; i < count; i++) {
		const struct catalog_value *cell = catalog_value_at(row->cells, i, NULL);
		const char *link = catalog_reader_columns_linked(row->cells, i), *text;

		if (catalog_value_type(cell) == CATALOG_VALUE_MAP)
			cell = catalog_value_get(cell, "@value");
		text = catalog_value_text(cell);
		node_reader_wire_put_text(out, text != NULL ? text : "");
		node_reader_wire_put_text(out, link != NULL ? link : "");
	}
	return tools_channel_end();
}

/* A catalog_reader_workbook_sheet. */
static int send_sheet(void *arg, const struct catalog_reader_rows *rows,
		      const struct catalog_reader_workbook_gaps *gaps)
{
	const uint64_t errors = gaps->errors + gaps->unsaved;
	struct catalog_reader_row row;
	int r = 0;

	(void)arg;
	while (r == 0) {
		r = rows->next(rows->arg, &row);
		if (r == 0)
			r = tools_cells_send_row(&row);
	}
	return r == -ENODATA ? tools_channel_numbers(&errors, 1) : r;
}

/* Count the rows with three or more cells; twice if the row before has as many.  Two cells count
 * for little, because one delimiter is often part of a text. */
static int count_even_rows(void *count, const struct catalog_reader_rows *rows,
			   const struct catalog_reader_workbook_gaps *gaps)
{
	struct catalog_reader_row row;
	size_t last = 0;
	int r = 0;

	(void)gaps;
	for (size_t i = 0; i < SAMPLE_ROWS && (r = rows->next(rows->arg, &row)) == 0; i++) {
		size_t width = catalog_value_count(row.cells);

		*(size_t *)count += width < 3 ? width == 2 : width == last ? 8 : 4;
		last = width;
	}
	return r == -ENODATA ? 0 : r;
}

static int pass_csv(struct catalog_reader_source *source, char delimiter,
		    catalog_reader_workbook_sheet each, void *arg)
{
	struct catalog_reader_csv *csv = NULL;
	int r = catalog_reader_csv_open(source, delimiter, &csv);
	const struct catalog_reader_rows *rows = r == 0 ? catalog_reader_csv_rows(csv) : NULL;

	if (r == 0)
		r = rows->rewind(rows->arg);
	if (r == 0)
		r = each(arg, rows, &(struct catalog_reader_workbook_gaps){0});
	catalog_reader_csv_close(csv);
	return r;
}

static int send_csv(struct catalog_reader_source *source, struct catalog_reader_error *error)
{
	int r = catalog_reader_magic_is(source->file, error)
			? -EBADMSG
			: catalog_reader_source_decode(source, NULL, NULL);
	char delimiter = ',';
	size_t best = 0;

	for (const char *candidate = "\t;|,"; r == 0 && *candidate != '\0'; candidate++) {
		size_t count = 0;

		r = pass_csv(source, *candidate, count_even_rows, &count);
		if (count > best) {
			best = count;
			delimiter = *candidate;
		}
	}
	return r != 0 ? r : pass_csv(source, delimiter, send_sheet, NULL);
}

int tools_cells_read(struct tools_request *request)
{
	const char *marker =
		node_reader_wire_text(&request->in, CATALOG_READER_WORKBOOK_NAME_BYTES);
	struct catalog_reader_source source;
	int r;

	if (!node_reader_wire_is_done(&request->in))
		return -EINVAL;
	r = catalog_reader_source_open("-", NULL, &source);
	if (r != 0)
		return r;
	r = marker[0] != '\0' || catalog_reader_workbook_is(source.file)
		    ? catalog_reader_workbook_each_sheet(&source, marker[0] != '\0' ? marker : NULL,
							 send_sheet, NULL, &request->error)
		    : send_csv(&source, &request->error);
	catalog_reader_source_close(&source);
	return r;
}
