/* Any bytes as a stored waiting record, index bucket or set of erasure hashes. */
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/search/index/subscriber.h"
#include "node/source/erased.h"
#include "node/source/index.h"
#include "node/source/row.h"
#include "tests/fuzz/target.h"

static char dir[] = "/tmp/fedcat_fuzz.XXXXXX";
static struct catalog_store *store;

/* The title's bucket is named "bucket". */
static const struct node_base_keys keys = {.exact[NODE_BASE_TITLE] = 0x6275636b65740000};

static void remove_store(void)
{
	DIR *files = opendir(dir);

	catalog_store_close(store);
	require(files != NULL);
	for (struct dirent *file; (file = readdir(files)) != NULL;)
		(void)unlinkat(dirfd(files), file->d_name, 0); /* fails for . and .. */
	require(closedir(files) == 0 && rmdir(dir) == 0);
}

static void check_waiting(struct catalog_txn *txn, struct catalog_span bytes)
{
	const size_t head = 2 + sizeof "a"; /* of a queue */
	struct node_source_waiting waiting;
	struct catalog_buffer queue = {0};

	require(node_source_store_write(txn, 0, NODE_SOURCE_WAITING, "a", bytes) == 0);
	if (node_source_row_waiting(txn, 0, NODE_SOURCE_WAITING, "a", &waiting) != 0)
		return;
	require(node_source_row_queue_waiting(NODE_SOURCE_WAITING, "a", &waiting, &queue) == 0);
	if (waiting.reason != NODE_REASON_UNKNOWN) /* which stands for any other name */
		require(queue.len - head <= bytes.len &&
			memcmp(queue.bytes + head, bytes.bytes, queue.len - head) == 0);
	catalog_buffer_close(&queue);
}

static int add_length(void *total, const char *id)
{
	*(size_t *)total += strlen(id) + 1;
	return 0;
}

static void check_bucket(struct catalog_txn *txn, struct catalog_span bytes)
{
	const struct node_index index = {txn, 0, NODE_SOURCE_ROW_INDEX};
	size_t total = 0;
	int r;

	require(node_source_store_write(txn, 0, index.part, "bucket", bytes) == 0);
	r = node_index_each(&index, &keys, add_length, &total);
	require(r == 0 ? total == bytes.len : r == -EIO);
	require(node_index_add(&index, "a", &keys) == 0 || r != 0);
}

static void check_erased(struct catalog_txn *txn, enum node_source_part part,
			 struct catalog_span bytes)
{
	struct node_erased erased = {0};
	bool matches = false;
	int r;

	require(node_source_store_write(txn, 0, part, "a", bytes) == 0);
	require(node_erased_match(txn, 0, "a", &keys, &matches) == 0);
	require(node_erased_load(txn, 0, "a", NULL, &erased) == 0);
	catalog_buffer_close(&erased.hashes);
	r = node_erased_merge(txn, 0, part, "a", bytes);
	require(r == 0 || r == -EIO);
}

static int check(struct catalog_txn *txn, void *arg)
{
	const struct catalog_span *bytes = arg;

	check_waiting(txn, *bytes);
	check_bucket(txn, *bytes);
	check_erased(txn, NODE_SOURCE_ERASED_KEYS, *bytes);
	check_erased(txn, NODE_SOURCE_ERASED_TEXTS, *bytes);
	return -ECANCELED; /* the store stays empty */
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (store == NULL)
		require(mkdtemp(dir) != NULL &&
			catalog_store_open(dir, 1, &catalog_index_subscriber, &store) == 0 &&
			atexit(remove_store) == 0);
	if (size > 0)
		require(catalog_store_write(store, check, &(struct catalog_span){data, size}) ==
			-ECANCELED);
	return 0;
}
