#include "node/http/ckan/dataset.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/ledger/hiding/display.h"
#include "node/http/ckan/field.h"
#include "node/http/export/item.h"

#define SLICE_ROWS 500 /* for which the registry is held at a time, by who goes through all */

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

static int make(const struct node_ckan *ckan, const struct node_ckan_registry_row *row,
		const struct catalog_entry *entry, const char *site, const char *base,
		make_function function, struct catalog_value **ret_dataset)
{
	const struct node_http_item_place place = {ckan->charter, site};
	const struct catalog_arrival arrival = {.place = row->place,
						.time_s = row->modified_s,
						.log = row->log,
						.index = row->index,
						.entry = *entry};
	char created[CATALOG_DATE_BYTES_MAX + 1], founded[CATALOG_DATE_BYTES_MAX + 1];
	const struct catalog_export_ckan_since since = {created, founded};
	struct catalog_buffer receipt = {0};
	struct node_http_item item;
	int r = node_http_item_read(&place, &arrival, &item);

	if (r != 0)
		return r;
	catalog_date_from_seconds(row->created_s, created);
	catalog_date_from_seconds(ckan->founded_s, founded);
	r = add_links(&item, base, &receipt);
	if (r == 0)
		r = function(&item.item, &since, ret_dataset);
	node_http_item_close(&item);
	catalog_buffer_close(&receipt);
	return r;
}

static int read_row(const struct node_ckan *ckan, struct catalog_txn *txn, uint32_t i,
		    const char *site, const char *base, make_function function,
		    struct catalog_value **ret_dataset)
{
	const struct node_ckan_registry_row *row = node_ckan_registry_row(ckan->registry, i);
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = row->is_live ? catalog_display_read(txn, row->log, row->index, &bytes, NULL)
			     : -ENOENT;

	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
		r = -EIO; /* it was judged */
	if (r == 0)
		r = make(ckan, row, &entry, site, base, function, ret_dataset);
	catalog_buffer_close(&bytes);
	return r;
}

int node_ckan_dataset_make(const struct node_ckan *ckan, struct catalog_txn *txn, uint32_t row,
			   const char *site, const char *base, struct catalog_value **ret_dataset)
{
	return read_row(ckan, txn, row, site, base, catalog_export_ckan_make, ret_dataset);
}

int node_ckan_dataset_make_exact(const struct node_ckan *ckan, struct catalog_txn *txn,
				 uint32_t row, const char *site, const char *base,
				 struct catalog_value **ret_dataset)
{
	return read_row(ckan, txn, row, site, base, catalog_export_ckan_make_exact, ret_dataset);
}

int node_ckan_dataset_says(const struct node_http_context *http, struct catalog_txn *txn,
			   uint32_t row, const struct node_ckan_query_node *node, bool *ret_is_so)
{
	struct catalog_value *dataset = NULL;
	int r = node_ckan_dataset_make(node_ckan_of(http), txn, row, http->site, http->base,
				       &dataset);

	if (r == 0)
		r = node_ckan_field_match(dataset, node);
	*ret_is_so = r == 1;
	catalog_value_free(dataset);
	return r == -ENOENT || r == 1 ? 0 : r;
}

/* --- all ---------------------------------------------------------------------------------- */

/* Do something for each row, SLICE_ROWS at a time; *next is where to go on. */
typedef int (*for_row)(void *arg, struct catalog_txn *txn, uint32_t row);

static int slice(struct node_ckan *ckan, size_t *next, for_row each, void *arg, bool *ret_is_done)
{
	struct catalog_txn *txn;
	size_t count;
	int r = node_ckan_registry_begin(ckan->registry, ckan->store, ckan->charter, &txn);

	if (r != 0)
		return r;
	count = node_ckan_registry_count(ckan->registry);
	for (size_t end = *next + SLICE_ROWS; r == 0 && *next < count && *next < end; (*next)++) {
		r = each(arg, txn, (uint32_t)*next);
		r = r == -ENOENT ? 0 : r;
	}
	*ret_is_done = *next >= count;
	node_ckan_registry_end(ckan->registry, txn);
	return r;
}

static int go_through(struct node_ckan *ckan, for_row each, void *arg)
{
	bool is_done = false;
	size_t next = 0;
	int r = 0;

	while (r == 0 && !is_done)
		r = slice(ckan, &next, each, arg, &is_done);
	return r;
}

struct resources {
	const struct node_http_context *http;
	node_ckan_dataset_each each;
	void *arg;
};

static int each_resource(void *arg, struct catalog_txn *txn, uint32_t row)
{
	const struct resources *resources = arg;
	const struct node_http_context *http = resources->http;
	struct catalog_value *dataset = NULL;
	const struct catalog_value *list;
	int r = node_ckan_dataset_make(node_ckan_of(http), txn, row, http->site, http->base,
				       &dataset);

	list = catalog_value_get(dataset, "resources");
	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++)
		r = resources->each(resources->arg, catalog_value_at(list, i, NULL));
	catalog_value_free(dataset);
	return r;
}

int node_ckan_dataset_resources(const struct node_http_context *http, node_ckan_dataset_each each,
				void *arg)
{
	struct resources resources = {http, each, arg};
	int r;

	if (pthread_mutex_trylock(&node_ckan_of(http)->scan) != 0)
		return -EBUSY;
	r = go_through(node_ckan_of(http), each_resource, &resources);
	(void)pthread_mutex_unlock(&node_ckan_of(http)->scan);
	return r;
}

struct parts {
	struct node_ckan *ckan;
	struct node_ckan_dataset_since since;
	uint64_t place; /* of the registry at the beginning; 0: not begun */
	node_ckan_dataset_ids each;
	void *arg;
};

static int each_part(void *arg, struct catalog_txn *txn, uint32_t i)
{
	struct parts *parts = arg;
	const struct node_ckan_registry *registry = parts->ckan->registry;
	const struct node_ckan_registry_row *row = node_ckan_registry_row(registry, i);
	const struct node_http_item_place place = {parts->ckan->charter, ""};
	struct catalog_arrival arrival = {.log = row->log, .index = row->index};
	struct catalog_buffer bytes = {0};
	struct catalog_name_uuid *ids = NULL;
	struct node_http_item item;
	size_t count;
	int r;

	if (parts->place == 0)
		parts->place =
			node_ckan_registry_place(registry); /* what changes later is told again */
	if (parts->since.generation != node_ckan_registry_generation(registry)) {
		parts->since.generation = node_ckan_registry_generation(registry);
		return -ESTALE;
	}
	if (!row->is_live || row->place < parts->since.place)
		return 0;
	r = catalog_display_read(txn, row->log, row->index, &bytes, NULL);
	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &arrival.entry) != 0)
		r = -EIO; /* it was judged */
	if (r == 0 && (r = node_http_item_read(&place, &arrival, &item)) == 0) {
		const struct catalog_value *list =
			catalog_value_get(item.item.listing, "distribution");

		count = catalog_value_count(list);
		ids = calloc(count + 1, sizeof *ids);
		if (ids != NULL)
			catalog_name_parts(item.item.urn, list, ids);
		r = ids != NULL ? parts->each(parts->arg, i, ids, count) : -ENOMEM;
		free(ids);
		node_http_item_close(&item);
	}
	catalog_buffer_close(&bytes);
	return r;
}

int node_ckan_dataset_parts(struct node_ckan *ckan, struct node_ckan_dataset_since *since,
			    node_ckan_dataset_ids each, void *arg)
{
	struct parts parts = {.ckan = ckan, .since = *since, .each = each, .arg = arg};
	int r = go_through(ckan, each_part, &parts);

	since->generation = parts.since.generation;
	if (r == 0 && parts.place > since->place)
		since->place = parts.place;
	return r;
}
