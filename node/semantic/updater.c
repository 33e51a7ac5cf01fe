/* node/semantic/updater.c - drives the cache and the embedder from the event loop.
 *
 * The cache reads the store and the disk, so it runs on a worker.  The embedder uses sockets, so it
 * runs on the loop.  A *step* is one job on a worker: it stores the last batch, updates the cache
 * and chooses the next batch.  `phase` says who owns the batch:
 *
 *   IDLE       a step may fill it; the loop then sends it, if the embedder is idle
 *   SENT       the embedder has it; steps go on following the index, and leave the batch alone
 *   ANSWERED   the next step stores its vectors, or its failure
 *
 * One bad text must not block the others.  For example, a batch of eight fails because the service
 * rejects one text.  All eight become suspect, and are sent one by one.  Seven get vectors, and the
 * listings of the eighth are skipped.  It is tried again after 10 seconds, and then at doubling
 * intervals of up to an hour.  If SKIPS_MAX texts in a row are skipped, the service is reported as
 * faulty instead.
 *
 * Invariants
 * - At most one step and one batch are under way.
 * - A batch is sent directly after the step that chose it, or is chosen again, because one of its
 *   listings may have been hidden meanwhile.
 * - The updater is freed only after its timer, its step and its batch have all ended.
 */
#include "node/semantic/updater.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "catalog/search/index/later.h"
#include "node/error.h"
#include "node/home/datadir.h"

#define PERIOD_MS 1000
#define RETRY_MS  2000

/* The time between passes over the skipped texts.  It doubles while only the same texts fail. */
#define PASS_MIN_MS   UINT64_C(10000)
#define PASS_START_MS UINT64_C(60000)
#define PASS_MAX_MS   UINT64_C(3600000)
#define SKIPS_MAX     8 /* in a row, before the service is blamed instead of the texts */

enum phase { IDLE, SENT, ANSWERED };

struct node_updater {
	struct node_updater_options options;
	uv_timer_t timer;
	struct node_jobs_job job;
	bool is_running, is_stopping, is_closed;
	bool has_waiting;                    /* the last step found texts to send */
	uint64_t step_from_ms, send_from_ms; /* later than now after a failure */
	int failure;                         /* the last that was logged */
	uint64_t stamp;                      /* without an embedder: at the last purge */

	enum node_embedder_backlog backlog;
	uint64_t pass_delay_ms;
	uint64_t busy_ms; /* when a text was last skipped, or a pass was under way */

	/* The worker uses the batch only if it was not SENT when the step began. */
	enum phase phase;
	int result;
	size_t count;
	struct catalog_passage passages[NODE_EMBEDDER_BATCH_MAX];
	struct catalog_vector vectors[NODE_EMBEDDER_BATCH_MAX];

	/* The current step. */
	enum phase step_phase;
	struct catalog_vector model; /* the last fingerprint; no dimensions before the first */
	bool starts_pass, has_skipped;
	unsigned skips; /* texts that were newly skipped since the last vector */
	struct node_cache_status status;
	int outcome;
};

static void start_step(struct node_updater *updater);

static const struct catalog_vector *model_of(const struct node_updater *updater)
{
	return updater->model.dimensions > 0 ? &updater->model : NULL;
}

/* Return whether the service is up with another fingerprint than the last step had. */
static bool has_new_model(const struct node_updater *updater)
{
	const struct catalog_vector *now = node_embedder_fingerprint(updater->options.embedder);

	return now != NULL && (now->dimensions != updater->model.dimensions ||
			       memcmp(now->values, updater->model.values, now->dimensions) != 0);
}

/* --- on a worker ------------------------------------------------------------------------------ */

/* After an error the batch is kept, so that a full disk costs no further requests. */
static int store_batch(struct node_updater *updater)
{
	struct node_cache *cache = updater->options.cache;
	int r = 0;

	for (size_t i = 0; r >= 0 && i < updater->count; i++)
		if (updater->result == 0)
			r = node_cache_put(cache, &updater->passages[i], &updater->vectors[i]);
		else if (updater->result == -EINVAL || updater->result == -EIO)
			r = node_cache_fail(cache, &updater->passages[i]);
	if (r < 0)
		return r;
	updater->has_skipped = r > 0;
	updater->skips = updater->result == 0 ? 0 : updater->skips + updater->has_skipped;
	updater->step_phase = IDLE;
	return 0;
}

static void run_step(void *arg)
{
	struct node_updater *updater = arg;
	struct node_cache *cache = updater->options.cache;
	int stored = updater->step_phase == ANSWERED ? store_batch(updater) : 0;
	int r = node_cache_update(cache, model_of(updater));
	struct catalog_txn *txn;

	if (updater->starts_pass)
		node_cache_retry(cache);
	if (updater->step_phase == IDLE)
		updater->count = 0;
	if (updater->step_phase == IDLE && r == 0)
		r = node_cache_take(cache, NODE_EMBEDDER_BATCH_MAX, updater->passages,
				    &updater->count);
	updater->outcome = r != 0 ? r : stored;
	if (catalog_store_begin(updater->options.store, &txn) == 0) {
		node_cache_status(cache, txn, &updater->status);
		catalog_store_end(txn);
	}
}

static void run_purge(void *arg)
{
	struct node_updater *updater = arg;

	updater->outcome = node_cache_purge(updater->options.dir, updater->options.store, false);
}

/* --- on the loop ------------------------------------------------------------------------------ */

static void continue_or_free(struct node_updater *updater)
{
	if (!updater->is_stopping)
		start_step(updater);
	else if (updater->is_closed && !updater->is_running && updater->phase != SENT)
		free(updater);
}

static void on_answer(void *arg, int result, const struct catalog_vector *vectors)
{
	struct node_updater *updater = arg;

	updater->phase = ANSWERED;
	updater->result = result;
	if (result == 0)
		memcpy(updater->vectors, vectors, updater->count * sizeof *vectors);
	else if (result != -EINVAL || updater->backlog == NODE_EMBEDDER_REFUSED)
		updater->send_from_ms =
			uv_now(updater->options.loop) + (result != -EINVAL ? RETRY_MS : PERIOD_MS);
	continue_or_free(updater);
}

/* The built-in model would compete with the indexer for the processors. */
static bool yields_to_index(const struct node_updater *updater)
{
	struct catalog_txn *txn;
	uint64_t deferred = 0;

	if (!node_embedder_is_built_in(updater->options.embedder) ||
	    catalog_store_begin(updater->options.store, &txn) != 0)
		return false;
	(void)catalog_index_later_count(txn, &deferred); /* the next step reports a failure */
	catalog_store_end(txn);
	return deferred > 0;
}

static bool may_send(const struct node_updater *updater)
{
	return updater->phase == IDLE && updater->has_waiting &&
	       uv_now(updater->options.loop) >= updater->send_from_ms &&
	       node_embedder_is_idle(updater->options.embedder) && !has_new_model(updater) &&
	       !yields_to_index(updater);
}

/* After a step, judge the listings that are left, and plan the next pass over the skipped ones. */
static void review_backlog(struct node_updater *updater)
{
	const struct node_cache_status *status = &updater->status;

	if (status->skipped == 0)
		updater->skips = 0;
	if (updater->skips >= SKIPS_MAX ||
	    (status->pending == 0 && status->skipped > status->embedded))
		updater->backlog = NODE_EMBEDDER_REFUSED;
	else
		updater->backlog = status->pending > 0 ? NODE_EMBEDDER_PENDING : NODE_EMBEDDER_NONE;
	node_embedder_set_backlog(updater->options.embedder, updater->backlog);
	if (updater->has_skipped || updater->backlog == NODE_EMBEDDER_REFUSED)
		updater->pass_delay_ms = PASS_MIN_MS;
	else if (updater->starts_pass)
		updater->pass_delay_ms = MIN(2 * updater->pass_delay_ms, PASS_MAX_MS);
	if (updater->starts_pass || updater->has_skipped ||
	    (updater->count > 0 && status->pending == 0))
		updater->busy_ms = uv_now(updater->options.loop);
	updater->starts_pass = updater->has_skipped = false;
}

/* Texts that cannot be sent at once are chosen again, because a listing may be hidden meanwhile. */
static void on_step_done(void *arg)
{
	struct node_updater *updater = arg;
	int r = updater->outcome == -EAGAIN ? 0 : updater->outcome;

	updater->is_running = false;
	if (!updater->is_stopping && updater->options.embedder != NULL)
		review_backlog(updater);
	if (updater->step_phase == IDLE) {
		updater->phase = IDLE;
		updater->has_waiting = updater->count > 0;
		if (!updater->is_stopping && may_send(updater) &&
		    (r = node_embedder_batch(updater->options.embedder, updater->passages,
					     updater->count, on_answer, updater)) == 0)
			updater->phase = SENT;
	}
	if (r != 0)
		updater->step_from_ms = uv_now(updater->options.loop) + RETRY_MS;
	/* An index of another version is about to be rebuilt. */
	if (r != 0 && r != updater->failure && r != -EPROTONOSUPPORT)
		node_log_line(updater->options.log, NODE_LOG_WARNING,
			      "cannot update %s/" NODE_CACHE_DIR ": %s; retrying",
			      updater->options.dir, node_error_words(r));
	if (updater->outcome != -EAGAIN)
		updater->failure = r;
	if (updater->is_stopping || updater->outcome == -EAGAIN || updater->phase == ANSWERED)
		continue_or_free(updater);
}

static bool is_purge_due(struct node_updater *updater)
{
	uint64_t before = updater->stamp;
	struct catalog_txn *txn;

	if (catalog_store_begin(updater->options.store, &txn) != 0)
		return false;
	updater->stamp = node_cache_stamp(txn);
	catalog_store_end(txn);
	return updater->outcome != 0 || updater->stamp != before;
}

static bool is_step_due(struct node_updater *updater)
{
	/* Until the model is known, the stored vectors may be useless and must count as pending. */
	if (node_embedder_is_starting(updater->options.embedder))
		return false;
	updater->starts_pass =
		updater->status.skipped > 0 && !updater->has_waiting &&
		uv_now(updater->options.loop) >= updater->busy_ms + updater->pass_delay_ms;
	if (!has_new_model(updater))
		return updater->outcome != 0 || updater->phase == ANSWERED || may_send(updater) ||
		       updater->starts_pass ||
		       node_cache_is_due(updater->options.cache, model_of(updater));
	updater->model = *node_embedder_fingerprint(updater->options.embedder);
	if (updater->phase == ANSWERED) /* it may be from either model */
		updater->phase = IDLE;
	return true;
}

static void start_step(struct node_updater *updater)
{
	if (updater->is_running || uv_now(updater->options.loop) < updater->step_from_ms ||
	    !(updater->options.embedder != NULL ? is_step_due(updater) : is_purge_due(updater)))
		return;
	updater->is_running = true;
	updater->step_phase = updater->phase;
	node_jobs_add(updater->options.jobs, NODE_JOBS_READ, &updater->job);
}

static void on_timer(uv_timer_t *timer)
{
	start_step(timer->data);
}

int node_updater_new(const struct node_updater_options *options, struct node_updater **ret_updater)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_updater *updater;

	*ret_updater = NULL;
	if (options->embedder == NULL &&
	    (node_datadir_path(options->dir, NODE_CACHE_DIR, path, NULL) != 0 ||
	     access(path, F_OK) != 0))
		return 0;
	if ((updater = calloc(1, sizeof *updater)) == NULL)
		return -ENOMEM;
	updater->options = *options;
	updater->outcome = -EAGAIN;
	updater->pass_delay_ms = PASS_START_MS;
	updater->busy_ms = uv_now(options->loop);
	updater->job =
		(struct node_jobs_job){.run = options->embedder != NULL ? run_step : run_purge,
				       .done = on_step_done,
				       .arg = updater};
	(void)uv_timer_init(options->loop, &updater->timer); /* never fails */
	updater->timer.data = updater;
	(void)uv_timer_start(&updater->timer, on_timer, 0, PERIOD_MS); /* it is not closing */
	*ret_updater = updater;
	return 0;
}

static void on_closed(uv_handle_t *handle)
{
	struct node_updater *updater = handle->data;

	updater->is_closed = true;
	continue_or_free(updater);
}

void node_updater_stop(struct node_updater *updater)
{
	if (updater == NULL)
		return;
	updater->is_stopping = true;
	uv_close((uv_handle_t *)&updater->timer, on_closed);
}
