/* tools/editor/account/session.h - what the account pages share: their state, the session cookie
 * and audit events.  Functions return 0 or a negative errno. */
#ifndef TOOLS_EDITOR_ACCOUNT_SESSION_H
#define TOOLS_EDITOR_ACCOUNT_SESSION_H

#include "tools/editor/account/challenge.h"
#include "tools/editor/account/store.h"
#include "tools/editor/account/throttle.h"
#include "tools/editor/http/request.h"

#define EDITOR_SESSION_COOKIE "session"

/* editor->accounts. */
struct editor_session_state {
	struct editor_throttle *throttle; /* of the host; tenants share it */
	struct editor_throttle_audit audit;
	struct editor_challenges challenges;
	struct catalog_hash proxy_secret; /* its hash */
};

struct editor_session_state *editor_session_state(const struct editor_request *request);

/* Copy a typed user name without the spaces that phones add; "" if it is too long. */
void editor_session_trim_name(const char *text, char ret_name[EDITOR_STORE_NAME_BYTES_MAX + 1]);

/* The token in the session cookie, or NULL. */
const char *editor_session_token(const struct editor_request *request);

/* Whether the request's session belongs to account and began within the last 15 minutes. */
bool editor_session_is_recent(const struct editor_request *request, struct editor_account *account);

/* Whether the request's user signed in within the last 15 minutes, or through the sign-on proxy.
 * False if the account cannot be read. */
bool editor_session_is_fresh(const struct editor_request *request);

/* Whether the request's user is in the seven days after a reset or succession, in which a hosted
 * member's account cannot download the key, manage colleagues, delete files or erase.
 * True if such an account cannot be read, and if the user is delayed. */
#define EDITOR_SESSION_RESTRICTED_S ((int64_t)7 * 24 * 3600)
bool editor_session_is_restricted(const struct editor_request *request);
bool editor_session_is_account_restricted(const struct editor *host,
					  const struct editor_account *account);

/* Whether the user is in the delay after a restore (restored.h).  It has the same limits, except
 * that an admin can still remove accounts, lower roles and turn on the two-people rule. */
bool editor_session_is_delayed(const struct editor_request *request);

/* Sign in.  admit runs under the store's lock and checks or sets the credential; it returns 0 to
 * start a session.  The browser's previous session ends.  action and detail are for the audit log.
 * Returns as editor_store_change(). */
int editor_session_start(struct editor_request *request, const char *name,
			 int (*admit)(struct editor_account *, void *), void *context,
			 const char *action, const char *detail);

/* End the request's session, if it has one. */
int editor_session_end(struct editor_request *request);

/* Set a cookie that shows that this browser has signed in to the account with this password hash,
 * which may be "".  Such browsers have their own rate limit, so that failures of other people, who
 * may share their address, cannot lock them out. */
int editor_session_mark_browser(struct editor_request *request, const char *password_hash);

/* Check a password within the rate limits.  For an unknown name, account has only that name.
 * *ret_problem is NULL if the password is right.  Otherwise it is a NODE_WORDS() text, which is
 * wrong unless a limit applied, and the response's status is set.  With a wrong of NULL, a wrong
 * password only counts towards the limits. */
void editor_session_check_password(struct editor_request *request,
				   const struct editor_account *account, const char *password,
				   const char *wrong, const char **ret_problem);

/* Check the form's fields "password" and "repeat", and hash the password.  *ret_problem is NULL or
 * a NODE_WORDS() text. */
int editor_session_new_password(struct editor_request *request, const char *name,
				char ret_hash[EDITOR_STORE_PASSWORD_BYTES],
				const char **ret_problem);

/* Record an account event, or a failed sign-in.  Errors go to the editor's log. */
void editor_session_audit(struct editor_request *request, const char *user, const char *action,
			  const char *detail);
void editor_session_audit_failure(struct editor_request *request, const char *user,
				  const char *detail);

/* Add the translation of a problem, which may be NULL, as "problem" for
 * account-problem.html.  field is the id of the control to correct. */
void editor_session_add_problem(struct editor_request *request, const char *field,
				const char *problem);

#endif
