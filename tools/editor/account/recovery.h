/* tools/editor/account/recovery.h - reset links for the accounts of hosted members.
 *
 * A reset link is an invitation that changes nothing until it is used.  For example, a steward who
 * has a passkey asks for a link on Monday.  It works from Thursday to Friday, unless she signs in
 * before that.  Using it replaces her credentials, ends her sessions, and restricts the account for
 * seven days (session.h).
 *
 * An account has at most one link, and a link is mailed only to invited_email.  It is bound to the
 * epoch, a random value in a file that no backup contains, so no restore can revive it.  The public
 * form only queues the typed name; neither its response nor its duration depends on the accounts.
 *
 * Errors   a negative errno.
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_RECOVERY_H
#define TOOLS_EDITOR_ACCOUNT_RECOVERY_H

#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

#define EDITOR_RECOVERY_LINK_BYTES (2 * NODE_CONFIG_URL_BYTES)

/* Read or create the epoch, before the first request. */
void editor_recovery_open(const struct editor *host);
const char *editor_recovery_epoch(void);

/* Whether the sign-in page offers a link, and GET and POST /reset. */
bool editor_recovery_is_offered(const struct editor *editor);
int editor_recovery_handle(struct editor_request *request);

/* Send the links that the form has queued.  One thread at a time. */
void editor_recovery_tick(struct editor *host);

/* Whether an officer can reset the account. */
bool editor_recovery_is_possible(const struct editor_account *account);

/* Create a link for an officer.  ret_link is "" if it was queued as mail.  Returns -EPERM if the
 * account cannot be reset, or as editor_store_change() or editor_outbox_add(). */
int editor_recovery_start(struct editor *tenant, const char *name,
			  char ret_link[EDITOR_RECOVERY_LINK_BYTES]);

/* Restart the hour of a link whose email has just been sent, unless the link has been replaced or
 * cancelled.  Returns -ENOENT then, or as editor_store_change(). */
int editor_recovery_note_sent(const struct editor *tenant, const char *link);

/* Return 0 if token is the account's reset link and works now, the seconds until it will work, or
 * -ENOENT. */
int editor_recovery_check(const struct editor *editor, const struct editor_account *account,
			  const char *token);

/* Send a kind of templates/mail.html, with a link to Home, to all accounts of a hosted member. */
void editor_recovery_announce(const struct editor *tenant, const char *kind);

/* Add "resets" for reset-notices.html: a member's delayed links and restricted accounts.
 * "is_delayed" is set during the delay after a restore. */
void editor_recovery_add_notices(const struct editor *host, const char *member,
				 struct node_view *view);

#endif
