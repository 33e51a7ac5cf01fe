#include "tools/editor/upload/queue.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "tools/editor/upload/reading.h"

struct job {
	struct job *next;
	struct editor_drafts *drafts;
	char id[EDITOR_DRAFT_ID_BYTES];
	bool is_running;
	struct editor_reading_state state;
};

struct editor_queue {
	struct node_log *log;
	pthread_t threads[EDITOR_QUEUE_READERS];
	size_t thread_count;
	pthread_mutex_t mutex; /* guards the fields below */
	pthread_cond_t changed;
	struct job *jobs;
	bool is_closing;
};

/* The link to a draft's job, or the one at the end of the list. */
static struct job **find(struct editor_queue *queue, const struct editor_drafts *drafts,
			 const char *id)
{
	struct job **link = &queue->jobs;

	while (*link != NULL && ((*link)->drafts != drafts || strcmp((*link)->id, id) != 0))
		link = &(*link)->next;
	return link;
}

/* Move a member's jobs behind all others. */
static void end_turn(struct editor_queue *queue, const struct editor_drafts *drafts)
{
	struct job **link = &queue->jobs, *moved = NULL, **moved_end = &moved;

	while (*link != NULL) {
		struct job *job = *link;

		if (job->drafts != drafts) {
			link = &job->next;
			continue;
		}
		*link = job->next;
		*moved_end = job;
		moved_end = &job->next;
	}
	*moved_end = NULL;
	*link = moved;
}

/* The first waiting job, or NULL.  A hosted member gets only one reader at a time. */
static struct job *choose(const struct editor_queue *queue)
{
	const struct editor_drafts *busy = NULL;
	struct job *job;

	static_assert(EDITOR_QUEUE_READERS == 2, "at most one other job is running");
	for (job = queue->jobs; job != NULL; job = job->next)
		if (job->is_running && editor_drafts_hosted(job->drafts)[0] != '\0')
			busy = job->drafts;
	job = queue->jobs;
	while (job != NULL && (job->is_running || job->drafts == busy))
		job = job->next;
	return job;
}

/* Called and returns with the mutex locked. */
static void run(struct editor_queue *queue, struct job *job)
{
	struct node_error error = {0};
	int r;

	job->is_running = true;
	pthread_mutex_unlock(&queue->mutex);
	r = editor_reading_run(job->drafts, job->id, &job->state, &error);
	if (r != 0 && r != -EINTR && r != -ESTALE && r != -ENOENT)
		node_log_line(queue->log, NODE_LOG_WARNING, "cannot read the file of draft %s: %s",
			      job->id, error.text);
	pthread_mutex_lock(&queue->mutex);
	job->is_running = false;
	end_turn(queue, job->drafts);
	pthread_cond_broadcast(&queue->changed);
	if (atomic_exchange(&job->state.is_stopped, false))
		return; /* it was added again, or the queue is closing */
	*find(queue, job->drafts, job->id) = job->next;
	free(job);
}

static void *work(void *arg)
{
	struct editor_queue *queue = arg;

	pthread_mutex_lock(&queue->mutex);
	while (!queue->is_closing) {
		struct job *job = choose(queue);

		if (job != NULL)
			run(queue, job);
		else
			pthread_cond_wait(&queue->changed, &queue->mutex);
	}
	pthread_mutex_unlock(&queue->mutex);
	return NULL;
}

int editor_queue_new(struct node_log *log, struct editor_queue **ret_queue)
{
	struct editor_queue *queue = malloc(sizeof *queue);

	if (queue == NULL)
		return -ENOMEM;
	*queue = (struct editor_queue){.log = log,
				       .mutex = PTHREAD_MUTEX_INITIALIZER,
				       .changed = PTHREAD_COND_INITIALIZER};
	for (; queue->thread_count < EDITOR_QUEUE_READERS; queue->thread_count++)
		if (pthread_create(&queue->threads[queue->thread_count], NULL, work, queue) != 0) {
			editor_queue_free(queue);
			return -EAGAIN;
		}
	*ret_queue = queue;
	return 0;
}

void editor_queue_free(struct editor_queue *queue)
{
	if (queue == NULL)
		return;
	pthread_mutex_lock(&queue->mutex);
	queue->is_closing = true;
	for (struct job *job = queue->jobs; job != NULL; job = job->next)
		atomic_store(&job->state.is_stopped, true);
	pthread_cond_broadcast(&queue->changed);
	pthread_mutex_unlock(&queue->mutex);
	for (size_t i = 0; i < queue->thread_count; i++)
		pthread_join(queue->threads[i], NULL);
	for (struct job *job = queue->jobs, *next; job != NULL; job = next) {
		next = job->next;
		free(job);
	}
	free(queue);
}

int editor_queue_add(struct editor_queue *queue, struct editor_drafts *drafts, const char *id)
{
	struct job **link;
	int r = 0;

	pthread_mutex_lock(&queue->mutex);
	link = find(queue, drafts, id);
	if (*link != NULL) {
		atomic_store(&(*link)->state.is_stopped, (*link)->is_running);
	} else if ((*link = calloc(1, sizeof **link)) != NULL) {
		(*link)->drafts = drafts;
		(void)snprintf((*link)->id, sizeof(*link)->id, "%s", id); /* it fits */
	} else {
		r = -ENOMEM;
	}
	pthread_cond_broadcast(&queue->changed);
	pthread_mutex_unlock(&queue->mutex);
	return r;
}

bool editor_queue_has(struct editor_queue *queue, struct editor_drafts *drafts, const char *id,
		      unsigned wait_ms, struct editor_queue_progress *ret_progress)
{
	struct timespec deadline;
	const struct job *job;
	long ns;
	int r = 0;

	(void)clock_gettime(CLOCK_MONOTONIC, &deadline); /* cannot fail with this clock */
	ns = deadline.tv_nsec + (long)(wait_ms % 1000) * 1000000;
	deadline.tv_sec += wait_ms / 1000 + ns / 1000000000;
	deadline.tv_nsec = ns % 1000000000;
	pthread_mutex_lock(&queue->mutex);
	while ((job = *find(queue, drafts, id)) != NULL && r == 0)
		r = pthread_cond_clockwait(&queue->changed, &queue->mutex, CLOCK_MONOTONIC,
					   &deadline);
	if (job != NULL && ret_progress != NULL)
		*ret_progress =
			(struct editor_queue_progress){.is_waiting = !job->is_running,
						       .percent = atomic_load(&job->state.percent),
						       .records = atomic_load(&job->state.records)};
	pthread_mutex_unlock(&queue->mutex);
	return job != NULL;
}
