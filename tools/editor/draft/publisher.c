#include "tools/editor/draft/publisher.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/draft/attempt.h"
#include "tools/editor/draft/classify.h"
#include "tools/editor/draft/partial.h"
#include "tools/editor/draft/retention.h"

/* While the node is busy with another publisher, or has not heard from its peers yet. */
#define RETRY_MS    200
#define RETRIES_MAX 1500 /* five minutes */

struct job {
	struct job *next;
	struct editor_publisher *publisher;
	char id[EDITOR_DRAFT_ID_BYTES];
	char account[256], client[64]; /* of the approver */
	struct editor_plan *plan;
	bool withdraws_missing, withdrew_missing, erases_older, is_partial;
	struct editor_progress progress; /* under the publisher's mutex */
	struct node_error error;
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

static int audit(const struct job *job, const char *what, const struct editor_draft *draft,
		 const struct editor_plan *result)
{
	const struct editor_drafts *drafts = job->publisher->drafts;
	const struct editor_publish_event event = {.what = what,
						   .draft = draft,
						   .result = result,
						   .plan = strcmp(what, "approved") == 0 ? job->plan
											 : NULL,
						   .withdraws_missing = job->withdraws_missing,
						   .erases_older = job->erases_older};

	return drafts->audit != NULL ? drafts->audit(drafts->audit_arg, &event) : 0;
}

/* Record on disk that entries may be signed from now on. */
static int mark_partial(struct job *job)
{
	struct editor_drafts *drafts = job->publisher->drafts;
	struct editor_draft draft;
	int r;

	editor_storage_lock(drafts);
	r = editor_drafts_get(drafts, job->id, &draft, &job->error);
	if (r == 0) {
		catalog_map_bool(&draft.meta, "partial", true);
		r = editor_storage_save(drafts, job->id, &draft, &job->error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	job->is_partial = r == 0;
	return r;
}

static int on_report(void *arg, const char *step, uint64_t done, uint64_t total)
{
	struct job *job = arg;
	bool is_stopping;

	lock(job->publisher);
	job->progress = (struct editor_progress){step, done, total};
	is_stopping = job->publisher->is_stopping;
	unlock(job->publisher);
	if (is_stopping)
		return node_error_set(&job->error, -EINTR,
				      "the editor stopped while publishing; publish the draft "
				      "again to complete it");
	return strcmp(step, "signing") == 0 && !job->is_partial ? mark_partial(job) : 0;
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

static int attempt_with_retries(struct job *job, struct editor_attempt *attempt)
{
	for (unsigned retries = 0;; retries++) {
		int r = on_report(job, "waiting", 0, 0);

		editor_listings_close(attempt->listings);
		attempt->listings = NULL;
		attempt->is_resumed = job->is_partial;
		attempt->withdrew_missing = job->withdrew_missing;
		if (r == 0)
			r = editor_listings_open(attempt->drafts, &attempt->listings, &job->error);
		if (r == 0)
			r = editor_attempt_run(attempt, &job->error);
		if ((r != -EBUSY && r != -EINPROGRESS) || retries == RETRIES_MAX)
			return r;
		pause_before_retry(job->publisher);
	}
}

static int end_published(struct job *job, struct editor_attempt *attempt)
{
	struct editor_drafts *drafts = attempt->drafts;
	struct editor_draft draft = {0};
	int r = editor_storage_fail(editor_storage_install(drafts, &attempt->result_file, job->id,
							   EDITOR_STORAGE_RESULT),
				    &job->error);

	if (r == 0)
		r = editor_drafts_get(drafts, job->id, &draft, &job->error);
	/* Before the state changes, so that no failure loses the record. */
	if (r == 0 && audit(job, "published", &draft, attempt->result) != 0)
		r = node_error_set(&job->error, -EIO,
				   "the changes are signed, but the audit log cannot be written; "
				   "publish the draft again to complete the log");
	editor_storage_lock(drafts);
	if (r == 0) {
		/* The other drafts first; after a kill, this draft's plan shows that work remains.
		 */
		editor_retention_erase(drafts, attempt->result);
		editor_storage_set_state(&draft, EDITOR_DRAFT_PUBLISHED);
		catalog_map_count(&draft.meta, "published_s", (uint64_t)time(NULL));
		catalog_map_bool(&draft.meta, "partial", false);
		r = editor_storage_save(drafts, job->id, &draft, &job->error);
	}
	if (r == 0)
		editor_retention_erase(drafts, attempt->result);
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	return r;
}

/* Compare the same bytes again, so that the new differences can be approved. */
static int end_changed(struct job *job, struct editor_attempt *attempt)
{
	struct editor_drafts *drafts = attempt->drafts;
	bool has_signed = editor_plan_changes(editor_plan_summary(attempt->result), false) > 0;
	const struct node_error why = job->error;
	struct editor_temporary temporary = {0};
	struct editor_draft draft = {0};
	struct editor_plan *plan = NULL;
	int r = editor_classify(drafts, attempt->listings, job->plan, &temporary, &plan,
				&job->error);

	if (r == 0)
		r = editor_drafts_get(drafts, job->id, &draft, &job->error);
	draft.problem = "changed"; /* for the audit log; both are saved below */
	draft.problem_text = why.text;
	if (r == 0 && audit(job, "changed", &draft, has_signed ? attempt->result : NULL) != 0)
		r = node_error_set(&job->error, -EIO, "cannot write the audit log");
	editor_storage_lock(drafts);
	if (r == 0) {
		editor_retention_erase(drafts, attempt->result);
		editor_storage_set_state(&draft, editor_storage_waiting_state(&draft));
		editor_storage_set_problem(&draft, "changed", why.text);
		editor_storage_set_text(&draft, "approver", "");
		r = editor_classify_install(drafts, job->id, &draft, &temporary, plan, &job->error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	editor_plan_close(plan);
	editor_storage_end(&temporary);
	return r;
}

static const char *problem_of(int r)
{
	switch (r) {
	case -EINTR: return "interrupted";
	case -ENOTCONN:
	case -EPIPE:
	case -ETIMEDOUT:
	case -ESHUTDOWN: return "unreachable";
	case -EBUSY:
	case -EINPROGRESS: return "busy";
	case -ENOSPC:
	case -EDQUOT: return "disk-full";
	default: return "node";
	}
}

/* Returns false if the failure should be saved again later. */
static bool end_failed(struct job *job, int code)
{
	struct editor_drafts *drafts = job->publisher->drafts;
	struct editor_draft draft;
	int r;

	editor_storage_lock(drafts);
	r = editor_drafts_get(drafts, job->id, &draft, NULL);
	if (r == 0) {
		editor_storage_set_state(&draft, EDITOR_DRAFT_FAILED);
		editor_storage_set_problem(&draft, problem_of(code), job->error.text);
		r = editor_storage_save(drafts, job->id, &draft, NULL);
	}
	editor_storage_unlock(drafts);
	if (r == 0)
		(void)audit(job, "failed", &draft, NULL); /* the approval is in the log */
	editor_draft_close(&draft);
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
	struct editor_attempt attempt = {.drafts = job->publisher->drafts,
					 .plan = job->plan,
					 .account = job->account,
					 .client = job->client,
					 .withdraws_missing = job->withdraws_missing,
					 .erases_older = job->erases_older,
					 .report = on_report,
					 .arg = job};
	int r = editor_storage_fail(editor_plan_verify(job->plan), &job->error);

	if (r == 0)
		r = attempt_with_retries(job, &attempt);
	if (r == 0)
		r = end_published(job, &attempt);
	else if (r == -EBADE && attempt.result != NULL)
		r = end_changed(job, &attempt);
	editor_listings_close(attempt.listings);
	editor_plan_close(attempt.result);
	editor_storage_end(&attempt.result_file);
	/* On a full disk, wait for space: the draft could not leave "publishing" otherwise. */
	while (r != 0 && !end_failed(job, r) && !is_stopping(job->publisher))
		pause_before_retry(job->publisher);
	/* A node that is silent would hold up the queue.  If this fails, it is repeated later. */
	if (r != 0 && r != -ETIMEDOUT && !is_stopping(job->publisher))
		(void)editor_partial_record(job->publisher->drafts, job->id, &job->error);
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
	editor_plan_close(job->plan);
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

static int check_approval(const struct editor_draft *draft,
			  const struct editor_plan_summary *summary,
			  const struct editor_approval *approval, bool withdraws_missing,
			  struct node_error *error)
{
	const uint64_t *counts = summary->counts;
	uint64_t withdrawals = editor_plan_withdrawals(summary, withdraws_missing);

	if (approval->digest == NULL || strcmp(approval->digest, draft->digest) != 0 ||
	    strcmp(approval->digest, summary->digest) != 0)
		return node_error_set(error, -ESTALE, "the draft has changed; review it again");
	if (withdraws_missing && summary->doubt[0] != '\0')
		return node_error_set(error, -ENOTSUP, "missing listings cannot be withdrawn: %s",
				      summary->doubt_text);
	if (editor_plan_needs_number(summary, withdraws_missing) &&
	    approval->typed_number != withdrawals)
		return node_error_set(error, -ERANGE,
				      "the draft withdraws %" PRIu64 " of %" PRIu64
				      " listings; type the number of withdrawals to confirm",
				      withdrawals, summary->own);
	if (editor_plan_signed(summary, withdraws_missing, approval->erases_older) == 0 &&
	    (counts[EDITOR_OUTCOME_CONFLICT] > 0 || counts[EDITOR_OUTCOME_REJECTED] > 0))
		return node_error_set(error, -EBADE,
				      "there is nothing to publish; resolve the conflicts and "
				      "correct the rejected records first");
	return 0;
}

/* Check the approval, record it, and make the draft "publishing".  The caller holds the lock. */
static int approve(struct job *job, const struct editor_approval *approval,
		   struct editor_draft *draft, struct node_error *error)
{
	struct editor_drafts *drafts = job->publisher->drafts;
	const struct editor_plan_summary *summary;
	int r;

	if (approval->needs_two_people && editor_draft_is_author(draft, approval->user))
		return node_error_set(
			error, -EPERM,
			"you prepared this draft, so another approver must publish it");
	if (draft->state == EDITOR_DRAFT_PREPARING)
		return node_error_set(error, -ESTALE, "the draft has changed; review it again");
	r = editor_drafts_plan(drafts, job->id, &job->plan, error);
	if (r != 0)
		return r;
	summary = editor_plan_summary(job->plan);
	job->is_partial = draft->is_partial;
	job->withdraws_missing =
		approval->withdraws_missing && summary->counts[EDITOR_OUTCOME_MISSING] > 0;
	job->erases_older = approval->erases_older && summary->older > 0;
	if (draft->is_partial && job->erases_older != draft->erases_older)
		return node_error_set(error, -ESTALE,
				      "the draft is partly published, so the choice to erase older "
				      "versions cannot be changed");
	r = check_approval(draft, summary, approval, job->withdraws_missing, error);
	if (r != 0)
		return r;
	draft->approver = approval->user;
	if (audit(job, "approved", draft, NULL) != 0)
		return node_error_set(error, -EIO,
				      "cannot write the audit log, so nothing was published; check "
				      "the free disk space");
	job->withdrew_missing = job->withdraws_missing ||
				catalog_value_get_bool(draft->meta, EDITOR_STORAGE_MISSING);
	catalog_map_bool(&draft->meta, EDITOR_STORAGE_MISSING, job->withdrew_missing);
	catalog_map_bool(&draft->meta, EDITOR_STORAGE_OLDER, job->erases_older);
	editor_storage_set_text(draft, "approver", approval->user);
	editor_storage_set_problem(draft, "", "");
	editor_storage_set_state(draft, EDITOR_DRAFT_PUBLISHING);
	return editor_storage_save(drafts, job->id, draft, error);
}

int editor_publisher_start(struct editor_publisher *publisher, const char *id,
			   const struct editor_approval *approval, struct node_error *ret_error)
{
	struct editor_draft draft;
	struct job *job, **last;
	int r;

	if (!approval->is_approver)
		return node_error_set(
			ret_error, -EACCES,
			"only an approver can publish; submit the draft for approval");
	job = calloc(1, sizeof *job);
	if (job == NULL)
		return editor_storage_fail(-ENOMEM, ret_error);
	job->publisher = publisher;
	job->progress.step = "waiting";
	(void)snprintf(job->account, sizeof job->account, "%s", approval->user); /* both fit */
	if (approval->client != NULL)
		(void)snprintf(job->client, sizeof job->client, "%s", approval->client);
	editor_storage_lock(publisher->drafts);
	r = editor_storage_load_open(publisher->drafts, id, &draft, ret_error);
	if (r == 0) {
		memcpy(job->id, id, sizeof job->id);
		r = approve(job, approval, &draft, ret_error);
	}
	if (r == 0) {
		lock(publisher);
		for (last = &publisher->jobs; *last != NULL; last = &(*last)->next)
			;
		*last = job;
		unlock_and_wake(publisher);
	} else {
		free_job(job);
	}
	editor_storage_unlock(publisher->drafts);
	editor_draft_close(&draft);
	return r;
}

static const struct job *find_job(const struct editor_publisher *publisher, const char *id)
{
	const struct job *job = publisher->jobs;

	while (job != NULL && strcmp(job->id, id) != 0)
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
