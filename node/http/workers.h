/* node/http/workers.h - the threads that compute responses, and their fair queue.
 *
 * A job is a request, or one slice of a stream.  Its connection is suspended while it waits and
 * runs.  Recent CPU time of its client, agent and connection moves a job back in the queue; waiting
 * moves it forward, so none starves.
 *
 * Normally `threads` jobs run at once.  There are 2 * threads + 1 workers, so that another client
 * can start immediately.  Long requests and slices occupy at most `threads` workers each.  A
 * request that becomes long when that limit is reached is abandoned, and runs again later.
 * So does one that calls node_budget_wait(); it must be released before the workers are stopped.
 *
 * Threads  node_http_workers_new(), _stop(), _free(): one.  The others: the socket threads.
 * Limits   struct node_http_workers_limits; one job for each connection.
 */
#ifndef NODE_HTTP_WORKERS_H
#define NODE_HTTP_WORKERS_H

#include "node/budget.h"
#include "node/slots.h"

#define NODE_HTTP_WORKERS_LATE_MAX 16 /* late requests of an agent, before more are refused */

struct MHD_Connection;
struct node_http_workers;

struct node_http_workers_limits {
	uint64_t long_ms;   /* CPU time after which a request is long */
	uint64_t budget_ms; /* CPU time after which a job is stopped */
	uint64_t late_ms;   /* time in the queue after which a request is late */
	uint64_t queue_ms;  /* time in the queue after which it is refused */
};

/* Recent CPU time, which halves every second. */
struct node_http_usage {
	uint64_t us, at_s;
};

enum node_http_job_kind { NODE_HTTP_JOB_REQUEST, NODE_HTTP_JOB_LONG, NODE_HTTP_JOB_SLICE };

struct node_http_job {
	void (*run)(void *arg); /* on a worker; for a request, possibly up to three times */
	void *arg;
	enum node_http_job_kind kind;
	struct MHD_Connection *connection;
	uint64_t client;               /* its key (node/http/client.h) */
	uint64_t agent;                /* distinguishes users of one address; can be forged */
	struct node_http_usage *usage; /* of the connection */
	bool is_urgent;                /* never refused for overload */
	const char *failure; /* if set, the message for the client; the result must be discarded */
	struct node_budget budget;

	/* Private, and initially zero. */
	struct node_http_workers *workers;
	struct node_http_job *next;
	uint64_t since_ms, start_cpu_us;
	unsigned waits;
};

/* Start the workers.  limits (NULL: the defaults) and counters are borrowed.  The caller owns
 * *ret_workers.  Returns 0, -ENOMEM, -EAGAIN (no thread). */
int node_http_workers_new(unsigned threads, const struct node_http_workers_limits *limits,
			  struct node_slots *counters, struct node_http_workers **ret_workers);

/* Fail all queued, long and future jobs, then wait up to a second for the responses to be sent. */
void node_http_workers_stop(struct node_http_workers *workers);
void node_http_workers_free(struct node_http_workers *workers); /* stopped; NULL is allowed */

/* Suspend the job's connection until the job has run or failed.  Returns 0, or an HTTP status with
 * job->failure; then the connection is not suspended. */
unsigned node_http_workers_add(struct node_http_workers *workers, struct node_http_job *job);

/* Record that the job's response has ended.  The job need not have been added. */
void node_http_workers_release(struct node_http_job *job);

#endif
