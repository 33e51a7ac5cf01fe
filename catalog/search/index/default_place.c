#include "catalog/search/index/default_place.h"

#include <endian.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"

#define KEY_BYTES  5
#define CODE_BYTES 2 /* zeros for no default */

static struct catalog_span key_of(uint8_t bytes[KEY_BYTES], uint32_t log)
{
	log = htobe32(log);
	bytes[0] = 'p';
	memcpy(bytes + 1, &log, sizeof log);
	return (struct catalog_span){bytes, KEY_BYTES};
}

static int read_record(struct catalog_txn *txn, uint32_t log, char ret_code[3])
{
	uint8_t key[KEY_BYTES];
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, key_of(key, log), &value);

	if (r != 0 || value.len != CODE_BYTES)
		return r != 0 ? r : -EIO;
	memcpy(ret_code, value.bytes, CODE_BYTES);
	ret_code[CODE_BYTES] = '\0';
	return 0;
}

static int read_details(struct catalog_txn *txn, uint32_t log, char ret_code[3])
{
	struct catalog_value *details = NULL;
	int r = catalog_details_read(txn, log, &details);

	memset(ret_code, 0, 3);
	(void)snprintf(ret_code, 3, "%.2s", catalog_value_get_text(details, "place")); /* it fits */
	catalog_value_free(details);
	return r;
}

int catalog_index_default_place_get(struct catalog_txn *txn, uint32_t log, char ret_code[3])
{
	uint8_t key[KEY_BYTES];
	int r = read_record(txn, log, ret_code);

	if (r != -ENOENT || (r = read_details(txn, log, ret_code)) != 0)
		return r;
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, key_of(key, log),
				 (struct catalog_span){(const uint8_t *)ret_code, CODE_BYTES});
}

int catalog_index_default_place_is_stale(struct catalog_txn *txn, uint32_t log, bool *ret_is)
{
	char indexed[3], stated[3];
	int r = read_record(txn, log, indexed);

	if (r == 0)
		r = read_details(txn, log, stated);
	*ret_is = r == 0 && strcmp(indexed, stated) != 0;
	return r == -ENOENT ? 0 : r;
}

int catalog_index_default_place_forget(struct catalog_txn *txn, uint32_t log)
{
	uint8_t key[KEY_BYTES];
	int r = catalog_store_del(txn, CATALOG_TABLE_INDEX, key_of(key, log));

	return r == -ENOENT ? 0 : r;
}
