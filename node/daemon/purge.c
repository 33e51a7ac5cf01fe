#include "node/daemon/purge.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/erasures.h"
#include "node/home/state.h"
#include "node/periodic.h"

#define PERIOD_MS 1000

struct node_purge {
	struct node_periodic periodic;
	struct catalog_store *store;
	const char *dir;
	uint32_t log;
	uint64_t next;
	int64_t until_s[NODE_STATE_ROWS_MAX]; /* delete files that were changed until then; 0: none
					       */
	bool has_more;
};

static void run(void *arg)
{
	struct node_purge *purge = arg;
	struct catalog_value *page = NULL;
	const struct catalog_value *list;

	if (node_erasures_read_page(purge->store, purge->log, purge->next, &page) == 0)
		purge->next = catalog_value_get_count(page, "next");
	purge->has_more = purge->next < catalog_value_get_count(page, "size");
	list = catalog_value_get(page, "erasures");
	for (size_t i = 0; node_state_table[i].pattern != NULL; i++) {
		const struct node_state *state = &node_state_table[i];
		int64_t *until_s = &purge->until_s[i];
		size_t count = catalog_value_count(list);

		if (count > 0 && state->class == NODE_STATE_CACHE &&
		    (state->flags & (NODE_STATE_HOSTED | NODE_STATE_SWEPT)) == 0)
			*until_s = catalog_value_get_int(catalog_value_at(list, count - 1, NULL),
							 "time_s", 0);
		if (*until_s == 0 || purge->has_more)
			continue;
		/* A running command may write the erased text again before it ends. */
		*until_s = node_state_remove(purge->dir, state->pattern, *until_s) ? INT64_MAX : 0;
	}
	catalog_value_free(page);
}

static void done(void *arg)
{
	struct node_purge *purge = arg;

	if (purge->has_more)
		node_periodic_run(&purge->periodic);
}

static bool is_due(void *arg)
{
	const struct node_purge *purge = arg;
	struct catalog_log_status status;
	struct catalog_txn *txn;
	int r;

	for (size_t i = 0; i < NODE_STATE_ROWS_MAX; i++)
		if (purge->until_s[i] != 0)
			return true;
	if (catalog_store_begin(purge->store, &txn) != 0)
		return false;
	r = catalog_log_status(txn, purge->log, &status);
	catalog_store_end(txn);
	return r == 0 && status.size != purge->next;
}

int node_purge_new(uv_loop_t *loop, struct node_jobs *jobs, struct catalog_store *store,
		   uint32_t log, const char *dir, struct node_purge **ret_purge)
{
	static const struct node_periodic_calls calls = {is_due, run, done};
	struct node_purge *purge = malloc(sizeof *purge);

	if (purge == NULL)
		return -ENOMEM;
	*purge = (struct node_purge){.store = store, .dir = dir, .log = log};
	node_periodic_init(&purge->periodic, loop, jobs, &calls, purge);
	node_periodic_schedule(&purge->periodic, PERIOD_MS, PERIOD_MS);
	*ret_purge = purge;
	return 0;
}

void node_purge_stop(struct node_purge *purge)
{
	if (purge != NULL)
		node_periodic_stop(&purge->periodic);
}
