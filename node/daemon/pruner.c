#include "node/daemon/pruner.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#include "catalog/ledger/council/cut_off.h"
#include "catalog/ledger/log/arrival.h"
#include "node/error.h"
#include "node/home/age.h"
#include "node/periodic.h"

#define CHECK_MS (60u * 1000)
#define PERIOD_S (60 * 60)
#define DAY_S    (24 * 60 * 60)

struct node_pruner {
	struct node_periodic periodic;
	const char *dir;
	struct catalog_store *store;
	struct node_log *log;
	const struct catalog_charter *charter;
	int64_t retention_s; /* as the operator likes, at least */
	int64_t last_s;      /* when the last round began */
	/* Of this round: */
	size_t count, step;
	int outcome;
};

/* Lines are drawn in the past, and whoever is ahead of one steps back to it: so the federation may
 * ask that history is kept for longer than its operator would. */
static int64_t retention_of(const struct node_pruner *pruner)
{
	int64_t asked_s = (int64_t)catalog_charter_profile(pruner->charter)->retention_days * DAY_S;

	return asked_s > pruner->retention_s ? asked_s : pruner->retention_s;
}

/* Entries expire by the wall clock, which also advances while the machine is suspended. */
static bool is_due(void *arg)
{
	struct node_pruner *pruner = arg;
	int64_t now_s = (int64_t)time(NULL);

	if (now_s >= pruner->last_s && now_s - pruner->last_s < PERIOD_S)
		return false;
	pruner->last_s = now_s;
	return true;
}

static int correct_arrivals(struct catalog_txn *txn, void *arg)
{
	(void)arg; /* the store has the clock */
	return catalog_arrival_catch_up(txn);
}

/* On a worker.  A jump of the clock makes it due, so it also corrects the arrival times. */
static void run(void *arg)
{
	struct node_pruner *pruner = arg;
	int64_t now_s = node_age_now(pruner->dir, (int64_t)time(NULL));

	(void)catalog_store_write(pruner->store, correct_arrivals, NULL); /* or the next arrival */
	pruner->step = 0;
	if (pruner->retention_s > 0)
		pruner->outcome = catalog_cut_off_prune(pruner->store, pruner->charter, now_s,
							now_s - retention_of(pruner), &pruner->step);
}

static void done(void *arg)
{
	struct node_pruner *pruner = arg;

	if (pruner->outcome != 0)
		node_log_line(pruner->log, NODE_LOG_WARNING,
			      "cannot prune old entries: %s; retrying in an hour",
			      node_error_words(pruner->outcome));
	pruner->count += pruner->step;
	if (pruner->outcome == 0 && pruner->step > 0) { /* there may be more */
		node_periodic_run(&pruner->periodic);
		return;
	}
	if (pruner->count > 0)
		node_log_line(pruner->log, NODE_LOG_INFO,
			      "pruned %zu %s superseded or revoked at least %" PRId64 " days ago",
			      pruner->count,
			      pruner->count == 1 ? "entry that was" : "entries that were",
			      retention_of(pruner) / DAY_S);
	pruner->count = 0;
}

int node_pruner_new(const struct node_pruner_options *options, struct node_pruner **ret_pruner)
{
	static const struct node_periodic_calls calls = {
		.is_due = is_due, .run = run, .done = done};
	struct node_pruner *pruner = calloc(1, sizeof *pruner);

	if (pruner == NULL)
		return -ENOMEM;
	pruner->dir = options->dir;
	pruner->store = options->store;
	pruner->log = options->log;
	pruner->charter = options->charter;
	pruner->retention_s = (int64_t)options->retention_days * DAY_S;
	node_periodic_init(&pruner->periodic, options->loop, options->jobs, &calls, pruner);
	node_periodic_schedule(&pruner->periodic, options->first_ms, CHECK_MS);
	*ret_pruner = pruner;
	return 0;
}

void node_pruner_stop(struct node_pruner *pruner)
{
	if (pruner != NULL)
		node_periodic_stop(&pruner->periodic);
}
