/* tools/editor/draft/job.h - the changes of state and the audit events of an approved draft,
 * whether the node or a browser signs it.  Private to this folder.
 *
 * Unless stated otherwise, the caller does not hold the lock, and an error is in job->error.
 */
#ifndef TOOLS_EDITOR_DRAFT_JOB_H
#define TOOLS_EDITOR_DRAFT_JOB_H

#include "node/source/phrase.h"
#include "tools/editor/draft/attempt.h"

#define EDITOR_JOB_SIGNER "signer" /* the key in a draft's metadata, until the next approval */

/* A problem of drafts.h, and its text. */
#define EDITOR_JOB_UNAPPROVED "approver-removed"
#define EDITOR_JOB_UNAPPROVED_TEXT                                                                 \
	"the approver has lost the right to publish; publish the draft again to complete it"

/* Starts as zero, with the drafts. */
struct editor_job {
	struct editor_drafts *drafts;
	char id[EDITOR_DRAFT_ID_BYTES];
	/* As in attempt.h. */
	char phrase[EDITOR_DRAFT_PHRASES_MAX * NODE_PHRASE_FORMS_MAX * NODE_PHRASE_TEXT_BYTES];
	struct editor_plan *plan; /* the caller closes it */
	bool withdraws_missing, withdrew_missing, erases_older, is_partial;
	const char *signer; /* the user whose browser signs; NULL: the node does */
	bool uses_kept_key;
	bool only_checks; /* editor_job_approve() records and changes nothing */
	struct node_error error;
};

/* Check an approval, record it, and make the draft "publishing".  The caller holds the lock.
 * Returns as editor_publisher_start(). */
int editor_job_approve(struct editor_job *job, const char *id,
		       const struct editor_approval *approval, struct node_error *ret_error);

/* Fill in a job, whose id is set, from an approved draft.  Returns 0, -EBADMSG if the plan is not
 * the approved one, or as editor_drafts_plan(). */
int editor_job_resume(struct editor_job *job, const struct editor_draft *draft);

/* Read when an approver's account was created.  Returns 0, -ENOENT if there is no such approver, or
 * as editor_store_read(). */
[[nodiscard]] int editor_job_find_approver(const struct editor_drafts *drafts, const char *name,
					   int64_t *ret_created_s);

/* Both signers call this before each batch.  An account that was created after approved_s is that
 * of a namesake.  Returns as editor_job_find_approver(). */
[[nodiscard]] int editor_job_check_approver(const struct editor_drafts *drafts, const char *name,
					    int64_t approved_s);

/* Record on disk that entries may be signed from now on.  Returns as in drafts.h. */
int editor_job_mark_partial(struct editor_job *job);

/* Keep the attempt's result, and make the draft "published".  Returns as in drafts.h. */
int editor_job_end_published(struct editor_job *job, struct editor_attempt *attempt);

/* Compare the same bytes again, so that the new differences can be approved.  job->error is the
 * reason.  Returns as in drafts.h and listings.h. */
int editor_job_end_changed(struct editor_job *job, struct editor_attempt *attempt);

/* Make the draft "failed" with a problem of drafts.h and the text of job->error, which is kept.
 * Returns as in drafts.h. */
int editor_job_end_failed(struct editor_job *job, const char *problem);

#endif
