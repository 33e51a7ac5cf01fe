/* tools/editor/account/restored.h - treats the accounts of a restored backup like reset ones.
 *
 * A member removes an admin at noon.  The host is lost, and the morning's backup is restored on a
 * new machine, so the admin is back.  Only the member knows that, and needs time to act. Therefore:
 *
 * - `fedcat restore` ends the sessions, invitations and proposals of all accounts, and marks them.
 * - For seven days, a marked account can do nothing that cannot be undone or that would outlast
 *   its removal (session.h).  An officer or the operator can end that delay.
 * - The audit log, Home and an email give the backup's time and list the accounts.
 *
 * Passwords, passkeys and roles stay.  The mark is part of the account, so it survives later
 * backups and restores, and a new invitation clears it.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_RESTORED_H
#define TOOLS_EDITOR_ACCOUNT_RESTORED_H

#include <glob.h>

#include "tools/command/call.h"
#include "tools/editor/account/store.h"
#include "tools/editor/http/request.h"

/* Run `fedcat restore`, `fedcat rollback` and `fedcat editor confirm`. */
int editor_restored_run(const struct tools_call *call);
int editor_restored_run_rollback(const struct tools_call *call);
int editor_restored_run_end(const struct tools_call *call);

/* host_dir is the directory of the host's editor, which has the clock. */
bool editor_restored_is_delayed(const char *host_dir, const struct editor_account *account);

/* End the delay in the editor with the directory dir, in the name of user, which may be NULL.
 * Returns the number of accounts, or a negative errno. */
int editor_restored_end_delay(const char *host_dir, const char *dir, const char *user);

/* For editor_store_each(): append the names of the marked accounts to a struct catalog_buffer. */
int editor_restored_list(const struct editor_account *account, void *names);

/* Find the directories of the host's editor and of all hosted members.  The caller frees them. */
void editor_restored_find_editors(const char *host_dir, glob_t *ret_dirs);

/* In restored_notice.c, which only the server links: queue the emails that are due, at its start,
 * and add "restored" for restored-notice.html. */
void editor_restored_announce(const struct editor *host);
void editor_restored_add_notice(const struct editor *editor, struct node_view *view);

#endif
