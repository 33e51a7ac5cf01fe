/* tools/editor/draft/publisher.h - publishes approved drafts in a background thread, one at a time
 * and in the order of approval.  The hosted members with kept keys share the host's thread.
 *
 * The draft is "publishing" until it becomes
 *   published           see editor_drafts_result();
 *   submitted or ready  with the problem "changed": a compared version was no longer current, so
 *                       nothing was signed and the plan was compared again;
 *   failed              with another problem.  Approving the same digest again completes it.
 *
 * Threads  any, several at once.
 */
#ifndef TOOLS_EDITOR_DRAFT_PUBLISHER_H
#define TOOLS_EDITOR_DRAFT_PUBLISHER_H

#include "tools/editor/draft/drafts.h"

struct editor_approval {
	const char *user;
	const char *client;     /* the user's address; may be NULL */
	bool is_approver;       /* the user's role */
	bool needs_two_people;  /* the setting: no author of a draft may publish it */
	const char *digest;     /* of the plan that the user saw */
	bool withdraws_missing; /* ignored if nothing is missing */
	bool erases_older;      /* ignored if no item has older versions */
	uint64_t typed_number;  /* see editor_plan_needs_number(); 0: none */
	const struct catalog_value *first_details; /* a member-set to send first; NULL: none */
};

/* A fact for the audit log.  Everything is borrowed for the call. */
struct editor_publish_event {
	/* "approved" before anything is signed; then "published", "changed" or "failed".
	 * "partial" follows a failure or a kill, once the node has told what was signed.
	 * "erased": the open draft is discarded, because it has an erased listing. */
	const char *what;
	const struct editor_draft
		*draft; /* creator, people, submitter, approver, digest, problem */
	/* The signed items and the checkpoint, as editor_drafts_result() gives them: for
	 * "published" and "partial", and for "changed" if an interrupted attempt had signed a part.
	 * Else NULL.
	 */
	const struct editor_plan *result;
	const struct editor_plan *plan; /* that was approved; only for "approved" */
	bool withdraws_missing, erases_older;
};

/* Called from any thread.  If it fails for "approved", nothing is signed.  After a kill,
 * "published" may be reported a second time.  A result includes those of earlier "partial" events.
 */
typedef int (*editor_publish_audit)(void *arg, const struct editor_publish_event *event);

struct editor_publisher;

/* drafts is borrowed; audit may be NULL.  The caller owns *ret_publisher.  Returns 0, -ENOMEM,
 * -EAGAIN. */
int editor_publisher_new(struct editor_drafts *drafts, editor_publish_audit audit, void *audit_arg,
			 struct editor_publisher **ret_publisher);

/* Stop after the current request to the node; unfinished drafts fail as "interrupted".  NULL is
 * allowed. */
void editor_publisher_free(struct editor_publisher *publisher);

/* Check an approval and queue the draft.  drafts are those of the publisher or of a hosted member,
 * and must outlive it.  Returns 0, as in drafts.h (-EBUSY or -EROFS after a
 * double click), or -EACCES   the user is not an approver; -EPERM    two people are required, and
 * the user is an author; -ESTALE   the digest is not that of the current plan, or erases_older
 * differs from that of a partial attempt; -ENOTSUP  missing listings cannot be withdrawn, because
 * the plan has a doubt; -ERANGE   the number is required, and absent or wrong; -EBADE    there is
 * nothing to sign but conflicts or rejected items, so the draft stays open. */
int editor_publisher_start(struct editor_publisher *publisher, struct editor_drafts *drafts,
			   const char *id, const struct editor_approval *approval,
			   struct node_error *ret_error);

/* Only check an approval, also for a browser's key.  Returns as editor_publisher_start(). */
int editor_publisher_check(struct editor_drafts *drafts, const char *id,
			   const struct editor_approval *approval, struct node_error *ret_error);

struct editor_progress {
	const char *step;     /* "waiting", "checking", "signing" or "finishing"; a constant */
	uint64_t done, total; /* items of this step */
};

/* Whether the draft is queued or being published, and if so its progress.  With wait_ms above 0,
 * first waits so long at most for it to finish, which spares a small draft the progress page. */
bool editor_publisher_progress(struct editor_publisher *publisher, const char *id, unsigned wait_ms,
			       struct editor_progress *ret_progress);

#endif
