/* node/handover.c - work goes through: added (any thread) -> taken over (the loop, which is woken)
 * -> its turn comes (a worker) -> done (the loop).  It can be refused up to the moment at which it
 * begins; then it goes the same way with nothing to do. */
#include "node/handover.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <uv.h>

enum state { STATE_ADDED, STATE_TAKEN_OVER, STATE_BEGUN };

struct work {
	struct node_jobs_job job;
	struct node_handover *handover;
	struct work *next;
	enum state state; /* the mutex's */
	void (*run)(void *arg);
	void (*refuse)(void *arg);
	void *arg;
};

struct node_handover {
	struct node_handover_options options;
	uv_async_t wake;
	bool is_closed; /* wake is */
	pthread_mutex_t mutex;
	bool is_stopped, has_moved;
	struct work *all; /* the newest first */
};

static void free_when_idle(struct node_handover *handover)
{
	if (!handover->is_closed || handover->all != NULL)
		return;
	(void)pthread_mutex_destroy(&handover->mutex); /* nobody holds it */
	free(handover);
}

/* On the writer. */
static void run(void *arg)
{
	struct work *work = arg;
	bool is_refused;

	uv_mutex_lock(&work->handover->mutex);
	is_refused = work->handover->is_stopped;
	work->state = STATE_BEGUN;
	uv_mutex_unlock(&work->handover->mutex);
	if (!is_refused)
		work->run(work->arg);
}

static void done(void *arg)
{
	struct work *work = arg;
	struct node_handover *handover = work->handover;
	struct work **at = &handover->all;
	bool has_moved;

	uv_mutex_lock(&handover->mutex);
	while (*at != work)
		at = &(*at)->next;
	*at = work->next;
	has_moved = handover->has_moved;
	handover->has_moved = false;
	uv_mutex_unlock(&handover->mutex);
	free(work);
	if (!handover->is_stopped && has_moved)
		handover->options.moved(handover->options.arg);
	if (!handover->is_stopped)
		handover->options.after(handover->options.arg);
	free_when_idle(handover);
}

/* Take over what was added, the oldest first. */
static void take_over(struct node_handover *handover)
{
	struct work *oldest;

	do {
		oldest = NULL;
		uv_mutex_lock(&handover->mutex);
		for (struct work *work = handover->all; work != NULL; work = work->next)
			if (work->state == STATE_ADDED)
				oldest = work;
		if (oldest != NULL)
			oldest->state = STATE_TAKEN_OVER;
		uv_mutex_unlock(&handover->mutex);
		if (oldest != NULL)
			node_jobs_add(handover->options.jobs, NODE_JOBS_WRITE, &oldest->job);
	} while (oldest != NULL);
}

static void on_wake(uv_async_t *wake)
{
	struct node_handover *handover = wake->data;

	if (uv_is_closing((uv_handle_t *)wake))
		return;
	handover->options.before(handover->options.arg);
	take_over(handover);
}

int node_handover_new(const struct node_handover_options *options,
		      struct node_handover **ret_handover)
{
	struct node_handover *handover = calloc(1, sizeof *handover);
	int r;

	if (handover == NULL)
		return -ENOMEM;
	handover->options = *options;
	r = uv_async_init(options->loop, &handover->wake, on_wake);
	if (r != 0) {
		free(handover);
		return r;
	}
	handover->wake.data = handover;
	(void)pthread_mutex_init(&handover->mutex, NULL); /* cannot fail with these attributes */
	*ret_handover = handover;
	return 0;
}

int node_handover_add(struct node_handover *handover, void (*run_it)(void *arg),
		      void (*refuse)(void *arg), void *arg)
{
	struct work *work = calloc(1, sizeof *work);
	int r = 0;

	if (work == NULL)
		return -ENOMEM;
	*work = (struct work){.job = {.run = run, .done = done, .arg = work},
			      .handover = handover,
			      .run = run_it,
			      .refuse = refuse,
			      .arg = arg};
	uv_mutex_lock(&handover->mutex);
	if (handover->is_stopped) {
		r = -ESHUTDOWN;
	} else {
		work->next = handover->all;
		handover->all = work;
		(void)uv_async_send(&handover->wake); /* fails for none that is open */
	}
	uv_mutex_unlock(&handover->mutex);
	if (r != 0)
		free(work);
	return r;
}

void node_handover_moved(struct node_handover *handover)
{
	uv_mutex_lock(&handover->mutex);
	handover->has_moved = true;
	uv_mutex_unlock(&handover->mutex);
}

static void on_closed(uv_handle_t *wake)
{
	struct node_handover *handover = wake->data;

	handover->is_closed = true;
	free_when_idle(handover);
}

void node_handover_stop(struct node_handover *handover)
{
	struct work **at;

	if (handover == NULL || uv_is_closing((uv_handle_t *)&handover->wake))
		return;
	at = &handover->all;
	uv_mutex_lock(&handover->mutex);
	handover->is_stopped = true;
	while (*at != NULL) {
		struct work *work = *at;
		bool is_ours = work->state == STATE_ADDED; /* the queue has the others */

		if (work->state != STATE_BEGUN)
			work->refuse(work->arg);
		if (is_ours) {
			*at = work->next;
			free(work);
		} else {
			at = &work->next;
		}
	}
	uv_mutex_unlock(&handover->mutex);
	uv_close((uv_handle_t *)&handover->wake, on_closed);
}
