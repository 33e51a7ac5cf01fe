#include "tools/editor/draft/publisher.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/count.h"
#include "node/answer/confirm.h"
#include "node/answer/custody.h"
#include "tools/editor/draft/allowance.h"
#include "tools/editor/draft/job.h"
#include "tools/editor/draft/partial.h"

/* While the node is busy with another publisher, or has not heard from its peers yet. */
#define RETRY_MS    200
#define RETRIES_MAX 1500 /* five minutes */
/* The unconfirmed log of one hosted member must not delay the drafts of all others. */
#define UNCONFIRMED_RETRIES_MAX 15

struct job {
	struct job *next;
	struct editor_publisher *publisher;
	char account[256], client[64]; /* of the approver */
	int64_t account_created_s;
	struct catalog_value *first_details; /* until they are signed */
	struct editor_progress progress;     /* under the publisher's mutex */
	struct editor_job draft;
};

struct editor_publisher {
	struct editor_drafts *drafts;
	pthread_t thread;
	pthread_mutex_t mutex;
	pthread_cond_t changed;
	struct job *jobs; /* the first is being published */
	bool is_stopping;
};

/* Default mutexes and conditions cannot fail in these calls. */
static void lock(struct editor_publisher *publisher)
{
	(void)pthread_mutex_lock(&publisher->mutex);
}

static void unlock(struct editor_publisher *publisher)
{
	(void)pthread_mutex_unlock(&publisher->mutex);
}

static void unlock_and_wake(struct editor_publisher *publisher)
{
	(void)pthread_cond_broadcast(&publisher->changed);
	unlock(publisher);
}

static struct timespec deadline_after(unsigned wait_ms)
{
	struct timespec at = {0};

	(void)clock_gettime(CLOCK_MONOTONIC, &at); /* cannot fail with this clock */
	at.tv_nsec += (long)(wait_ms % 1000) * 1000000;
	at.tv_sec += (time_t)(wait_ms / 1000) + at.tv_nsec / 1000000000;
	at.tv_nsec %= 1000000000;
	return at;
}

/* --- one draft -------------------------------------------------------------------------------- */

static int on_report(void *arg, const char *step, uint64_t done, uint64_t total)
{
	struct job *job = arg;
	bool is_stopping;

	lock(job->publisher);
	job->progress = (struct editor_progress){step, done, total};
	is_stopping = job->publisher->is_stopping;
	unlock(job->publisher);
	if (is_stopping)
		return node_error_set(&job->draft.error, -EINTR,
				      "the editor stopped while publishing; publish the draft "
				      "again to complete it");
	return strcmp(step, "signing") == 0 && !job->draft.is_partial
		       ? editor_job_mark_partial(&job->draft)
		       : 0;
}

/* A draft may wait for minutes, behind other drafts or for the node. */
static int check_approver(void *arg)
{
	struct job *job = arg;
	struct node_error *error = &job->draft.error;
	int r = editor_job_check_approver(job->draft.drafts, job->account, job->account_created_s);

	if (r != -ENOENT)
		return editor_storage_fail(r, error);
	r = node_error_set(error, -ECANCELED, EDITOR_JOB_UNAPPROVED_TEXT);
	return node_error_classify(error, r, EDITOR_JOB_UNAPPROVED, job->account);
}

static void pause_before_retry(struct editor_publisher *publisher)
{
	const struct timespec deadline = deadline_after(RETRY_MS);

	lock(publisher);
	while (!publisher->is_stopping &&
	       pthread_cond_timedwait(&publisher->changed, &publisher->mutex, &deadline) == 0)
		;
	unlock(publisher);
}

static int send_first_details(struct job *job, struct editor_listings *listings)
{
	int r = editor_listings_call(listings, catalog_value_clone(job->first_details), NULL,
				     &job->draft.error);

	/* A new address can wait, but a withdrawal must pass even at the daily limit. */
	if (r == -E2BIG ||
	    (r != 0 && node_error_is(&job->draft.error, NODE_CUSTODY_TOO_MANY_BATCHES))) {
		job->draft.error = (struct node_error){0};
		r = 0;
	}
	if (r == 0) {
		catalog_value_free(job->first_details);
		job->first_details = NULL;
	}
	return r;
}

static int attempt_with_retries(struct job *job, struct editor_attempt *attempt)
{
	const char *step = "waiting";

	for (unsigned retries = 0;; retries++) {
		int r = on_report(job, step, 0, 0);

		editor_listings_close(attempt->listings);
		attempt->listings = NULL;
		attempt->is_resumed = job->draft.is_partial;
		attempt->withdrew_missing = job->draft.withdrew_missing;
		if (r == 0)
			r = check_approver(job);
		if (r == 0)
			r = editor_listings_open_signing(attempt->drafts, &attempt->listings,
							 &job->draft.error);
		if (r == 0 && job->first_details != NULL)
			r = send_first_details(job, attempt->listings);
		if (r == 0)
			r = editor_attempt_run(attempt, &job->draft.error);
		if ((r != -EBUSY && r != -EINPROGRESS) || retries == RETRIES_MAX ||
		    node_error_is(&job->draft.error, NODE_CONFIRM_SUPERSEDED) ||
		    (r == -EINPROGRESS && job->draft.uses_kept_key &&
		     retries >= UNCONFIRMED_RETRIES_MAX))
			return r;
		step = r == -EBUSY                                             ? "waiting"
		       : node_error_is(&job->draft.error, NODE_CONFIRM_MIRROR) ? NODE_CONFIRM_MIRROR
									       : "unconfirmed";
		pause_before_retry(job->publisher);
	}
}

static const char *problem_of(int r, bool uses_kept_key, const struct node_error *error)
{
	static const char *const kinds[] = {
		NODE_CUSTODY_TOO_MANY_BATCHES, EDITOR_ALLOWANCE_LISTINGS,
		EDITOR_ALLOWANCE_RECORDS,      NODE_CUSTODY_ENTRIES_LOST,
		NODE_CONFIRM_SUPERSEDED,       NODE_CONFIRM_MIRROR,
		EDITOR_JOB_UNAPPROVED,         "forked"};

	for (size_t i = 0; i < COUNT(kinds); i++)
		if (node_error_is(error, kinds[i]))
			return kinds[i];
	switch (r) {
	case -EINTR: return "interrupted";
	case -ENOTCONN:
	case -EPIPE:
	case -ETIMEDOUT:
	case -ESHUTDOWN: return "unreachable";
	case -ENOKEY:
	case -EKEYREJECTED: return uses_kept_key ? "key-lost" : "node";
	case -EBUSY: return "busy";
	case -EINPROGRESS: return "unconfirmed";
	case EDITOR_DRAFTS_TOO_LARGE: return "drafts-full";
	case -ENOSPC:
	case -EDQUOT: return "disk-full";
	default: return "node";
	}
}

/* Returns false if the failure should be saved again later. */
static bool end_failed(struct job *job, int code)
{
	int r = editor_job_end_failed(
		&job->draft, problem_of(code, job->draft.uses_kept_key, &job->draft.error));

	return r != -ENOSPC && r != -EDQUOT && r != -ENOMEM;
}

static bool is_stopping(struct editor_publisher *publisher)
{
	bool stops;

	lock(publisher);
	stops = publisher->is_stopping;
	unlock(publisher);
	return stops;
}

static void publish(struct job *job)
{
	struct editor_attempt attempt = {.drafts = job->draft.drafts,
					 .plan = job->draft.plan,
					 .draft = job->draft.id,
					 .phrase = job->draft.phrase,
					 .account = job->account,
					 .client = job->client,
					 .withdraws_missing = job->draft.withdraws_missing,
					 .erases_older = job->draft.erases_older,
					 .report = on_report,
					 .may_sign = check_approver,
					 .arg = job};
	int r = editor_storage_fail(editor_plan_verify(job->draft.plan), &job->draft.error);

	if (r == 0)
		r = attempt_with_retries(job, &attempt);
	if (r == 0)
		r = editor_job_end_published(&job->draft, &attempt);
	else if (r == -EBADE && attempt.result != NULL)
		r = editor_job_end_changed(&job->draft, &attempt);
	editor_listings_close(attempt.listings);
	editor_plan_close(attempt.result);
	editor_storage_end(&attempt.result_file);
	/* On a full disk, wait for space: the draft could not leave "publishing" otherwise. */
	while (r != 0 && !end_failed(job, r) && !is_stopping(job->publisher))
		pause_before_retry(job->publisher);
	/* A node that is silent would hold up the queue.  If this fails, it is repeated later. */
	if (r != 0 && r != -ETIMEDOUT && !is_stopping(job->publisher))
		(void)editor_partial_record(job->draft.drafts, job->draft.id, &job->draft.error);
}

/* Record what was signed before the editor last stopped. */
static void record_interrupted(struct editor_publisher *publisher)
{
	struct editor_draft *list = NULL;
	struct node_error error;
	size_t count = 0;
	int r = editor_drafts_list(publisher->drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count,
				   &error);

	for (size_t i = 0; r == 0 && i < count && !is_stopping(publisher); i++)
		if (list[i].is_partial)
			r = editor_partial_record(publisher->drafts, list[i].id, &error);
	editor_drafts_list_free(list, count);
}

static void free_job(struct job *job)
{
	editor_plan_close(job->draft.plan);
	catalog_value_free(job->first_details);
	free(job);
}

/* --- the queue -------------------------------------------------------------------------------- */

static void *work(void *arg)
{
	struct editor_publisher *publisher = arg;

	record_interrupted(publisher);
	for (;;) {
		struct job *job;

		lock(publisher);
		while (publisher->jobs == NULL && !publisher->is_stopping)
			(void)pthread_cond_wait(&publisher->changed, &publisher->mutex);
		job = publisher->jobs;
		unlock(publisher);
		if (job == NULL)
			return NULL;
		publish(job);
		lock(publisher);
		publisher->jobs = job->next;
		unlock_and_wake(publisher);
		free_job(job);
	}
}

static void free_publisher(struct editor_publisher *publisher)
{
	(void)pthread_cond_destroy(&publisher->changed);
	(void)pthread_mutex_destroy(&publisher->mutex);
	free(publisher);
}

int editor_publisher_new(struct editor_drafts *drafts, editor_publish_audit audit_log,
			 void *audit_arg, struct editor_publisher **ret_publisher)
{
	struct editor_publisher *publisher = calloc(1, sizeof *publisher);
	pthread_condattr_t attributes;
	sigset_t all, before;
	int r;

	if (publisher == NULL)
		return -ENOMEM;
	publisher->drafts = drafts;
	drafts->audit = audit_log;
	drafts->audit_arg = audit_arg;
	(void)pthread_mutex_init(&publisher->mutex, NULL);
	(void)pthread_condattr_init(&attributes);
	(void)pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
	(void)pthread_cond_init(&publisher->changed, &attributes);
	(void)pthread_condattr_destroy(&attributes);
	(void)sigfillset(&all); /* signals are for the program's own thread */
	(void)pthread_sigmask(SIG_SETMASK, &all, &before);
	r = pthread_create(&publisher->thread, NULL, work, publisher);
	(void)pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (r != 0) {
		free_publisher(publisher);
		return -EAGAIN;
	}
	*ret_publisher = publisher;
	return 0;
}

void editor_publisher_free(struct editor_publisher *publisher)
{
	if (publisher == NULL)
		return;
	lock(publisher);
	publisher->is_stopping = true;
	unlock_and_wake(publisher);
	(void)pthread_join(publisher->thread, NULL); /* it is joinable */
	free_publisher(publisher);
}

int editor_publisher_start(struct editor_publisher *publisher, struct editor_drafts *drafts,
			   const char *id, const struct editor_approval *approval,
			   struct node_error *ret_error)
{
	struct job *job, **last;
	int r;

	job = calloc(1, sizeof *job);
	if (job == NULL)
		return editor_storage_fail(-ENOMEM, ret_error);
	job->publisher = publisher;
	job->draft.drafts = drafts;
	job->draft.uses_kept_key = drafts->hosted[0] != '\0';
	job->progress.step = "waiting";
	if (approval->first_details != NULL)
		job->first_details = catalog_value_clone(approval->first_details);
	(void)snprintf(job->account, sizeof job->account, "%s", approval->user); /* both fit */
	if (approval->client != NULL)
		(void)snprintf(job->client, sizeof job->client, "%s", approval->client);
	/* If this fails, so does the check before the first batch. */
	if (editor_job_find_approver(drafts, job->account, &job->account_created_s) != 0)
		job->account_created_s = INT64_MIN;
	editor_storage_lock(drafts);
	r = editor_job_approve(&job->draft, id, approval, ret_error);
	if (r == 0) {
		lock(publisher);
		for (last = &publisher->jobs; *last != NULL; last = &(*last)->next)
			;
		*last = job;
		unlock_and_wake(publisher);
	} else {
		free_job(job);
	}
	editor_storage_unlock(drafts);
	return r;
}

int editor_publisher_check(struct editor_drafts *drafts, const char *id,
			   const struct editor_approval *approval, struct node_error *ret_error)
{
	struct editor_job job = {.drafts = drafts, .only_checks = true};
	int r;

	editor_storage_lock(drafts);
	r = editor_job_approve(&job, id, approval, ret_error);
	editor_storage_unlock(drafts);
	editor_plan_close(job.plan);
	return r;
}

static const struct job *find_job(const struct editor_publisher *publisher, const char *id)
{
	const struct job *job = publisher->jobs;

	while (job != NULL && strcmp(job->draft.id, id) != 0)
		job = job->next;
	return job;
}

bool editor_publisher_progress(struct editor_publisher *publisher, const char *id, unsigned wait_ms,
			       struct editor_progress *ret_progress)
{
	const struct timespec deadline = deadline_after(wait_ms);
	const struct job *job;

	lock(publisher);
	while (wait_ms > 0 && find_job(publisher, id) != NULL &&
	       pthread_cond_timedwait(&publisher->changed, &publisher->mutex, &deadline) == 0)
		;
	job = find_job(publisher, id);
	if (job != NULL)
		*ret_progress = job->progress;
	unlock(publisher);
	return job != NULL;
}
