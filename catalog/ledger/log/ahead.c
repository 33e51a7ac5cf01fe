#include "catalog/ledger/log/ahead.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "catalog/base/number.h"

static constexpr char PENDING[] = "ahead";
static constexpr char REVOKED[] = "revkd";
static constexpr size_t NAME_BYTES = sizeof PENDING - 1;
static constexpr size_t PREFIX_BYTES = NAME_BYTES + 4;
static constexpr size_t KEY_BYTES = PREFIX_BYTES + sizeof(struct catalog_hash);
static constexpr size_t ROW_BYTES = 16; /* index u64, time u64 */

static_assert(sizeof PENDING == sizeof REVOKED);

static const struct catalog_hash first_record;

/* --- rows of either name ---------------------------------------------------------------------- */

static struct catalog_span key_of(const char *name, uint32_t log, const struct catalog_hash *record,
				  uint8_t key[KEY_BYTES])
{
	memcpy(key, name, NAME_BYTES);
	catalog_number_put(key + NAME_BYTES, log, 4);
	memcpy(key + PREFIX_BYTES, record->bytes, sizeof record->bytes);
	return (struct catalog_span){key, KEY_BYTES};
}

static int decode(struct catalog_span row, struct catalog_ahead *ret_erasure)
{
	if (row.len != ROW_BYTES)
		return -EIO;
	ret_erasure->index = catalog_number_get(row.bytes, 8);
	ret_erasure->time_s = (int64_t)catalog_number_get(row.bytes + 8, 8);
	return 0;
}

static int get(struct catalog_txn *txn, const char *name, uint32_t log,
	       const struct catalog_hash *record, struct catalog_ahead *ret_erasure)
{
	uint8_t key[KEY_BYTES];
	struct catalog_span row;
	int r = catalog_store_get(txn, CATALOG_TABLE_META, key_of(name, log, record, key), &row);

	return r != 0 ? r : decode(row, ret_erasure);
}

/* An erasure at index 0 applies to no entry, so its row is deleted. */
static int put(struct catalog_txn *txn, const char *name, uint32_t log,
	       const struct catalog_hash *record, struct catalog_ahead erasure)
{
	uint8_t bytes[KEY_BYTES], row[ROW_BYTES];
	struct catalog_span key = key_of(name, log, record, bytes);

	if (erasure.index == 0) {
		int r = catalog_store_del(txn, CATALOG_TABLE_META, key);

		return r == -ENOENT ? 0 : r;
	}
	catalog_number_put(row, erasure.index, 8);
	catalog_number_put(row + 8, (uint64_t)erasure.time_s, 8);
	return catalog_store_put(txn, CATALOG_TABLE_META, key,
				 (struct catalog_span){row, sizeof row});
}

static int keep(struct catalog_txn *txn, const char *name, uint32_t log,
		const struct catalog_hash *record, struct catalog_ahead erasure)
{
	struct catalog_ahead kept;
	int r = get(txn, name, log, record, &kept);

	if (r != -ENOENT && (r != 0 || kept.index >= erasure.index))
		return r;
	return put(txn, name, log, record, erasure);
}

static int next(struct catalog_txn *txn, const char *name, uint32_t log,
		const struct catalog_hash *after, struct catalog_hash *ret_record,
		struct catalog_ahead *ret_erasure)
{
	struct catalog_cursor *cursor;
	struct catalog_span found, row;
	uint8_t key[KEY_BYTES];
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_META, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(cursor,
				      key_of(name, log, after != NULL ? after : &first_record, key),
				      &found, &row);
	if (r == 0 && after != NULL && found.len == KEY_BYTES &&
	    memcmp(found.bytes, key, KEY_BYTES) == 0)
		r = catalog_store_cursor_next(cursor, &found, &row);
	if (r == 0 && (found.len != KEY_BYTES || memcmp(found.bytes, key, PREFIX_BYTES) != 0))
		r = -ENOENT;
	if (r == 0 && (r = decode(row, ret_erasure)) == 0)
		memcpy(ret_record->bytes, found.bytes + PREFIX_BYTES, sizeof ret_record->bytes);
	catalog_store_cursor_close(cursor);
	return r;
}

/* --- erasures --------------------------------------------------------------------------------- */

int catalog_ahead_keep(struct catalog_txn *txn, uint32_t log, const struct catalog_hash *record,
		       struct catalog_ahead erasure)
{
	return keep(txn, PENDING, log, record, erasure);
}

int catalog_ahead_keep_revoked(struct catalog_txn *txn, uint32_t log,
			       const struct catalog_hash *record, struct catalog_ahead erasure)
{
	return keep(txn, REVOKED, log, record, erasure);
}

int catalog_ahead_get(struct catalog_txn *txn, uint32_t log, const struct catalog_hash *record,
		      struct catalog_ahead *ret_erasure)
{
	struct catalog_ahead pending = {0}, revoked = {0};
	int r = get(txn, PENDING, log, record, &pending);

	if (r == 0 || r == -ENOENT)
		r = get(txn, REVOKED, log, record, &revoked);
	if (r != 0 && r != -ENOENT)
		return r;
	*ret_erasure = pending.index > revoked.index ? pending : revoked;
	return ret_erasure->index > 0 ? 0 : -ENOENT;
}

int catalog_ahead_get_revoked(struct catalog_txn *txn, uint32_t log,
			      const struct catalog_hash *record, struct catalog_ahead *ret_erasure)
{
	return get(txn, REVOKED, log, record, ret_erasure);
}

int catalog_ahead_next_revoked(struct catalog_txn *txn, uint32_t log,
			       const struct catalog_hash *after, struct catalog_hash *ret_record,
			       struct catalog_ahead *ret_erasure)
{
	return next(txn, REVOKED, log, after, ret_record, ret_erasure);
}

int catalog_ahead_has_any(struct catalog_txn *txn, uint32_t log, bool *ret_has_any)
{
	struct catalog_ahead erasure;
	struct catalog_hash record;
	int r = next(txn, PENDING, log, NULL, &record, &erasure);

	if (r == -ENOENT)
		r = next(txn, REVOKED, log, NULL, &record, &erasure);
	*ret_has_any = r == 0;
	return r == -ENOENT ? 0 : r;
}

int catalog_ahead_drop(struct catalog_txn *txn, uint32_t log)
{
	uint8_t key[KEY_BYTES];

	return catalog_store_del_range(txn, CATALOG_TABLE_META,
				       key_of(PENDING, log, &first_record, key), PREFIX_BYTES);
}

int catalog_ahead_cut(struct catalog_txn *txn, uint32_t log, uint64_t pending_max,
		      uint64_t revoked_max)
{
	struct catalog_ahead erasure;
	struct catalog_hash record;
	int r = next(txn, REVOKED, log, NULL, &record, &erasure);

	for (; r == 0; r = next(txn, REVOKED, log, &record, &record, &erasure))
		if (erasure.index > revoked_max &&
		    (r = put(txn, REVOKED, log, &record,
			     (struct catalog_ahead){revoked_max, erasure.time_s})) != 0)
			return r;
	if (r == -ENOENT)
		r = next(txn, PENDING, log, NULL, &record, &erasure);
	for (; r == 0; r = next(txn, PENDING, log, &record, &record, &erasure)) {
		erasure.index = MIN(erasure.index, pending_max);
		if ((r = keep(txn, REVOKED, log, &record, erasure)) != 0)
			return r;
	}
	return r == -ENOENT ? catalog_ahead_drop(txn, log) : r;
}
