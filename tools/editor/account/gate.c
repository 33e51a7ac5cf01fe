#include "tools/editor/account/gate.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "node/home/secretfile.h"

#define SECRET_BYTES_MIN 16
#define SECRET_BYTES_MAX 512

int tools_editor_gate_open(struct tools_editor *editor, struct node_error *ret_error)
{
	const char *path = editor->settings.proxy_secret_file;
	char *secret;
	size_t len;
	int r;

	if (path[0] == '\0')
		return 0;
	secret = calloc(1, SECRET_BYTES_MAX + 1);
	if (secret == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = node_secretfile_read(path, NODE_SECRETFILE_TO_USE, secret, SECRET_BYTES_MAX, &len,
				 ret_error);
	secret[strcspn(secret, "\r\n")] = '\0';
	if (r == 0 && strlen(secret) < SECRET_BYTES_MIN)
		r = node_error_set(ret_error, -EINVAL,
				   "%s: the secret needs at least %d characters", path,
				   SECRET_BYTES_MIN);
	if (r == 0)
		editor->accounts = secret;
	else
		free(secret);
	return r;
}

void tools_editor_gate_close(struct tools_editor *editor)
{
	free(editor->accounts);
}

/* An account is a file called ROLE-NAME in the editor's directory. */
static bool has_account(const struct tools_editor *editor, const char *role, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return snprintf(path, sizeof path, "%s/%s-%s", editor->dir, role, name) <
		       (int)sizeof path &&
	       strchr(name, '/') == NULL && access(path, F_OK) == 0;
}

int tools_editor_gate_identify(struct tools_editor_request *request)
{
	const struct tools_editor *editor = request->editor;
	const char *given = tools_editor_request_header(request, TOOLS_EDITOR_GATE_SECRET_HEADER);
	const char *name = tools_editor_request_header(request, editor->settings.proxy_header);
	const char *secret = editor->accounts;
	struct tools_editor_user *user = &request->user;
	unsigned char token[crypto_auth_hmacsha256_BYTES];
	crypto_auth_hmacsha256_state state;

	if (secret == NULL || given == NULL || name == NULL || strlen(name) >= sizeof user->name ||
	    strlen(given) != strlen(secret) || sodium_memcmp(given, secret, strlen(secret)) != 0)
		return 0;
	user->role = has_account(editor, "approver", name) ? TOOLS_EDITOR_ROLE_APPROVER
		     : has_account(editor, "editor", name) ? TOOLS_EDITOR_ROLE_EDITOR
							   : TOOLS_EDITOR_ROLE_NONE;
	if (user->role == TOOLS_EDITOR_ROLE_NONE)
		return -EPERM;
	memcpy(user->name, name, strlen(name) + 1);
	/* None of these calls can fail. */
	(void)crypto_auth_hmacsha256_init(&state, (const unsigned char *)secret, strlen(secret));
	(void)crypto_auth_hmacsha256_update(&state, (const unsigned char *)name, strlen(name));
	(void)crypto_auth_hmacsha256_final(&state, token);
	(void)sodium_bin2hex(user->token, sizeof user->token, token, sizeof token);
	return 0;
}

int tools_editor_gate_audit(struct tools_editor *editor, const char *user, const char *action,
			    const char *draft, const char *detail)
{
	node_log_line(editor->log, NODE_LOG_INFO, "%s: %s %s %s", user, action,
		      draft != NULL ? draft : "", detail != NULL ? detail : "");
	return 0;
}
