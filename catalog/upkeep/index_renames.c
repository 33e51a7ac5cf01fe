#include "catalog/upkeep/index_renames.h"

#include <errno.h>
#include <string.h>

#include "catalog/ledger/charter/countries.h"
#include "catalog/search/index/default_place.h"
#include "catalog/upkeep/index_rebuild.h"

static const struct catalog_span key = {(const uint8_t *)"countries", 9};

static int request_rebuild(struct catalog_txn *txn, void *arg)
{
	const struct catalog_charter *charter = *(const struct catalog_charter **)arg;
	const struct catalog_hash *digest = catalog_charter_countries_digest(charter);
	int r = catalog_store_put(txn, CATALOG_TABLE_META, key,
				  (struct catalog_span){digest->bytes, sizeof digest->bytes});

	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++)
		r = catalog_index_default_place_forget(
			txn, catalog_charter_member_at(charter, i)->index);
	return r != 0 ? r : catalog_index_rebuild_ask(txn);
}

static int check_places(struct catalog_txn *txn, const struct catalog_charter *charter,
			bool *ret_changed)
{
	bool is_rebuilding = false;
	int r = catalog_index_rebuild_is_due(txn, &is_rebuilding);
	size_t count = is_rebuilding ? 0 : catalog_charter_member_count(charter);

	*ret_changed = false;
	for (size_t i = 0; r == 0 && !*ret_changed && i < count; i++)
		r = catalog_index_default_place_is_stale(
			txn, catalog_charter_member_at(charter, i)->index, ret_changed);
	return r;
}

int catalog_index_renames_check(struct catalog_store *store, const struct catalog_charter *charter,
				bool *ret_changed)
{
	struct catalog_hash digest = *catalog_charter_countries_digest(charter), indexed = {0};
	struct catalog_span row;
	struct catalog_txn *txn;
	bool has_changed = false;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_store_get(txn, CATALOG_TABLE_META, key, &row);
	if (r == 0 && row.len == sizeof indexed.bytes)
		memcpy(indexed.bytes, row.bytes, row.len);
	if (r == 0 || r == -ENOENT)
		r = check_places(txn, charter, &has_changed);
	catalog_store_end(txn);
	if (r != 0)
		return r;
	has_changed = has_changed || !catalog_hash_equal(&digest, &indexed);
	if (ret_changed != NULL)
		*ret_changed = has_changed;
	return has_changed ? catalog_store_write(store, request_rebuild, &charter) : 0;
}
