/* tools/editor/draft/job.c - keeps a draft's state and the audit log consistent with the signed
 * entries.
 *
 * The audit log, the draft and the member's log are separate files, and the editor can stop
 * between any two writes.  A signature cannot be undone, so the writes have a fixed order:
 *
 *   write                                 after a crash at this point
 *   1. audit log: "approved"              the draft is unchanged, and is approved again
 *   2. draft: "publishing"                nothing is signed
 *   3. draft: "partial"                   the next attempt looks for its own entries
 *   4. the member's log, batch by batch   the next attempt signs only the rest
 *   5. the result; audit: "published"     the next attempt signs nothing, and audits again
 *   6. draft: "published"                 the draft is complete
 *
 * After a crash in steps 2 to 5, a draft that the node signs is "failed" and needs another
 * approval.  One that a browser signs stays "publishing" (browser.c).
 *
 * Invariants:
 * - Nothing is signed without an approval in the audit log.  An event may be recorded twice, but
 *   a draft is never "published" without its event.
 * - No batch is signed or handed out once the approver has lost the right to publish.
 * - An approval must name the digest of both the draft's metadata and its plan file.
 * - The choice to erase older versions cannot change while a part may be signed, because the
 *   next attempt needs it to recognise that part.
 */
#include "tools/editor/draft/job.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/store.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/draft/erased.h"
#include "tools/editor/draft/mentions.h"
#include "tools/editor/draft/revision.h"
#include "tools/editor/draft/source.h"

#define WITHDRAWS_MISSING "withdraws_missing" /* the key for the last approval's choice */

static int audit(const struct editor_job *job, const char *what, const struct editor_draft *draft,
		 const struct editor_plan *result)
{
	const struct editor_drafts *drafts = job->drafts;
	const struct editor_publish_event event = {.what = what,
						   .draft = draft,
						   .result = result,
						   .plan = strcmp(what, "approved") == 0 ? job->plan
											 : NULL,
						   .withdraws_missing = job->withdraws_missing,
						   .erases_older = job->erases_older};

	return drafts->audit != NULL ? drafts->audit(drafts->audit_arg, &event) : 0;
}

int editor_job_find_approver(const struct editor_drafts *drafts, const char *name,
			     int64_t *ret_created_s)
{
	char dir[EDITOR_STORAGE_DIR_BYTES];
	struct editor_account account;
	int r;

	(void)snprintf(dir, sizeof dir, "%.*s", (int)(strrchr(drafts->dir, '/') - drafts->dir),
		       drafts->dir); /* it fits */
	r = editor_store_read(dir, name, &account);
	if (r != 0)
		return r;
	*ret_created_s = account.created_s;
	return account.is_approver ? 0 : -ENOENT;
}

int editor_job_check_approver(const struct editor_drafts *drafts, const char *name,
			      int64_t approved_s)
{
	int64_t created_s = 0;
	int r = editor_job_find_approver(drafts, name, &created_s);

	return r == 0 && created_s > approved_s ? -ENOENT : r;
}

int editor_job_mark_partial(struct editor_job *job)
{
	struct editor_drafts *drafts = job->drafts;
	struct editor_draft draft;
	int r;

	editor_storage_lock(drafts);
	r = editor_drafts_get(drafts, job->id, &draft, &job->error);
	if (r == 0) {
		catalog_map_bool(&draft.meta, "partial", true);
		catalog_map_optional(&draft.meta, EDITOR_JOB_SIGNER, job->signer);
		editor_storage_set_state(&draft, EDITOR_DRAFT_PUBLISHING); /* for the time */
		r = editor_storage_save(drafts, job->id, &draft, &job->error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	job->is_partial = r == 0;
	return r;
}

/* A file can still have a text that was removed as personal data.  answer may be NULL. */
static void clean_removed(const struct editor_job *job, struct editor_draft *draft,
			  const struct catalog_value *answer)
{
	const char *phrase = catalog_value_get_text(answer, "phrase");

	if ((answer == NULL || editor_mentions_clean_published(job->drafts, draft, phrase) != 0) &&
	    job->drafts->log != NULL)
		node_log_line(job->drafts->log, NODE_LOG_WARNING,
			      "cannot check the published draft %s/%s for removed personal data",
			      job->drafts->dir, job->id);
}

int editor_job_end_published(struct editor_job *job, struct editor_attempt *attempt)
{
	struct editor_drafts *drafts = attempt->drafts;
	struct catalog_value *removed = NULL;
	struct editor_draft draft = {0};
	int r = editor_storage_fail(editor_storage_install(drafts, &attempt->result_file, job->id,
							   EDITOR_STORAGE_RESULT),
				    &job->error);

	if (r == 0)
		r = editor_drafts_get(drafts, job->id, &draft, &job->error);
	if (r == 0) /* only informative */
		(void)editor_draft_source_report(attempt->listings, &draft, job->plan,
						 job->withdraws_missing, NULL);
	if (r == 0) /* the changes are signed, so a failure is only logged below */
		(void)editor_listings_call(
			attempt->listings,
			catalog_map_of("op", catalog_value_new_string("phrases")), &removed,
			&(struct node_error){0});
	/* Before the state changes, so that no failure loses the record. */
	if (r == 0 && audit(job, "published", &draft, attempt->result) != 0)
		r = node_error_set(&job->error, -EIO,
				   "the changes are signed, but the audit log cannot be written; "
				   "publish the draft again to complete the log");
	editor_storage_lock(drafts);
	if (r == 0) {
		/* The other drafts first, because pages read the state without the lock. */
		editor_erased_apply_result(drafts, attempt->result);
		editor_storage_set_state(&draft, EDITOR_DRAFT_PUBLISHED);
		catalog_map_count(&draft.meta, "published_s", (uint64_t)time(NULL));
		catalog_map_bool(&draft.meta, "partial", false);
		r = editor_storage_save(drafts, job->id, &draft, &job->error);
	}
	if (r == 0) {
		editor_erased_apply_result(drafts, attempt->result);
		editor_erased_clean_held(drafts, &draft, job->plan);
		clean_removed(job, &draft, removed);
	}
	editor_storage_unlock(drafts);
	catalog_value_free(removed);
	editor_draft_close(&draft);
	return r;
}

int editor_job_end_changed(struct editor_job *job, struct editor_attempt *attempt)
{
	struct editor_drafts *drafts = attempt->drafts;
	bool has_signed = editor_plan_changes(editor_plan_summary(attempt->result), false) > 0;
	const struct node_error why = job->error;
	struct editor_temporary temporary = {0};
	struct editor_draft draft = {0};
	struct editor_plan *plan = NULL;
	int r = editor_revision_classify(drafts, attempt->listings, job->plan, NULL, &temporary,
					 &plan, &job->error);

	if (r == 0)
		r = editor_drafts_get(drafts, job->id, &draft, &job->error);
	draft.problem = "changed"; /* for the audit log; both are saved below */
	draft.problem_text = why.text;
	if (r == 0 && audit(job, "changed", &draft, has_signed ? attempt->result : NULL) != 0)
		r = node_error_set(&job->error, -EIO, "cannot write the audit log");
	editor_storage_lock(drafts);
	if (r == 0) {
		editor_erased_apply_result(drafts, attempt->result);
		editor_storage_set_state(&draft, editor_storage_waiting_state(&draft));
		editor_storage_set_problem(
			&draft, attempt->is_source_stale ? "source-changed" : "changed", why.text);
		editor_storage_set_text(&draft, "approver", "");
		r = editor_classify_install(drafts, job->id, &draft, &temporary, plan, &job->error);
	}
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	editor_plan_close(plan);
	editor_storage_end(&temporary);
	return r;
}

int editor_job_end_failed(struct editor_job *job, const char *problem)
{
	struct editor_drafts *drafts = job->drafts;
	struct editor_draft draft;
	int r;

	editor_storage_lock(drafts);
	r = editor_drafts_get(drafts, job->id, &draft, NULL);
	if (r == 0) {
		editor_storage_set_state(&draft, EDITOR_DRAFT_FAILED);
		editor_storage_set_problem(&draft, problem, job->error.text);
		r = editor_storage_save(drafts, job->id, &draft, NULL);
	}
	editor_storage_unlock(drafts);
	if (r == 0)
		(void)audit(job, "failed", &draft, NULL); /* the approval is in the log */
	editor_draft_close(&draft);
	return r;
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
	    !editor_draft_source_saves(summary) &&
	    (counts[EDITOR_OUTCOME_CONFLICT] > 0 || counts[EDITOR_OUTCOME_REJECTED] > 0))
		return node_error_set(error, -EBADE,
				      "there is nothing to publish; resolve the conflicts and "
				      "correct the rejected records first");
	return 0;
}

static void read_draft(struct editor_job *job, const struct editor_draft *draft)
{
	job->is_partial = draft->is_partial;
	(void)snprintf(job->phrase, sizeof job->phrase, "%s",
		       catalog_value_get_text(draft->options, "phrase")); /* the node checks it */
}

static int approve(struct editor_job *job, const struct editor_approval *approval,
		   struct editor_draft *draft, struct node_error *error)
{
	struct editor_drafts *drafts = job->drafts;
	const struct editor_plan_summary *summary;
	struct editor_proposal choices;
	int r;

	if (approval->needs_two_people && !editor_draft_may_approve(draft, approval->user))
		return node_error_set(
			error, -EPERM,
			"you prepared this draft, so another approver must publish it");
	if (draft->state == EDITOR_DRAFT_PREPARING)
		return node_error_set(error, -ESTALE, "the draft has changed; review it again");
	r = editor_drafts_plan(drafts, job->id, &job->plan, error);
	if (r != 0)
		return r;
	summary = editor_plan_summary(job->plan);
	read_draft(job, draft);
	job->withdraws_missing =
		approval->withdraws_missing && summary->counts[EDITOR_OUTCOME_MISSING] > 0;
	job->erases_older = summary->older > 0 &&
			    (approval->erases_older || draft->kind == EDITOR_DRAFT_PERSONAL_DATA);
	if (draft->is_partial && job->erases_older != draft->erases_older)
		return node_error_set(error, -ESTALE,
				      "the draft is partly published, so the choice to erase older "
				      "versions cannot be changed");
	choices = (struct editor_proposal){job->withdraws_missing, job->erases_older};
	if (approval->needs_two_people && !editor_proposal_matches(draft, choices))
		return node_error_set(error, -ESTALE,
				      "the draft has other choices for missing listings or older "
				      "versions; review it again");
	r = check_approval(draft, summary, approval, job->withdraws_missing, error);
	if (r != 0 || job->only_checks)
		return r;
	draft->approver = approval->user;
	if (audit(job, "approved", draft, NULL) != 0)
		return node_error_set(error, -EIO,
				      "cannot write the audit log, so nothing was published; check "
				      "the free disk space");
	editor_proposal_set(draft, approval->user, choices);
	job->withdrew_missing = job->withdraws_missing ||
				catalog_value_get_bool(draft->meta, EDITOR_STORAGE_MISSING);
	catalog_map_bool(&draft->meta, EDITOR_STORAGE_MISSING, job->withdrew_missing);
	catalog_map_bool(&draft->meta, WITHDRAWS_MISSING, job->withdraws_missing);
	catalog_map_bool(&draft->meta, EDITOR_STORAGE_OLDER, job->erases_older);
	catalog_map_bool(&draft->meta, EDITOR_STORAGE_KEPT_KEY, job->uses_kept_key);
	editor_storage_set_text(draft, "approver", approval->user);
	editor_storage_set_text(draft, EDITOR_JOB_SIGNER, "");
	editor_storage_set_problem(draft, "", "");
	editor_storage_set_state(draft, EDITOR_DRAFT_PUBLISHING);
	return editor_storage_save(drafts, job->id, draft, error);
}

int editor_job_approve(struct editor_job *job, const char *id,
		       const struct editor_approval *approval, struct node_error *ret_error)
{
	struct editor_draft draft;
	int r;

	if (!approval->is_approver)
		return node_error_set(
			ret_error, -EACCES,
			"only an approver can publish; submit the draft for approval");
	r = editor_storage_load_open(job->drafts, id, &draft, ret_error);
	if (r == 0) {
		memcpy(job->id, id, sizeof job->id);
		r = approve(job, approval, &draft, ret_error);
	}
	editor_draft_close(&draft);
	return r;
}

int editor_job_resume(struct editor_job *job, const struct editor_draft *draft)
{
	int r;

	read_draft(job, draft);
	job->erases_older = draft->erases_older;
	job->withdraws_missing = catalog_value_get_bool(draft->meta, WITHDRAWS_MISSING);
	job->withdrew_missing = catalog_value_get_bool(draft->meta, EDITOR_STORAGE_MISSING);
	r = editor_drafts_plan(job->drafts, job->id, &job->plan, &job->error);
	if (r == 0 && strcmp(editor_plan_summary(job->plan)->digest, draft->digest) != 0)
		return editor_storage_fail(-EBADMSG, &job->error);
	return r != 0 ? r : editor_storage_fail(editor_plan_verify(job->plan), &job->error);
}
