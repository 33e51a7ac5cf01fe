#include "node/http/buffered.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#define STEP_BYTES ((size_t)64 * 1024) /* that are read at a time */

struct node_http_buffered_answer {
	struct node_http_buffered *whole;
	struct node_http_buffered_answer *next;
	struct node_http_reply_stream stream;
	struct catalog_buffer body;
	size_t read; /* of the body */
	void (*done)(void *arg);
	void *arg;
	int outcome;
	size_t len; /* counted in whole->len, too */
};

struct node_http_buffered {
	size_t bytes_max;
	pthread_t thread;
	pthread_mutex_t mutex; /* of all below */
	pthread_cond_t wake;
	bool is_ending;
	size_t len; /* of all answers */
	struct node_http_buffered_answer *first, *last;
};

static void lock(struct node_http_buffered *whole)
{
	int r = pthread_mutex_lock(&whole->mutex);

	assert(r == 0);
	(void)r;
}

static void unlock(struct node_http_buffered *whole)
{
	int r = pthread_mutex_unlock(&whole->mutex);

	assert(r == 0);
	(void)r;
}

/* Count an answer as long as it is by now.  Returns 0, -E2BIG, -EBUSY, -ESHUTDOWN. */
static int count(struct node_http_buffered_answer *made)
{
	struct node_http_buffered *whole = made->whole;
	size_t len = made->body.len;
	int r = 0;

	lock(whole);
	if (whole->is_ending) {
		r = -ESHUTDOWN;
	} else if (len > whole->bytes_max) {
		r = -E2BIG;
	} else if (whole->len - made->len + len > NODE_HTTP_BUFFERED_TOGETHER_MAX) {
		r = -EBUSY;
	} else {
		whole->len += len - made->len;
		made->len = len;
	}
	unlock(whole);
	return r;
}

static int make(struct node_http_buffered_answer *made)
{
	struct catalog_buffer *body = &made->body;
	ssize_t n = 1;
	int r = 0;

	while (n > 0 && r == 0) {
		r = catalog_buffer_reserve(body, STEP_BYTES);
		if (r != 0)
			break;
		n = made->stream.read(made->stream.arg, (char *)body->bytes + body->len,
				      STEP_BYTES);
		if (n > 0)
			body->len += (size_t)n;
		r = n < 0 ? (int)n : count(made);
	}
	return r;
}

static void *run(void *arg)
{
	struct node_http_buffered *whole = arg;

	lock(whole);
	for (;;) {
		struct node_http_buffered_answer *made = whole->first;

		if (made == NULL && whole->is_ending)
			break;
		if (made == NULL) {
			(void)pthread_cond_wait(&whole->wake, &whole->mutex); /* cannot fail */
			continue;
		}
		whole->first = made->next;
		unlock(whole);
		made->outcome = make(made);
		made->done(made->arg); /* from now on it may be gone */
		lock(whole);
	}
	unlock(whole);
	return NULL;
}

int node_http_buffered_new(size_t bytes_max, struct node_http_buffered **ret_whole)
{
	struct node_http_buffered *whole = calloc(1, sizeof *whole);
	int r;

	if (whole == NULL)
		return -ENOMEM;
	assert(bytes_max <= NODE_HTTP_BUFFERED_BYTES_MAX);
	whole->bytes_max = bytes_max != 0 ? bytes_max : NODE_HTTP_BUFFERED_BYTES_MAX;
	(void)pthread_mutex_init(&whole->mutex, NULL); /* neither fails with what glibc has */
	(void)pthread_cond_init(&whole->wake, NULL);
	r = pthread_create(&whole->thread, NULL, run, whole);
	if (r != 0) {
		free(whole);
		return -r;
	}
	*ret_whole = whole;
	return 0;
}

void node_http_buffered_stop(struct node_http_buffered *whole)
{
	lock(whole);
	whole->is_ending = true;
	(void)pthread_cond_signal(&whole->wake); /* never fails */
	unlock(whole);
	(void)pthread_join(whole->thread, NULL); /* it is ours, and ends */
}

void node_http_buffered_free(struct node_http_buffered *whole)
{
	if (whole == NULL)
		return;
	assert(whole->first == NULL);
	assert(whole->len == 0);
	(void)pthread_cond_destroy(&whole->wake);
	(void)pthread_mutex_destroy(&whole->mutex);
	free(whole);
}

int node_http_buffered_make(struct node_http_buffered *whole,
			    const struct node_http_reply_stream *stream, void (*done)(void *arg),
			    void *arg, struct node_http_buffered_answer **ret_made)
{
	struct node_http_buffered_answer *made = calloc(1, sizeof *made);
	bool is_ending;

	if (made == NULL) {
		stream->end(stream->arg);
		return -ENOMEM;
	}
	*made = (struct node_http_buffered_answer){
		.whole = whole, .stream = *stream, .done = done, .arg = arg, .outcome = -ESHUTDOWN};
	*ret_made = made;
	lock(whole);
	is_ending = whole->is_ending;
	if (!is_ending) {
		if (whole->first == NULL)
			whole->first = made;
		else
			whole->last->next = made;
		whole->last = made;
		(void)pthread_cond_signal(&whole->wake); /* never fails */
	}
	unlock(whole);
	if (is_ending)
		done(arg);
	return 0;
}

int node_http_buffered_outcome(const struct node_http_buffered_answer *made)
{
	return made->outcome;
}

size_t node_http_buffered_len(const struct node_http_buffered_answer *made)
{
	return made->body.len;
}

ssize_t node_http_buffered_read(struct node_http_buffered_answer *made, char *ret_bytes,
				size_t len_max)
{
	size_t len = made->body.len - made->read;

	if (len > len_max)
		len = len_max;
	if (len > 0)
		memcpy(ret_bytes, made->body.bytes + made->read, len);
	made->read += len;
	return (ssize_t)len;
}

void node_http_buffered_drop(struct node_http_buffered_answer *made)
{
	if (made == NULL)
		return;
	lock(made->whole);
	made->whole->len -= made->len;
	unlock(made->whole);
	made->stream.end(made->stream.arg);
	catalog_buffer_close(&made->body);
	free(made);
}
