/* Whatever another node answers, the rows that are read are within their limits, and merge into a
 * sorted table in which each listing and month occurs once. */
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "node/usage/page.h"
#include "tests/fuzz/target.h"

#define NOW (2026 * 12 + 11)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct node_usage_rows rows, table = {0};
	struct catalog_value *page;

	if (catalog_json_read((struct catalog_span){data, size}, &page, NULL) != 0)
		return 0;
	if (node_usage_page_read(page, "nbs", NOW, &rows) == 0) {
		require(rows.count <= NODE_USAGE_PAGE_ROWS + NODE_USAGE_MONTHS);
		require(node_usage_table_merge(&table, &rows, NODE_USAGE_REPLACE) == 0);
		require(node_usage_table_merge(&table, &rows, NODE_USAGE_HIGHER) == 0);
		require(table.count <= rows.count);
	}
	for (size_t i = 0; i < table.count; i++) {
		const struct node_usage_row *row = &table.items[i];
		int order = i > 0 ? memcmp(&row[-1].record, &row->record, sizeof row->record) : -1;

		require(order < 0 || (order == 0 && row[-1].month < row->month));
		require(row->month <= NOW && row->views + row->clicks > 0);
		require(row->views <= NODE_USAGE_COUNT_MAX && row->clicks <= NODE_USAGE_COUNT_MAX);
	}
	free(rows.items);
	free(table.items);
	catalog_value_free(page);
	return 0;
}
