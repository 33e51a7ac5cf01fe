#include "node/http/events.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stddef.h>
#include <stdlib.h>
#include <time.h>
#include <uv.h>

struct waiting {
	void (*go_on)(void *arg);
	void *arg;
};

struct node_http_events {
	pthread_t thread;
	pthread_mutex_t mutex; /* protects all fields below */
	pthread_cond_t wake;   /* signals a new waiter or shutdown */
	bool is_over;
	size_t entered, count;
	struct waiting waiting[NODE_HTTP_EVENTS_MAX];
};

/* Wake all waiters.  The caller holds the mutex, because a woken client may immediately wait again
 * on another thread. */
static void wake_all(struct node_http_events *events)
{
	for (size_t i = 0; i < events->count; i++)
		events->waiting[i].go_on(events->waiting[i].arg);
	events->count = 0;
}

/* Sleep until the next poll or until shutdown.  The caller holds the mutex. */
static void sleep_a_while(struct node_http_events *events)
{
	struct timespec due;
	int r = 0;

	(void)clock_gettime(CLOCK_MONOTONIC, &due); /* this clock is always available */
	due.tv_sec += NODE_HTTP_EVENTS_LOOK_MS / 1000;
	due.tv_nsec += (long)(NODE_HTTP_EVENTS_LOOK_MS % 1000) * 1000000;
	if (due.tv_nsec >= 1000000000) {
		due.tv_sec++;
		due.tv_nsec -= 1000000000;
	}
	while (!events->is_over && r != ETIMEDOUT)
		r = pthread_cond_timedwait(&events->wake, &events->mutex, &due);
}

static void *run(void *arg)
{
	struct node_http_events *events = arg;

	uv_mutex_lock(&events->mutex);
	while (!events->is_over) {
		if (events->count == 0) {
			(void)pthread_cond_wait(&events->wake, &events->mutex); /* cannot fail */
		} else {
			sleep_a_while(events);
			wake_all(events);
		}
	}
	wake_all(events);
	uv_mutex_unlock(&events->mutex);
	return NULL;
}

int node_http_events_new(struct node_http_events **ret_events)
{
	struct node_http_events *events = calloc(1, sizeof *events);
	pthread_condattr_t monotonic;
	int r;

	if (events == NULL)
		return -ENOMEM;
	/* None of these calls can fail with glibc. */
	(void)pthread_mutex_init(&events->mutex, NULL);
	(void)pthread_condattr_init(&monotonic);
	(void)pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
	(void)pthread_cond_init(&events->wake, &monotonic);
	(void)pthread_condattr_destroy(&monotonic);
	r = pthread_create(&events->thread, NULL, run, events);
	if (r != 0) {
		free(events);
		return -r;
	}
	*ret_events = events;
	return 0;
}

void node_http_events_stop(struct node_http_events *events)
{
	uv_mutex_lock(&events->mutex);
	events->is_over = true;
	(void)pthread_cond_signal(&events->wake); /* never fails */
	uv_mutex_unlock(&events->mutex);
	(void)pthread_join(events->thread, NULL); /* our own thread, which exits */
}

void node_http_events_free(struct node_http_events *events)
{
	if (events == NULL)
		return;
	assert(events->entered == 0);
	assert(events->count == 0);
	(void)pthread_cond_destroy(&events->wake);
	(void)pthread_mutex_destroy(&events->mutex);
	free(events);
}

int node_http_events_enter(struct node_http_events *events)
{
	bool has_room;

	uv_mutex_lock(&events->mutex);
	has_room = events->entered < NODE_HTTP_EVENTS_MAX;
	events->entered += has_room;
	uv_mutex_unlock(&events->mutex);
	return has_room ? 0 : -EBUSY;
}

void node_http_events_leave(struct node_http_events *events)
{
	uv_mutex_lock(&events->mutex);
	assert(events->entered > 0);
	events->entered--;
	uv_mutex_unlock(&events->mutex);
}

bool node_http_events_are_over(struct node_http_events *events)
{
	bool is_over;

	uv_mutex_lock(&events->mutex);
	is_over = events->is_over;
	uv_mutex_unlock(&events->mutex);
	return is_over;
}

int node_http_events_wait(struct node_http_events *events, void (*go_on)(void *arg), void *arg)
{
	int r = 0;

	uv_mutex_lock(&events->mutex);
	if (events->is_over) {
		r = -ESHUTDOWN;
	} else {
		assert(events->count < NODE_HTTP_EVENTS_MAX); /* every waiter has entered */
		events->waiting[events->count++] = (struct waiting){go_on, arg};
		(void)pthread_cond_signal(&events->wake); /* never fails */
	}
	uv_mutex_unlock(&events->mutex);
	return r;
}
