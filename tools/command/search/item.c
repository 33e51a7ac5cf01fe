#include "tools/command/search/item.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/values.h"
#include "catalog/model/address.h"
#include "catalog/model/id.h"
#include "catalog/base/value_get.h"
#include "node/answer/show.h"

/* Append the address that the node has for others: what a receipt's URL begins with. */
static int append_base(const char *receipt, struct catalog_buffer *base)
{
	const char *end = receipt != NULL ? strstr(receipt, "/api/v1/") : NULL;

	return end == NULL
		       ? catalog_buffer_append(base, "", 1)
		       : catalog_buffer_print(base, "%.*s%c", (int)(end - receipt), receipt, '\0');
}

int tools_item_read(const struct catalog_value *status, const struct catalog_value *said,
		    const char *member, struct tools_item *ret_item)
{
	const char *id = catalog_value_text(catalog_value_get(said, "id"));
	const char *time = catalog_value_text(catalog_value_get(said, "time"));
	struct catalog_export_item *item = &ret_item->item;
	char segment[CATALOG_ADDRESS_SEGMENT_BYTES];
	struct catalog_buffer base = {0};
	struct catalog_hash federation;
	int r;

	*ret_item = (struct tools_item){0};
	if (id == NULL || catalog_id_check(id) != 0 ||
	    catalog_hash_from_hex(
		    catalog_value_get_text(catalog_value_get(status, "federation"), "id"),
		    &federation) != 0)
		return -EBADMSG;
	if (time == NULL) /* of show */
		time = catalog_value_text(
			catalog_value_get(catalog_value_get(said, "entry"), "time"));
	*item = (struct catalog_export_item){
		.member = member,
		.member_title = catalog_value_text(catalog_value_get(
			catalog_values_find(catalog_value_get(status, "members"), "name", member),
			"title")),
		.id = id,
		.taken = time,
		.receipt = catalog_value_text(catalog_value_get(said, "receipt")),
		.log = catalog_value_text(catalog_value_get(said, "log")),
		.listing = catalog_value_get(said, "listing"),
		.pin = node_show_pin(said),
		.shares_landing_page = catalog_value_get_bool(said, "shares_landing_page"),
		.urn = ret_item->name.urn,
		.slug = ret_item->name.slug,
	};
	catalog_name_of(&federation, member, id, &ret_item->name);
	r = append_base(item->receipt, &base);
	if (r == 0)
		r = catalog_name_iri((const char *)base.bytes, member, id, &ret_item->name,
				     &ret_item->iri);
	if (r == 0 && base.bytes[0] != '\0')
		r = catalog_buffer_print(&ret_item->page, "%s/listing/%s/%s%c", base.bytes, member,
					 catalog_address_segment(CATALOG_ADDRESS_PAGE, id, segment),
					 '\0');
	catalog_buffer_close(&base);
	if (r < 0) {
		tools_item_close(ret_item);
		return r;
	}
	item->uri = (const char *)ret_item->iri.bytes;
	item->page = (const char *)ret_item->page.bytes; /* NULL: none */
	return 0;
}

void tools_item_close(struct tools_item *item)
{
	catalog_buffer_close(&item->iri);
	catalog_buffer_close(&item->page);
}
