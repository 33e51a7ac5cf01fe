#include "node/reader/cut.h"

#include <errno.h>

#include "node/temporary.h"

struct receiver {
	FILE *out;
	uint64_t row;
};

/* A node_reader_response.  The stream remembers an error of writing. */
static int take_response(void *arg, struct node_reader_in *in)
{
	struct receiver *receiver = arg;
	struct catalog_span bytes;

	if (in->type == NODE_READER_RESULT) {
		receiver->row = node_reader_wire_number(in, INT64_MAX);
	} else if (in->type == NODE_READER_ITEM) {
		bytes = node_reader_wire_bytes(in, NODE_READER_WIRE_BYTES_MAX);
		(void)fwrite(bytes.bytes, 1, bytes.len, receiver->out); /* see ferror() below */
	}
	return 0;
}

int node_reader_cut_columns(struct node_reader *reader, int file,
			    const struct catalog_reader_result_cut *cut, FILE *out,
			    uint64_t *ret_row, struct node_error *ret_error)
{
	struct node_reader_out *request = node_reader_request(reader, NODE_READER_CUT);
	struct receiver receiver = {out, 0};
	int r;

	node_reader_wire_put_number(request, cut->header_row);
	node_reader_wire_put_number(request, cut->columns);
	for (size_t i = 0; i < CATALOG_READER_RESULT_COLUMNS_MAX; i++)
		if (cut->is_removed[i])
			node_reader_wire_put_number(request, i);
	r = node_reader_call(reader, file, take_response, &receiver, ret_error);
	*ret_row = receiver.row;
	if (r == -EBADMSG && receiver.row > 0)
		return -EDOM;
	if (r == 0 && fflush(out) != 0)
		return node_temporary_failed(ret_error, -errno);
	return r == 0 && ferror(out) ? node_temporary_failed(ret_error, -EIO) : r;
}
