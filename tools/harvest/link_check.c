#include "tools/harvest/link_check.h"

#include <errno.h>
#include <pthread.h>

struct batch {
	struct tools_link_check *const *links;
	size_t count;
	tools_link_check_progress progress;
	void *arg;
	pthread_mutex_t lock; /* of what follows */
	size_t done;
	int result; /* the first error, which ends all */
};

struct worker {
	struct batch *batch;
	struct tools_web *web;
	size_t number;
	pthread_t thread;
	bool is_running;
};

/* Note what became of a link.  Returns whether to go on. */
static bool note(struct batch *batch, int r)
{
	bool goes_on;

	(void)pthread_mutex_lock(&batch->lock); /* cannot fail: it is ours, and no thread has two */
	if (r == 0)
		batch->progress(batch->arg, ++batch->done);
	else if (batch->result == 0)
		batch->result = r;
	goes_on = batch->result == 0;
	(void)pthread_mutex_unlock(&batch->lock); /* likewise */
	return goes_on;
}

/* Ask for the links of each eighth server. */
static void *work(void *arg)
{
	struct worker *worker = arg;
	struct batch *batch = worker->batch;

	for (size_t i = 0; i < batch->count; i++) {
		struct tools_link_check *link = batch->links[i];
		int r;

		if (link->host % TOOLS_LINK_CHECK_THREADS != worker->number)
			continue;
		r = tools_link_ask(worker->web, link->url, &link->outcome);
		link->is_asked = r == 0;
		if (!note(batch, r))
			break;
	}
	return NULL;
}

int tools_link_check_run(struct tools_link_check *const *links, size_t count,
			 const struct tools_web_limits *limits, tools_link_check_progress progress,
			 void *arg)
{
	struct batch batch = {.links = links,
			      .count = count,
			      .progress = progress,
			      .arg = arg,
			      .lock = PTHREAD_MUTEX_INITIALIZER};
	struct worker workers[TOOLS_LINK_CHECK_THREADS] = {{.batch = NULL}};
	int r = 0;

	/* All before any thread runs: libcurl sets itself up at the first. */
	for (size_t i = 0; r == 0 && i < TOOLS_LINK_CHECK_THREADS; i++) {
		workers[i].batch = &batch;
		workers[i].number = i;
		r = tools_web_new(limits, &workers[i].web);
	}
	for (size_t i = 0; r == 0 && i < TOOLS_LINK_CHECK_THREADS; i++) {
		r = -pthread_create(&workers[i].thread, NULL, work, &workers[i]);
		workers[i].is_running = r == 0;
	}
	if (r != 0)
		(void)note(&batch, r == -EAGAIN ? -ENOMEM : r); /* ends those that run */
	for (size_t i = 0; i < TOOLS_LINK_CHECK_THREADS; i++) {
		if (workers[i].is_running)
			(void)pthread_join(workers[i].thread, NULL); /* it is ours */
		tools_web_free(workers[i].web);
	}
	(void)pthread_mutex_destroy(&batch.lock); /* nobody holds it */
	return batch.result;
}
