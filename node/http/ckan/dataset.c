#include "node/http/ckan/dataset.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/export/ckan_part.h"
#include "catalog/ledger/hiding/display.h"
#include "catalog/model/address.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/storage.h"
#include "node/http/export/item.h"

#define VERSIONS_MAX 64 /* of one listing that are followed back */

/* Read an entry without its body, whether or not it is hidden. */
static int read_head(struct catalog_txn *txn, struct node_ckan_entry at,
		     struct catalog_entry *ret_entry)
{
	struct catalog_buffer bytes = {0};
	int r = catalog_log_read(txn, at.log, at.index, &bytes);

	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), ret_entry) != 0)
		r = -EIO;
	ret_entry->body = (struct catalog_span){NULL, 0};
	catalog_buffer_close(&bytes);
	return r;
}

int node_ckan_dataset_name(struct catalog_txn *txn, const struct catalog_charter *charter,
			   struct node_ckan_entry at, struct catalog_name *ret_name)
{
	const struct catalog_member *member = catalog_charter_member(charter, at.log);
	struct catalog_entry entry;
	int r = member != NULL ? read_head(txn, at, &entry) : -EIO;

	if (r == 0)
		catalog_name_of(&member->federation, member->name, entry.id, ret_name);
	return r == -ENOENT ? -EIO : r;
}

int node_ckan_dataset_rewind(struct catalog_txn *txn, uint64_t bound, struct node_ckan_entry *at)
{
	uint64_t place = bound;
	struct catalog_entry entry;
	int r = 0;

	for (size_t i = 0; i < VERSIONS_MAX && place >= bound; i++) {
		if ((r = read_head(txn, *at, &entry)) != 0 ||
		    entry.prev == CATALOG_ENTRY_PREV_NONE ||
		    (r = catalog_arrival_place(txn, at->log, entry.prev, &place)) < 0)
			break;
		at->index = entry.prev;
	}
	return r > 0 || r == -ENOENT ? 0 : r;
}

int node_ckan_dataset_created(struct catalog_txn *txn, struct node_ckan_entry at,
			      int64_t *ret_time_s)
{
	int r = node_ckan_dataset_rewind(txn, 0, &at);

	return r == 0 ? catalog_arrival_stored(txn, at.log, at.index, ret_time_s) : r;
}

int node_ckan_dataset_organization(const struct node_ckan *ckan,
				   const struct catalog_member *member,
				   struct catalog_value **ret_organization)
{
	char since[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_name name;
	const struct catalog_export_item item = {
		.member = member->name, .member_title = member->title, .urn = name.urn};

	catalog_name_of(catalog_charter_federation(ckan->charter), member->name, "", &name);
	catalog_date_from_seconds(ckan->founded_s, since);
	return catalog_export_ckan_organization(
		&item, &(struct catalog_export_ckan_since){.member = since}, ret_organization);
}

/* What a listing says of where it is here: for this machine alone, if there is no address for
 * others. */
static int add_links(struct node_http_item *item, const char *base, struct catalog_buffer *receipt)
{
	const char *path = (const char *)item->path.bytes;
	int r;

	if (item->item.page != NULL || base[0] == '\0')
		return 0;
	r = catalog_buffer_print(&item->page, "%s/listing/%s%c", base, path, '\0');
	if (r == 0)
		r = catalog_buffer_print(receipt, "%s/api/v1/listings/%s/receipt%c", base, path,
					 '\0');
	if (r != 0)
		return r;
	item->item.page = (const char *)item->page.bytes;
	item->item.receipt = (const char *)receipt->bytes;
	return 0;
}

/* Makes a package of a listing: catalog_export_ckan_make() or ..._make_exact(). */
typedef int (*make_function)(const struct catalog_export_item *item,
			     const struct catalog_export_ckan_since *since,
			     struct catalog_value **ret_package);

static int make(const struct node_ckan *ckan, const struct catalog_arrival *arrival,
		int64_t created_s, const char *site, const char *base, make_function function,
		struct catalog_value **ret_dataset)
{
	const struct node_http_item_place place = {ckan->charter, site};
	char created[CATALOG_DATE_BYTES_MAX + 1], founded[CATALOG_DATE_BYTES_MAX + 1];
	const struct catalog_export_ckan_since since = {created, founded};
	struct catalog_buffer receipt = {0};
	struct node_http_item item;
	int r = node_http_item_read(&place, arrival, &item);

	if (r != 0)
		return r;
	catalog_date_from_seconds(created_s, created);
	catalog_date_from_seconds(ckan->founded_s, founded);
	r = add_links(&item, base, &receipt);
	if (r == 0)
		r = node_http_item_result(&item, function(&item.item, &since, ret_dataset),
					  ckan->log);
	node_http_item_close(&item);
	catalog_buffer_close(&receipt);
	return r;
}

static int read_current(const struct node_ckan *ckan, struct catalog_txn *txn,
			struct node_ckan_entry at, const char *site, const char *base,
			make_function function, struct catalog_value **ret_dataset)
{
	struct catalog_arrival arrival = {.log = at.log, .index = at.index};
	struct catalog_buffer bytes = {0};
	int64_t created_s = 0;
	int r;

	do {
		at.index = arrival.index;
		bytes.len = 0;
		r = catalog_display_read(txn, at.log, at.index, &bytes, NULL);
		if (r == 0 &&
		    catalog_entry_decode(catalog_buffer_span(&bytes), &arrival.entry) != 0)
			r = -EIO;
		if (r == 0)
			r = catalog_log_find(txn, at.log, CATALOG_ENTRY_PUT, arrival.entry.id,
					     &arrival.index, NULL);
	} while (r == 0 && arrival.index > at.index);
	if (r == 0)
		r = catalog_arrival_of(txn, at.log, at.index, &arrival.place, &arrival.time_s);
	if (r == 0)
		r = node_ckan_dataset_created(txn, at, &created_s);
	if (r == 0)
		r = make(ckan, &arrival, created_s, site, base, function, ret_dataset);
	catalog_buffer_close(&bytes);
	return r == CATALOG_HIDDEN_ERROR ? -ENOENT : r;
}

int node_ckan_dataset_make(const struct node_ckan *ckan, struct catalog_txn *txn,
			   struct node_ckan_entry at, const char *site, const char *base,
			   struct catalog_value **ret_dataset)
{
	return read_current(ckan, txn, at, site, base, catalog_export_ckan_make, ret_dataset);
}

int node_ckan_dataset_make_exact(const struct node_ckan *ckan, struct catalog_txn *txn,
				 struct node_ckan_entry at, const char *site, const char *base,
				 struct catalog_value **ret_dataset)
{
	return read_current(ckan, txn, at, site, base, catalog_export_ckan_make_exact, ret_dataset);
}

int node_ckan_dataset_names(struct catalog_txn *txn, struct node_ckan_entry at,
			    struct node_answer_room *room, struct catalog_value **ret_dataset)
{
	static const struct catalog_value_unread unread[] = {
		{"description", NULL}, {"distribution", NULL}, {"extra", NULL},
		{"keyword", NULL},     {"original", NULL},     {NULL, NULL}};
	const struct catalog_value *listing;
	struct catalog_entry entry;
	int r = node_answer_look(txn, at.log, at.index, unread, room, &entry, &listing);

	if (r != 0)
		return r != -EBADMSG ? r : -ENOENT;
	return catalog_export_ckan_make_names(listing, ret_dataset);
}

int node_ckan_dataset_brief(const struct node_http_context *http, struct catalog_txn *txn,
			    struct node_ckan_entry at, bool with_resources,
			    struct node_answer_room *room, struct catalog_value **ret_dataset)
{
	struct catalog_value *copy;
	static const struct catalog_value_unread unread[] = {
		{"contact", NULL},  {"description", NULL}, {"extra", NULL}, {"keyword", NULL},
		{"original", NULL}, {"publisher", NULL},   {"title", NULL}, {NULL, NULL}};
	const struct catalog_member *member = catalog_charter_member(http->charter, at.log);
	const char *site = http->site[0] != '\0' ? http->site : http->base, *url;
	const struct catalog_value *listing, *files;
	struct catalog_export_make maker = {.error = 0};
	char segment[CATALOG_ADDRESS_SEGMENT_BYTES];
	struct catalog_value *fields, *resources;
	struct catalog_buffer page = {0};
	struct catalog_entry entry;
	int r = node_answer_look(txn, at.log, at.index, unread, room, &entry, &listing);

	if (r != 0 || member == NULL)
		return r != 0 && r != -EBADMSG ? r : -ENOENT;
	url = catalog_value_get_text(listing, "landingPage");
	if (!catalog_storage_is_web(url)) {
		if (site[0] != '\0')
			maker.error = catalog_buffer_print(
				&page, "%s/listing/%s/%s%c", site, member->name,
				catalog_address_segment(CATALOG_ADDRESS_PAGE, entry.id, segment),
				'\0');
		url = page.len > 0 ? (const char *)page.bytes : "";
	}
	listing = catalog_attached_omit_sample(&maker.error, listing, &copy);
	files = with_resources ? catalog_value_get(listing, "distribution") : NULL;
	resources = catalog_map_check(&maker.error, catalog_value_new_list());
	for (size_t i = 0; maker.error == 0 && i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		if (catalog_export_ckan_part_is_resource(file))
			catalog_map_push(&maker.error, resources,
					 catalog_export_ckan_part_make_brief(&maker, file, url));
	}
	catalog_value_free(copy);
	fields = catalog_map_new();
	catalog_map_value(&fields, "resources", resources);
	catalog_map_text(&fields, "url", url);
	catalog_buffer_close(&page);
	if (maker.error != 0)
		catalog_map_drop(&fields);
	return catalog_map_close(&fields, ret_dataset);
}
