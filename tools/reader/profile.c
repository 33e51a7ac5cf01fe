#include "tools/reader/profile.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/reader/profile/book.h"
#include "catalog/reader/profile/cut.h"
#include "catalog/reader/profile/stream.h"
#include "tools/reader/cells.h"
#include "tools/reader/channel.h"

#define PIECE_BYTES ((size_t)64 * 1024) /* of a file that is sent back */

static struct catalog_reader_result_header take_header(struct node_reader_in *in)
{
	struct catalog_reader_result_header header = {
		.row = (uint32_t)node_reader_wire_number(in, UINT32_MAX)};

	node_reader_wire_copy(in, header.digest, sizeof header.digest);
	return header;
}

static void put_table(struct node_reader_out *out, const struct catalog_reader_result *result)
{
	node_reader_wire_put_text(out, result->format);
	node_reader_wire_put_text(out, result->sheet);
	for (size_t i = 0; i < CATALOG_READER_RESULT_FLAW_COUNT; i++)
		node_reader_wire_put_number(out, result->flaws[i]);
	node_reader_wire_put_number(out, result->heading_count);
	for (size_t i = 0; i < result->heading_count; i++)
		node_reader_wire_put_text(out, result->headings[i]);
	for (size_t i = 0; i < result->column_count; i++)
		node_reader_wire_put_number(out, result->columns[i].hint);
}

static int send_result(const struct catalog_reader_result *result)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_RESULT);

	node_reader_wire_put_number(out, result->outcome);
	node_reader_wire_put_number(out, result->row_count);
	node_reader_wire_put_number(out, result->column_count);
	for (size_t i = 0; i < result->column_count; i++) {
		node_reader_wire_put_text(out, result->columns[i].name);
		node_reader_wire_put_number(out, result->columns[i].type);
	}
	node_reader_wire_put_text(out, result->dialect.delimiter);
	node_reader_wire_put_text(out, result->dialect.decimal);
	node_reader_wire_put_text(out, result->dialect.encoding);
	node_reader_wire_put_number(out, result->dialect.header_row);
	node_reader_wire_put_number(out, result->candidate_count);
	for (size_t i = 0; i < result->candidate_count; i++) {
		node_reader_wire_put_number(out, result->candidates[i].header.row);
		node_reader_wire_put_text(out, result->candidates[i].header.digest);
		node_reader_wire_put_text(out, result->candidates[i].text);
	}
	put_table(out, result);
	return tools_channel_end();
}

/* The parent reads no response before it has sent everything, so this continues after a failure r.
 */
static int receive_all(struct catalog_reader_stream *stream, int r)
{
	struct catalog_buffer buffer = {0};
	struct node_reader_in in = {.type = NODE_READER_ITEM};
	int file, received = 0;

	while (received == 0 && in.type == NODE_READER_ITEM) {
		received = tools_channel_receive(&buffer, &in, &file);
		while (received == 0 && r == 0 && in.rest.len > 0 && !in.is_bad)
			r = catalog_reader_stream_feed(
				stream, node_reader_wire_bytes(&in, NODE_READER_WIRE_BYTES_MAX));
	}
	catalog_buffer_close(&buffer);
	return received != 0 ? received : r;
}

int tools_profile_stream(struct tools_request *request)
{
	struct catalog_reader_result *result = malloc(sizeof *result);
	struct catalog_reader_stream *stream = NULL;
	int r = result == NULL ? -ENOMEM : catalog_reader_stream_new(&stream);
	struct catalog_reader_result_header confirmed = take_header(&request->in);

	r = receive_all(stream, r);
	if (r == 0)
		r = catalog_reader_stream_end(stream, &confirmed, result);
	if (r == 0)
		r = send_result(result);
	catalog_reader_stream_free(stream);
	free(result);
	return r;
}

static int send_sheet(const struct catalog_reader_result_sheet *sheet)
{
	struct node_reader_out *out = tools_channel_begin(NODE_READER_NOTE);

	node_reader_wire_put_text(out, sheet->name);
	node_reader_wire_put_number(out, sheet->is_hidden);
	node_reader_wire_put_number(out, sheet->is_described);
	node_reader_wire_put_number(out, sheet->is_unread);
	node_reader_wire_put_number(out, sheet->has_other_data);
	node_reader_wire_put_number(out, sheet->hidden_rows);
	node_reader_wire_put_number(out, sheet->hidden_columns);
	node_reader_wire_put_number(out, sheet->hidden_cells);
	node_reader_wire_put_number(out, sheet->comments);
	return tools_channel_end();
}

int tools_profile_workbook(struct tools_request *request)
{
	struct catalog_reader_result *result = malloc(sizeof *result);
	struct catalog_reader_source source = {0};
	int r = result == NULL ? -ENOMEM : catalog_reader_source_open("-", NULL, &source);
	struct catalog_reader_result_header confirmed = take_header(&request->in);
	struct catalog_reader_book_visitor visitor = {.row = tools_cells_send_row,
						      .sheet = send_sheet};

	if (request->in.rest.len > 0)
		visitor.wanted =
			node_reader_wire_text(&request->in, CATALOG_READER_RESULT_NAME_BYTES_MAX);
	if (request->in.rest.len > 0)
		visitor.lists_members = node_reader_wire_flag(&request->in);
	if (r == 0)
		r = catalog_reader_book_profile(&source, &confirmed,
						visitor.wanted != NULL ? &visitor : NULL, result);
	if (r == 0)
		r = send_result(result);
	catalog_reader_source_close(&source);
	free(result);
	return r;
}

int tools_profile_cut(struct tools_request *request)
{
	struct node_reader_in *in = &request->in;
	struct catalog_reader_result_cut cut = {0};
	struct catalog_buffer out = {0};
	uint64_t row;
	int r;

	cut.header_row = (uint32_t)node_reader_wire_number(in, INT32_MAX);
	cut.columns = (size_t)node_reader_wire_number(in, CATALOG_READER_RESULT_COLUMNS_MAX);
	while (in->rest.len > 0 && !in->is_bad)
		cut.is_removed[node_reader_wire_number(in, CATALOG_READER_RESULT_COLUMNS_MAX - 1)] =
			true;
	if (in->is_bad)
		return -EBADMSG;
	r = catalog_reader_cut_columns(request->text, &cut, &out, &row);
	if (r == -EDOM) {
		(void)tools_channel_numbers(&row, 1); /* the refusal stands without its row */
		r = -EBADMSG;
	}
	for (size_t at = 0; r == 0 && at < out.len; at += PIECE_BYTES) {
		node_reader_wire_put_bytes(
			tools_channel_begin(NODE_READER_ITEM),
			(struct catalog_span){out.bytes + at, out.len - at < PIECE_BYTES
								      ? out.len - at
								      : PIECE_BYTES});
		r = tools_channel_end();
	}
	catalog_buffer_close(&out);
	return r;
}
