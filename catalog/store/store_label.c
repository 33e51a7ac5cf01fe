#include "catalog/store/store_label.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/number.h"

#define ID_BYTES 4 /* of a dictionary */

static int get_number(struct catalog_txn *txn, const char *name, uint64_t *ret_number)
{
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_META,
				  (struct catalog_span){(const uint8_t *)name, strlen(name)},
				  &value);

	if (r != 0 || value.len != 8)
		return r == 0 || r == -ENOENT ? -EBADMSG : r;
	*ret_number = catalog_number_get(value.bytes, 8);
	return 0;
}

static int put_number(struct catalog_txn *txn, const char *name, uint64_t number)
{
	uint8_t bytes[8];

	catalog_number_put(bytes, number, sizeof bytes);
	return catalog_store_put(txn, CATALOG_TABLE_META,
				 (struct catalog_span){(const uint8_t *)name, strlen(name)},
				 (struct catalog_span){bytes, sizeof bytes});
}

int catalog_store_label_write(struct catalog_txn *txn, uint64_t incarnation)
{
	int r = put_number(txn, "schema", CATALOG_STORE_SCHEMA);

	return r == 0 ? put_number(txn, "incarnation", incarnation) : r;
}

int catalog_store_label_read(struct catalog_txn *txn, uint64_t *ret_incarnation)
{
	uint64_t schema, incarnation;
	int r = get_number(txn, "schema", &schema);

	if (r == 0)
		r = get_number(txn, "incarnation", &incarnation);
	if (r != 0)
		return r;
	if (schema != CATALOG_STORE_SCHEMA)
		return schema > CATALOG_STORE_SCHEMA ? -EPROTONOSUPPORT : -EBADMSG;
	*ret_incarnation = incarnation;
	return 0;
}

int catalog_store_label_keep_dictionary(struct catalog_txn *txn)
{
	struct catalog_span own, key, value;
	uint8_t id_bytes[ID_BYTES];
	uint32_t id;
	int r;

	own = catalog_codec_dictionary(&id);
	catalog_number_put(id_bytes, id, sizeof id_bytes);
	key = (struct catalog_span){id_bytes, sizeof id_bytes};
	r = catalog_store_get(txn, CATALOG_TABLE_DICTIONARIES, key, &value);
	return r == -ENOENT ? catalog_store_put(txn, CATALOG_TABLE_DICTIONARIES, key, own) : r;
}

int catalog_store_label_dictionaries(struct catalog_txn *txn, struct catalog_codec *codec)
{
	struct catalog_cursor *cursor = NULL;
	struct catalog_span key, value;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_DICTIONARIES, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(cursor, (struct catalog_span){NULL, 0}, &key, &value);
	while (r == 0) {
		r = key.len != ID_BYTES
			    ? -EBADMSG
			    : catalog_codec_add(codec,
						(uint32_t)catalog_number_get(key.bytes, ID_BYTES),
						value);
		if (r == 0 || r == -EEXIST)
			r = catalog_store_cursor_next(cursor, &key, &value);
	}
	catalog_store_cursor_close(cursor);
	return r == -ENOENT ? 0 : r;
}
