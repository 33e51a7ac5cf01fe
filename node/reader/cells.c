#include "node/reader/cells.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/utf8.h"

static const char *take_text(struct node_reader_in *in, struct node_reader_cells_row *row)
{
	const char *text = node_reader_wire_text(in, NODE_READER_WIRE_BYTES_MAX);

	if (catalog_utf8_check(text, strlen(text)) != 0)
		row->is_unreadable = true;
	return text;
}

int node_reader_cells_take(struct node_reader_in *in, struct node_reader_cells_row *ret_row)
{
	uint64_t state;

	ret_row->number = node_reader_wire_number(in, INT64_MAX);
	state = node_reader_wire_number(in, 2);
	ret_row->is_unreadable = state == 1;
	ret_row->is_marked = state == 2;
	ret_row->count = (size_t)node_reader_wire_number(in, NODE_READER_CELLS_COLUMNS_MAX);
	for (size_t i = 0; i < ret_row->count; i++) {
		ret_row->cells[i].text = take_text(in, ret_row);
		ret_row->cells[i].link = take_text(in, ret_row);
	}
	if (ret_row->is_unreadable)
		ret_row->count = 0;
	return node_reader_wire_is_done(in) ? 0 : -EBADMSG;
}

/* A node_reader_response.  node_reader_call() reports a message that is invalid. */
static int take_response(void *arg, struct node_reader_in *in)
{
	const struct node_reader_cells_handler *handler = arg;
	struct node_reader_cells_row row;
	uint64_t errors;

	if (in->type == NODE_READER_ITEM)
		return node_reader_cells_take(in, &row) == 0 ? handler->row(handler->arg, &row) : 0;
	if (in->type != NODE_READER_RESULT)
		return 0;
	errors = node_reader_wire_number(in, INT64_MAX);
	return node_reader_wire_is_done(in) ? handler->end_sheet(handler->arg, errors) : 0;
}

int node_reader_cells_read(struct node_reader *reader, int file, const char *marker,
			   const struct node_reader_cells_handler *handler,
			   struct node_error *ret_error)
{
	struct node_reader_cells_handler copy = *handler;

	node_reader_wire_put_text(node_reader_request(reader, NODE_READER_CELLS), marker);
	return node_reader_call(reader, file, take_response, &copy, ret_error);
}
