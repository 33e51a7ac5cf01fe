#include "node/memo.h"

#include <string.h>

#include "catalog/store/revision.h"

#define WAYS 4 /* entries that may hold a given key */

static uint8_t *entry_at(const struct node_memo *memo, size_t place)
{
	return memo->entries + place * (sizeof(struct catalog_hash) + memo->value_bytes);
}

/* Returns whether the key is stored.  If not, the place is that of the entry to replace. */
static bool find(const struct node_memo *memo, const struct catalog_hash *key, size_t *ret_place)
{
	size_t first = (size_t)key->bytes[0] << 8 | key->bytes[1];

	*ret_place = first % memo->count;
	for (size_t way = 0; way < WAYS; way++) {
		size_t place = (first + way) % memo->count;

		if (memcmp(entry_at(memo, place), key, sizeof *key) == 0) {
			*ret_place = place;
			return true;
		}
		if (memo->serials[place] < memo->serials[*ret_place])
			*ret_place = place;
	}
	return false;
}

void node_memo_key(struct catalog_txn *txn, const void *bytes, size_t len,
		   struct catalog_hash *ret_key)
{
	/* Snapshot numbers repeat in other stores and after a compaction; revisions do not. */
	struct {
		uint64_t revision, snapshot;
		struct catalog_hash rest;
	} inputs = {.revision = catalog_store_revision(catalog_store_of(txn)),
		    .snapshot = catalog_store_snapshot(txn)};

	catalog_hash_of(bytes, len, &inputs.rest);
	catalog_hash_of(&inputs, sizeof inputs, ret_key);
}

bool node_memo_get(struct node_memo *memo, const struct catalog_hash *key, void *ret_value)
{
	size_t place;
	bool found;

	(void)pthread_mutex_lock(&memo->mutex); /* a default mutex cannot fail */
	found = find(memo, key, &place);
	if (found)
		memcpy(ret_value, entry_at(memo, place) + sizeof *key, memo->value_bytes);
	(void)pthread_mutex_unlock(&memo->mutex);
	return found;
}

void node_memo_put(struct node_memo *memo, const struct catalog_hash *key, const void *value)
{
	size_t place;

	(void)pthread_mutex_lock(&memo->mutex); /* a default mutex cannot fail */
	(void)find(memo, key, &place);          /* the place is right in both cases */
	memo->serials[place] = ++memo->puts;
	memcpy(entry_at(memo, place), key, sizeof *key);
	memcpy(entry_at(memo, place) + sizeof *key, value, memo->value_bytes);
	(void)pthread_mutex_unlock(&memo->mutex);
}
