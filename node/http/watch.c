#include "node/http/watch.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <uv.h>

#include "node/clock.h"
#include "node/socket.h"

#define LOOKS     8  /* in the time of a request: so much later than allowed a connection may end */
#define MEASURES  4  /* in the time of a request: so long it takes to tell that somebody is slow */
#define ROOM      16 /* when all places are taken, one in so many is made free */
#define AHEAD     (128 * 1024) /* bytes that are made for a client which takes none */
#define TELL_MS   60000
#define NOT_KNOWN UINT64_MAX

struct node_http_watched {
	struct node_http_watch *watch;
	struct node_http_watched *next, *previous; /* older, newer */
	int fd;
	uint64_t due_ms;
	bool has_place, is_answering, is_shut;
	uint64_t client;    /* of its latest request; 0: has no limit */
	bool exceeds_share; /* constant during a request */
	struct node_http_usage usage;
	void *pending;
	uint64_t since_ms, taken; /* what the client had taken of our bytes, and when */
	uint64_t bytes_s;         /* at which it took more since; NOT_KNOWN yet, or not up to it */
};

struct node_http_watch {
	struct node_http_watch_options options;
	pthread_t thread;
	pthread_mutex_t mutex;
	pthread_cond_t wake;
	bool is_ending;
	struct node_http_watched *first;
	uint64_t told_ms, told_slow, told_refused; /* in the log; told_ms 0: nothing yet */
};

/* --- looking ------------------------------------------------------------------------------ */

/* Its place is free before the other end can know: that may be who wants it next. */
static void leave(struct node_http_watched *one)
{
	if (one->has_place)
		node_slots_leave(one->watch->options.places);
	one->has_place = false;
	one->is_shut = true;
}

static void shut(struct node_http_watched *one)
{
	if (one->is_shut)
		return;
	leave(one);
	(void)shutdown(one->fd, SHUT_RDWR); /* it may have gone */
}

/* Find out how fast a client is.  One that waits for us, or has taken all that there is, is not
 * slow; one that says nothing is as slow as can be. */
static void measure(struct node_http_watched *one, uint64_t now)
{
	uint64_t ms = now - one->since_ms;
	struct node_socket_sent sent;

	if (ms < one->watch->options.request_ms / MEASURES)
		return;
	if (!one->is_answering) {
		one->bytes_s = 0;
		return;
	}
	sent = node_socket_sent(one->fd);
	one->bytes_s = sent.some_wait || sent.some_left ? (sent.arrived - one->taken) * 1000 / ms
							: NOT_KNOWN;
	if (sent.arrived > one->taken && one->bytes_s >= NODE_HTTP_WATCH_SLOW_BYTES_S)
		one->due_ms += ms; /* a large export may take any time while its client keeps up */
	one->taken = sent.arrived;
	one->since_ms = now;
}

/* The slowest that has a place, if it is slow; NULL if none is. */
static struct node_http_watched *slowest(const struct node_http_watch *watch)
{
	struct node_http_watched *found = NULL;

	for (struct node_http_watched *one = watch->first; one != NULL; one = one->next)
		if (one->has_place && one->bytes_s < NODE_HTTP_WATCH_SLOW_BYTES_S &&
		    (found == NULL || one->bytes_s <= found->bytes_s))
			found = one;
	return found;
}

/* If all places are taken, make some free, as long as somebody is slow. */
static void make_room(struct node_http_watch *watch)
{
	struct node_slots *places = watch->options.places;
	unsigned max = atomic_load(&places->max), wanted = max / ROOM + 1;

	if (atomic_load(&places->taken) < max)
		return;
	while (atomic_load(&places->taken) + wanted > max) {
		struct node_http_watched *one = slowest(watch);

		if (one == NULL)
			return;
		atomic_fetch_add(&places->slow, 1);
		shut(one);
	}
}

/* Shut the oldest of those without a place, so that there is always one to tell the next so. */
static void make_way(struct node_http_watch *watch)
{
	unsigned count = 0;

	for (struct node_http_watched *one = watch->first; one != NULL; one = one->next)
		if (!one->has_place && !one->is_shut && ++count > NODE_HTTP_WATCH_SPARE / 2)
			shut(one);
}

/* Say in the log that places were lacking: at once, and then once a minute. */
static void tell(struct node_http_watch *watch, uint64_t now)
{
	const struct node_slots *places = watch->options.places;
	uint64_t slow = atomic_load(&places->slow) - watch->told_slow,
		 refused = atomic_load(&places->refused) - watch->told_refused;
	unsigned taken = atomic_load(&places->taken), max = atomic_load(&places->max);

	if ((taken < max && slow == 0 && refused == 0) ||
	    (watch->told_ms != 0 && now - watch->told_ms < TELL_MS))
		return;
	watch->told_ms = now;
	watch->told_slow += slow;
	watch->told_refused += refused;
	node_log_line(watch->options.log, NODE_LOG_WARNING,
		      "http: all %u connections were in use; disconnected %" PRIu64
		      " slow or idle clients and refused %" PRIu64
		      " requests since the last report",
		      max, slow, refused);
}

static void *run(void *arg)
{
	struct node_http_watch *watch = arg;

	uv_mutex_lock(&watch->mutex);
	while (!watch->is_ending) {
		uint64_t now = node_clock_ms(), until = now + watch->options.request_ms / LOOKS + 1;
		struct timespec due = {.tv_sec = (time_t)(until / 1000),
				       .tv_nsec = (long)(until % 1000) * 1000000};

		for (struct node_http_watched *one = watch->first; one != NULL; one = one->next) {
			if (now >= one->due_ms)
				shut(one);
			else
				measure(one, now);
		}
		make_room(watch);
		make_way(watch);
		tell(watch, now);
		(void)pthread_cond_timedwait(&watch->wake, &watch->mutex,
					     &due); /* woken or not: look */
	}
	uv_mutex_unlock(&watch->mutex);
	return NULL;
}

int node_http_watch_new(const struct node_http_watch_options *options,
			struct node_http_watch **ret_watch)
{
	struct node_http_watch *watch = calloc(1, sizeof *watch);
	pthread_condattr_t monotonic;
	int r;

	if (watch == NULL)
		return -ENOMEM;
	watch->options = *options;
	/* None of these fails with what glibc has. */
	(void)pthread_mutex_init(&watch->mutex, NULL);
	(void)pthread_condattr_init(&monotonic);
	(void)pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
	(void)pthread_cond_init(&watch->wake, &monotonic);
	(void)pthread_condattr_destroy(&monotonic);
	r = pthread_create(&watch->thread, NULL, run, watch);
	if (r != 0) {
		free(watch);
		return -r;
	}
	*ret_watch = watch;
	return 0;
}

void node_http_watch_free(struct node_http_watch *watch)
{
	if (watch == NULL)
		return;
	assert(watch->first == NULL);
	uv_mutex_lock(&watch->mutex);
	watch->is_ending = true;
	(void)pthread_cond_signal(&watch->wake); /* never fails */
	uv_mutex_unlock(&watch->mutex);
	(void)pthread_join(watch->thread, NULL); /* it is ours, and ends */
	(void)pthread_cond_destroy(&watch->wake);
	(void)pthread_mutex_destroy(&watch->mutex);
	free(watch);
}

/* --- what is watched ---------------------------------------------------------------------- */

/* How long it has from now on.  Without a place it is not much. */
static void allow(struct node_http_watched *one, uint64_t ms)
{
	uint64_t now = node_clock_ms(), short_ms = one->watch->options.request_ms / MEASURES;

	if (!one->has_place && !one->is_shut && !one->exceeds_share)
		one->has_place = node_slots_take(one->watch->options.places);
	one->due_ms = now + (one->has_place ? ms : short_ms);
	one->taken = node_socket_sent(one->fd).arrived;
	one->since_ms = now;
	one->bytes_s = NOT_KNOWN;
	if (!one->has_place)
		(void)pthread_cond_signal(&one->watch->wake); /* never fails */
}

struct node_http_watched *node_http_watch_add(struct node_http_watch *watch, int fd)
{
	struct node_http_watched *watched = calloc(1, sizeof *watched);
	const int ahead = AHEAD;

	/* Without it the kernel takes megabytes for each, and we would be busy making them. */
	(void)setsockopt(fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &ahead, sizeof ahead);
	if (watched == NULL)
		return NULL;
	watched->watch = watch;
	watched->fd = fd;
	uv_mutex_lock(&watch->mutex);
	allow(watched, watch->options.request_ms);
	watched->next = watch->first;
	if (watch->first != NULL)
		watch->first->previous = watched;
	watch->first = watched;
	uv_mutex_unlock(&watch->mutex);
	return watched;
}

void node_http_watch_remove(struct node_http_watched *watched)
{
	struct node_http_watch *watch;

	if (watched == NULL)
		return;
	watch = watched->watch;
	uv_mutex_lock(&watch->mutex);
	if (watched->has_place)
		node_slots_leave(watch->options.places);
	if (watched->previous != NULL)
		watched->previous->next = watched->next;
	else
		watch->first = watched->next;
	if (watched->next != NULL)
		watched->next->previous = watched->previous;
	uv_mutex_unlock(&watch->mutex);
	free(watched->pending);
	free(watched);
}

void node_http_watch_release(struct node_http_watched *watched)
{
	if (watched == NULL)
		return;
	uv_mutex_lock(&watched->watch->mutex);
	leave(watched);
	uv_mutex_unlock(&watched->watch->mutex);
}

void node_http_watch_identify(struct node_http_watched *watched, uint64_t client)
{
	struct node_http_watch *watch = watched->watch;
	unsigned max = atomic_load(&watch->options.places->max), others = 0;

	uv_mutex_lock(&watch->mutex);
	for (const struct node_http_watched *one = watch->first; one != NULL; one = one->next)
		others += one != watched && one->has_place && one->client == client;
	watched->client = client;
	watched->exceeds_share = client != 0 && others >= max - max / 4;
	if (watched->exceeds_share && watched->has_place) {
		node_slots_leave(watch->options.places);
		watched->has_place = false;
		allow(watched, 0);
	}
	uv_mutex_unlock(&watch->mutex);
}

bool node_http_watch_exceeds_share(const struct node_http_watched *watched)
{
	return watched->exceeds_share;
}

struct node_http_usage *node_http_watch_usage(struct node_http_watched *watched)
{
	return &watched->usage;
}

void **node_http_watch_pending(struct node_http_watched *watched)
{
	return &watched->pending;
}

static bool extend(struct node_http_watched *watched, bool is_answering)
{
	bool has_place;

	if (watched == NULL)
		return true;
	uv_mutex_lock(&watched->watch->mutex);
	watched->is_answering = is_answering;
	allow(watched, watched->watch->options.answer_ms);
	has_place = watched->has_place;
	uv_mutex_unlock(&watched->watch->mutex);
	return has_place;
}

bool node_http_watch_receiving(struct node_http_watched *watched)
{
	return extend(watched, false);
}

bool node_http_watch_answering(struct node_http_watched *watched)
{
	return extend(watched, true);
}

void node_http_watch_answered(struct node_http_watched *watched)
{
	if (watched == NULL)
		return;
	uv_mutex_lock(&watched->watch->mutex);
	watched->is_answering = false;
	allow(watched, watched->watch->options.request_ms);
	uv_mutex_unlock(&watched->watch->mutex);
}
