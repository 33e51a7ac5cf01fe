/* The checksums are in the search index's table. */
#include "catalog/store/integrity.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#define PAGE_VALUE_BYTES 4080 /* fit into the smallest page, after its header */
#define SUM_BYTES        crypto_shorthash_BYTES
#define SUM_PREFIX       0xff

struct sum {
	uint8_t key[2 + SUM_BYTES], value[SUM_BYTES];
};

static void (*on_damage)(void);

void catalog_integrity_watch(void (*handler)(void))
{
	on_damage = handler;
}

int catalog_integrity_report(int code)
{
	if (code == -EIO && on_damage != NULL)
		on_damage();
	return code;
}

static bool has_sum(enum catalog_table table, struct catalog_span value)
{
	return table >= CATALOG_TABLE_SOURCES && value.len > PAGE_VALUE_BYTES;
}

static struct catalog_span hash(struct catalog_span bytes, uint8_t ret_hash[SUM_BYTES])
{
	static const uint8_t zero[crypto_shorthash_KEYBYTES];

	(void)crypto_shorthash(ret_hash, bytes.bytes, bytes.len, zero); /* cannot fail */
	return (struct catalog_span){ret_hash, SUM_BYTES};
}

static struct catalog_span key_of(struct sum *sum, enum catalog_table table,
				  struct catalog_span key)
{
	sum->key[0] = SUM_PREFIX;
	sum->key[1] = (uint8_t)(table - CATALOG_TABLE_SOURCES);
	hash(key, sum->key + 2);
	return (struct catalog_span){sum->key, sizeof sum->key};
}

int catalog_integrity_put(struct catalog_txn *txn, enum catalog_table table,
			  struct catalog_span key, struct catalog_span value)
{
	struct sum sum;

	return has_sum(table, value)
		       ? catalog_store_put(txn, CATALOG_TABLE_INDEX, key_of(&sum, table, key),
					   hash(value, sum.value))
		       : 0;
}

int catalog_integrity_del(struct catalog_txn *txn, enum catalog_table table,
			  struct catalog_span key)
{
	struct catalog_span value = {0};
	struct sum sum;
	int r = table >= CATALOG_TABLE_SOURCES ? catalog_store_get(txn, table, key, &value) : 0;

	if (has_sum(table, value))
		r = catalog_store_del(txn, CATALOG_TABLE_INDEX, key_of(&sum, table, key));
	return r == -ENOENT ? 0 : r;
}

int catalog_integrity_check(struct catalog_txn *txn, enum catalog_table table,
			    struct catalog_span key, struct catalog_span value)
{
	struct catalog_span kept;
	struct sum sum;
	int r = has_sum(table, value) ? catalog_store_get(txn, CATALOG_TABLE_INDEX,
							  key_of(&sum, table, key), &kept)
				      : -ENOENT;

	if (r != 0)
		return r == -ENOENT ? 0 : r;
	hash(value, sum.value);
	return kept.len == SUM_BYTES && memcmp(kept.bytes, sum.value, SUM_BYTES) == 0 ? 0
										      : -EUCLEAN;
}
