#include "catalog/search/index/epoch.h"

#include <errno.h>

#include "catalog/base/number.h"
#include "catalog/search/index/segment.h"

#define RENUMBERING_BYTES 12

static const struct catalog_span key = {(const uint8_t *)"epoch", 5};
static const struct catalog_span renumbering_key = {(const uint8_t *)"numbers", 7};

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

struct catalog_index_renumbering catalog_index_epoch_renumbering(struct catalog_txn *txn)
{
	struct catalog_span row;

	if (catalog_store_get(txn, CATALOG_TABLE_INDEX, renumbering_key, &row) != 0 ||
	    row.len != RENUMBERING_BYTES)
		return (struct catalog_index_renumbering){0};
	return (struct catalog_index_renumbering){(uint32_t)catalog_number_get(row.bytes, 4),
						  (uint32_t)catalog_number_get(row.bytes + 4, 4),
						  (uint32_t)catalog_number_get(row.bytes + 8, 4)};
}

int catalog_index_epoch_renumber(struct catalog_txn *txn, bool is_end)
{
	struct catalog_index_renumbering last = catalog_index_epoch_renumbering(txn);
	struct catalog_index_state state;
	uint8_t row[RENUMBERING_BYTES];
	int r = catalog_index_segment_state_open(txn, &state);

	if (r != 0)
		return r == -EPROTONOSUPPORT ? 0 : r; /* it will be emptied */
	if (is_end)
		last.end = state.doc_next;
	else
		last = (struct catalog_index_renumbering){last.first, state.doc_next, UINT32_MAX};
	catalog_index_segment_state_close(&state);
	catalog_number_put(row, last.old_first, 4);
	catalog_number_put(row + 4, last.first, 4);
	catalog_number_put(row + 8, last.end, 4);
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, renumbering_key,
				 (struct catalog_span){row, sizeof row});
}
