/* tools/editor/account/store.h - the editor's accounts, with their credentials, invitations and
 * sessions.
 *
 * Each account is one file in NODE-DIR/editor/accounts/, replaced atomically.  Nothing is cached,
 * so a change made by a command applies to a running editor's next request.  Only hashes of tokens
 * are stored.  In every function, dir is the editor's directory (see directory.h).
 *
 * Threads  any, and several processes: changes hold a lock on the directory.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_STORE_H
#define TOOLS_EDITOR_ACCOUNT_STORE_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/hash.h"
#include "node/home/age.h"

#define EDITOR_STORE_DIR            "accounts"
#define EDITOR_STORE_ACCOUNTS_MAX   2000
#define EDITOR_STORE_NAME_BYTES_MAX 128
#define EDITOR_STORE_EMAIL_BYTES    255
#define EDITOR_STORE_LANGUAGE_BYTES 36
#define EDITOR_STORE_PASSKEYS_MAX   10
#define EDITOR_STORE_SESSIONS_MAX   16 /* per account; a new session replaces the oldest */
#define EDITOR_STORE_LABEL_BYTES    128
#define EDITOR_STORE_PASSWORD_BYTES 128
#define EDITOR_STORE_BASE64_BYTES   1536 /* enough for a credential id or an 8192-bit RSA key */
#define EDITOR_STORE_HANDLE_BYTES   33
#define EDITOR_STORE_TOKEN_BYTES    65 /* 64 characters of base64url and the NUL */

#define EDITOR_STORE_INVITATION_S (3 * 24 * 3600)
#define EDITOR_STORE_SESSION_S    (7 * 24 * 3600)

struct editor_passkey {
	char id[EDITOR_STORE_BASE64_BYTES];  /* base64url */
	char key[EDITOR_STORE_BASE64_BYTES]; /* DER SubjectPublicKeyInfo in base64url */
	char label[EDITOR_STORE_LABEL_BYTES];
	int64_t algorithm; /* a COSE algorithm identifier */
	int64_t counter, created_s, used_s;
};

/* An invitation or a session.  All zero: none. */
struct editor_token {
	char hash[CATALOG_HASH_HEX_BYTES];
	int64_t created_s, expires_s;
};

/* A link that replaces the credentials when it is used (recovery.h).  All zero: none. */
struct editor_reset {
	struct editor_token link;
	struct node_age_mark requested;
	char epoch[CATALOG_HASH_HEX_BYTES]; /* editor_recovery_epoch() at that time */
	bool is_delayed, is_from_officer;
};

/* The account has come from a backup without its later changes (restored.h).  All zero: it has not.
 */
struct editor_restoration {
	struct node_age_mark start;
	char backup[40]; /* its time */
	bool is_delayed, is_announced;
};

struct editor_account {
	char name[EDITOR_STORE_NAME_BYTES_MAX + 1];
	char handle[EDITOR_STORE_HANDLE_BYTES];     /* the random WebAuthn user handle */
	char password[EDITOR_STORE_PASSWORD_BYTES]; /* an Argon2id hash string; "": none */
	char email[EDITOR_STORE_EMAIL_BYTES];       /* for notifications; "": none */
	char language[EDITOR_STORE_LANGUAGE_BYTES]; /* of email; "": not chosen */
	/* The address of the last invitation.  Unlike email, the user cannot change it. */
	char invited_email[EDITOR_STORE_EMAIL_BYTES];
	int64_t revision; /* increases with each reset, restore and change of role */
	/* Programs' tokens (programs.h) from before these revisions have ended: all of them, and
	 * those with the right "requests". */
	int64_t tokens_revision, request_tokens_revision;
	bool is_approver, is_admin; /* an admin is also an approver */
	bool is_proxy;              /* signs in through the sign-on proxy only */
	bool lacks_requests;        /* see editor_store_reads_requests() */
	bool decides_requests;      /* only for an editor; see editor_store_decides_requests() */
	bool declines_monthly;      /* has turned off the monthly email */
	int64_t created_s, signed_in_s;
	struct node_age_mark recovered; /* the last reset or succession; all zero: none */
	struct editor_restoration restored;
	struct editor_reset reset;
	struct editor_token invitation, sessions[EDITOR_STORE_SESSIONS_MAX];
	struct editor_passkey passkeys[EDITOR_STORE_PASSKEYS_MAX];
	size_t passkey_count;
};

/* Whether name is acceptable: UTF-8 without control or invisible formatting characters, and without
 * white space at either end.  Names are compared without regard to ASCII case. */
bool editor_store_is_name(const char *name);

/* A role is "editor", "approver" or "admin". */
const char *editor_store_role(const struct editor_account *account);
void editor_store_set_role(struct editor_account *account, const char *role);

/* Whether the account may use the inbox.  An admin always may. */
bool editor_store_reads_requests(const struct editor_account *account);

/* Whether the account is told of new requests, and may grant, refuse and end access.  It must be
 * able to read requests, and be an approver or an editor who was given this right. */
bool editor_store_decides_requests(const struct editor_account *account);

/* "active", or "invited" or "expired" until the invitation is accepted. */
const char *editor_store_state(const struct editor_account *account);

/* Read an account.  Returns 0, -ENOENT, -EBADMSG if its file is damaged, or another errno. */
int editor_store_read(const char *dir, const char *name, struct editor_account *ret_account);

/* Call visit for each account, in no particular order, until it returns non-zero.  Damaged files
 * are skipped and counted in *ret_damaged, which may be NULL.  Returns visit's result or an errno.
 */
int editor_store_each(const char *dir, int (*visit)(const struct editor_account *, void *),
		      void *context, size_t *ret_damaged);

/* Wait until any change that is under way has been written or abandoned. */
void editor_store_await_change(const char *dir);

/* Read, change and write an account under the lock.  Nothing is written unless change returns 0.
 * With may_create, a missing or damaged account starts empty.  Returns change's result, -EINVAL for
 * an invalid name, -E2BIG if there are too many accounts, or as editor_store_read(). */
int editor_store_change(const char *dir, const char *name, bool may_create,
			int (*change)(struct editor_account *, void *), void *context);

/* Delete an account with its sessions and invitation.  Returns 0, -ENOENT, or another errno. */
int editor_store_remove(const char *dir, const char *name);

/* --- tokens --------------------------------------------------------------------------------- */

/* Create a token for the account with this name, and return its stored form. */
struct editor_token editor_store_make_token(const char *name, int64_t now_s, int64_t lifetime_s,
					    char ret_token[EDITOR_STORE_TOKEN_BYTES]);

/* Read the account that an untrusted token names, without checking the token. */
int editor_store_read_by_token(const char *dir, const char *token,
			       struct editor_account *ret_account);

/* Give account a new invitation, which replaces the old one, or a new session. */
void editor_store_invite(struct editor_account *account, int64_t now_s,
			 char ret_token[EDITOR_STORE_TOKEN_BYTES]);
void editor_store_start_session(struct editor_account *account, int64_t now_s,
				char ret_token[EDITOR_STORE_TOKEN_BYTES]);

struct editor_invitation {
	const char *role, *email, *language; /* NULL: unchanged */
	bool is_proxy;
	/* The results: */
	bool was_reset;                       /* the account had credentials */
	char token[EDITOR_STORE_TOKEN_BYTES]; /* not for a proxy account */
	struct editor_account result;
};

/* For editor_store_change(), with a struct editor_invitation as the context: delete the account's
 * credentials and sessions, and invite it.  Returns 0. */
int editor_store_reset(struct editor_account *account, void *context);

/* Whether token is the stored one and has not expired. */
bool editor_store_matches(const struct editor_token *stored, const char *token, int64_t now_s);

/* The session of account that token identifies, or NULL. */
struct editor_token *editor_store_session(struct editor_account *account, const char *token,
					  int64_t now_s);

/* Read the account with this valid invitation or session.  token is untrusted and may be NULL.
 * Returns 0, -ENOENT, or as editor_store_read(). */
int editor_store_find_invitation(const char *dir, const char *token, int64_t now_s,
				 struct editor_account *ret_account);
int editor_store_find_session(const char *dir, const char *token, int64_t now_s,
			      struct editor_account *ret_account);

/* Load a file of an open folder of accounts.  Returns 0, -EBADMSG if it is damaged, -ENOENT if no
 * account has such a name, or another error. */
int editor_store_check(int folder, const char *file);

#endif
