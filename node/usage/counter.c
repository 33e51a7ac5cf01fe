#include "node/usage/counter.h"

#include <errno.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

#include "node/clock.h"

#define SLOTS       65536 /* of each table in memory */
#define HOUR_MS     UINT64_C(3600000)
#define REST        100 /* the pause after a batch, as a multiple of its working time */
#define REST_MS_MIN 2000
#define REST_MS_MAX 300000

struct node_usage_counter {
	const char *dir;
	struct catalog_store *store;
	const struct catalog_charter *charter;
	struct node_log *log;
	uv_thread_t thread;
	uv_cond_t stop;
	uv_mutex_t mutex; /* only the thread changes the first count reports */
	bool is_stopping;
	uint8_t key[crypto_shorthash_KEYBYTES];
	uint64_t seen[SLOTS];
	uint16_t by_client[SLOTS];
	size_t count;
	struct {
		uint32_t log;
		struct node_usage_row row; /* month 0: it has been written */
	} reports[SLOTS];
};

void node_usage_counter_add(struct node_usage_counter *counter, uint64_t address, uint64_t browser,
			    uint32_t log, const struct catalog_hash *record, bool is_click)
{
	uint64_t report[8] = {address, browser, log, is_click}, client, hash;

	memcpy(report + 4, record, sizeof *record);
	uv_mutex_lock(&counter->mutex);
	crypto_shorthash((uint8_t *)&client, (uint8_t *)report, sizeof address, counter->key);
	crypto_shorthash((uint8_t *)&hash, (uint8_t *)report, sizeof report, counter->key);
	if (counter->seen[hash % SLOTS] != hash && counter->count < SLOTS &&
	    counter->by_client[client % SLOTS] < NODE_USAGE_CLIENT_MAX) {
		counter->seen[hash % SLOTS] = hash;
		counter->by_client[client % SLOTS]++;
		counter->reports[counter->count].log = log;
		counter->reports[counter->count++].row = (struct node_usage_row){
			*record, node_usage_month_now(), !is_click, is_click};
	}
	uv_mutex_unlock(&counter->mutex);
}

/* Write a member's part of the first count reports.  After a failure they wait for the next batch.
 */
static int write_member(struct node_usage_counter *counter, const struct catalog_member *member,
			size_t count, bool sweeps)
{
	struct node_usage_rows rows = {calloc(count + 1, sizeof *rows.items), 0};
	struct node_usage_names names = {0};
	int r = rows.items != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < count; i++)
		if (counter->reports[i].log == member->index)
			rows.items[rows.count++] = counter->reports[i].row;
	if (rows.count > 0)
		r = node_usage_table_update(counter->dir, counter->store, member, NODE_USAGE_OWN,
					    &rows, NODE_USAGE_ADD);
	for (size_t i = 0; r == 0 && i < count; i++)
		if (counter->reports[i].log == member->index)
			counter->reports[i].row.month = 0;
	rows.count = 0;
	if (r == 0 && sweeps)
		r = node_usage_table_list(counter->dir, member->name, "*", &names);
	for (size_t i = 0; r == 0 && i < names.count; i++)
		r = node_usage_table_update(counter->dir, counter->store, member,
					    names.items[i]->d_name, &rows, NODE_USAGE_ADD);
	node_usage_table_list_close(&names);
	free(rows.items);
	return r;
}

/* Called with the mutex, which it releases while it writes.  Returns how long to rest. */
static uint64_t write_batch(struct node_usage_counter *counter, bool sweeps)
{
	char node[NODE_USAGE_NODE_BYTES];
	uint64_t start_ms = node_clock_ms(), rest_ms;
	size_t count = counter->count, kept = 0;
	int worst;

	uv_mutex_unlock(&counter->mutex);
	worst = node_usage_table_node(counter->dir, true, node);
	for (size_t i = 0; i < catalog_charter_member_count(counter->charter); i++) {
		int r = write_member(counter, catalog_charter_member_at(counter->charter, i), count,
				     sweeps);

		worst = r != 0 ? r : worst;
	}
	if (worst != 0)
		node_log_line(counter->log, NODE_LOG_WARNING, "cannot write to %s/usage: %s",
			      counter->dir, node_error_words(worst));
	uv_mutex_lock(&counter->mutex);
	for (size_t i = 0; i < counter->count; i++)
		if (counter->reports[i].row.month != 0)
			counter->reports[kept++] = counter->reports[i];
	counter->count = kept;
	rest_ms = REST_MS_MIN + (sweeps ? 0 : (node_clock_ms() - start_ms) * REST);
	return worst == 0 && rest_ms < REST_MS_MAX ? rest_ms : REST_MS_MAX;
}

static void run(void *arg)
{
	struct node_usage_counter *counter = arg;
	uint64_t rotate_ms = node_clock_ms() + HOUR_MS, sweep_ms = 0;

	uv_mutex_lock(&counter->mutex);
	while (!counter->is_stopping) {
		uint64_t now_ms = node_clock_ms(), rest_ms = REST_MS_MIN;

		if (now_ms >= rotate_ms) {
			rotate_ms = now_ms + HOUR_MS;
			randombytes_buf(counter->key, sizeof counter->key);
			memset(counter->seen, 0, sizeof counter->seen);
			memset(counter->by_client, 0, sizeof counter->by_client);
		}
		if (counter->count > 0 || now_ms >= sweep_ms)
			rest_ms = write_batch(counter, now_ms >= sweep_ms);
		if (now_ms >= sweep_ms)
			sweep_ms = now_ms + 24 * HOUR_MS;
		if (!counter->is_stopping)
			uv_cond_timedwait(&counter->stop, &counter->mutex, rest_ms * 1000000);
	}
	if (counter->count > 0)
		write_batch(counter, false);
	uv_mutex_unlock(&counter->mutex);
}

int node_usage_counter_new(const char *dir, struct catalog_store *store,
			   const struct catalog_charter *charter, struct node_log *log,
			   struct node_usage_counter **ret_counter)
{
	struct node_usage_counter *counter = calloc(1, sizeof *counter);
	char node[NODE_USAGE_NODE_BYTES];

	if (counter == NULL)
		return -ENOMEM;
	counter->dir = dir;
	counter->store = store;
	counter->charter = charter;
	counter->log = log;
	randombytes_buf(counter->key, sizeof counter->key);
	(void)node_usage_table_node(counter->dir, true,
				    node); /* the first batch reports a failure */
	if (uv_mutex_init(&counter->mutex) != 0 || uv_cond_init(&counter->stop) != 0 ||
	    uv_thread_create(&counter->thread, run, counter) != 0) {
		free(counter);
		return -EAGAIN;
	}
	*ret_counter = counter;
	return 0;
}

void node_usage_counter_free(struct node_usage_counter *counter)
{
	if (counter == NULL)
		return;
	uv_mutex_lock(&counter->mutex);
	counter->is_stopping = true;
	uv_cond_signal(&counter->stop);
	uv_mutex_unlock(&counter->mutex);
	uv_thread_join(&counter->thread);
	free(counter);
}
