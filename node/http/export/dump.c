#include "node/http/export/dump.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/export/export.h"
#include "node/http/export/item.h"

#define ENTRIES_MAX 200           /* looked at in one snapshot */
#define BYTES       (256u * 1024) /* after which a piece is sent */

struct dump {
	struct catalog_store *store;
	struct node_http_item_place place;
	struct node_log *log;
	const struct catalog_member *only; /* NULL: all members */
	uint64_t from;                     /* the place to go on from */
	bool has_ended;
	struct catalog_export export;
	struct catalog_buffer text;
	size_t read; /* of text */
	char *site, *base, *uri, *contact;
};

/* Write what the next entries put.  Returns 0, -EIO, -ENOMEM. */
static int write_some(struct dump *dump, struct catalog_txn *txn)
{
	struct catalog_arrival_walk *walk = NULL;
	uint32_t log = dump->only != NULL ? dump->only->index : 0;
	int r = catalog_arrival_walk_open(txn, dump->from, &walk);

	if (r == 0 && dump->only != NULL)
		catalog_arrival_walk_filter(walk, catalog_arrival_only(&log));
	for (size_t i = 0; i < ENTRIES_MAX && r == 0 && dump->text.len < BYTES; i++) {
		struct catalog_arrival arrival;
		struct node_http_item item;

		r = catalog_arrival_walk_next(walk, ENTRIES_MAX, &arrival);
		if (r != 0)
			break;
		r = node_http_item_read(&dump->place, &arrival, &item);
		if (r == 0)
			r = node_http_item_add_contacts(&item, txn, dump->place.charter,
							dump->base);
		if (r == -ENOENT)
			r = 0;
		else if (r == 0)
			r = node_http_item_export(&item, &dump->export, dump->log, &dump->text);
		node_http_item_close(&item);
	}
	if (walk != NULL)
		dump->from = catalog_arrival_walk_place(walk);
	catalog_arrival_walk_close(walk);
	if (r == -ENOENT) {
		dump->has_ended = true;
		return catalog_export_end(&dump->export, &dump->text);
	}
	return r == -EAGAIN ? 0 : r;
}

static ssize_t read_dump(void *arg, char *ret_bytes, size_t len_max)
{
	struct dump *dump = arg;
	size_t len;

	while (dump->read == dump->text.len) {
		struct catalog_txn *txn;
		int r;

		if (dump->has_ended)
			return 0;
		dump->text.len = dump->read = 0;
		r = catalog_store_begin(dump->store, &txn);
		if (r != 0)
			return r;
		r = write_some(dump, txn);
		catalog_store_end(txn);
		if (r != 0)
			return r;
	}
	len = dump->text.len - dump->read;
	if (len > len_max)
		len = len_max;
	memcpy(ret_bytes, dump->text.bytes + dump->read, len);
	dump->read += len;
	return (ssize_t)len;
}

static void end_dump(void *arg)
{
	struct dump *dump = arg;

	catalog_export_described_close(&dump->export.said);
	catalog_buffer_close(&dump->text);
	free(dump->site);
	free(dump->base);
	free(dump->uri);
	free(dump->contact);
	free(dump);
}

static int answer(struct node_http_context *context, enum catalog_export_format format,
		  struct node_http_reply *reply, struct node_error *ret_error)
{
	const char *member = node_http_request_parameter(context->request, "member");
	const char *page = node_http_request_parameter(context->request, "page");
	struct dump *dump;
	int r;

	/* Harvesters that cannot know ask for pages until there is none. */
	if (page != NULL && strcmp(page, "1") != 0)
		return node_error_set(ret_error, -ENOENT,
				      "page not found: all datasets are on page 1");
	dump = calloc(1, sizeof *dump);
	if (dump == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	reply->fresh = true;
	reply->stream = (struct node_http_reply_stream){.read = read_dump,
							.end = end_dump,
							.arg = dump,
							.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	if (member != NULL) {
		dump->only = catalog_charter_member_named(context->charter, member);
		if (dump->only == NULL)
			return node_error_set(ret_error, -ENOENT, "member \"%.40s\" not found",
					      member);
	}
	dump->store = context->store;
	dump->site = strdup(context->site);
	dump->base = strdup(context->base);
	dump->uri = strdup(context->site[0] != '\0' ? context->site : "urn:fedcat:catalog");
	if (context->contact != NULL && context->contact[0] != '\0')
		dump->contact = strdup(context->contact); /* NULL: as if nobody had told it */
	if (dump->site == NULL || dump->base == NULL || dump->uri == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	dump->log = context->log;
	dump->place = (struct node_http_item_place){context->charter, dump->site};
	dump->export = (struct catalog_export){
		.format = format,
		.catalogue = {.uri = dump->uri,
			      .title = catalog_charter_name(context->charter),
			      .contact = dump->contact},
	};
	r = catalog_export_begin(&dump->export, &dump->text);
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

int node_http_dump_data_json(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error)
{
	return answer(context, CATALOG_EXPORT_DATAJSON, reply, ret_error);
}

int node_http_dump_dcat_us_3(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error)
{
	return answer(context, CATALOG_EXPORT_DCAT_US_3, reply, ret_error);
}
