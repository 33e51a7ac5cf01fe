#include "catalog/reader/table/left_out.h"

#include <inttypes.h>
#include <string.h>

#include "catalog/reader/core/sink.h"
#include "catalog/format/text/text.h"

#define TOLD_BYTES 80 /* of a row */

void catalog_reader_left_out_add(struct catalog_reader_left_out *left_out,
				 const struct catalog_reader_row *row, const char *text)
{
	char room[32];

	if (left_out->rows++ > 0)
		return;
	left_out->line = row->line;
	for (size_t i = 0; text == NULL && i < catalog_value_count(row->cells); i++)
		text = catalog_reader_columns_cell(row->cells, i, room);
	snprintf(left_out->text, sizeof left_out->text, "%s", text == NULL ? "" : text);
}

void catalog_reader_left_out_note(const struct catalog_reader_left_out *left_out, const char *code,
				  const char *why, const struct catalog_reader_options *options)
{
	const char *text = left_out->text;

	if (left_out->rows == 0)
		return;
	catalog_reader_sink_note(
		options, "rows", "", code, "%zu row%s %s, for example line %" PRIu64 ": \"%.*s\"",
		left_out->rows, left_out->rows == 1 ? "" : "s", why, left_out->line,
		(int)catalog_reader_text_cut(text, strlen(text), TOLD_BYTES), text);
}

void catalog_reader_left_out_row(const struct catalog_reader_options *options, uint64_t line,
				 const char *why)
{
	catalog_reader_sink_note(options, "rows", "", "line",
				 "line %" PRIu64 " was skipped because it %s", line, why);
}

void catalog_reader_left_out_hidden(const struct catalog_reader_options *options, size_t rows)
{
	if (rows == 0)
		return;
	catalog_reader_sink_note(
		options, "rows", "", "hidden",
		"%zu hidden row%s skipped; to publish %s, add --include hidden, or unhide rows "
		"and clear filters in the workbook",
		rows, rows == 1 ? "" : "s", rows == 1 ? "it" : "them");
}

void catalog_reader_left_out_all(const struct catalog_reader_options *options, uint64_t header)
{
	catalog_reader_sink_note(options, "rows", "", "empty",
				 "line %" PRIu64
				 " was read as the header, but there are no datasets below it",
				 header);
}
