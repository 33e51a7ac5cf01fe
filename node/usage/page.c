#include "node/usage/page.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/model/entry.h"

int node_usage_page_read(const struct catalog_value *page, const char *member, uint32_t now,
			 struct node_usage_rows *ret_rows)
{
	const struct catalog_value *list = catalog_value_get(page, "usage");
	const char *node = catalog_value_get_text(page, "node");
	size_t count = catalog_value_count(list), len = strspn(node, "0123456789abcdef");

	*ret_rows = (struct node_usage_rows){0};
	if (len != NODE_USAGE_NODE_BYTES - 1 || node[len] != '\0' ||
	    catalog_value_type(list) != CATALOG_VALUE_LIST ||
	    count > NODE_USAGE_PAGE_ROWS + NODE_USAGE_MONTHS)
		return -EBADMSG;
	ret_rows->items = calloc(count + 1, sizeof *ret_rows->items);
	for (size_t i = 0; ret_rows->items != NULL && i < count; i++) {
		const struct catalog_value *one = catalog_value_at(list, i, NULL);
		uint64_t views = (uint64_t)catalog_value_get_int(one, "views", -1);
		uint64_t clicks = (uint64_t)catalog_value_get_int(one, "clicks", -1);
		struct node_usage_row row = {.views = (uint32_t)views, .clicks = (uint32_t)clicks};
		const char *id = catalog_value_get_text(one, "id");

		if (strcmp(catalog_value_get_text(one, "member"), member) != 0)
			continue;
		if (views > NODE_USAGE_COUNT_MAX || clicks > NODE_USAGE_COUNT_MAX ||
		    catalog_id_check(id) != 0 ||
		    node_usage_month_parse(catalog_value_get_text(one, "month"), &row.month,
					   NULL) != 0)
			return -EBADMSG;
		catalog_entry_thing(CATALOG_ENTRY_PUT, id, &row.record);
		if (row.month <= now && views + clicks > 0)
			ret_rows->items[ret_rows->count++] = row;
	}
	return ret_rows->items != NULL ? 0 : -ENOMEM;
}

bool node_usage_page_is_cursor(const char *text)
{
	return strlen(text) == 72 && strspn(text, "0123456789abcdef") == 72;
}
