/* A map holds the listings whose newest entry lies in a range of places, so that what changes moves
 * from its map to the last, and a crawler reads little again. */
#include "node/http/export/sitemap.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#include "catalog/export/xml.h"
#include "catalog/model/address.h"
#include "catalog/model/stored.h"
#include "node/http/export/item.h"
#include "node/http/scope.h"

#define NAMESPACE "http://www.sitemaps.org/schemas/sitemap/0.9"

/* Where the addresses begin; absolute ones are what the protocol wants. */
static const char *address_of(const struct node_http_context *context)
{
	return context->scope != NULL ? context->scope->url : context->base;
}

int node_http_sitemap_robots(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error)
{
	/* Searches can be combined without end, so queries are closed, except for a language alone
	 * and on datasets' pages.  The longest rule wins, or for older crawlers the first. */
	static const char *const site[][2] = {{"Disallow", "/?lang=*&"},
					      {"Allow", "/?lang="},
					      {"Disallow", "/?"},
					      {"Disallow", "/search."},
					      {NULL, NULL}};
	static const char *const node[][2] = {{"Disallow", "/?"},
					      {"Disallow", "/api/v1/search"},
					      {"Allow", "/members/*/logo?"},
					      {"Allow", "/members/*/listing/"},
					      {"Disallow", "/members/*?lang=*&"},
					      {"Allow", "/members/*?lang="},
					      {"Disallow", "/members/*?"},
					      {NULL, NULL}};
	const char *const(*rules)[2] = context->scope != NULL ? site : node;
	int r = catalog_buffer_print(&reply->body, "User-agent: *\n");

	for (size_t i = 0; r == 0 && rules[i][0] != NULL; i++)
		r = catalog_buffer_print(&reply->body, "%s: %s%s\n", rules[i][0],
					 context->scope != NULL ? "" : context->prefix,
					 rules[i][1]);
	if (r == 0)
		r = catalog_buffer_print(&reply->body, "\nSitemap: %s/sitemap.xml\n",
					 address_of(context));
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

int node_http_sitemap_index(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error)
{
	struct catalog_export_xml xml = {.buffer = &reply->body};
	struct catalog_txn *txn;
	uint64_t end = 0;
	int64_t newest_s;
	int r = catalog_store_begin(context->store, &txn);

	if (r == 0) {
		r = catalog_arrival_end(txn, &end, &newest_s);
		catalog_store_end(txn);
	}
	if (r != 0)
		return node_error_set(ret_error, r, "cannot read the store");
	catalog_export_xml_put(&xml, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
				     "<sitemapindex xmlns=\"" NAMESPACE "\">\n");
	for (uint64_t i = 0; i * NODE_HTTP_SITEMAP_PLACES <= end && xml.error == 0; i++) {
		struct catalog_buffer url = {0};

		xml.error = catalog_buffer_print(&url, "%s/sitemap-%" PRIu64 ".xml%c",
						 address_of(context), i + 1, '\0');
		catalog_export_xml_put(&xml, "<sitemap>");
		if (xml.error == 0)
			catalog_export_xml_element(&xml, "loc", NULL, NULL,
						   (const char *)url.bytes);
		catalog_export_xml_put(&xml, "</sitemap>\n");
		catalog_buffer_close(&url);
	}
	catalog_export_xml_put(&xml, "</sitemapindex>\n");
	return xml.error == 0 ? 0 : node_error_set(ret_error, xml.error, "out of memory");
}

/* One listing's address. */
static int write_address(struct node_http_context *context, const struct catalog_arrival *arrival,
			 struct catalog_export_xml *xml)
{
	const struct catalog_member *member =
		catalog_charter_member(context->charter, arrival->log);
	char segment[3 * CATALOG_ID_BYTES_MAX + 1], date[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_buffer url = {0};

	if (member == NULL || arrival->is_hidden || arrival->entry.kind != CATALOG_ENTRY_PUT ||
	    catalog_stored_is_invalid(arrival->entry.body))
		return 0;
	(void)catalog_address_segment(CATALOG_ADDRESS_PAGE, arrival->entry.id, segment);
	catalog_date_from_seconds(arrival->time_s, date);
	xml->error = catalog_buffer_print(&url, "%s%s%s/listing/%s/%s%c", address_of(context),
					  context->scope != NULL ? "" : "/members/",
					  context->scope != NULL ? "" : member->name, member->name,
					  segment, '\0');
	if (xml->error == 0) {
		catalog_export_xml_put(xml, "<url>");
		catalog_export_xml_element(xml, "loc", NULL, NULL, (const char *)url.bytes);
		catalog_export_xml_element(xml, "lastmod", NULL, NULL, date);
		catalog_export_xml_put(xml, "</url>\n");
	}
	catalog_buffer_close(&url);
	return xml->error;
}

static int write_part(struct node_http_context *context, struct catalog_txn *txn, uint64_t from,
		      struct catalog_export_xml *xml)
{
	struct catalog_arrival_walk *walk = NULL;
	struct catalog_arrival arrival;
	uint32_t log = context->scope != NULL ? context->scope->member->index : 0;
	int r = catalog_arrival_walk_open(txn, from, &walk);

	if (r == 0 && context->scope != NULL)
		catalog_arrival_walk_filter(walk, catalog_arrival_only(&log));
	while (r == 0) {
		r = catalog_arrival_walk_next(walk, NODE_HTTP_SITEMAP_PLACES, &arrival);
		if (r != 0 || arrival.place >= from + NODE_HTTP_SITEMAP_PLACES)
			break;
		r = write_address(context, &arrival, xml);
	}
	catalog_arrival_walk_close(walk);
	return r == -ENOENT || r == -EAGAIN ? 0 : r;
}

int node_http_sitemap_part(struct node_http_context *context, struct node_http_reply *reply,
			   struct node_error *ret_error)
{
	struct catalog_export_xml xml = {.buffer = &reply->body};
	struct catalog_txn *txn;
	uint64_t number, end = 0;
	int64_t newest_s;
	char *rest;
	int r;

	number = strtoull(context->request->member, &rest, 10); /* too large if it overflows */
	r = catalog_store_begin(context->store, &txn);
	if (r != 0)
		return node_error_set(ret_error, r, "cannot read the store");
	r = catalog_arrival_end(txn, &end, &newest_s);
	if (r == 0 &&
	    (*rest != '\0' || number == 0 || number - 1 > end / NODE_HTTP_SITEMAP_PLACES)) {
		catalog_store_end(txn);
		return node_error_set(ret_error, -ENOENT, "sitemap not found; see /sitemap.xml");
	}
	catalog_export_xml_put(&xml, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset "
				     "xmlns=\"" NAMESPACE "\">\n<url>");
	catalog_export_xml_element(&xml, "loc", NULL, NULL, address_of(context));
	catalog_export_xml_put(&xml, "</url>\n");
	if (r == 0)
		r = write_part(context, txn, (number - 1) * NODE_HTTP_SITEMAP_PLACES, &xml);
	catalog_store_end(txn);
	catalog_export_xml_put(&xml, "</urlset>\n");
	if (r == 0)
		r = xml.error;
	return r == 0 ? 0 : node_error_set(ret_error, r, "cannot read the store");
}
