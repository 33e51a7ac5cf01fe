#include "node/hosting/list.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/number.h"
#include "node/hosting/limits.h"

#define PREFIX       "hosted/"
#define PREFIX_BYTES (sizeof PREFIX - 1)
#define VALUE_BYTES  (8 + 8 + 4)

/* One byte more than a name can have, so that a longer name matches no row. */
#define KEY_BYTES (sizeof PREFIX + CATALOG_MEMBER_NAME_BYTES_MAX + 1)

static struct catalog_span key_of(const char *name, char room[KEY_BYTES])
{
	(void)snprintf(room, KEY_BYTES, PREFIX "%s", name); /* see KEY_BYTES */
	return (struct catalog_span){(const uint8_t *)room, strlen(room)};
}

static int decode(struct catalog_span key, struct catalog_span value,
		  struct node_hosting_row *ret_row)
{
	size_t name_len = key.len - PREFIX_BYTES;

	if (name_len >= sizeof ret_row->name || value.len < VALUE_BYTES)
		return -EIO;
	*ret_row = (struct node_hosting_row){
		.added_s = (int64_t)catalog_number_get(value.bytes, 8),
		.last_batch_s = (int64_t)catalog_number_get(value.bytes + 8, 8),
		.batch_count = (uint32_t)catalog_number_get(value.bytes + 16, 4)};
	memcpy(ret_row->name, key.bytes + PREFIX_BYTES, name_len);
	return 0;
}

static int put(struct catalog_txn *txn, const char *name, const struct node_hosting_row *row)
{
	uint8_t value[VALUE_BYTES];
	char key[KEY_BYTES];

	catalog_number_put(value, (uint64_t)row->added_s, 8);
	catalog_number_put(value + 8, (uint64_t)row->last_batch_s, 8);
	catalog_number_put(value + 16, row->batch_count, 4);
	return catalog_store_put(txn, CATALOG_TABLE_META, key_of(name, key),
				 (struct catalog_span){value, sizeof value});
}

int node_hosting_list_get(struct catalog_txn *txn, const char *name,
			  struct node_hosting_row *ret_row)
{
	char room[KEY_BYTES];
	struct catalog_span key = key_of(name, room), value;
	int r = catalog_store_get(txn, CATALOG_TABLE_META, key, &value);

	return r != 0 ? r : decode(key, value, ret_row);
}

int node_hosting_list_next(struct catalog_txn *txn, const char *after,
			   struct node_hosting_row *ret_row)
{
	char room[KEY_BYTES];
	struct catalog_span from = key_of(after, room), key, value;
	struct catalog_cursor *cursor;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_META, &cursor);

	if (r != 0)
		return r;
	from.len++; /* with its NUL, it is the smallest key that follows */
	r = catalog_store_cursor_seek(cursor, from, &key, &value);
	if (r == 0 && (key.len < PREFIX_BYTES || memcmp(key.bytes, PREFIX, PREFIX_BYTES) != 0))
		r = -ENOENT;
	if (r == 0)
		r = decode(key, value, ret_row);
	catalog_store_cursor_close(cursor);
	return r;
}

uint32_t node_hosting_list_batches(const struct node_hosting_row *row, int64_t now_s)
{
	return row->last_batch_s / NODE_HOSTING_LIST_DAY_S == now_s / NODE_HOSTING_LIST_DAY_S
		       ? row->batch_count
		       : 0;
}

int node_hosting_list_add(struct catalog_txn *txn, const char *name, int64_t now_s)
{
	struct node_hosting_row row = {.name = ""};
	size_t count = 0;
	int r;

	for (; (r = node_hosting_list_next(txn, row.name, &row)) == 0; count++)
		if (strcmp(row.name, name) == 0)
			return -EEXIST;
	if (r != -ENOENT)
		return r;
	if (count >= NODE_HOSTING_MEMBERS_MAX)
		return -E2BIG;
	return put(txn, name, &(struct node_hosting_row){.added_s = now_s});
}

int node_hosting_list_remove(struct catalog_txn *txn, const char *name)
{
	char key[KEY_BYTES];

	return catalog_store_del(txn, CATALOG_TABLE_META, key_of(name, key));
}

int node_hosting_list_count_batch(struct catalog_txn *txn, struct node_hosting_row *row,
				  int64_t now_s)
{
	row->batch_count = node_hosting_list_batches(row, now_s) + 1;
	row->last_batch_s = now_s;
	return put(txn, row->name, row);
}

int node_hosting_list_count_download(struct catalog_txn *txn, int64_t now_s)
{
	static const uint8_t name[] = "custody-downloads";
	struct catalog_span key = {name, sizeof name - 1}, old;
	uint8_t value[8 + 1] = {0}; /* the day and its count */
	int r = catalog_store_get(txn, CATALOG_TABLE_META, key, &old);

	if (r != 0 && r != -ENOENT)
		return r;
	catalog_number_put(value, (uint64_t)(now_s / NODE_HOSTING_LIST_DAY_S), 8);
	if (r == 0 && old.len == sizeof value && memcmp(old.bytes, value, 8) == 0)
		value[8] = old.bytes[8];
	if (value[8]++ >= NODE_HOSTING_DOWNLOADS_MAX)
		return -E2BIG;
	return catalog_store_put(txn, CATALOG_TABLE_META, key,
				 (struct catalog_span){value, sizeof value});
}
