#include "node/daemon/expiry.h"

#include <errno.h>
#include <stdlib.h>
#include <time.h>

#include "catalog/ledger/hiding/rule.h"
#include "node/answer/hide.h"
#include "node/error.h"

#define PERIOD_MS 1000
#define RETRY_MS  60000

struct node_expiry {
	struct node_expiry_options options;
	uv_timer_t timer;
	struct node_jobs_job job;
	uint64_t generation; /* of the rules from which until_s was read */
	int64_t until_s;     /* the earliest end of a rule; 0: none */
	uint64_t retry_ms;   /* the loop's time before which a failed removal is not repeated */
	int outcome;
	bool is_busy, is_closed;
};

static void free_when_idle(struct node_expiry *expiry)
{
	if (expiry->is_closed && !expiry->is_busy)
		free(expiry);
}

static void on_closed(uv_handle_t *handle)
{
	struct node_expiry *expiry = handle->data;

	expiry->is_closed = true;
	free_when_idle(expiry);
}

static void run(void *arg)
{
	struct node_expiry *expiry = arg;
	const struct node_expiry_options *options = &expiry->options;

	expiry->outcome = node_hide_expire(options->store, options->charter, options->log,
					   (int64_t)time(NULL));
}

static void done(void *arg)
{
	struct node_expiry *expiry = arg;

	if (expiry->outcome != 0) {
		node_log_line(expiry->options.log, NODE_LOG_WARNING,
			      "cannot remove expired hiding rules: %s; retrying in a minute",
			      node_error_words(expiry->outcome));
		expiry->retry_ms = uv_now(expiry->options.loop) + RETRY_MS;
	}
	expiry->is_busy = false;
	free_when_idle(expiry);
}

/* Read the earliest end again if the rules have changed.  After an error, the next tick retries. */
static void refresh(struct node_expiry *expiry)
{
	struct catalog_txn *txn;
	uint64_t generation;

	if (catalog_store_begin(expiry->options.store, &txn) != 0)
		return;
	if (catalog_hidden_generation(txn, &generation) == 0 && generation != expiry->generation &&
	    catalog_hiding_rule_next_expiry(txn, &expiry->until_s) == 0)
		expiry->generation = generation;
	catalog_store_end(txn);
}

static void on_timer(uv_timer_t *timer)
{
	struct node_expiry *expiry = timer->data;

	if (expiry->is_busy || uv_now(timer->loop) < expiry->retry_ms)
		return;
	refresh(expiry);
	if (expiry->until_s == 0 || expiry->until_s > (int64_t)time(NULL))
		return;
	expiry->generation = UINT64_MAX; /* read the rules again after the job */
	expiry->is_busy = true;
	node_jobs_add(expiry->options.jobs, NODE_JOBS_WRITE, &expiry->job);
}

int node_expiry_new(const struct node_expiry_options *options, struct node_expiry **ret_expiry)
{
	struct node_expiry *expiry = calloc(1, sizeof *expiry);

	if (expiry == NULL)
		return -ENOMEM;
	expiry->options = *options;
	expiry->generation = UINT64_MAX;
	expiry->job = (struct node_jobs_job){.run = run, .done = done, .arg = expiry};
	run(expiry); /* a failure is reported when the timer repeats it */
	(void)uv_timer_init(options->loop, &expiry->timer); /* neither fails on a new handle */
	expiry->timer.data = expiry;
	(void)uv_timer_start(&expiry->timer, on_timer, PERIOD_MS, PERIOD_MS);
	*ret_expiry = expiry;
	return 0;
}

void node_expiry_stop(struct node_expiry *expiry)
{
	if (expiry != NULL)
		uv_close((uv_handle_t *)&expiry->timer, on_closed);
}
