/* The profile of a data file.  Whatever the bytes are, the result passes the checks of
 * node/reader/profile.c, and splitting does not depend on where the pieces end. */
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/reader/profile/book.h"
#include "catalog/reader/profile/cut.h"
#include "catalog/reader/profile/split.h"
#include "catalog/reader/profile/stream.h"
#include "tests/fuzz/target.h"

static int check_row(const struct catalog_reader_row *row)
{
	if (row->cells != NULL && catalog_value_count(row->cells) == 0)
		abort();
	return 0;
}

static int check_sheet(const struct catalog_reader_result_sheet *sheet)
{
	if (!catalog_reader_result_is_heading(sheet->name) ||
	    sheet->hidden_columns > CATALOG_READER_RESULT_COLUMNS_MAX)
		abort();
	return 0;
}

static const struct catalog_reader_book_visitor visitor = {"", check_row, check_sheet, true};

static struct catalog_reader_result result;

static void check_result(void)
{
	require((result.column_count > 0) == (result.outcome == CATALOG_READER_RESULT_COMPLETE));
	require(result.outcome == CATALOG_READER_RESULT_COMPLETE || result.row_count == 0);
	for (size_t i = 0; i < result.column_count; i++) {
		const char *name = result.columns[i].name;

		require(name[0] != '\0' && catalog_utf8_is_text(name, strlen(name), false));
		require(result.columns[i].type < CATALOG_READER_RESULT_TYPE_COUNT);
		for (size_t k = 0; k < i; k++)
			require(strcmp(name, result.columns[k].name) != 0);
		require(result.columns[i].hint < CATALOG_READER_RESULT_HINT_COUNT);
	}
	for (size_t i = 0; i < result.heading_count; i++)
		require(catalog_reader_result_is_heading(result.headings[i]));
	for (size_t i = 0; i < CATALOG_READER_RESULT_FLAW_COUNT; i++)
		require(result.flaws[i] <= INT64_MAX);
	require(catalog_reader_result_is_heading(result.sheet));
}

static void check_stream(struct catalog_span bytes)
{
	struct catalog_reader_stream *stream = NULL;

	require(catalog_reader_stream_new(&stream) == 0);
	require(catalog_reader_stream_feed(stream, bytes) == 0);
	require(catalog_reader_stream_end(stream, NULL, &result) == 0);
	catalog_reader_stream_free(stream);
	require(result.row_count <= bytes.len);
	check_result();
}

/* A file that loses a column is a table with fewer columns. */
static void check_cut(struct catalog_span bytes)
{
	struct catalog_reader_result_cut cut = {
		result.dialect.header_row, result.column_count, {0}};
	struct catalog_reader_result_header header = {cut.header_row, CATALOG_READER_RESULT_CHOSEN};
	struct catalog_reader_stream *stream = NULL;
	struct catalog_buffer out = {0};
	uint64_t row;

	cut.is_removed[cut.columns > 0 ? bytes.len % cut.columns : 0] = true;
	if (catalog_reader_cut_columns(bytes, &cut, &out, &row) == 0) {
		require(catalog_reader_stream_new(&stream) == 0);
		require(catalog_reader_stream_feed(stream, catalog_buffer_span(&out)) == 0);
		require(catalog_reader_stream_end(stream, &header, &result) == 0);
		require(result.column_count > 0 &&
			(cut.columns == 0 || result.column_count < cut.columns));
	}
	catalog_reader_stream_free(stream);
	catalog_buffer_close(&out);
}

static void check_pieces(struct catalog_span bytes)
{
	struct catalog_reader_split *splits = calloc(2, sizeof *splits);
	const struct catalog_reader_tally *whole, *pieces;

	require(splits != NULL);
	splits[0].delimiter = splits[1].delimiter = ',';
	catalog_reader_split_feed(&splits[0], bytes);
	for (size_t i = 0; i < bytes.len; i++)
		catalog_reader_split_feed(&splits[1], (struct catalog_span){bytes.bytes + i, 1});
	require(catalog_reader_split_end(&splits[0]) == catalog_reader_split_end(&splits[1]));
	whole = &splits[0].tally;
	pieces = &splits[1].tally;
	require(whole->rows == pieces->rows && whole->width_max == pieces->width_max);
	require(memcmp(whole->types, pieces->types, sizeof whole->types) == 0);
	require(memcmp(whole->kinds, pieces->kinds, sizeof whole->kinds) == 0);
	require(whole->number == pieces->number);
	require(memcmp(whole->sample.text, pieces->sample.text, sizeof whole->sample.text) == 0);
	free(splits);
}

static void check_workbook(struct catalog_span bytes)
{
	struct catalog_reader_source source;

	require(catalog_reader_source_of_bytes(bytes, &source) == 0);
	if (catalog_reader_book_profile(&source, NULL, &visitor, &result) == 0)
		check_result();
	catalog_reader_source_close(&source);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct catalog_span bytes = {data, size};

	check_stream(bytes);
	check_cut(bytes);
	check_pieces(bytes);
	check_workbook(bytes);
	return 0;
}
