#include "node/answer/cleared.h"

#include <pthread.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/proof/merkle.h"

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct node_cleared kept[NODE_CLEARED_MAX]; /* a ring */
static size_t oldest;
static struct {
	uint8_t random[crypto_generichash_KEYBYTES];
	uint32_t log, kind;
} secret;

/* Remove a search from the ring, or start a new one. */
static struct node_cleared take(uint32_t log, enum node_cleared_kind kind, const char *text)
{
	struct node_cleared cleared = {0};

	pthread_mutex_lock(&mutex);
	if (sodium_is_zero(secret.random, sizeof secret.random))
		randombytes_buf(secret.random, sizeof secret.random);
	secret.log = log;
	secret.kind = kind;
	(void)crypto_generichash(cleared.key, sizeof cleared.key, (const uint8_t *)text,
				 strlen(text), (const uint8_t *)&secret,
				 sizeof secret); /* these lengths are valid */
	for (size_t i = 0; i < NODE_CLEARED_MAX && cleared.size == 0; i++)
		if (memcmp(kept[i].key, cleared.key, sizeof cleared.key) == 0) {
			cleared = kept[i];
			kept[i] = (struct node_cleared){0};
		}
	pthread_mutex_unlock(&mutex);
	return cleared;
}

void node_cleared_take(struct catalog_txn *txn, uint32_t log, enum node_cleared_kind kind,
		       const char *text, struct node_cleared *ret_cleared)
{
	struct node_cleared cleared = take(log, kind, text);
	struct catalog_log_tree tree = {txn, log};
	struct catalog_log_status status;
	struct catalog_hash root;
	size_t more;
	int r = catalog_log_status(txn, log, &status);

	if (r != 0 || cleared.size > status.size ||
	    catalog_merkle_root_at(cleared.size, catalog_log_tree_read, &tree, &root) != 0 ||
	    memcmp(&root, &cleared.root, sizeof root) != 0)
		cleared.bits.len = 0;
	cleared.size = 0;
	more = r == 0 ? (size_t)(status.size / 8 + 1) - cleared.bits.len : 0;
	if (r == 0 && catalog_buffer_reserve(&cleared.bits, more) == 0 &&
	    catalog_merkle_root_at(status.size, catalog_log_tree_read, &tree, &cleared.root) == 0) {
		memset(cleared.bits.bytes + cleared.bits.len, 0, more);
		cleared.bits.len += more;
		cleared.size = status.size;
	}
	*ret_cleared = cleared;
}

void node_cleared_return(struct node_cleared *cleared)
{
	if (cleared->size == 0) {
		catalog_buffer_close(&cleared->bits);
		return;
	}
	pthread_mutex_lock(&mutex);
	catalog_buffer_close(&kept[oldest].bits);
	kept[oldest] = *cleared;
	oldest = (oldest + 1) % NODE_CLEARED_MAX;
	pthread_mutex_unlock(&mutex);
}

bool node_cleared_has(const struct node_cleared *cleared, uint64_t index)
{
	return index < cleared->size && (cleared->bits.bytes[index / 8] >> index % 8 & 1) != 0;
}

void node_cleared_add(struct node_cleared *cleared, uint64_t index)
{
	if (index < cleared->size)
		cleared->bits.bytes[index / 8] |= (uint8_t)(1U << index % 8);
}
