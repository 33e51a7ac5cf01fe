#include "catalog/upkeep/index_renames.h"

#include <errno.h>
#include <string.h>

#include "catalog/ledger/charter/countries.h"
#include "catalog/upkeep/index_rebuild.h"

static const struct catalog_span key = {(const uint8_t *)"countries", 9};

static int request_rebuild(struct catalog_txn *txn, void *arg)
{
	const struct catalog_hash *digest = arg;
	int r = catalog_store_put(txn, CATALOG_TABLE_META, key,
				  (struct catalog_span){digest->bytes, sizeof digest->bytes});

	return r != 0 ? r : catalog_index_rebuild_ask(txn);
}

int catalog_index_renames_check(struct catalog_store *store, const struct catalog_charter *charter,
				bool *ret_changed)
{
	struct catalog_hash digest = *catalog_charter_countries_digest(charter), indexed = {0};
	struct catalog_span row;
	struct catalog_txn *txn;
	bool has_changed;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_store_get(txn, CATALOG_TABLE_META, key, &row);
	if (r == 0 && row.len == sizeof indexed.bytes)
		memcpy(indexed.bytes, row.bytes, row.len);
	catalog_store_end(txn);
	if (r != 0 && r != -ENOENT)
		return r;
	has_changed = !catalog_hash_equal(&digest, &indexed);
	if (ret_changed != NULL)
		*ret_changed = has_changed;
	return has_changed ? catalog_store_write(store, request_rebuild, &digest) : 0;
}
