/* tools/editor/signing/agreement.h - the member's own changes that wait for a second approver.
 *
 * Under the two-people rule, Ana submits a new inbox address, which is only stored.  Bo sees it,
 * and his approval makes it due.  It stays stored until it is signed, so that either of them can
 * try again if the node is busy or a browser lacks the key.
 *
 *   Kind      Value
 *   details   the fields of a `member-set` request
 *   key       {keeper: "host"}, or {key, fingerprint} for a browser key
 *   move      {}, for the return to this host
 *
 * Invariants:
 * - One change of each kind can wait, and an approval names the hash of the value that was shown.
 * - Both consents lapse as in account/consent.h.
 * - A sole approver can ask for a key, because an officer or the operator must then propose it.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_SIGNING_AGREEMENT_H
#define TOOLS_EDITOR_SIGNING_AGREEMENT_H

#include "tools/editor/http/request.h"

/* The events of editor_agreement_step(), for a route's row. */
#define EDITOR_AGREEMENT_AUDIT "change-propose change-approve change-cancel"

/* Tells the approvers, except user, about a change that is shown at path. */
typedef void editor_agreement_notify(struct editor *editor, const char *path, const char *user);

/* Whether the editor with this directory has an active approver besides two accounts. */
bool editor_agreement_has_second(const char *dir, const char *requester, const char *subject);

/* Whether the rule is on, and the user is the only active approver. */
bool editor_agreement_is_alone(const struct editor_request *request);

/* Whether the form approves or cancels a stored change, instead of describing a new one. */
bool editor_agreement_is_decision(const struct editor_request *request);

/* Take the user's step for the change `wanted`, or for the stored one after a decision.  The caller
 * owns *ret_due, the change to carry out now; it is NULL if there is none.  Further details are
 * added to the user's waiting ones.  Returns 0, -EEXIST if a colleague's details are waiting,
 * -ESTALE if the stored change is not the one shown, or as editor_consent_step(). */
int editor_agreement_step(struct editor_request *request, const char *kind,
			  const struct catalog_value *wanted, editor_agreement_notify *notify,
			  struct catalog_value **ret_due);

/* Redirect to the change after a step that has left nothing due. */
int editor_agreement_redirect(struct editor_request *request, const char *kind);

/* Whether this change may be signed: the rule is off, or two approvers have agreed to it. */
bool editor_agreement_permits(const struct editor_request *request, const char *kind,
			      const struct catalog_value *value);

/* Forget a change that has been carried out. */
void editor_agreement_end(const struct editor_request *request, const char *kind,
			  const struct catalog_value *value);

/* Add the list "agreements" for the partial "member-agreements": of one kind, or of all if it is
 * NULL. */
void editor_agreement_add(struct editor_request *request, const char *kind);

#endif
