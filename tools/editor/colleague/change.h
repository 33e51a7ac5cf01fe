/* tools/editor/colleague/change.h - checks and applies an admin's change to an account.
 *
 * Admins cannot change their own accounts, so an admin always remains.  Under the two-people rule,
 * neither the requester nor the subject can be the second person.
 *
 * Errors   a negative errno.  A refusal is -EINVAL, with the reason in "problem" of the view.
 * Threads  one change at a time, from its check until it is applied.
 */
#ifndef TOOLS_EDITOR_COLLEAGUE_CHANGE_H
#define TOOLS_EDITOR_COLLEAGUE_CHANGE_H

#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

/* The texts are borrowed and never NULL. */
struct editor_colleague_change {
	const char *verb; /* "invite", "reset", "role" or "remove" */
	const char *name, *role, *email, *language, *requester;
	const char *requests; /* whether it can read them: "yes", "no", or "" for no change */
	bool decides;         /* an editor can also decide them; read only with "yes" */
	bool is_proxy, needs_approval;
	/* Set by the check: */
	bool gains;   /* the subject gets a link or a further right */
	bool has_key; /* it loses the right to publish, and may have the member's key */
	bool has_link;
	bool needs_officer;            /* only an officer of the host can be the second person */
	struct editor_account subject; /* all zero for "invite" */
};

/* Check a change against the current accounts, and complete it from the subject's account. */
int editor_colleague_check(struct editor_request *request, struct editor_colleague_change *change);

/* Audit and apply a checked change.  Unless it needed approval, the view gets any "link". */
int editor_colleague_apply(struct editor_request *request,
			   const struct editor_colleague_change *change);

/* Tell the member's accounts and the host's officers that its key must be replaced. */
void editor_colleague_announce_exposure(struct editor_request *request);

/* Write the change to the audit log. */
int editor_colleague_audit(struct editor_request *request,
			   const struct editor_colleague_change *change, const char *action);

/* Whether this editor may send invitations. */
bool editor_colleague_has_mail(const struct editor_request *request);

/* Add a NODE_WORDS() problem with the control field to the view.  Returns -EINVAL. */
int editor_colleague_refuse(struct editor_request *request, const char *field, const char *problem);

#endif
