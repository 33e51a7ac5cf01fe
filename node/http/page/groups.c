#include "node/http/page/groups.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/ledger/charter/membership.h"
#include "node/http/page/names.h"
#include "node/http/page/order.h"

struct item {
	const char *value, *shown;
	uint64_t datasets;
};

void node_groups_count(struct node_groups *groups, const char *value, uint64_t datasets)
{
	if (groups->error == 0)
		groups->error = catalog_buffer_append(&groups->items,
						      &(struct item){value, value, datasets},
						      sizeof(struct item));
}

void node_groups_count_sectors(struct node_groups *groups, const struct catalog_charter *charter)
{
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);

		if (strcasecmp(member->sector, "general") != 0 &&
		    !catalog_membership_is_former(charter, member))
			node_groups_count(groups, member->sector, 0);
	}
}

/* The first spelling of a group names it, and must not depend on the order of counting. */
static int compare(const void *left, const void *right)
{
	const struct item *a = left, *b = right;
	int order = strcasecmp(a->shown, b->shown);

	return order != 0 ? order : strcmp(a->value, b->value);
}

struct node_view *node_groups_close(struct node_groups *groups, struct node_page *page,
				    struct node_view *parent, const char *key)
{
	struct node_view *list = node_view_list(parent, key);
	struct item *items = (void *)groups->items.bytes;
	size_t count = groups->items.len / sizeof *items;

	if (groups->error != 0)
		node_view_fail(parent);
	for (size_t i = 0; i < count && strcmp(key, "sectors") == 0; i++)
		items[i].shown = node_names_sector(page, items[i].value);
	if (count > 0)
		qsort(items, count, sizeof *items, compare);
	for (size_t i = 0; i < count;) {
		struct node_view *view = node_view_map(list, NULL);
		int64_t members = 0, with_data = 0, datasets = 0;
		const char *value = items[i].value, *shown = items[i].shown;

		for (; i < count && strcasecmp(items[i].shown, shown) == 0; i++) {
			members++;
			with_data += items[i].datasets > 0;
			datasets += (int64_t)items[i].datasets;
		}
		node_view_text(view, "value", value);
		if (strcmp(key, "sectors") == 0)
			node_names_add_sector(page, view, NULL, value);
		else
			node_names_add(page, view, "label", "country", value);
		node_view_number(view, "count", members);
		node_view_number(view, "with_data", with_data);
		node_view_number(view, "datasets", datasets);
		node_view_number(view, "rank", strcasecmp(value, "general") != 0 ? members : 0);
	}
	node_order_by_number(page, list, "rank", "label");
	catalog_buffer_close(&groups->items);
	return list;
}
