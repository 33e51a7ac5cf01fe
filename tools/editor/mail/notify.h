/* tools/editor/mail/notify.h - chooses the recipients of an event, and queues their messages within
 * the rate limits.  Nothing is queued without a mail server.  Failures are logged.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_MAIL_NOTIFY_H
#define TOOLS_EDITOR_MAIL_NOTIFY_H

#include "tools/command/activity.h"
#include "tools/editor/http/tenants.h"
#include "tools/editor/inbox/store.h"

/* Notify the approvers who may publish a draft, except user. */
void editor_notify_draft(struct editor *editor, const char *id, const char *user);

/* The same for a program's draft, about which its creator does not know yet.  The message names the
 * first of a list of ids (may be NULL) that stay public until the approval. */
void editor_notify_program_draft(struct editor *editor, const char *id,
				 const struct catalog_value *still_public);

/* Notify the approvers, except user and subject, that an account change needs approval. */
void editor_notify_colleague(struct editor *editor, const char *id, const char *user,
			     const char *subject);

/* The same for a change of the member's own, which is shown at path. */
void editor_notify_change(struct editor *editor, const char *path, const char *user);

/* Tell all accounts of a hosted member what user has done with its key; kind is
 * "download_requested", "downloaded" or "exposed". */
void editor_notify_key(struct editor *editor, const char *kind, const char *path, const char *user);

/* Tell the approvers that a program's token has been created, or has ended with its creator's
 * account. */
void editor_notify_token(struct editor *editor, bool has_ended, const char *name,
			 const char *creator);

/* Tell the officers about the short name that an entry of the register asks for. */
void editor_notify_name(struct editor *host, const struct catalog_value *entry);

/* Send an invitation link.  Returns whether it was queued. */
bool editor_notify_invitation(struct editor *editor, const char *to, const char *language,
			      const char *link);

/* Notify the approvers about a source; kind is "harvest", "waiting" or "failure".  Returns whether
 * any message was queued. */
bool editor_notify_source(struct editor *editor, const char *kind, const char *name);

/* Tell the approvers about a new draft of machine translations, at most once a week.  A draft that
 * comes sooner is reported at the end of that week, if it is still waiting. */
void editor_notify_translations(struct editor *editor);

/* Tell the approvers that an officer has hidden one of their listings. */
void editor_notify_hidden(struct editor *editor, const char *reason);

/* Send the link PATH/ID to the officers of the node's own editor, or to its approvers if no officer
 * has an account.  request is an id in the inbox, or NULL.  Returns whether any message was queued.
 */
bool editor_notify_officers(struct editor *editor, const char *kind, const char *path,
			    const char *id, const char *request);

/* Report the current state of a request.  link is its status link, if the request is new. */
void editor_notify_request(struct editor *editor, const struct editor_inbox_request *request,
			   const char *link);

/* Tell the stewards that a requester with access has deleted the request. */
void editor_notify_withdrawn(struct editor *editor, const struct editor_inbox_request *request);

/* Send an applicant a new status link; kind is "application_reply", "offered" or "admitted". */
void editor_notify_applicant(struct editor *editor, const char *kind,
			     const struct editor_inbox_request *request);

/* Tell the approvers about changes that affect their member; kind selects the text. */
void editor_notify_concerned(struct editor *editor, const char *kind,
			     const struct catalog_value *motion, const char *member);

/* Takes the request.  The caller owns the response, which is NULL after any failure. */
struct catalog_value *editor_notify_ask(struct editor *editor, struct catalog_value *request);

/* The caller zeroes this at the start, and frees pending at the end. */
struct editor_notify_progress {
	struct tools_activity activity;
	struct catalog_value *pending; /* its keys are the members to check even without a change */
};

/* Report all members' sources that have started to fail or have waiting rows, and send the
 * monthly emails that are due.  One thread at a time. */
void editor_notify_members(struct editor *host, struct editor_tenants *tenants,
			   struct editor_notify_progress *progress);

/* Report new and expiring motions, and objections to its own, to a council member's officers.  One
 * thread at a time. */
void editor_notify_motions(struct editor *host, int64_t now_s);

#endif
