/* node/semantic/embedder.c - the fixed sentence, called the probe here, decides the state of the
 * service.  It follows every failure, and tells an outage from a refused text and one model from
 * another.  It is also repeated every minute, because a service can restart between two requests.
 *
 * A failed batch is first repeated at once, because a load balancer then picks another server.
 * Status 429 with Retry-After is no failure: it only pauses all requests, including the probe.
 *
 * The built-in model follows the same rules.  It only has a queue for queries, whereas an external
 * service gets at most two at a time.
 */
#include "node/semantic/embedder.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "node/budget.h"
#include "node/home/config_embedder.h"
#include "node/home/results.h"
#include "node/home/services.h"
#include "node/memo.h"
#include "node/semantic/embeddings.h"
#include "node/semantic/encoder.h"
#include "node/semantic/post.h"

#define SENTENCE   "Annual statistics on population, water and schools"
#define SAME_MODEL 0.98 /* the least cosine of the sentence's vectors */

#define TOO_MANY_REQUESTS 429
#define RATE_LIMITED      "HTTP status 429: the service asks to wait; check its rate limit"

#define QUERIES_MAX          128
#define EXTERNAL_QUERIES_MAX 2
#define QUERY_WAIT_MS        1000
#define CHECK_WAIT_MS        3000
/* A query continues after its search has stopped waiting.  Otherwise, a slow service would get ever
 * more of them, and Ollama would never finish loading its model. */
#define TIMEOUT_S       20
#define BATCH_TIMEOUT_S 60
#define PROBE_PERIOD_MS 60000
#define RETRY_MS        500 /* doubled after each failure */
#define RETRY_DOUBLINGS 5
#define FAILURES_MAX    2 /* in a row, before the node is degraded */
#define PAUSES_MAX      5 /* likewise */

/* Texts on their way.  The job describes them, also for an external service. */
struct request {
	struct node_encoder_job job;
	struct node_post *post;
	bool is_sent;
};

/* A request to the service, for which one of the node's requests may wait. */
struct call {
	struct node_embedder *embedder;
	struct request request;
	struct catalog_vector vector;
	uv_timer_t deadline; /* of the waiter */
	uint64_t model;      /* at the start */
	/* Under the mutex: */
	struct node_budget *waiter;
	bool is_new; /* the loop has yet to see the waiter */
	atomic_bool is_taken;
	uint64_t client;
	struct catalog_passage passage;
};

struct batch {
	node_embedder_done *done; /* NULL: there is none */
	void *arg;
	struct request request;
	struct catalog_passage passages[NODE_EMBEDDER_BATCH_MAX];
	struct catalog_vector vectors[NODE_EMBEDDER_BATCH_MAX];
	size_t count;
	uint64_t model;
	int held; /* its error, while the probe looks for the cause */
	bool is_repeated;
	struct node_error error;
	unsigned failures;  /* in a row, although the probe succeeded */
	uint64_t resume_ms; /* when the next may start */
};

struct node_embedder {
	struct node_config_embedder settings;
	struct node_post_target target;
	struct node_encoder *encoder; /* NULL for an external service */
	struct node_log *log;
	uv_async_t wake;
	uv_timer_t probe_due;
	struct call calls[QUERIES_MAX + 1], *probe; /* the probe is the last */
	struct batch batch;
	struct catalog_vector fingerprint;
	unsigned failures; /* in a row */
	unsigned pauses;   /* in a row */
	uint64_t paused_until_ms;
	enum node_embedder_backlog backlog;
	bool is_probe_outdated; /* it started before the last failure */
	bool has_reported;
	struct node_error reported;
	atomic_bool is_up;
	atomic_uint_least64_t model; /* changes with the model; unique in this process */
	pthread_mutex_t mutex;       /* locking cannot fail; only the loop writes the following */
	bool is_stopped;
	struct node_error problem; /* for node_embedder_check() */
};

static struct node_memo recent_queries = NODE_MEMO_OF(struct catalog_vector, 1024);
static atomic_uint_least64_t last_model;

static void key_of(uint64_t model, const struct catalog_passage *passage,
		   struct catalog_hash *ret_key)
{
	const struct catalog_span parts[] = {{(const uint8_t *)&model, sizeof model},
					     {(const uint8_t *)passage->text, passage->len}};

	catalog_hash_of_parts(parts, 2, ret_key);
}

bool node_embedder_is_built_in(const struct node_embedder *embedder)
{
	return embedder != NULL && embedder->settings.is_built_in;
}

static const char *name_of(const struct node_embedder *embedder)
{
	return embedder->settings.is_built_in ? "built-in model" : embedder->settings.url.text;
}

static int send_texts(struct node_embedder *embedder, const char *prefix,
		      struct node_encoder_job job, struct request *request)
{
	struct catalog_buffer json = {0};
	int r = 0;

	assert(!request->is_sent);
	request->job = job;
	if (embedder->encoder != NULL)
		node_encoder_add(embedder->encoder, &request->job);
	else if ((r = node_embeddings_write(embedder->settings.model, prefix, job.passages,
					    job.count, &json)) == 0)
		r = node_post_start(&embedder->target, catalog_buffer_span(&json),
				    job.is_background ? BATCH_TIMEOUT_S : TIMEOUT_S, job.done,
				    job.arg, &request->post);
	catalog_buffer_close(&json);
	request->is_sent = r == 0;
	return r;
}

/* End a request.  On success, its job has the vectors.  Only the probe's errors quote the service,
 * which may repeat a query or a listing. */
static int read_vectors(const struct node_embedder *embedder, const struct node_post_result *result,
			struct request *request, struct node_error *ret_error)
{
	const struct node_encoder_job *job = &request->job;
	bool is_probe = request == &embedder->probe->request;
	int r;

	request->post = NULL;
	request->is_sent = false;
	if (result->status == 0) {
		(void)node_error_set(ret_error, -EIO, "%s", result->error.text);
		return -EIO;
	}
	if (embedder->settings.is_built_in)
		return 0;
	r = node_embeddings_read(result->status, result->body, job->count, is_probe, job->vectors,
				 ret_error);
	if (r == 0 && !is_probe && job->vectors->dimensions != embedder->fingerprint.dimensions)
		return node_error_set(ret_error, -EIO, "the embeddings differ in length");
	return r;
}

static int send_call(struct call *call, const char *prefix, node_post_done *done, void *arg)
{
	const struct node_encoder_job job = {.passages = &call->passage,
					     .vectors = &call->vector,
					     .count = 1,
					     .client = call->client,
					     .done = done,
					     .arg = arg};

	return send_texts(call->embedder, prefix, job, &call->request);
}

static uint64_t retry_ms(unsigned failures)
{
	return (uint64_t)RETRY_MS << MIN(failures - 1, RETRY_DOUBLINGS);
}

/* --- waiting requests ------------------------------------------------------------------------- */

/* Let the waiter run again.  With is_over, the call is also free for the next one. */
static void release(struct call *call, bool is_over)
{
	struct node_budget *waiter;

	(void)uv_timer_stop(&call->deadline); /* never fails */
	(void)pthread_mutex_lock(&call->embedder->mutex);
	waiter = call->waiter;
	call->waiter = NULL;
	call->is_new = false;
	call->is_taken = call->is_taken && !is_over;
	(void)pthread_mutex_unlock(&call->embedder->mutex);
	if (waiter != NULL)
		node_budget_release(waiter);
}

static void set_problem(struct node_embedder *embedder, const char *problem)
{
	(void)pthread_mutex_lock(&embedder->mutex);
	(void)node_error_set(&embedder->problem, -EIO, "%s", problem);
	(void)pthread_mutex_unlock(&embedder->mutex);
}

static void on_deadline(uv_timer_t *timer)
{
	struct call *call = timer->data;
	struct node_encoder *encoder = call->embedder->encoder;

	if (call == call->embedder->probe)
		set_problem(call->embedder, "no response within 3 seconds; the model may be "
					    "overloaded, or still loading");
	else if (encoder != NULL && node_encoder_withdraw(encoder, &call->request.job))
		call->request.is_sent = false;
	release(call, !call->request.is_sent);
}

/* With the mutex, on the request's thread.  Returns whether the request waits. */
static bool enter(struct call *call)
{
	if (call->embedder->is_stopped || call->waiter != NULL)
		return false;
	call->waiter = node_budget_wait();
	if (call->waiter == NULL)
		return false;
	call->is_new = true;
	(void)uv_async_send(&call->embedder->wake); /* never fails */
	return true;
}

/* --- the state of the service ----------------------------------------------------------------- */

/* Log and record a change of state.  problem is "" if the service works. */
static void report(struct node_embedder *embedder, const char *problem)
{
	const char *name = name_of(embedder);
	struct node_error text;
	int job;

	if (embedder->has_reported && strcmp(embedder->reported.text, problem) == 0)
		return;
	embedder->has_reported = true;
	(void)node_error_set(&embedder->reported, -EIO, "%s", problem);
	(void)node_error_set(&text, -EIO, "%s: %s", name, problem);
	if (problem[0] != '\0' && embedder->settings.is_built_in)
		node_log_line(embedder->log, NODE_LOG_WARNING, "the built-in model failed: %s",
			      problem);
	else if (problem[0] != '\0')
		node_log_line(embedder->log, NODE_LOG_WARNING, "the embedding service failed: %s",
			      text.text);
	else if (embedder->settings.is_built_in)
		node_log_line(embedder->log, NODE_LOG_INFO,
			      "searching by meaning with the built-in model %s",
			      embedder->settings.model_file);
	else
		node_log_line(embedder->log, NODE_LOG_INFO,
			      "the embedding service at %s works, with %zu dimensions", name,
			      embedder->fingerprint.dimensions);
	job = node_services_begin(embedder->target.config->dir, NODE_SERVICE_EMBEDDER);
	if (job < 0 || node_results_end(job, problem[0] != '\0' ? text.text : "", "") != 0)
		embedder->has_reported = false; /* try again after the next probe */
}

/* Describe what is wrong although the probe has not failed, or "". */
static void find_problem(const struct node_embedder *embedder, struct node_error *ret_error)
{
	*ret_error = (struct node_error){0};
	if (embedder->pauses >= PAUSES_MAX)
		(void)node_error_set(ret_error, -EIO, RATE_LIMITED);
	else if (embedder->backlog == NODE_EMBEDDER_REFUSED ||
		 (embedder->backlog == NODE_EMBEDDER_PENDING &&
		  embedder->batch.failures >= FAILURES_MAX))
		(void)node_error_set(ret_error, -EIO, "cannot embed listings: %s",
				     embedder->batch.error.text[0] != '\0'
					     ? embedder->batch.error.text
					     : "the model refused most texts");
}

static void review(struct node_embedder *embedder)
{
	struct node_error problem;

	find_problem(embedder, &problem);
	if (embedder->is_up || embedder->pauses >= PAUSES_MAX)
		report(embedder, problem.text);
}

void node_embedder_set_backlog(struct node_embedder *embedder, enum node_embedder_backlog backlog)
{
	if (backlog == embedder->backlog)
		return;
	embedder->backlog = backlog;
	if (backlog == NODE_EMBEDDER_NONE)
		embedder->batch.failures = 0;
	review(embedder);
}

static bool is_paused(const struct node_embedder *embedder)
{
	return uv_now(embedder->target.loop) < embedder->paused_until_ms;
}

/* Return whether the response asks for a pause, and start it. */
static bool take_pause(struct node_embedder *embedder, const struct node_post_result *result)
{
	uint64_t wait_s = node_embeddings_wait_s(result->retry_after, time(NULL));

	if (result->status != TOO_MANY_REQUESTS || wait_s == 0)
		return false;
	embedder->paused_until_ms =
		MAX(embedder->paused_until_ms, uv_now(embedder->target.loop) + wait_s * 1000);
	embedder->pauses++;
	review(embedder);
	return true;
}

static void on_probe_due(uv_timer_t *timer);

static void schedule_probe(struct node_embedder *embedder, uint64_t delay_ms)
{
	(void)uv_timer_start(&embedder->probe_due, on_probe_due, delay_ms, 0); /* unless stopped */
}

/* A query or a batch has failed.  Unless its text may be the cause, the service may have been
 * restarted with another model, so nothing is sent until the probe has succeeded. */
static void note_failure(struct node_embedder *embedder, int error, bool is_batch)
{
	embedder->failures = MAX(embedder->failures, 1);
	if (error != -EINVAL)
		embedder->is_up = false;
	if (!embedder->probe->request.is_sent)
		schedule_probe(embedder, 0);
	else if (error != -EINVAL || is_batch)
		embedder->is_probe_outdated = true;
}

static void on_child_lost(void *arg, const struct node_error *error)
{
	struct node_embedder *embedder = arg;

	node_log_line(embedder->log, NODE_LOG_WARNING, "%s: %s", name_of(embedder), error->text);
	note_failure(embedder, -EIO, false);
}

/* --- batches ---------------------------------------------------------------------------------- */

static void end_batch(struct batch *batch, int result, const struct catalog_vector *vectors)
{
	node_embedder_done *done = batch->done;

	batch->done = NULL;
	batch->held = 0;
	done(batch->arg, result, vectors);
}

static int send_batch(struct node_embedder *embedder);

static void on_batch(void *arg, const struct node_post_result *result)
{
	struct node_embedder *embedder = arg;
	struct batch *batch = &embedder->batch;
	int r = read_vectors(embedder, result, &batch->request, &batch->error);

	if (embedder->is_stopped || batch->model != embedder->model) {
		end_batch(batch, embedder->is_stopped ? -ECANCELED : -ESTALE, NULL);
	} else if (r == 0) {
		batch->failures = embedder->pauses = 0;
		review(embedder);
		end_batch(batch, 0, batch->vectors);
	} else if (take_pause(embedder, result) || is_paused(embedder)) {
		end_batch(batch, -EBUSY, NULL);
	} else if (!batch->is_repeated && result->status != TOO_MANY_REQUESTS) {
		batch->is_repeated = true;
		if ((r = send_batch(embedder)) != 0)
			end_batch(batch, r, NULL);
	} else {
		batch->held = result->status == TOO_MANY_REQUESTS ? -EBUSY : r;
		note_failure(embedder, r, true);
	}
}

static int send_batch(struct node_embedder *embedder)
{
	struct batch *batch = &embedder->batch;
	const struct node_encoder_job job = {.passages = batch->passages,
					     .vectors = batch->vectors,
					     .count = batch->count,
					     .is_background = true,
					     .done = on_batch,
					     .arg = embedder};

	batch->model = embedder->model;
	batch->held = 0;
	return send_texts(embedder, embedder->settings.listing_prefix, job, &batch->request);
}

/* The probe has ended: decide why the batch failed. */
static void settle_batch(struct node_embedder *embedder)
{
	struct batch *batch = &embedder->batch;
	int r = batch->held;

	if (batch->model != embedder->model)
		r = -ESTALE;
	else if (!embedder->is_up)
		r = r == -EINVAL ? -EIO : r;
	else if (r != -EINVAL && embedder->backlog != NODE_EMBEDDER_NONE)
		batch->resume_ms = uv_now(embedder->target.loop) + retry_ms(++batch->failures);
	else
		batch->failures = 0;
	end_batch(batch, r, NULL);
}

int node_embedder_batch(struct node_embedder *embedder, const struct catalog_passage *passages,
			size_t count, node_embedder_done *done, void *arg)
{
	struct batch *batch = &embedder->batch;
	int r;

	assert(batch->done == NULL && !embedder->is_stopped);
	assert(count > 0 && count <= NODE_EMBEDDER_BATCH_MAX);
	memcpy(batch->passages, passages, count * sizeof *passages);
	batch->count = count;
	batch->is_repeated = false;
	batch->arg = arg;
	r = send_batch(embedder);
	batch->done = r == 0 ? done : NULL;
	return r;
}

bool node_embedder_is_idle(const struct node_embedder *embedder)
{
	for (size_t i = 0; embedder->encoder == NULL && i < EXTERNAL_QUERIES_MAX; i++)
		if (embedder->calls[i].is_taken)
			return false;
	return embedder->is_up && embedder->batch.done == NULL && !is_paused(embedder) &&
	       uv_now(embedder->target.loop) >= embedder->batch.resume_ms;
}

/* --- the probe -------------------------------------------------------------------------------- */

static void take_fingerprint(struct node_embedder *embedder, const struct catalog_vector *vector)
{
	if (vector->dimensions == embedder->fingerprint.dimensions &&
	    catalog_vector_cosine(vector, embedder->fingerprint.values) >= SAME_MODEL)
		return;
	embedder->fingerprint = *vector;
	embedder->model = ++last_model;
	embedder->has_reported = false;
}

static void on_probe(void *arg, const struct node_post_result *result)
{
	struct node_embedder *embedder = arg;
	struct node_error error = {0};
	int r = read_vectors(embedder, result, &embedder->probe->request, &error);

	if (embedder->is_stopped)
		return;
	if ((r == 0 && embedder->is_probe_outdated) || take_pause(embedder, result)) {
		schedule_probe(embedder, 0);
		return;
	}
	if (r == 0)
		take_fingerprint(embedder, &embedder->probe->vector);
	if (r != 0 || embedder->backlog != NODE_EMBEDDER_PENDING)
		embedder->pauses = 0;
	embedder->is_up = r == 0;
	embedder->failures = r == 0 ? 0 : embedder->failures + 1;
	schedule_probe(embedder, r == 0 ? PROBE_PERIOD_MS : retry_ms(embedder->failures));
	if (r != 0)
		embedder->batch.failures = 0;
	if (embedder->batch.held != 0)
		settle_batch(embedder);
	if (r == 0)
		find_problem(embedder, &error);
	if (r == 0 || embedder->failures >= FAILURES_MAX)
		report(embedder, error.text);
	set_problem(embedder, error.text);
	release(embedder->probe, true);
}

static void on_probe_due(uv_timer_t *timer)
{
	struct node_embedder *embedder = timer->data;

	assert(!embedder->probe->request.is_sent);
	if (is_paused(embedder)) {
		schedule_probe(embedder, embedder->paused_until_ms - uv_now(timer->loop));
		set_problem(embedder, RATE_LIMITED);
		release(embedder->probe, true);
		return;
	}
	embedder->is_probe_outdated = false;
	if (send_call(embedder->probe, embedder->settings.listing_prefix, on_probe, embedder) != 0)
		schedule_probe(embedder, RETRY_MS);
}

const struct catalog_vector *node_embedder_fingerprint(const struct node_embedder *embedder)
{
	return embedder->is_up ? &embedder->fingerprint : NULL;
}

bool node_embedder_is_starting(const struct node_embedder *embedder)
{
	return embedder->model == 0 && embedder->failures == 0 && embedder->pauses == 0;
}

int node_embedder_check(struct node_embedder *embedder, struct node_error *ret_error)
{
	int r = 0;

	(void)pthread_mutex_lock(&embedder->mutex);
	if (enter(embedder->probe))
		r = -EAGAIN;
	else if (embedder->problem.text[0] != '\0')
		r = node_error_set(ret_error, -EIO, "%s: %s", name_of(embedder),
				   embedder->problem.text);
	(void)pthread_mutex_unlock(&embedder->mutex);
	return r;
}

/* --- queries ---------------------------------------------------------------------------------- */

static void on_query(void *arg, const struct node_post_result *result)
{
	struct call *call = arg;
	struct catalog_hash key;
	int r = read_vectors(call->embedder, result, &call->request, NULL);

	if (r == 0) {
		key_of(call->model, &call->passage, &key);
		node_memo_put(&recent_queries, &key, &call->vector);
		if (call->embedder->backlog != NODE_EMBEDDER_PENDING)
			call->embedder->pauses = 0;
	} else if (!call->embedder->is_stopped && !take_pause(call->embedder, result)) {
		note_failure(call->embedder, r, false);
	}
	release(call, true);
}

static void start_call(struct node_embedder *embedder, struct call *call)
{
	bool is_probe = call == embedder->probe;

	(void)uv_timer_start(&call->deadline, on_deadline, is_probe ? CHECK_WAIT_MS : QUERY_WAIT_MS,
			     0); /* it is open */
	call->model = embedder->model;
	if (is_probe && !call->request.is_sent)
		schedule_probe(embedder, 0);
	if (!is_probe && (!embedder->is_up || is_paused(embedder) ||
			  send_call(call, embedder->settings.query_prefix, on_query, call) != 0))
		release(call, true);
}

static void on_wake(uv_async_t *wake)
{
	struct node_embedder *embedder = wake->data;

	for (struct call *call = embedder->calls; call <= embedder->probe; call++) {
		bool is_new;

		(void)pthread_mutex_lock(&embedder->mutex);
		is_new = call->is_new;
		call->is_new = false;
		(void)pthread_mutex_unlock(&embedder->mutex);
		if (is_new)
			start_call(embedder, call);
	}
}

/* With the mutex.  A client gets a call only while it has fewer than are free, so that it can
 * take at most half of those that the others have left.  Otherwise, this returns NULL. */
static struct call *find_free_call(struct node_embedder *embedder, uint64_t client)
{
	size_t count = embedder->settings.is_built_in ? QUERIES_MAX : EXTERNAL_QUERIES_MAX;
	size_t free_count = 0, own_count = 0;
	struct call *found = NULL;

	for (struct call *call = embedder->calls; call < embedder->calls + count; call++)
		if (call->is_taken)
			own_count += call->client == client;
		else if (free_count++ == 0)
			found = call;
	return own_count < free_count ? found : NULL;
}

int node_embedder_query(struct node_embedder *embedder, const char *query,
			struct catalog_vector *ret_vector)
{
	struct catalog_passage passage;
	struct catalog_hash key;
	struct call *call;
	bool waits;

	catalog_passage_of_query(query, &passage);
	key_of(embedder->model, &passage, &key);
	if (node_memo_get(&recent_queries, &key, ret_vector))
		return 0;
	(void)pthread_mutex_lock(&embedder->mutex);
	call = embedder->is_up ? find_free_call(embedder, node_budget_client()) : NULL;
	waits = call != NULL && enter(call);
	if (waits) {
		call->is_taken = true;
		call->client = node_budget_client();
		call->passage = passage;
	}
	(void)pthread_mutex_unlock(&embedder->mutex);
	if (waits)
		return -EAGAIN;
	node_budget_mark_partial();
	return -EBUSY;
}

/* --- starting and stopping -------------------------------------------------------------------- */

int node_embedder_new(uv_loop_t *loop, const struct node_config *config, struct node_log *log,
		      struct node_embedder **ret_embedder)
{
	struct node_embedder *embedder = calloc(1, sizeof *embedder);
	int r;

	*ret_embedder = NULL;
	if (embedder == NULL)
		return -ENOMEM;
	if (!node_config_embedder_get(config, &embedder->settings) &&
	    !embedder->settings.is_built_in) {
		if (!embedder->settings.is_off)
			node_log_line(log, NODE_LOG_INFO,
				      "searching by words alone; to search by meaning, run 'fedcat "
				      "model install'");
		node_services_forget(config->dir, NODE_SERVICE_EMBEDDER);
		free(embedder);
		return 0;
	}
	embedder->log = log;
	embedder->target = (struct node_post_target){.loop = loop,
						     .config = config,
						     .url = &embedder->settings.url,
						     .path = "/embeddings",
						     .key_file = embedder->settings.key_file};
	(void)pthread_mutex_init(&embedder->mutex, NULL); /* it cannot fail in glibc */
	r = embedder->settings.is_built_in
		    ? node_encoder_new(loop, embedder->settings.model_file, on_child_lost, embedder,
				       &embedder->encoder)
		    : node_tls_trust_new(config->ca_file, &embedder->target.trust);
	if (r == 0)
		r = uv_async_init(loop, &embedder->wake, on_wake);
	if (r != 0) {
		node_encoder_stop(embedder->encoder);
		node_embedder_free(embedder);
		return r;
	}
	embedder->probe = &embedder->calls[QUERIES_MAX];
	catalog_passage_of_query(SENTENCE, &embedder->probe->passage);
	for (struct call *call = embedder->calls; call <= embedder->probe; call++) {
		(void)uv_timer_init(loop, &call->deadline); /* never fails */
		call->deadline.data = call;
		call->embedder = embedder;
	}
	(void)uv_timer_init(loop, &embedder->probe_due);
	embedder->wake.data = embedder->probe_due.data = embedder;
	schedule_probe(embedder, 0);
	*ret_embedder = embedder;
	return 0;
}

static void on_closed(uv_handle_t *handle)
{
	struct node_embedder *embedder = handle->data;

	if (embedder->batch.held != 0)
		end_batch(&embedder->batch, -ECANCELED, NULL);
}

void node_embedder_stop(struct node_embedder *embedder)
{
	if (embedder == NULL || embedder->is_stopped)
		return;
	(void)pthread_mutex_lock(&embedder->mutex);
	embedder->is_stopped = true;
	embedder->is_up = false;
	(void)node_error_set(&embedder->problem, -ESHUTDOWN, "fedcatd is shutting down");
	(void)pthread_mutex_unlock(&embedder->mutex);
	for (struct call *call = embedder->calls; call <= embedder->probe; call++) {
		node_post_cancel(call->request.post);
		release(call, false);
		uv_close((uv_handle_t *)&call->deadline, NULL);
	}
	node_post_cancel(embedder->batch.request.post);
	node_encoder_stop(embedder->encoder);
	embedder->encoder = NULL;
	uv_close((uv_handle_t *)&embedder->probe_due, NULL);
	uv_close((uv_handle_t *)&embedder->wake, on_closed);
}

void node_embedder_free(struct node_embedder *embedder)
{
	if (embedder == NULL)
		return;
	node_tls_trust_free(embedder->target.trust);
	(void)pthread_mutex_destroy(&embedder->mutex);
	free(embedder);
}
