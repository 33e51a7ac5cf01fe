#include "catalog/search/index/index.h"

#include <errno.h>

#include "catalog/search/index/entry.h"
#include "catalog/search/index/epoch.h"
#include "catalog/search/index/mask.h"
#include "catalog/search/index/merge.h"
#include "catalog/search/index/segment.h"

#define TIDY_PIECES 20

int catalog_index_has(struct catalog_txn *txn, uint32_t log, uint64_t index, bool *ret_has)
{
	uint32_t doc;
	int r = catalog_index_entry_get(txn, log, index, &doc);

	*ret_has = r == 0;
	return r == -ENOENT ? 0 : r;
}

int catalog_index_is_readable(struct catalog_txn *txn, bool *ret_is)
{
	struct catalog_index_state state;
	int r = catalog_index_segment_state_open(txn, &state);

	*ret_is = r == 0;
	if (r == 0)
		catalog_index_segment_state_close(&state);
	return r == -EPROTONOSUPPORT ? 0 : r;
}

int catalog_index_clear(struct catalog_txn *txn)
{
	uint64_t generation;
	int r = catalog_index_mask_generation(txn, &generation);

	if (r == -EIO) { /* damaged: no dictionary will have this generation */
		generation = catalog_store_snapshot(txn) << 32;
		r = 0;
	}
	for (enum catalog_table table = CATALOG_TABLE_DOCS; r == 0 && table < CATALOG_TABLE_COUNT;
	     table++)
		r = catalog_store_clear(txn, table);
	if (r == 0)
		r = catalog_index_epoch_begin(txn);
	return r == 0 && generation > 0 ? catalog_index_mask_set_generation(txn, generation) : r;
}

int catalog_index_tidy(struct catalog_txn *txn, bool *ret_more)
{
	struct catalog_index_state state;
	uint64_t spent;
	bool more;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r != 0)
		return r;
	r = catalog_index_merge_begin(txn, &state, CATALOG_INDEX_DUE_IDLE);
	if (r == 0)
		r = catalog_index_merge_work(txn, &state, TIDY_PIECES * CATALOG_INDEX_MERGE_PIECE,
					     &spent);
	if (r == 0)
		r = catalog_index_merge_begin(txn, &state, CATALOG_INDEX_DUE_IDLE);
	more = state.merge_count > 0 || state.garbage_count > 0;
	if (r == 0 && state.segment_next > 0)
		r = catalog_index_segment_state_save(txn, &state);
	catalog_index_segment_state_close(&state);
	if (r == 0)
		*ret_more = more;
	return r;
}

int catalog_index_is_untidy(struct catalog_txn *txn, bool *ret_untidy)
{
	struct catalog_index_state state;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r != 0)
		return r;
	*ret_untidy = catalog_index_merge_is_due(&state, CATALOG_INDEX_DUE_IDLE);
	catalog_index_segment_state_close(&state);
	return 0;
}
