/* tools/editor/draft/browser.c - hands out an approved draft to the browser that has the
 * member's key.
 *
 * The host cannot sign for such a member, and the browser may be closed at any time.  The editor
 * therefore keeps no signing session.  For each request, it surveys the plan against the log
 * (attempt.c), and returns as many unsigned changes as fit into a batch.  For example, a draft
 * needs three batches, and the browser is closed after sending the first.  Another browser gets
 * the second batch with its first request.  If the second was handed out but never sent, it is
 * simply handed out again.
 *
 * Invariants:
 * - The draft is marked as partly published before any change is handed out.
 * - No batch is handed out if any item of the plan is stale.  The draft then needs a new review.
 * - The draft becomes "published" only when the log has all its changes, not when a browser says
 *   so.
 * - No batch is handed out once the approver has lost the right to publish.
 * - A lock on the draft's directory makes concurrent requests take turns.
 */
#include "tools/editor/draft/browser.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/custody.h"
#include "node/hosting/daily.h"
#include "node/hosting/limits.h"
#include "tools/editor/draft/allowance.h"
#include "tools/editor/draft/job.h"
#include "tools/editor/draft/partial.h"
#include "tools/editor/signing/json.h"

/* One look at a draft and the log. */
struct round {
	struct editor_allowance allowance;
	struct editor_job job;
	struct editor_attempt attempt;
	struct editor_draft draft;
	int lock_fd;
	struct catalog_value *changes; /* of the next batch; NULL: they are only counted */
	size_t entry_count, len;       /* of all unsigned changes */
	uint64_t unsigned_count;
};

void editor_browser_init(struct editor_drafts *drafts, editor_publish_audit audit, void *audit_arg)
{
	drafts->audit = audit;
	drafts->audit_arg = audit_arg;
}

bool editor_browser_is_signing(const struct editor_drafts *drafts, const struct editor_draft *draft)
{
	return draft->state == EDITOR_DRAFT_PUBLISHING && drafts->hosted[0] != '\0' &&
	       !catalog_value_get_bool(draft->meta, EDITOR_STORAGE_KEPT_KEY);
}

const char *editor_browser_signer(const struct editor_draft *draft)
{
	const char *signer = catalog_value_get_text(draft->meta, EDITOR_JOB_SIGNER);

	return signer[0] != '\0' ? signer : draft->approver;
}

static bool has_lost_approver(const struct editor_drafts *drafts, const struct editor_draft *draft)
{
	return editor_job_check_approver(drafts, draft->approver, draft->changed_s) == -ENOENT;
}

int editor_browser_start(struct editor_drafts *drafts, const char *id,
			 const struct editor_approval *approval, struct node_error *ret_error)
{
	struct editor_job job = {.drafts = drafts};
	int r;

	editor_storage_lock(drafts);
	r = editor_job_approve(&job, id, approval, ret_error);
	editor_storage_unlock(drafts);
	editor_plan_close(job.plan);
	return r;
}

/* Lock the draft's directory, so that two browsers cannot both end the draft, and read it. */
static int open_round(struct round *round, struct editor_drafts *drafts, const char *id)
{
	char path[EDITOR_STORAGE_PATH_BYTES];

	*round = (struct round){.job = {.drafts = drafts}, .lock_fd = -1};
	if (!editor_storage_is_id(id))
		return editor_storage_fail(-ENOENT, &round->job.error);
	memcpy(round->job.id, id, sizeof round->job.id);
	editor_storage_path(drafts, id, "", path);
	round->lock_fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (round->lock_fd < 0 || flock(round->lock_fd, LOCK_EX) != 0)
		return editor_storage_fail(-errno, &round->job.error);
	return editor_drafts_get(drafts, id, &round->draft, &round->job.error);
}

static int close_round(struct round *round, int r, struct node_error *error)
{
	editor_listings_close(round->attempt.listings);
	editor_plan_close(round->attempt.result);
	editor_storage_end(&round->attempt.result_file);
	editor_plan_close(round->job.plan);
	editor_draft_close(&round->draft);
	catalog_value_free(round->changes);
	if (round->lock_fd >= 0)
		(void)close(round->lock_fd); /* nothing was written */
	return r == 0 ? 0 : node_error_set(error, r, "%s", round->job.error.text);
}

static int add_change(void *arg, const struct editor_item *item, bool is_put)
{
	struct round *round = arg;
	bool erases_older = is_put && round->job.erases_older && editor_item_has_older(item);
	struct catalog_value *change;

	editor_allowance_add(&round->allowance, item, is_put);
	round->unsigned_count++;
	round->entry_count += erases_older ? 2 : 1;
	round->len += strlen(item->id) + (is_put ? item->listing.len : strlen(item->reason));
	if (round->changes == NULL || round->entry_count > NODE_HOSTING_ENTRIES_MAX ||
	    round->len > NODE_HOSTING_BATCH_BYTES_MAX)
		return 0;
	change = catalog_map_new();
	catalog_map_text(&change, "type", is_put ? "put" : "withdraw");
	catalog_map_text(&change, "id", item->id);
	if (item->entry >= 0)
		catalog_map_count(&change, "prev", (uint64_t)item->entry);
	else
		catalog_map_null(&change, "prev");
	if (is_put)
		editor_signing_map_bytes(&change, "body", item->listing);
	if (erases_older)
		catalog_map_bool(&change, "eraseOlder", true);
	if (!is_put && item->reason[0] != '\0')
		catalog_map_text(&change, "reason", item->reason);
	if (item->outcome == EDITOR_OUTCOME_ERASE)
		catalog_map_bool(&change, "erase", true);
	return catalog_map_append(&change, round->changes);
}

static int survey(struct round *round)
{
	struct editor_job *job = &round->job;
	int r = editor_job_resume(job, &round->draft);

	round->attempt = (struct editor_attempt){.drafts = job->drafts,
						 .plan = job->plan,
						 .phrase = job->phrase,
						 .withdraws_missing = job->withdraws_missing,
						 .withdrew_missing = job->withdrew_missing,
						 .erases_older = job->erases_older,
						 .is_resumed = job->is_partial,
						 .each_unsigned = add_change,
						 .completes = true,
						 .arg = round};
	if (r == 0)
		r = editor_listings_open(job->drafts, &round->attempt.listings, &job->error);
	if (r != 0)
		return r;
	round->allowance =
		(struct editor_allowance){.usage = editor_listings_usage(round->attempt.listings),
					  .erases_older = job->erases_older};
	return editor_attempt_survey(&round->attempt, &job->error);
}

static int end_failed(struct round *round, const char *problem, const char *text)
{
	struct editor_job *job = &round->job;
	int r;

	(void)node_error_set(&job->error, -ECANCELED, "%s", text);
	r = editor_job_end_failed(job, problem);
	if (r != 0)
		return editor_storage_fail(r, &job->error);
	(void)editor_partial_record(job->drafts, job->id, &job->error); /* else repeated later */
	return 0;
}

static int end_unapproved(struct round *round)
{
	return end_failed(round, EDITOR_JOB_UNAPPROVED, EDITOR_JOB_UNAPPROVED_TEXT);
}

static int hand_out(struct round *round, struct catalog_value **ret_batch)
{
	struct editor_job *job = &round->job;
	uint64_t total = editor_plan_signed(editor_plan_summary(job->plan), job->withdraws_missing,
					    job->erases_older);
	struct catalog_value *batch;
	struct node_error limit;
	int r;

	if (round->unsigned_count == 0 && (total > 0 || !round->attempt.is_stale))
		return editor_job_end_published(job, &round->attempt);
	if (round->attempt.is_stale) {
		(void)node_error_set(&job->error, -EBADE, EDITOR_ATTEMPT_STALE);
		return editor_job_end_changed(job, &round->attempt);
	}
	r = editor_job_check_approver(job->drafts, round->draft.approver, round->draft.changed_s);
	if (r != 0)
		return r == -ENOENT ? end_unapproved(round) : editor_storage_fail(r, &job->error);
	if (editor_allowance_check(&round->allowance, &limit) != 0)
		return node_error_is(&limit, NODE_CUSTODY_TOO_MANY_BATCHES)
			       ? node_error_copy(&job->error, NODE_HOSTING_DAILY_ERROR, &limit)
			       : end_failed(round, limit.kind, limit.text);
	r = editor_job_mark_partial(job);
	if (r != 0)
		return r;
	batch = catalog_map_of("changes", round->changes);
	round->changes = NULL;
	catalog_map_count(&batch, "done", total - round->unsigned_count);
	catalog_map_count(&batch, "total", total);
	return editor_storage_fail(catalog_map_close(&batch, ret_batch), &job->error);
}

int editor_browser_next(struct editor_drafts *drafts, const char *id, const char *digest,
			const char *user, struct catalog_value **ret_batch,
			struct node_error *ret_error)
{
	struct round round;
	int r = open_round(&round, drafts, id);

	*ret_batch = NULL;
	if (r != 0 || !editor_browser_is_signing(drafts, &round.draft) ||
	    strcmp(digest, round.draft.digest) != 0)
		return close_round(&round, r, ret_error);
	round.job.signer = user;
	round.changes = catalog_value_new_list();
	r = round.changes != NULL ? survey(&round) : editor_storage_fail(-ENOMEM, &round.job.error);
	if (r == 0)
		r = hand_out(&round, ret_batch);
	return close_round(&round, r, ret_error);
}

/* A time in the future counts too, so that no draft waits for a clock that was set back. */
static bool is_abandoned(const struct editor_draft *draft)
{
	int64_t age_s = (int64_t)time(NULL) - draft->changed_s;

	return age_s > EDITOR_BROWSER_SILENCE_S || age_s < -EDITOR_BROWSER_SILENCE_S;
}

int editor_browser_settle(struct editor_drafts *drafts, const char *id, bool stops,
			  struct node_error *ret_error)
{
	struct round round;
	int r = open_round(&round, drafts, id);

	if (r != 0 || !editor_browser_is_signing(drafts, &round.draft))
		return close_round(&round, r, ret_error);
	if (round.draft.is_partial && survey(&round) == 0 && round.unsigned_count == 0)
		r = editor_job_end_published(&round.job, &round.attempt);
	else if (has_lost_approver(drafts, &round.draft))
		r = end_unapproved(&round);
	else if (stops)
		r = end_failed(&round, "stopped",
			       "an approver stopped the signing; publish the draft again to "
			       "complete it");
	else if (is_abandoned(&round.draft))
		r = end_failed(&round, "abandoned",
			       "the browser did not finish signing; publish the draft again to "
			       "complete it");
	return close_round(&round, r, ret_error);
}

int editor_browser_lack_key(struct editor_drafts *drafts, const char *id, const char *user,
			    struct node_error *ret_error)
{
	struct round round;
	int r = open_round(&round, drafts, id);

	if (r == 0 && editor_browser_is_signing(drafts, &round.draft) &&
	    strcmp(round.draft.approver, user) == 0 &&
	    catalog_value_get_text(round.draft.meta, EDITOR_JOB_SIGNER)[0] == '\0')
		r = end_failed(&round, "no-key",
			       "the browser did not have the key; open the recovery file, and "
			       "publish the draft again");
	return close_round(&round, r, ret_error);
}

void editor_browser_expire(struct editor_drafts *drafts)
{
	struct editor_draft *list = NULL;
	size_t count = 0;

	if (editor_drafts_list(drafts, 1U << EDITOR_DRAFT_PUBLISHING, &list, &count, NULL) != 0)
		return;
	for (size_t i = 0; i < count; i++)
		if (is_abandoned(&list[i]) || has_lost_approver(drafts, &list[i]))
			(void)editor_browser_settle(drafts, list[i].id, false, NULL); /* repeated */
	editor_drafts_list_free(list, count);
}
