#include "catalog/search/index/epoch.h"

#include "catalog/base/number.h"

static const struct catalog_span key = {(const uint8_t *)"epoch", 5};

uint64_t catalog_index_epoch(struct catalog_txn *txn)
{
	struct catalog_span row;
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, key, &row);

	return r == 0 && row.len == sizeof(uint64_t) ? catalog_number_get(row.bytes, row.len) : 0;
}

int catalog_index_epoch_begin(struct catalog_txn *txn)
{
	uint8_t row[sizeof(uint64_t)];

	catalog_number_put(row, catalog_store_snapshot(txn), sizeof row);
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, key,
				 (struct catalog_span){row, sizeof row});
}
