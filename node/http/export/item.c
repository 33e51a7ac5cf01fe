#include "node/http/export/item.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/url.h"
#include "catalog/format/contact.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/address.h"
#include "catalog/base/value_get.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/terms.h"
#include "node/answer/show.h"
#include "node/crash.h"
#include "node/evidence.h"
#include "node/http/api/api.h"
#include "node/http/export/canonical.h"
#include "node/http/send.h"

/* Give the item its names and links; its listing is there. */
static int name_it(const struct node_http_item_place *place, const struct catalog_member *member,
		   const char *id, struct node_http_item *item)
{
	char segment[3 * CATALOG_ID_BYTES_MAX + 1];
	int r;

	node_crash_note_listing(member->name, id);
	catalog_name_of(catalog_charter_federation(place->charter), member->name, id, &item->name);
	(void)catalog_address_segment(CATALOG_ADDRESS_PAGE, id, segment);
	item->links = catalog_value_new_map();
	r = item->links == NULL ? -ENOMEM : 0;
	if (r == 0)
		r = catalog_buffer_print(&item->path, "%s/%s%c", member->name, segment, '\0');
	if (r == 0)
		r = catalog_name_iri(place->site, member->name, id, &item->name, &item->iri);
	if (r == 0 && place->site[0] != '\0')
		r = catalog_buffer_print(&item->page, "%s/listing/%s%c", place->site,
					 item->path.bytes, '\0');
	if (r == 0 && place->site[0] != '\0')
		r = node_evidence_set(item->links, place->site, member->name, id);
	if (r < 0)
		return r;
	catalog_date_from_seconds(item->taken_s, item->taken);
	item->item.member = member->name;
	item->item.member_title = member->title;
	item->item.id = id;
	item->item.uri = (const char *)item->iri.bytes;
	item->item.urn = item->name.urn;
	item->item.slug = item->name.slug;
	item->item.page = (const char *)item->page.bytes; /* NULL: none */
	item->item.taken = item->taken;
	item->item.receipt = catalog_value_text(catalog_value_get(item->links, "receipt"));
	item->item.log = catalog_value_text(catalog_value_get(item->links, "log"));
	return 0;
}

int node_http_item_read(const struct node_http_item_place *place,
			const struct catalog_arrival *arrival, struct node_http_item *ret_item)
{
	const struct catalog_member *member = catalog_charter_member(place->charter, arrival->log);
	int r;

	*ret_item = (struct node_http_item){.taken_s = arrival->time_s};
	if (member == NULL || arrival->is_hidden || arrival->entry.kind != CATALOG_ENTRY_PUT)
		return -ENOENT;
	r = catalog_stored_decode(arrival->entry.body, CATALOG_LISTING_KNOWN_KEYS,
				  &ret_item->listing);
	ret_item->item.listing = ret_item->listing;
	if (r == 0)
		r = name_it(place, member, arrival->entry.id, ret_item);
	if (r == 0)
		return 0;
	node_http_item_close(ret_item);
	return r == -ENOMEM ? r : -ENOENT;
}

/* When the entry of this index came here; when it was signed if that is not known. */
static int64_t when(struct node_http_context *context, const struct catalog_member *member,
		    const struct catalog_value *entry)
{
	struct catalog_txn *txn;
	uint64_t at;
	int64_t time_s = 0;

	if (catalog_store_begin(context->store, &txn) != 0)
		return 0;
	if (catalog_arrival_of(txn, member->index, catalog_value_get_count(entry, "index"), &at,
			       &time_s) != 0)
		time_s = 0;
	catalog_store_end(txn);
	return time_s;
}

int node_http_item_of(struct node_http_context *context, const struct catalog_value *show,
		      struct node_http_item *ret_item)
{
	const struct node_http_item_place place = {context->charter, context->site};
	const char *name = catalog_value_get_text(catalog_value_get(show, "member"), "name");
	const struct catalog_member *member = catalog_charter_member_named(context->charter, name);
	int r;

	*ret_item = (struct node_http_item){0};
	if (catalog_value_type(catalog_value_get(show, "listing")) != CATALOG_VALUE_MAP)
		return -ENODATA;
	if (member == NULL)
		return -EIO;
	ret_item->taken_s = when(context, member, catalog_value_get(show, "entry"));
	ret_item->item.listing = catalog_value_get(show, "listing");
	ret_item->item.shares_landing_page = catalog_value_get_bool(show, "shares_landing_page");
	ret_item->item.pin = node_show_pin(show);
	r = name_it(&place, member, catalog_value_get_text(show, "id"), ret_item);
	if (r == 0 && catalog_value_get(show, "current") != NULL) {
		node_evidence_pin(&ret_item->links, ret_item->item.pin);
		ret_item->item.receipt = catalog_value_find_text(ret_item->links, "receipt");
		ret_item->item.log = catalog_value_find_text(ret_item->links, "log");
	}
	if (r < 0)
		node_http_item_close(ret_item);
	return r;
}

static bool needs_landing_page(const struct catalog_value *listing)
{
	return catalog_value_get(listing, "landingPage") == NULL &&
	       (catalog_contact_needs_request(listing) ||
		catalog_terms_is_marked(catalog_value_get(listing, "extra")));
}

int node_http_item_add_contacts(struct node_http_item *item, struct catalog_txn *txn,
				const struct catalog_charter *charter, const char *local)
{
	const char *name = item->item.member, *base;
	struct node_http_canonical_home home;
	int r = node_http_canonical_find(txn, charter, catalog_charter_member_named(charter, name),
					 local, (int64_t)time(NULL), &home);

	if (r != 0)
		return r;
	base = home.has_sites && home.url[0] != '\0' ? home.url : local;
	if (home.contact[0] != '\0')
		r = catalog_buffer_append(&item->email, home.contact, strlen(home.contact) + 1);
	if (r == 0 && needs_landing_page(item->item.listing) && catalog_url_check(base) == 0)
		r = catalog_buffer_print(&item->landing_page, "%s/members/%s/listing/%s%c", base,
					 name, item->path.bytes, '\0');
	item->item.member_email = (const char *)item->email.bytes;
	item->item.landing_page = (const char *)item->landing_page.bytes;
	return r;
}

int node_http_item_cite(const struct node_http_context *context, struct node_http_item *item,
			enum catalog_export_cite_style style, struct catalog_buffer *text)
{
	if (style != CATALOG_EXPORT_CITE_DATACITE && item->item.page == NULL &&
	    context->base[0] != '\0' &&
	    catalog_buffer_print(&item->page, "%s/listing/%s%c", context->base, item->path.bytes,
				 '\0') == 0)
		item->item.page = (const char *)item->page.bytes;
	return catalog_export_cite_write(style, &item->item, text);
}

/* Ask for a listing by another id than the request's: that and the end of the path's template. */
static int ask_longer(struct node_http_context *context, struct catalog_value **ret_show,
		      struct node_error *ret_error)
{
	const char *tail = strstr(context->request->route->path, "{id}");
	struct node_http_request *longer;
	int r;

	if (tail == NULL)
		return -ENOENT; /* a hit of a search, which is gone */
	tail += strlen("{id}");
	longer = calloc(1, sizeof *longer);
	if (longer == NULL)
		return -ENOMEM;
	*longer = *context->request; /* its member and parameters still point into that request */
	(void)snprintf(longer->text, sizeof longer->text, "%s%s", context->request->id, tail);
	longer->id = longer->text;
	r = node_http_api_ask_show(context->session, longer, "", ret_show, ret_error);
	free(longer);
	return r;
}

int node_http_item_find(struct node_http_context *context, struct node_http_item *ret_item,
			struct node_error *ret_error)
{
	struct catalog_value *show = NULL;
	struct node_error other;
	int r = node_http_api_ask_show(context->session, context->request, "", &show, ret_error);

	if (r == -ENOENT) {
		int longer = ask_longer(context, &show, &other);

		if (longer == 0)
			r = 0;
		else if (longer == CATALOG_HIDDEN_ERROR || longer == -ENODATA ||
			 longer == CATALOG_STORED_INVALID_ERROR || longer == CATALOG_HOLE_ERROR)
			r = node_error_copy(ret_error, longer, &other);
	}
	if (r != 0)
		return r;
	r = node_http_item_of(context, show, ret_item);
	if (r == 0) { /* the item keeps what it points into */
		ret_item->listing = show;
		ret_item->item.id = catalog_value_get_text(show, "id");
		return 0;
	}
	if (r == -ENODATA)
		r = node_error_set(ret_error, r, "this listing was withdrawn");
	else
		r = node_error_set(ret_error, r, "out of memory");
	catalog_value_free(show);
	return r;
}

int node_http_item_redirect(struct node_http_context *context, const struct node_http_item *item,
			    struct node_http_reply *reply)
{
	static const enum node_http_request_form forms[] = {
		NODE_HTTP_REQUEST_HTML, NODE_HTTP_REQUEST_TURTLE, NODE_HTTP_REQUEST_RDFXML,
		NODE_HTTP_REQUEST_JSONLD};
	char segment[CATALOG_ADDRESS_SEGMENT_BYTES];
	struct catalog_buffer target = {0};
	bool prefers_other = false;
	const char *accept;
	unsigned weight;
	int r;

	if (strcmp(item->item.id, context->request->id) == 0)
		return 0;
	reply->chosen = true;
	accept = node_http_send_header(context->connection, "Accept");
	weight = node_http_request_weight(accept, node_http_request_type(context->form));
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
		prefers_other |=
			node_http_request_weight(accept, node_http_request_type(forms[i])) > weight;
	if (!prefers_other)
		return 0;
	r = catalog_buffer_print(
		&target, "%s/dataset/%s/%s%c", context->base, item->item.member,
		catalog_address_segment(CATALOG_ADDRESS_IRI, item->item.id, segment), '\0');
	if (r == 0)
		r = node_http_reply_redirect(reply, (const char *)target.bytes);
	catalog_buffer_close(&target);
	return r == 0 ? 1 : r;
}

int node_http_item_result(const struct node_http_item *item, int r, struct node_log *log)
{
	if (r == 0 || catalog_export_lacked_memory(r))
		return r;
	if (log != NULL)
		node_log_line(log, NODE_LOG_WARNING,
			      "cannot convert the listing %s/%s; it is left out of an export",
			      item->item.member, item->item.id);
	return -ENOENT;
}

int node_http_item_export(const struct node_http_item *item, struct catalog_export *export,
			  struct node_log *log, struct catalog_buffer *buffer)
{
	int r;

	assert(export->format != CATALOG_EXPORT_NATIVE);
	r = node_http_item_result(item, catalog_export_listing(export, &item->item, buffer), log);
	return r == -ENOENT ? 0 : r; /* a failure leaves the buffer unchanged */
}

void node_http_item_close(struct node_http_item *item)
{
	catalog_buffer_close(&item->iri);
	catalog_buffer_close(&item->page);
	catalog_buffer_close(&item->email);
	catalog_buffer_close(&item->landing_page);
	catalog_buffer_close(&item->path);
	catalog_value_free(item->links);
	catalog_value_free(item->listing);
	item->links = item->listing = NULL;
}
