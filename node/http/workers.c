#include "node/http/workers.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#include <microhttpd.h>

#include "node/clock.h"
#include "node/crash.h"

#define CLIENT_BITS  12   /* clients with the same hash share one record of CPU time */
#define USAGE_WEIGHT 8    /* waiting time that makes up for one unit of recent CPU time */
#define BRIEF_MS     50   /* for this long, a running request delays others of its agent */
#define SEND_MS      1000 /* how long a stop waits for the last responses to be sent */
#define STOPPING     "this node is shutting down; try again later"

struct node_http_workers {
	const struct node_http_workers_limits *limits;
	struct node_slots *counters;
	unsigned threads, started;
	atomic_bool is_stopped;
	pthread_mutex_t mutex; /* of all below; locking, waiting and signalling cannot fail */
	pthread_cond_t wake;
	struct node_http_job *queued, *running; /* newest first */
	size_t unsent;                          /* jobs that were added and not released */
	struct node_http_usage clients[1U << CLIENT_BITS];
	pthread_t ids[];
};

/* --- scheduling ------------------------------------------------------------------------------- */

static uint64_t cpu_us(void)
{
	struct timespec used = {0};

	(void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used); /* every Linux has this clock */
	return (uint64_t)used.tv_sec * 1000000 + (uint64_t)used.tv_nsec / 1000;
}

static struct node_http_usage *usage_of(struct node_http_workers *workers, uint64_t key)
{
	return &workers->clients[key * UINT64_C(0x9e3779b97f4a7c15) >> (64 - CLIENT_BITS)];
}

/* Add CPU time to the job's client, agent and connection.  Returns the sum of their recent times.
 */
static uint64_t charge(const struct node_http_job *job, uint64_t us, uint64_t now_ms)
{
	struct node_http_usage *all[] = {usage_of(job->workers, job->client),
					 usage_of(job->workers, job->agent), job->usage};
	uint64_t sum = 0;

	for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
		uint64_t seconds = now_ms / 1000 - all[i]->at_s;

		all[i]->us = (seconds < 64 ? all[i]->us >> seconds : 0) + us;
		all[i]->at_s += seconds;
		sum += all[i]->us;
	}
	return sum;
}

static bool may_start(const struct node_http_job *job, uint64_t now_ms)
{
	unsigned threads = job->workers->threads, all = 0, of_kind = 0, of_client = 0, brief = 0;

	for (const struct node_http_job *one = job->workers->running; one != NULL;
	     one = one->next) {
		all++;
		of_kind += one->kind == job->kind;
		if (one->client == job->client) {
			of_client++;
			brief += one->agent == job->agent && one->kind == job->kind &&
				 now_ms - one->since_ms < BRIEF_MS;
		}
	}
	if (all < threads)
		return true;
	return of_client < 2 * threads &&
	       (job->kind == NODE_HTTP_JOB_REQUEST ? brief : of_kind) == 0;
}

/* Return the next job to run or to fail, or NULL. */
static struct node_http_job *choose(struct node_http_workers *workers)
{
	uint64_t now_ms = node_clock_ms(), best_us = UINT64_MAX;
	struct node_http_job *best = NULL;

	for (struct node_http_job *job = workers->queued; job != NULL; job = job->next) {
		uint64_t due_us = job->since_ms * 1000 + USAGE_WEIGHT * charge(job, 0, now_ms);

		if (workers->is_stopped) {
			job->failure = STOPPING;
			return job;
		}
		if (job->kind != NODE_HTTP_JOB_SLICE && !job->is_urgent &&
		    now_ms - job->since_ms > workers->limits->queue_ms) {
			workers->counters->shed++;
			job->failure = "this node is overloaded; try again later";
			return job;
		}
		if (due_us <= best_us && may_start(job, now_ms)) {
			best = job;
			best_us = due_us;
		}
	}
	return best;
}

/* Move a job between the lists.  Either may be NULL. */
static void move(struct node_http_job *job, struct node_http_job **from, struct node_http_job **to)
{
	if (from == &job->workers->queued)
		job->workers->counters->queued--;
	if (to == &job->workers->queued)
		job->workers->counters->queued++;
	if (from != NULL) {
		while (*from != job)
			from = &(*from)->next;
		*from = job->next;
	}
	if (to != NULL) {
		job->next = *to;
		*to = job;
	}
	job->since_ms = node_clock_ms();
}

/* --- running ---------------------------------------------------------------------------------- */

/* A client that has only closed its sending side, as netcat does, looks like one that has left.  It
 * is served unless its request is long. */
static bool has_left(const struct node_http_job *job, bool is_long)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(job->connection, MHD_CONNECTION_INFO_CONNECTION_FD);
	struct pollfd peer = {.fd = info->connect_fd, .events = is_long ? POLLRDHUP : 0};

	return poll(&peer, 1, 0) > 0;
}

/* Mark a running request as long.  Returns whether it may keep its worker. */
static bool make_long(struct node_http_job *job)
{
	struct node_http_workers *workers = job->workers;
	unsigned others = 0;

	(void)pthread_mutex_lock(&workers->mutex);
	for (const struct node_http_job *one = workers->running; one != NULL; one = one->next)
		others += one->kind == NODE_HTTP_JOB_LONG;
	job->kind = NODE_HTTP_JOB_LONG;
	(void)pthread_mutex_unlock(&workers->mutex);
	return others < workers->threads;
}

static bool must_stop(void *arg)
{
	struct node_http_job *job = arg;
	struct node_http_workers *workers = job->workers;
	uint64_t used_ms = (cpu_us() - job->start_cpu_us) / 1000;
	bool is_long = job->kind == NODE_HTTP_JOB_LONG || used_ms >= workers->limits->long_ms;

	if (is_long && workers->is_stopped) {
		job->failure = STOPPING;
	} else if (has_left(job, is_long)) {
		workers->counters->abandoned++;
		job->failure = "the client closed the connection";
	} else if (used_ms >= workers->limits->budget_ms) {
		workers->counters->over_budget++;
		job->failure = "the request exceeded its CPU time limit; narrow the query, or "
			       "download /api/v1/export";
	}
	return job->failure != NULL ||
	       (is_long && job->kind == NODE_HTTP_JOB_REQUEST && !make_long(job));
}

static void resume(void *arg)
{
	struct node_http_job *job = arg;
	struct node_http_workers *workers = job->workers;

	(void)pthread_mutex_lock(&workers->mutex);
	job->waits++;
	move(job, NULL, &workers->queued);
	(void)pthread_cond_signal(&workers->wake);
	(void)pthread_mutex_unlock(&workers->mutex);
}

/* Returns the CPU time used. */
static uint64_t run(struct node_http_job *job)
{
	bool may_wait = job->kind != NODE_HTTP_JOB_SLICE;

	job->start_cpu_us = cpu_us();
	job->budget = (struct node_budget){.must_stop = must_stop,
					   .resume = may_wait ? resume : NULL,
					   .arg = job,
					   .waits = job->waits,
					   .client = job->client};
	node_budget_set(&job->budget);
	if (job->failure == NULL && !node_budget_is_spent())
		job->run(job->arg);
	node_crash_note_handler(NULL);
	node_budget_set(NULL);
	return cpu_us() - job->start_cpu_us;
}

/* Returns false if the time has passed. */
static bool wait_until(struct node_http_workers *workers, uint64_t ms)
{
	struct timespec due = {.tv_sec = (time_t)(ms / 1000),
			       .tv_nsec = (long)(ms % 1000) * 1000000};

	return pthread_cond_clockwait(&workers->wake, &workers->mutex, CLOCK_MONOTONIC, &due) == 0;
}

static void *work(void *arg)
{
	struct node_http_workers *workers = arg;

	(void)pthread_mutex_lock(&workers->mutex);
	while (!workers->is_stopped || workers->queued != NULL) {
		struct node_http_job *job = choose(workers);
		uint64_t used_us;
		bool is_waiting, is_deferred;

		if (job == NULL) {
			if (workers->queued == NULL)
				(void)pthread_cond_wait(&workers->wake, &workers->mutex);
			else /* time alone can let a job start or expire */
				(void)wait_until(workers, node_clock_ms() + BRIEF_MS / 2);
			continue;
		}
		move(job, &workers->queued, &workers->running);
		if (workers->queued != NULL)
			(void)pthread_cond_signal(&workers->wake);
		(void)pthread_mutex_unlock(&workers->mutex);
		used_us = run(job);
		is_waiting = job->budget.is_waiting;
		is_deferred = job->budget.is_spent && job->failure == NULL && !is_waiting;
		(void)pthread_mutex_lock(&workers->mutex);
		(void)charge(job, used_us, node_clock_ms());
		move(job, &workers->running, is_deferred ? &workers->queued : NULL);
		(void)pthread_mutex_unlock(&workers->mutex);
		if (is_waiting)
			node_budget_release(&job->budget);
		else if (!is_deferred)
			MHD_resume_connection(job->connection); /* the job may now be freed */
		(void)pthread_mutex_lock(&workers->mutex);
	}
	(void)pthread_mutex_unlock(&workers->mutex);
	return NULL;
}

/* --- the interface ---------------------------------------------------------------------------- */

static bool has_backlog(const struct node_http_workers *workers, const struct node_http_job *job)
{
	uint64_t now_ms = node_clock_ms();
	unsigned late = 0;

	for (const struct node_http_job *one = workers->queued; one != NULL; one = one->next)
		late += one->client == job->client && one->agent == job->agent &&
			one->kind == NODE_HTTP_JOB_REQUEST &&
			now_ms - one->since_ms >= workers->limits->late_ms;
	return late >= NODE_HTTP_WORKERS_LATE_MAX;
}

unsigned node_http_workers_add(struct node_http_workers *workers, struct node_http_job *job)
{
	unsigned status = 0;

	(void)pthread_mutex_lock(&workers->mutex);
	if (workers->is_stopped) {
		job->failure = STOPPING;
		status = 503;
	} else if (job->kind == NODE_HTTP_JOB_REQUEST && !job->is_urgent &&
		   has_backlog(workers, job)) {
		workers->counters->shed++;
		job->failure = "too many requests from this address; send fewer at a time";
		status = 429;
	} else {
		/* Under the mutex, so that no connection is suspended after a stop. */
		MHD_suspend_connection(job->connection);
		workers->unsent += job->workers == NULL;
		job->workers = workers;
		move(job, NULL, &workers->queued);
	}
	(void)pthread_mutex_unlock(&workers->mutex);
	(void)pthread_cond_signal(&workers->wake);
	return status;
}

void node_http_workers_release(struct node_http_job *job)
{
	struct node_http_workers *workers = job->workers;

	if (workers == NULL)
		return;
	(void)pthread_mutex_lock(&workers->mutex);
	if (--workers->unsent == 0 && workers->is_stopped)
		(void)pthread_cond_broadcast(&workers->wake);
	(void)pthread_mutex_unlock(&workers->mutex);
}

int node_http_workers_new(unsigned threads, const struct node_http_workers_limits *limits,
			  struct node_slots *counters, struct node_http_workers **ret_workers)
{
	static const struct node_http_workers_limits defaults = {
		.long_ms = 200, .budget_ms = 10000, .late_ms = 2000, .queue_ms = 10000};
	unsigned count = 2 * threads + 1;
	struct node_http_workers *workers = calloc(1, sizeof *workers + count * sizeof(pthread_t));

	if (workers == NULL)
		return -ENOMEM;
	workers->limits = limits != NULL ? limits : &defaults;
	workers->counters = counters;
	workers->threads = threads;
	(void)pthread_mutex_init(&workers->mutex, NULL); /* neither fails in glibc */
	(void)pthread_cond_init(&workers->wake, NULL);
	for (; workers->started < count; workers->started++) {
		if (pthread_create(&workers->ids[workers->started], NULL, work, workers) != 0) {
			node_http_workers_stop(workers);
			node_http_workers_free(workers);
			return -EAGAIN;
		}
	}
	*ret_workers = workers;
	return 0;
}

void node_http_workers_stop(struct node_http_workers *workers)
{
	uint64_t due_ms;

	(void)pthread_mutex_lock(&workers->mutex);
	workers->is_stopped = true;
	(void)pthread_cond_broadcast(&workers->wake);
	(void)pthread_mutex_unlock(&workers->mutex);
	for (unsigned i = 0; i < workers->started; i++)
		(void)pthread_join(workers->ids[i], NULL); /* it is joinable */
	due_ms = node_clock_ms() + SEND_MS;
	(void)pthread_mutex_lock(&workers->mutex);
	while (workers->unsent > 0 && wait_until(workers, due_ms))
		continue;
	(void)pthread_mutex_unlock(&workers->mutex);
}

void node_http_workers_free(struct node_http_workers *workers)
{
	if (workers == NULL)
		return;
	(void)pthread_cond_destroy(&workers->wake);
	(void)pthread_mutex_destroy(&workers->mutex);
	free(workers);
}
