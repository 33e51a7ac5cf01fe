#include "node/decision/snapshot.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/number.h"
#include "node/source/row.h"

#define MAGIC          "fedcat-decisions-1\n"
#define MAGIC_BYTES    (sizeof MAGIC - 1)
#define HASH_BYTES     sizeof(struct catalog_hash)
#define VERSION_BYTES  16
#define HEAD_BYTES     (MAGIC_BYTES + HASH_BYTES + VERSION_BYTES)
#define ROW_HEAD_BYTES (1 + 2 + 4)

static const struct {
	enum catalog_table table;
	const char *prefix;
} kinds[] = {
	[NODE_SNAPSHOT_HIDING] = {CATALOG_TABLE_HIDDEN, "r"},
	[NODE_SNAPSHOT_OFFICERS] = {CATALOG_TABLE_META, "officers/"},
	[NODE_SNAPSHOT_HOSTED] = {CATALOG_TABLE_META, "hosted/"},
	[NODE_SNAPSHOT_ROTATION] = {CATALOG_TABLE_META, "rot"},
	[NODE_SNAPSHOT_SOURCE] = {CATALOG_TABLE_SOURCES, ""},
};

static const struct catalog_span version_key = {(const uint8_t *)"decisions", 9};

static void encode_version(const struct node_snapshot_version *version, uint8_t *bytes)
{
	catalog_number_put(catalog_number_put(bytes, version->history, 8), version->serial, 8);
}

static struct node_snapshot_version decode_version(const uint8_t *bytes)
{
	return (struct node_snapshot_version){catalog_number_get(bytes, 8),
					      catalog_number_get(bytes + 8, 8)};
}

int node_snapshot_put_version(struct catalog_txn *txn, void *version)
{
	uint8_t bytes[VERSION_BYTES];

	encode_version(version, bytes);
	return catalog_store_put(txn, CATALOG_TABLE_META, version_key,
				 (struct catalog_span){bytes, sizeof bytes});
}

int node_snapshot_get_version(struct catalog_txn *txn, struct node_snapshot_version *ret_version)
{
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_META, version_key, &value);

	*ret_version = (struct node_snapshot_version){0};
	if (r == 0 && value.len >= VERSION_BYTES)
		*ret_version = decode_version(value.bytes);
	return r == -ENOENT ? 0 : r;
}

static bool is_source_decision(struct catalog_span key, struct catalog_span value, bool is_full)
{
	struct node_source_row row;

	switch (key.len > 4 ? key.bytes[4] : 0) {
	case NODE_SOURCE_SETTINGS:
	case NODE_SOURCE_CHOICES:
	case NODE_SOURCE_ROW_CHOICES:
	case NODE_SOURCE_OMITTED:
	case NODE_SOURCE_SALT:
	case NODE_SOURCE_ERASED_KEYS:
	case NODE_SOURCE_ERASED_PHRASE:
	case NODE_SOURCE_ERASED_TEXTS: return true;
	case NODE_SOURCE_PUBLICATION: return is_full;
	case NODE_SOURCE_ROW:
		return node_source_row_decode(&value, &row) == 0 &&
		       (is_full || row.hold != NODE_REASON_NONE);
	default: return false;
	}
}

static int append_row(const struct node_snapshot_row *row, struct catalog_buffer *rows)
{
	uint8_t head[ROW_HEAD_BYTES] = {(uint8_t)row->kind};
	int r;

	assert(row->key.len <= CATALOG_STORE_KEY_BYTES_MAX);
	catalog_number_put(catalog_number_put(head + 1, row->key.len, 2), row->value.len, 4);
	r = catalog_buffer_append(rows, head, sizeof head);
	if (r == 0)
		r = catalog_buffer_append(rows, row->key.bytes, row->key.len);
	return r != 0 ? r : catalog_buffer_append(rows, row->value.bytes, row->value.len);
}

static bool has_prefix(const struct node_snapshot_row *row)
{
	const char *prefix = kinds[row->kind].prefix;

	return row->key.len >= strlen(prefix) &&
	       memcmp(row->key.bytes, prefix, strlen(prefix)) == 0;
}

static int take_kind(struct catalog_txn *txn, enum node_snapshot_kind kind, bool is_full,
		     struct catalog_buffer *rows)
{
	const char *prefix = kinds[kind].prefix;
	struct catalog_span first = {(const uint8_t *)prefix,
				     prefix[0] != '\0' ? strlen(prefix) : 1};
	struct node_snapshot_row row = {.kind = kind};
	struct catalog_cursor *cursor;
	int r = catalog_store_cursor_open(txn, kinds[kind].table, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(cursor, first, &row.key, &row.value);
	while (r == 0 && has_prefix(&row)) {
		if (row.key.len > CATALOG_STORE_KEY_BYTES_MAX)
			r = -EIO;
		else if (kind != NODE_SNAPSHOT_SOURCE ||
			 is_source_decision(row.key, row.value, is_full))
			r = append_row(&row, rows);
		if (r == 0)
			r = catalog_store_cursor_next(cursor, &row.key, &row.value);
	}
	catalog_store_cursor_close(cursor);
	return r == -ENOENT ? 0 : r;
}

int node_snapshot_take(struct catalog_store *store, const struct catalog_charter *charter,
		       bool is_full, struct node_snapshot *ret_snapshot)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	*ret_snapshot = (struct node_snapshot){.federation = *catalog_charter_federation(charter)};
	if (r != 0)
		return r;
	r = node_snapshot_get_version(txn, &ret_snapshot->version);
	for (size_t i = 0; r == 0 && i < COUNT(kinds); i++)
		r = take_kind(txn, (enum node_snapshot_kind)i, is_full, &ret_snapshot->rows);
	catalog_store_end(txn);
	return r;
}

bool node_snapshot_next(struct catalog_span *rest, struct node_snapshot_row *ret_row)
{
	uint64_t key_len, value_len;

	if (rest->len < ROW_HEAD_BYTES)
		return false;
	key_len = catalog_number_get(rest->bytes + 1, 2);
	value_len = catalog_number_get(rest->bytes + 3, 4);
	if (key_len == 0 || key_len > CATALOG_STORE_KEY_BYTES_MAX ||
	    key_len + value_len > rest->len - ROW_HEAD_BYTES)
		return false;
	ret_row->kind = (enum node_snapshot_kind)rest->bytes[0];
	ret_row->key = (struct catalog_span){rest->bytes + ROW_HEAD_BYTES, (size_t)key_len};
	ret_row->value = (struct catalog_span){ret_row->key.bytes + key_len, (size_t)value_len};
	if (ret_row->kind < COUNT(kinds) && !has_prefix(ret_row))
		return false;
	rest->bytes = ret_row->value.bytes + value_len;
	rest->len -= (size_t)(ROW_HEAD_BYTES + key_len + value_len);
	return true;
}

int node_snapshot_encode(const struct node_snapshot *snapshot, struct catalog_buffer *out)
{
	uint8_t head[HEAD_BYTES] = MAGIC;
	struct catalog_hash sum;
	size_t start = out->len;
	int r;

	memcpy(head + MAGIC_BYTES, &snapshot->federation, HASH_BYTES);
	encode_version(&snapshot->version, head + MAGIC_BYTES + HASH_BYTES);
	r = catalog_buffer_append(out, head, sizeof head);
	if (r == 0 && snapshot->rows.len > 0)
		r = catalog_buffer_append(out, snapshot->rows.bytes, snapshot->rows.len);
	if (r != 0)
		return r;
	catalog_hash_of(out->bytes + start, out->len - start, &sum);
	return catalog_buffer_append(out, &sum, sizeof sum);
}

int node_snapshot_decode(struct catalog_span bytes, struct node_snapshot *ret_snapshot)
{
	struct node_snapshot_row row;
	struct catalog_span rows;
	struct catalog_hash sum;

	*ret_snapshot = (struct node_snapshot){0};
	if (bytes.len < HEAD_BYTES + HASH_BYTES || memcmp(bytes.bytes, MAGIC, MAGIC_BYTES) != 0)
		return -EBADMSG;
	rows = (struct catalog_span){bytes.bytes + HEAD_BYTES, bytes.len - HEAD_BYTES - HASH_BYTES};
	catalog_hash_of(bytes.bytes, bytes.len - HASH_BYTES, &sum);
	if (memcmp(&sum, rows.bytes + rows.len, HASH_BYTES) != 0)
		return -EBADMSG;
	for (struct catalog_span rest = rows; rest.len > 0;)
		if (!node_snapshot_next(&rest, &row))
			return -EBADMSG;
	memcpy(&ret_snapshot->federation, bytes.bytes + MAGIC_BYTES, HASH_BYTES);
	ret_snapshot->version = decode_version(bytes.bytes + MAGIC_BYTES + HASH_BYTES);
	return catalog_buffer_append(&ret_snapshot->rows, rows.bytes, rows.len);
}
