/* node/http/ogc/items.c - the records of a collection, as a page or one at a time. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/export/ogc_record.h"
#include "catalog/ledger/hiding/display.h"
#include "node/answer/answer.h"
#include "node/http/ckan/lookup.h"
#include "node/http/export/item.h"
#include "node/http/ogc/ogc.h"
#include "node/http/ogc/search.h"

/* A page ends early when its entries have this size.  Many clients add the limit to the offset and
 * would then miss records, so it is several times the size of a real catalogue's largest page. */
#define PAGE_BYTES_MAX ((size_t)64 << 20)

struct page {
	const struct node_http_context *context;
	const struct catalog_member *member;
	struct catalog_txn *txn;
	struct catalog_buffer collection; /* its URL */
	size_t entry_bytes;
};

static int open_page(struct page *page, struct node_error *error)
{
	const struct node_http_context *context = page->context;
	int r = node_ogc_begin(context, &page->member, error);

	if (r != 0)
		return r;
	r = catalog_buffer_print(&page->collection, "%s/ogc/collections/%s%c",
				 node_ogc_base(context), context->request->member, '\0');
	if (r == 0)
		r = catalog_store_begin(context->store, &page->txn);
	if (r != 0) {
		catalog_buffer_close(&page->collection);
		return node_answer_failed(error, r, "records");
	}
	return 0;
}

static void close_page(struct page *page)
{
	catalog_store_end(page->txn);
	catalog_buffer_close(&page->collection);
}

/* Returns 0, -ENOENT if the entry is not a valid listing, -ENOMEM, -EIO. */
static int make_record(struct page *page, uint32_t log, uint64_t index,
		       struct catalog_value **ret_record)
{
	const struct node_http_item_place place = {page->context->charter,
						   node_ogc_base(page->context)};
	struct catalog_arrival arrival = {.log = log, .index = index};
	struct catalog_buffer bytes = {0};
	struct node_http_item item;
	int r = catalog_display_read(page->txn, log, index, &bytes, NULL);

	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &arrival.entry) != 0)
		r = -EIO;
	if (r == 0)
		r = catalog_arrival_of(page->txn, log, index, &arrival.place, &arrival.time_s);
	if (r == 0)
		r = node_http_item_read(&place, &arrival, &item);
	if (r == 0) {
		r = catalog_export_ogc_record_make(&item.item, (const char *)page->collection.bytes,
						   ret_record);
		r = node_http_item_result(&item, r, page->context->log);
		node_http_item_close(&item);
	}
	page->entry_bytes += bytes.len;
	catalog_buffer_close(&bytes);
	return r;
}

int node_ogc_items_one(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error)
{
	struct page page = {.context = context};
	struct catalog_value *record = NULL;
	struct node_ckan_entry at;
	int r = open_page(&page, ret_error);

	if (r != 0)
		return r;
	r = node_ckan_lookup_name(page.txn, node_ckan_of(context), context->request->id, &at,
				  ret_error);
	if (r == 0 && page.member != NULL && page.member->index != at.log)
		r = -ENOENT;
	if (r == 0 && (r = make_record(&page, at.log, at.index, &record)) == -ENOENT)
		r = node_answer_unexported(page.txn, context->charter, at.log, at.index, ret_error);
	close_page(&page);
	if (r == -ENOENT)
		return node_error_set(ret_error, r,
				      "record \"%.100s\" not found in this collection",
				      context->request->id);
	return r != 0 ? r : node_ogc_reply(context, 0, record, reply, ret_error);
}

/* Append a link to the same search at another position.  cursor may be NULL. */
static void add_page_link(const struct page *page, int *error, struct catalog_value *links,
			  const char *rel, const char *cursor, uint64_t offset)
{
	const struct node_http_request *request = page->context->request;
	char encoded[3 * NODE_HTTP_REQUEST_TARGET_MAX + 1];
	struct catalog_buffer url = {0};
	const char *mark = "?";
	int r = catalog_buffer_print(&url, "%s/items", (const char *)page->collection.bytes);

	for (size_t i = 0; r == 0 && i < request->parameter_count; i++) {
		const struct node_http_request_parameter *one = &request->parameters[i];

		if (strcmp(one->name, "cursor") == 0 || strcmp(one->name, "offset") == 0)
			continue;
		(void)catalog_url_segment(one->value, encoded); /* it fits */
		r = catalog_buffer_print(&url, "%s%s=%s", mark, one->name, encoded);
		mark = "&";
	}
	if (r == 0 && cursor != NULL) { /* the engine has checked that it is hexadecimal */
		r = catalog_buffer_print(&url, "%scursor=%s", mark, cursor);
		mark = "&";
	}
	if (r == 0 && offset > 0)
		r = catalog_buffer_print(&url, "%soffset=%" PRIu64, mark, offset);
	if (r == 0 && catalog_buffer_append(&url, "", 1) == 0)
		catalog_export_ogc_record_link(error, links, rel, (const char *)url.bytes,
					       CATALOG_EXPORT_OGC_RECORD_MEDIA, NULL);
	else
		*error = -ENOMEM;
	catalog_buffer_close(&url);
}

static int make_page(struct page *page, const struct catalog_found *found, uint64_t offset,
		     struct catalog_value **ret_document)
{
	const char *cursor = node_http_request_parameter(page->context->request, "cursor");
	struct catalog_value *records = catalog_value_new_list(), *links = catalog_value_new_list();
	struct catalog_value *document = catalog_map_new();
	size_t done = 0;
	int r = 0;

	for (; r == 0 && done < found->count && page->entry_bytes < PAGE_BYTES_MAX; done++) {
		struct catalog_value *record = NULL;

		r = make_record(page, found->hits[done].log, found->hits[done].index, &record);
		if (r == 0)
			catalog_map_push(&r, records, record);
		r = r == -ENOENT ? 0 : r;
	}
	add_page_link(page, &r, links, "self", cursor, offset);
	if (done < found->count)
		add_page_link(page, &r, links, "next", cursor, offset + done);
	else if (found->cursor != NULL)
		add_page_link(page, &r, links, "next", found->cursor, 0);
	catalog_export_ogc_record_link(&r, links, "collection",
				       (const char *)page->collection.bytes,
				       CATALOG_EXPORT_OGC_CATALOG_MEDIA, NULL);
	catalog_export_ogc_record_link(&r, links, "profile", CATALOG_EXPORT_OGC_RECORD_PROFILE,
				       NULL, NULL);
	catalog_map_text(&document, "type", "FeatureCollection");
	catalog_map_count(&document, "numberMatched", found->total);
	catalog_map_count(&document, "numberReturned", catalog_value_count(records));
	catalog_map_value(&document, "features", records);
	catalog_map_value(&document, "links", links);
	*ret_document = document;
	return r;
}

int node_ogc_items(struct node_http_context *context, struct node_http_reply *reply,
		   struct node_error *ret_error)
{
	struct page page = {.context = context};
	struct catalog_value *document = NULL;
	struct catalog_found found = {0};
	uint64_t offset;
	int r = open_page(&page, ret_error);

	if (r != 0)
		return r;
	r = node_ogc_search_find(context->request, page.member, node_ckan_of(context), page.txn,
				 &found, &offset, ret_error);
	if (r == 0 && (r = make_page(&page, &found, offset, &document)) != 0) {
		catalog_map_drop(&document);
		r = node_answer_failed(ret_error, r, "records");
	}
	close_page(&page);
	catalog_index_found_close(&found);
	return r != 0 ? r : node_ogc_reply(context, 0, document, reply, ret_error);
}
