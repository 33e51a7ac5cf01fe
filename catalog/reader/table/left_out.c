#include "catalog/reader/table/left_out.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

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
	struct catalog_reader_note note = {.kind = "rows", .name = "", .code = code};
	const char *text = left_out->text;
	char sentence[300];

	if (options->noted == NULL || left_out->rows == 0)
		return;
	snprintf(sentence, sizeof sentence, "%zu row%s %s, for example line %" PRIu64 ": \"%.*s\"",
		 left_out->rows, left_out->rows == 1 ? "" : "s", why, left_out->line,
		 (int)catalog_reader_text_cut(text, strlen(text), TOLD_BYTES), text);
	note.text = sentence;
	options->noted(options->noted_arg, &note);
}

void catalog_reader_left_out_row(const struct catalog_reader_options *options, uint64_t line,
				 const char *why)
{
	struct catalog_reader_note note = {.kind = "rows", .name = "", .code = "line"};
	char text[80];

	if (options->noted == NULL)
		return;
	snprintf(text, sizeof text, "line %" PRIu64 " was skipped because it %s", line, why);
	note.text = text;
	options->noted(options->noted_arg, &note);
}

void catalog_reader_left_out_hidden(const struct catalog_reader_options *options, size_t rows)
{
	struct catalog_reader_note note = {.kind = "rows", .name = "", .code = "hidden"};
	char text[200];

	if (options->noted == NULL || rows == 0)
		return;
	snprintf(text, sizeof text,
		 "%zu hidden row%s skipped; to publish %s, add --include hidden, or unhide rows "
		 "and clear filters in the workbook",
		 rows, rows == 1 ? "" : "s", rows == 1 ? "it" : "them");
	note.text = text;
	options->noted(options->noted_arg, &note);
}

void catalog_reader_left_out_all(const struct catalog_reader_options *options, uint64_t header)
{
	struct catalog_reader_note note = {.kind = "rows", .name = "", .code = "empty"};
	char text[100];

	if (options->noted == NULL)
		return;
	snprintf(text, sizeof text,
		 "line %" PRIu64 " was read as the header, but there are no datasets below it",
		 header);
	note.text = text;
	options->noted(options->noted_arg, &note);
}
