/* tools/editor/colleague/pending.h - the account changes that wait for a second person.
 *
 * The id of a change is a hash of its content and of the revisions of the requester's and the
 * subject's accounts.  An approval therefore covers exactly what was shown, and a change lapses
 * when either account is reset, removed or given another role.
 *
 * Errors   as in change.h.
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_COLLEAGUE_PENDING_H
#define TOOLS_EDITOR_COLLEAGUE_PENDING_H

#include "tools/editor/colleague/change.h"

#define EDITOR_PENDING_OFFICER_PATH "council/accounts" /* followed by the member */

/* Store a checked change, and notify those who can approve it. */
int editor_pending_ask(struct editor_request *request,
		       const struct editor_colleague_change *change);

/* Approve and apply a change as the request's user, or cancel it.  *ret_has_key is set if the key
 * must now be replaced. */
int editor_pending_decide(struct editor_request *request, const char *id, bool approves,
			  bool *ret_has_key);

/* Whether the editor with this directory has a change that none of its accounts can approve. */
bool editor_pending_needs_officer(const char *dir);

/* For an approver, add the list "account_changes" to the view. */
int editor_pending_show(struct editor_request *request);

/* The same for any user and editor's directory.  The change with the id chosen is marked. */
int editor_pending_list(struct editor_request *request, const char *dir, const char *chosen);

#endif
