#include "catalog/ledger/log/recheck.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "catalog/base/number.h"
#include "catalog/ledger/log/row.h"

static constexpr char NAME[] = "final";
static constexpr size_t NAME_BYTES = sizeof NAME - 1;
static constexpr size_t KEY_BYTES = NAME_BYTES + 4;

/* This row exists if the log's last mark was final. */
static struct catalog_span key_of(uint32_t log, uint8_t key[KEY_BYTES])
{
	memcpy(key, NAME, NAME_BYTES);
	catalog_number_put(key + NAME_BYTES, log, 4);
	return (struct catalog_span){key, KEY_BYTES};
}

static int drop_checkpoint(struct catalog_txn *txn, uint32_t log, uint64_t size)
{
	struct catalog_log_row_key key;

	return catalog_store_del(txn, CATALOG_TABLE_CHECKPOINTS,
				 catalog_log_row_of_number(&key, log, size));
}

int catalog_recheck_mark_final(struct catalog_txn *txn, uint32_t log)
{
	uint8_t key[KEY_BYTES];
	int r = catalog_store_put(txn, CATALOG_TABLE_META, key_of(log, key),
				  (struct catalog_span){&(uint8_t){1}, 1});

	return r != 0 ? r : catalog_log_mark(txn, log, CATALOG_LOG_BROKEN);
}

int catalog_recheck_mark_view(struct catalog_txn *txn, uint32_t log, uint64_t to)
{
	struct catalog_log_status status;
	struct catalog_buffer note = {0};
	uint8_t key[KEY_BYTES];
	bool has_dropped = false;
	int r = catalog_log_status(txn, log, &status);

	if (r != 0)
		return r;
	for (uint64_t size = MIN(to + 1, status.target_size);
	     (r = catalog_log_checkpoint_before(txn, log, size, &size, &note)) == 0 &&
	     size > status.size && (r = drop_checkpoint(txn, log, size)) == 0;)
		has_dropped = true;
	catalog_buffer_close(&note);
	if ((r == 0 || r == -ENOENT) && !has_dropped) {
		r = catalog_store_del(txn, CATALOG_TABLE_META, key_of(log, key));
		if (r == 0 || r == -ENOENT)
			r = catalog_log_mark(txn, log, CATALOG_LOG_BROKEN);
	}
	return r == -ENOENT ? 0 : r;
}

int catalog_recheck_target(struct catalog_txn *txn, uint32_t log,
			   const struct catalog_checkpoint *checkpoint, struct catalog_span note)
{
	struct catalog_log_status status;
	uint8_t key[KEY_BYTES];
	struct catalog_span row;
	int r = catalog_log_status(txn, log, &status);

	if (r != 0)
		return r;
	if (status.health != CATALOG_LOG_BROKEN || checkpoint->size <= status.target_size)
		return -EROFS;
	r = catalog_store_get(txn, CATALOG_TABLE_META, key_of(log, key), &row);
	if (r != -ENOENT)
		return r == 0 ? -EROFS : r;
	status.health = CATALOG_LOG_GOOD;
	if ((r = catalog_log_row_put(txn, log, &status)) == 0 &&
	    (r = catalog_log_target(txn, log, checkpoint, note)) == 0 &&
	    status.target_size != status.settled)
		r = drop_checkpoint(txn, log, status.target_size);
	return r == -ENOENT ? 0 : r;
}
