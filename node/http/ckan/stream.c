#include "node/http/ckan/stream.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "node/http/ckan/dataset.h"
#include "node/http/ckan/field.h"

#define STEP_BYTES ((size_t)64 * 1024) /* made with one snapshot, or one dataset that is longer */

struct stream {
	struct node_ckan *ckan;
	enum node_ckan_stream_what what;
	uint64_t generation;
	struct catalog_value *fields;
	char *site, *base;
	uint32_t *rows;
	size_t count, next;
	bool has_one, has_ended;
	struct catalog_buffer text, after;
	size_t read; /* of text */
};

static void end_stream(void *arg)
{
	struct stream *stream = arg;

	if (stream == NULL)
		return;
	catalog_value_free(stream->fields);
	catalog_buffer_close(&stream->text);
	catalog_buffer_close(&stream->after);
	free(stream->site);
	free(stream->base);
	free(stream->rows);
	free(stream);
}

static int write_row(struct stream *stream, struct catalog_txn *txn, uint32_t row)
{
	struct catalog_value *value = NULL;
	int r;

	if (stream->what == NODE_CKAN_STREAM_DATASETS) {
		r = catalog_value_count(stream->fields) > 0
			    ? node_ckan_dataset_make(stream->ckan, txn, row, stream->site,
						     stream->base, &value)
			    : node_ckan_dataset_make_exact(stream->ckan, txn, row, stream->site,
							   stream->base, &value);
		if (r == 0 && catalog_value_count(stream->fields) > 0)
			r = node_ckan_field_select(stream->fields, &value);
	} else if (node_ckan_registry_row(stream->ckan->registry, row)->is_live) {
		value = catalog_value_new_string(
			node_ckan_registry_name(stream->ckan->registry, row));
		r = value != NULL ? 0 : -ENOMEM;
	} else {
		r = -ENOENT;
	}
	if (r == 0 && stream->has_one)
		r = catalog_buffer_append(&stream->text, ",\n", 2);
	if (r == 0)
		r = catalog_json_write(value, CATALOG_JSON_COMPACT, &stream->text);
	stream->has_one = stream->has_one || r == 0;
	catalog_value_free(value);
	return r == -ENOENT ? 0 : r; /* its place is empty */
}

/* Make the next part of the text. */
static int make(struct stream *stream)
{
	struct catalog_txn *txn;
	int r;

	stream->text.len = stream->read = 0;
	if (stream->next == stream->count) {
		stream->has_ended = true;
		return catalog_buffer_append(&stream->text, stream->after.bytes, stream->after.len);
	}
	r = node_ckan_registry_begin(stream->ckan->registry, stream->ckan->store,
				     stream->ckan->charter, &txn);
	if (r != 0)
		return r;
	if (node_ckan_registry_generation(stream->ckan->registry) != stream->generation)
		r = -EIO; /* rows have other numbers: the client sees that it is cut */
	while (r == 0 && stream->next < stream->count && stream->text.len < STEP_BYTES)
		r = write_row(stream, txn, stream->rows[stream->next++]);
	node_ckan_registry_end(stream->ckan->registry, txn);
	return r;
}

static ssize_t read_stream(void *arg, char *ret_bytes, size_t len_max)
{
	struct stream *stream = arg;
	size_t len;

	while (stream->read == stream->text.len) {
		int r = stream->has_ended ? 0 : make(stream);

		if (r != 0)
			return r;
		if (stream->has_ended && stream->read == stream->text.len)
			return 0;
	}
	len = stream->text.len - stream->read;
	len = len < len_max ? len : len_max;
	memcpy(ret_bytes, stream->text.bytes + stream->read, len);
	stream->read += len;
	return (ssize_t)len;
}

int node_ckan_stream_send(const struct node_http_context *http,
			  const struct node_ckan_stream_question *question,
			  struct node_http_reply *reply)
{
	struct stream *stream = calloc(1, sizeof *stream);

	if (stream == NULL) {
		free(question->rows);
		return -ENOMEM;
	}
	*stream = (struct stream){.ckan = node_ckan_of(http),
				  .what = question->what,
				  .generation = question->generation,
				  .site = strdup(http->site),
				  .base = strdup(http->base),
				  .rows = question->rows,
				  .count = question->count};
	if (question->fields != NULL)
		stream->fields = catalog_value_clone(question->fields);
	if (stream->site == NULL || stream->base == NULL ||
	    (question->fields != NULL && stream->fields == NULL) ||
	    catalog_buffer_append(&stream->text, question->before->bytes, question->before->len) !=
		    0 ||
	    catalog_buffer_append(&stream->after, question->after->bytes, question->after->len) !=
		    0) {
		end_stream(stream);
		return -ENOMEM;
	}
	reply->stream = (struct node_http_reply_stream){.read = read_stream,
							.end = end_stream,
							.arg = stream,
							.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	return node_http_reply_settle(reply);
}
