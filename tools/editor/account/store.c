/* An account's file is named after a hash of its name.  A token is that hash followed by 256 random
 * bits, so checking a token reads one file, however many accounts there are. */
#include "tools/editor/account/store.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/digest.h"
#include "catalog/base/utf8.h"
#include "node/home/state.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/record.h"

#define KEY_BYTES    16
#define SECRET_BYTES 32
#define FILE_BYTES   (2 * KEY_BYTES + 1)
#define BASE64       sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* Characters that would make two names look the same, or reorder the text around a name. */
static bool is_invisible(uint32_t c)
{
	return c == 0xad || c == 0x61c || c == 0x200b || c == 0x200e || c == 0x200f ||
	       (c >= 0x2028 && c <= 0x202e) || (c >= 0x2060 && c <= 0x206f) || c == 0xfeff;
}

bool editor_store_is_name(const char *name)
{
	size_t len = strlen(name);
	uint32_t c = ' ';

	if (len > EDITOR_STORE_NAME_BYTES_MAX || !catalog_utf8_is_text(name, len, false))
		return false;
	for (size_t at = 0; at < len;) {
		bool is_first = at == 0;

		at += (size_t)catalog_utf8_next(name + at, len - at, &c);
		if (is_invisible(c) || (is_first && catalog_utf8_is_space(c)))
			return false;
	}
	return !catalog_utf8_is_space(c);
}

const char *editor_store_role(const struct editor_account *account)
{
	return account->is_admin ? "admin" : account->is_approver ? "approver" : "editor";
}

void editor_store_set_role(struct editor_account *account, const char *role)
{
	account->is_admin = strcmp(role, "admin") == 0;
	account->is_approver = account->is_admin || strcmp(role, "approver") == 0;
	if (account->is_approver) /* a later demotion must not bring the right back */
		account->decides_requests = false;
	account->revision++;
}

bool editor_store_reads_requests(const struct editor_account *account)
{
	return account->is_admin || !account->lacks_requests;
}

bool editor_store_decides_requests(const struct editor_account *account)
{
	return editor_store_reads_requests(account) &&
	       (account->is_approver || account->decides_requests);
}

const char *editor_store_state(const struct editor_account *account)
{
	if (account->invitation.hash[0] == '\0')
		return "active";
	return account->invitation.expires_s > (int64_t)time(NULL) ? "invited" : "expired";
}

/* name is valid. */
static void name_key(const char *name, uint8_t ret_key[KEY_BYTES])
{
	char lower[EDITOR_STORE_NAME_BYTES_MAX + 1] = "";
	struct catalog_hash hash;
	size_t len = strlen(name);

	for (size_t i = 0; i < len; i++)
		lower[i] = (char)(name[i] >= 'A' && name[i] <= 'Z' ? name[i] + 'a' - 'A' : name[i]);
	catalog_hash_of(lower, len, &hash);
	memcpy(ret_key, hash.bytes, KEY_BYTES);
}

static bool name_file(const char *name, char ret_file[FILE_BYTES])
{
	uint8_t key[KEY_BYTES];

	if (!editor_store_is_name(name))
		return false;
	name_key(name, key);
	sodium_bin2hex(ret_file, FILE_BYTES, key, sizeof key);
	return true;
}

static int read_at(int dir_fd, const char *file, struct editor_account *ret_account)
{
	struct catalog_buffer text = {0};
	char expected[FILE_BYTES];
	int r = editor_directory_read(dir_fd, file, EDITOR_RECORD_BYTES_MAX, &text);

	if (r == 0)
		r = editor_record_read(catalog_buffer_span(&text), ret_account);
	if (r == 0 && (!name_file(ret_account->name, expected) || strcmp(expected, file) != 0))
		r = -EBADMSG;
	catalog_buffer_close(&text);
	return r == -E2BIG ? -EBADMSG : r;
}

int editor_store_check(int folder, const char *file)
{
	struct editor_account account;

	return strlen(file) == FILE_BYTES - 1 ? read_at(folder, file, &account) : -ENOENT;
}

static int read_file(const char *dir, const char *file, struct editor_account *ret_account)
{
	int r, fd = editor_directory_open(dir, EDITOR_STORE_DIR, false);

	if (fd < 0)
		return fd;
	r = read_at(fd, file, ret_account);
	close(fd);
	return r;
}

int editor_store_read(const char *dir, const char *name, struct editor_account *ret_account)
{
	char file[FILE_BYTES];

	return name_file(name, file) ? read_file(dir, file, ret_account) : -ENOENT;
}

int editor_store_each(const char *dir, int (*visit)(const struct editor_account *, void *),
		      void *context, size_t *ret_damaged)
{
	struct editor_account account;
	int r = 0, fd = editor_directory_open(dir, EDITOR_STORE_DIR, false);
	DIR *entries;

	if (ret_damaged != NULL)
		*ret_damaged = 0;
	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	entries = fdopendir(fd);
	if (entries == NULL) {
		close(fd);
		return -ENOMEM;
	}
	for (struct dirent *entry; r == 0 && (entry = readdir(entries)) != NULL;) {
		if (strlen(entry->d_name) != FILE_BYTES - 1)
			continue;
		r = read_at(fd, entry->d_name, &account);
		if (r == -EBADMSG && ret_damaged != NULL)
			++*ret_damaged;
		if (r == 0)
			r = visit(&account, context);
		else if (r == -EBADMSG || r == -ENOENT)
			r = 0;
	}
	closedir(entries);
	return r;
}

/* Returns the locked directory; closing it releases the lock. */
static int lock(const char *dir, bool may_create)
{
	int fd = editor_directory_open(dir, EDITOR_STORE_DIR, may_create);

	while (fd >= 0 && flock(fd, LOCK_EX) != 0)
		if (errno != EINTR) {
			int r = -errno;

			close(fd);
			return r;
		}
	return fd;
}

static int count_one(const struct editor_account *account, void *count)
{
	(void)account;
	return ++*(size_t *)count < EDITOR_STORE_ACCOUNTS_MAX ? 0 : -E2BIG;
}

static int create(const char *dir, const char *name, struct editor_account *ret_account)
{
	uint8_t handle[EDITOR_STORE_HANDLE_BYTES / 2];
	size_t count = 0;

	memset(ret_account, 0, sizeof *ret_account);
	snprintf(ret_account->name, sizeof ret_account->name, "%s", name);
	randombytes_buf(handle, sizeof handle);
	sodium_bin2hex(ret_account->handle, sizeof ret_account->handle, handle, sizeof handle);
	ret_account->created_s = (int64_t)time(NULL);
	return editor_store_each(dir, count_one, &count, NULL);
}

/* A right that is taken away and given again must not revive a token. */
static int apply(struct editor_account *account, int (*change)(struct editor_account *, void *),
		 void *context)
{
	bool approved = account->is_approver, decided = editor_store_decides_requests(account);
	int r = change(account, context);

	if (approved && !account->is_approver)
		account->tokens_revision = account->revision;
	if (decided && !editor_store_decides_requests(account))
		account->request_tokens_revision = account->revision;
	return r;
}

int editor_store_change(const char *dir, const char *name, bool may_create,
			int (*change)(struct editor_account *, void *), void *context)
{
	struct catalog_buffer text = {0};
	struct editor_account account;
	char file[FILE_BYTES];
	int fd, r;

	if (!name_file(name, file))
		return -EINVAL;
	fd = lock(dir, may_create);
	if (fd < 0)
		return fd;
	r = read_at(fd, file, &account);
	if (may_create && (r == -ENOENT || r == -EBADMSG))
		r = create(dir, name, &account);
	if (r == 0)
		r = apply(&account, change, context);
	if (r == 0)
		r = editor_record_write(&account, &text);
	if (r == 0)
		r = editor_directory_replace(fd, file, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	close(fd);
	return r;
}

static int is_other(const struct editor_account *account, void *file)
{
	char own[FILE_BYTES];

	return name_file(account->name, own) && strcmp(own, file) != 0;
}

int editor_store_remove(const char *dir, const char *name)
{
	char file[FILE_BYTES];
	int r, fd = name_file(name, file) ? lock(dir, false) : -ENOENT;

	if (fd < 0)
		return fd;
	r = faccessat(fd, file, F_OK, AT_SYMLINK_NOFOLLOW) == 0 ? 0 : -errno;
	if (r == 0 && editor_store_each(dir, is_other, file, NULL) != 1)
		r = editor_directory_replace(fd, NODE_STATE_EMPTIED, (struct catalog_span){0});
	if (r == 0 && (unlinkat(fd, file, 0) != 0 || fsync(fd) != 0))
		r = -errno;
	close(fd);
	return r;
}

/* --- tokens --------------------------------------------------------------------------------- */

struct editor_token editor_store_make_token(const char *name, int64_t now_s, int64_t lifetime_s,
					    char ret_token[EDITOR_STORE_TOKEN_BYTES])
{
	struct editor_token stored = {.created_s = now_s, .expires_s = now_s + lifetime_s};
	uint8_t bytes[KEY_BYTES + SECRET_BYTES];

	name_key(name, bytes);
	/* Mail programs leave final punctuation out of a link. */
	do {
		randombytes_buf(bytes + KEY_BYTES, SECRET_BYTES);
		sodium_bin2base64(ret_token, EDITOR_STORE_TOKEN_BYTES, bytes, sizeof bytes, BASE64);
	} while (strchr("-_", ret_token[EDITOR_STORE_TOKEN_BYTES - 2]) != NULL);
	catalog_digest(ret_token, strlen(ret_token), stored.hash);
	return stored;
}

void editor_store_invite(struct editor_account *account, int64_t now_s,
			 char ret_token[EDITOR_STORE_TOKEN_BYTES])
{
	account->invitation =
		editor_store_make_token(account->name, now_s, EDITOR_STORE_INVITATION_S, ret_token);
}

int editor_store_reset(struct editor_account *account, void *context)
{
	struct editor_invitation *invitation = context;

	invitation->was_reset = account->password[0] != '\0' || account->passkey_count > 0;
	account->password[0] = '\0';
	account->passkey_count = 0;
	memset(account->sessions, 0, sizeof account->sessions);
	memset(&account->invitation, 0, sizeof account->invitation);
	account->reset = (struct editor_reset){0};
	account->restored = (struct editor_restoration){0};
	account->is_proxy = invitation->is_proxy;
	account->tokens_revision = ++account->revision;
	if (invitation->role != NULL)
		editor_store_set_role(account, invitation->role);
	if (invitation->email != NULL)
		snprintf(account->email, sizeof account->email, "%s", invitation->email);
	if (invitation->email != NULL && invitation->email[0] != '\0')
		memcpy(account->invited_email, account->email, sizeof account->email);
	if (invitation->language != NULL)
		snprintf(account->language, sizeof account->language, "%s", invitation->language);
	if (!account->is_proxy)
		editor_store_invite(account, (int64_t)time(NULL), invitation->token);
	invitation->result = *account;
	return 0;
}

void editor_store_start_session(struct editor_account *account, int64_t now_s,
				char ret_token[EDITOR_STORE_TOKEN_BYTES])
{
	struct editor_token *oldest = account->sessions;

	for (size_t i = 0; i < COUNT(account->sessions); i++)
		if (account->sessions[i].expires_s < oldest->expires_s)
			oldest = &account->sessions[i];
	*oldest = editor_store_make_token(account->name, now_s, EDITOR_STORE_SESSION_S, ret_token);
	account->signed_in_s = now_s;
	account->reset = (struct editor_reset){0};
}

bool editor_store_matches(const struct editor_token *stored, const char *token, int64_t now_s)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	if (token == NULL || now_s >= stored->expires_s)
		return false;
	catalog_digest(token, strlen(token), hex);
	return sodium_memcmp(hex, stored->hash, sizeof hex) == 0;
}

struct editor_token *editor_store_session(struct editor_account *account, const char *token,
					  int64_t now_s)
{
	for (size_t i = 0; i < COUNT(account->sessions); i++)
		if (editor_store_matches(&account->sessions[i], token, now_s))
			return &account->sessions[i];
	return NULL;
}

int editor_store_read_by_token(const char *dir, const char *token,
			       struct editor_account *ret_account)
{
	uint8_t bytes[KEY_BYTES + SECRET_BYTES];
	char file[FILE_BYTES];

	if (token == NULL || strlen(token) != EDITOR_STORE_TOKEN_BYTES - 1 ||
	    sodium_base642bin(bytes, sizeof bytes, token, strlen(token), NULL, NULL, NULL,
			      BASE64) != 0)
		return -ENOENT;
	sodium_bin2hex(file, sizeof file, bytes, KEY_BYTES);
	return read_file(dir, file, ret_account);
}

void editor_store_await_change(const char *dir)
{
	int fd = lock(dir, false);

	if (fd >= 0)
		close(fd);
}

int editor_store_find_invitation(const char *dir, const char *token, int64_t now_s,
				 struct editor_account *ret_account)
{
	int r = editor_store_read_by_token(dir, token, ret_account);

	return r == 0 && !editor_store_matches(&ret_account->invitation, token, now_s) ? -ENOENT
										       : r;
}

int editor_store_find_session(const char *dir, const char *token, int64_t now_s,
			      struct editor_account *ret_account)
{
	int r = editor_store_read_by_token(dir, token, ret_account);

	return r == 0 && editor_store_session(ret_account, token, now_s) == NULL ? -ENOENT : r;
}
