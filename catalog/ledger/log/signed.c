#include "catalog/ledger/log/signed.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/ledger/log/log.h"

#define PREFIX     "sgn"
#define SIZE_BYTES 8

struct row_key {
	uint8_t bytes[sizeof PREFIX - 1 + sizeof(struct catalog_key)];
};

static struct catalog_span row_key_of(struct row_key *row_key, const struct catalog_key *key)
{
	memcpy(row_key->bytes, PREFIX, sizeof PREFIX - 1);
	memcpy(row_key->bytes + sizeof PREFIX - 1, key->bytes, sizeof key->bytes);
	return (struct catalog_span){row_key->bytes, sizeof row_key->bytes};
}

int catalog_signed_note(struct catalog_txn *txn, const struct catalog_key *key, uint64_t size)
{
	uint8_t value[SIZE_BYTES];
	struct row_key row_key;

	catalog_number_put(value, size, sizeof value);
	return catalog_store_put(txn, CATALOG_TABLE_META, row_key_of(&row_key, key),
				 (struct catalog_span){value, sizeof value});
}

int catalog_signed_largest(struct catalog_txn *txn, const struct catalog_key *key,
			   uint64_t *ret_size)
{
	struct row_key row_key;
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_META, row_key_of(&row_key, key), &value);

	if (r == 0 && value.len != SIZE_BYTES)
		r = -EIO;
	if (r != 0 && r != -ENOENT)
		return r;
	*ret_size = r == 0 ? catalog_number_get(value.bytes, SIZE_BYTES) : 0;
	return 0;
}

int catalog_signed_is_spent(struct catalog_txn *txn, uint32_t log, const struct catalog_key *key)
{
	struct catalog_log_status status;
	uint64_t signed_size = 0;
	int r = catalog_log_status(txn, log, &status);

	if (r == 0)
		r = catalog_signed_largest(txn, key, &signed_size);
	return r != 0 ? r : status.size == status.target_size && signed_size > status.size;
}
