/* tools/editor/account/password.h - the rules for passwords, and their Argon2id hashes.
 *
 * Passwords are normalised to NFKC, so the keyboard that they were typed on does not matter.
 *
 * Threads  any.  A hash takes 64 MiB, so only a few run at once and a few more wait; further calls
 *          return -EBUSY.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_PASSWORD_H
#define TOOLS_EDITOR_ACCOUNT_PASSWORD_H

#include "tools/editor/account/store.h"

#define EDITOR_PASSWORD_CHARACTERS_MIN 12
#define EDITOR_PASSWORD_CHARACTERS_MAX 256
#define EDITOR_PASSWORD_RUNNING_MAX    2
#define EDITOR_PASSWORD_WAITING_MAX    16

enum editor_password_verdict {
	EDITOR_PASSWORD_GOOD,
	EDITOR_PASSWORD_SHORT,
	EDITOR_PASSWORD_LONG,
	EDITOR_PASSWORD_GUESSABLE, /* a repetition, a keyboard row, or little more than the name */
};

/* Check a new password of the account with this name. */
enum editor_password_verdict editor_password_judge(const char *password, const char *name);

/* Returns 0, -E2BIG, -EBUSY, -ENOMEM. */
int editor_password_hash(const char *password, char ret_hash[EDITOR_STORE_PASSWORD_BYTES]);

/* An empty hash matches no password, at the same cost as any other.  Returns 0, -EKEYREJECTED,
 * -EBUSY. */
int editor_password_verify(const char *password, const char *hash);

#endif
