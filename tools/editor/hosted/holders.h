/* tools/editor/hosted/holders.h - the accounts that may have a hosted member's key.
 *
 * Bo downloads the recovery file, and is later removed.  The file would still publish, so the key
 * is now *exposed*: an empty file in the member's directory names it, and fedcatd accepts its
 * batches only from the editor (node/hosting/batch.h).  A new key has no such file.
 *
 *   The key is                    Its holders are
 *   kept by the host              the accounts that downloaded it
 *   kept, after a lost host       also all restored approvers, since a download may be forgotten
 *   in browsers, or unknown       all approvers who have ever signed in
 *   new, and awaits the council   the accounts that asked for it, unless the host keeps it
 *
 * Downloads are read from the audit log, and from a file that also outlasts a restore.
 *
 * Nothing ends an exposure, not even a restore over the same directory.  An officer can dismiss its
 * task, which writes into the file.  The task returns when another holder leaves.
 *
 * Threads  any, and several processes.
 */
#ifndef TOOLS_EDITOR_HOSTED_HOLDERS_H
#define TOOLS_EDITOR_HOSTED_HOLDERS_H

#include "tools/editor/account/store.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/signing/custody.h"

/* The pointers are borrowed. */
struct editor_holders {
	const char *dir; /* the member's */
	const struct catalog_charter *charter;
	struct editor_enrolment enrolment;
	struct editor_custody custody; /* all false if the node cannot be asked */
};

/* The key that the council is asked to admit or adopt, for editor_custody_read(). */
struct editor_enrolment_key_text editor_holders_requested(const struct editor_holders *holders);

/* Record a download of the key with this hexadecimal text.  Returns as editor_state_save(). */
int editor_holders_record(const char *dir, const char *key, const char *account,
			  struct node_error *ret_error);

/* Whether the account may have the current key, or the one that awaits the council. */
bool editor_holders_include(const struct editor_holders *holders,
			    const struct editor_account *account);

/* Whether the current key was downloaded from this host, even if the host has since deleted it. */
bool editor_holders_was_downloaded(const struct editor_holders *holders);

/* Mark the keys of an account that loses the right to publish, and withdraw any request for such
 * a key.  Returns 1 if it had one, 0 if not, or an error of the file system. */
int editor_holders_expose(const struct editor_holders *holders,
			  const struct editor_account *account);

/* Mark the current key if a recorded holder has lost that right unnoticed, for example in an
 * earlier release.  Returns 1 if it was marked now, and otherwise as above. */
int editor_holders_review(const struct editor_holders *holders);

bool editor_holders_is_exposed(const char *dir, const struct catalog_key *key);

/* Whether a key is exposed, and no officer has dismissed that. */
bool editor_holders_needs_officer(const char *dir, const struct catalog_key *key);

/* Dismiss the task for a key.  Returns 0, -ENOENT if it is not exposed, or an error of the file
 * system. */
int editor_holders_dismiss(const char *dir, const struct catalog_key *key);

#endif
