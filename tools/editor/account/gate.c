#include "tools/editor/account/gate.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include <microhttpd.h>
#include <sodium.h>

#include "node/home/secretfile.h"
#include "node/http/client.h"
#include "tools/editor/account/programs.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/session.h"
#include "tools/editor/http/response.h"

#define VISITOR_COOKIE   "visitor"
#define SECRET_BYTES_MIN 16
#define SECRET_BYTES_MAX 1000

static int read_secret(const char *path, struct catalog_hash *ret_hash, struct node_error *error)
{
	char text[SECRET_BYTES_MAX + 3];
	size_t len = 0;
	int r = node_secretfile_read(path, NODE_SECRETFILE_TO_USE, text, sizeof text, &len, error);

	while (r == 0 && len > 0 && (text[len - 1] == '\n' || text[len - 1] == '\r'))
		len--;
	if (r == 0 && (len < SECRET_BYTES_MIN || len > SECRET_BYTES_MAX))
		r = node_error_set(error, -EINVAL,
				   "%s: the proxy secret must have %d to %d characters; create one "
				   "with 'openssl rand -hex 32'",
				   path, SECRET_BYTES_MIN, SECRET_BYTES_MAX);
	if (r == 0)
		catalog_hash_of(text, len, ret_hash);
	sodium_memzero(text, sizeof text);
	return r;
}

int editor_gate_open(struct editor *editor, struct node_error *ret_error)
{
	struct editor_session_state *state = calloc(1, sizeof *state);
	int r = 0;

	if (state == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	editor_challenge_init(&state->challenges);
	editor->accounts = state;
	if (editor != editor->host) {
		const struct editor_session_state *host = editor->host->accounts;

		state->throttle = host->throttle;
		state->proxy_secret = host->proxy_secret;
		return 0;
	}
	editor_recovery_open(editor);
	state->throttle = calloc(1, sizeof *state->throttle);
	if (state->throttle == NULL)
		r = node_error_set(ret_error, -ENOMEM, "out of memory");
	else
		editor_throttle_init(state->throttle);
	if (r == 0 && editor->settings.proxy_header[0] != '\0')
		r = read_secret(editor->settings.proxy_secret_file, &state->proxy_secret,
				ret_error);
	if (r != 0)
		editor_gate_close(editor);
	return r;
}

void editor_gate_close(struct editor *editor)
{
	struct editor_session_state *state = editor->accounts;

	if (editor == editor->host && state->throttle != NULL) {
		editor_throttle_close(state->throttle);
		free(state->throttle);
	}
	editor_challenge_close(&state->challenges);
	free(state);
	editor->accounts = NULL;
}

int editor_gate_record(struct editor *editor, const struct editor_audit_event *event)
{
	int r = editor_audit_write(editor->dir, event);

	if (r != 0)
		node_log_line(editor->log, NODE_LOG_ERROR, "cannot record '%s' in %s/%s: %s",
			      event->action, editor->dir, EDITOR_AUDIT_FILE, node_error_words(r));
	return r;
}

static int record_user(const struct editor_request *request, const char *action, const char *draft,
		       const char *detail)
{
	const struct editor_audit_event event = {.action = action,
						 .user = request->user.name,
						 .token = request->user.program.name,
						 .client = request->peer,
						 .draft = draft,
						 .detail = detail};

	return editor_gate_record(request->editor, &event);
}

void editor_gate_note(const struct editor_request *request, const char *action, const char *draft,
		      const char *detail)
{
	(void)record_user(request, action, draft, detail); /* it logs a failure */
}

int editor_gate_record_first(struct editor_request *request, const char *action, const char *detail)
{
	int r = record_user(request, action, NULL, detail);

	return r == 0 ? 0
		      : node_error_set(&request->error, r, "cannot write the audit log: %s",
				       node_error_words(r));
}

/* --- proxies -------------------------------------------------------------------------------- */

static enum MHD_Result keep_last(void *arg, enum MHD_ValueKind kind, const char *name,
				 const char *value)
{
	struct editor_field *header = arg;

	(void)kind;
	if (strcasecmp(name, header->name) == 0)
		header->value = value;
	return MHD_YES;
}

/* A proxy may keep a header from the client and add its own after it. */
static const char *last_header(const struct editor_request *request, const char *name)
{
	struct editor_field header = {name, NULL};

	MHD_get_connection_values(request->connection, MHD_HEADER_KIND, keep_last, &header);
	return header.value;
}

static bool has_proxy_secret(const struct editor_request *request)
{
	const char *given = editor_request_header(request, EDITOR_GATE_SECRET_HEADER);
	struct catalog_hash hash;

	if (request->editor->settings.proxy_header[0] == '\0' || given == NULL)
		return false;
	catalog_hash_of(given, strlen(given), &hash);
	return sodium_memcmp(&hash, &editor_session_state(request)->proxy_secret, sizeof hash) == 0;
}

const char *editor_gate_proxy_user(const struct editor_request *request)
{
	const char *name = has_proxy_secret(request)
				   ? last_header(request, request->editor->settings.proxy_header)
				   : NULL;

	return name != NULL && editor_store_is_name(name) ? name : NULL;
}

/* The editor has no TLS.  If its URL does, a peer on a private network is its reverse proxy. */
void editor_gate_find_client(struct editor_request *request)
{
	const struct editor *editor = request->editor;
	const struct node_http_client_trust trust = {
		.is_private = editor->is_secure,
		.is_proven = has_proxy_secret(request),
		.proxies = editor->host->settings.trusted_proxies};
	struct node_http_client client;

	node_http_client_find(request->connection, &trust, &client);
	if (client.proxy[0] != '\0')
		memcpy(request->peer, client.address, sizeof request->peer);
}

/* --- users ---------------------------------------------------------------------------------- */

/* Derive the form token from a secret.  Pages show the token, so it must not reveal the secret or
 * equal the stored hash of a session. */
static void set_token(struct editor_request *request, const void *secret, size_t len,
		      const char *scope)
{
	const struct catalog_span parts[] = {{(const uint8_t *)scope, strlen(scope) + 1},
					     {secret, len}};
	struct catalog_hash hash;

	catalog_hash_of_parts(parts, 2, &hash);
	catalog_hash_to_hex(&hash, request->user.token);
}

static int identify_visitor(struct editor_request *request)
{
	const char *cookie = editor_request_cookie(request, VISITOR_COOKIE);
	char fresh[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash random;
	int r = 0;

	if (cookie == NULL || catalog_hash_from_hex(cookie, &random) != 0) {
		randombytes_buf(&random, sizeof random);
		catalog_hash_to_hex(&random, fresh);
		r = editor_response_cookie(request, VISITOR_COOKIE, fresh, -1);
	}
	set_token(request, &random, sizeof random, "visitor");
	return r;
}

static int identify_person(struct editor_request *request)
{
	const char *dir = request->editor->dir, *token = editor_session_token(request);
	const char *name = editor_gate_proxy_user(request);
	struct editor_account account;
	int r = name != NULL ? editor_store_read(dir, name, &account) : -ENOENT;

	if (r == 0 && account.is_proxy) {
		set_token(request, &editor_session_state(request)->proxy_secret,
			  sizeof(struct catalog_hash), account.handle);
	} else if (r == 0 || r == -ENOENT) {
		r = editor_store_find_session(dir, token, (int64_t)time(NULL), &account);
		if (r == 0)
			set_token(request, token, strlen(token), "session");
	}
	if (r == -ENOENT || r == -EBADMSG)
		return identify_visitor(request);
	if (r != 0)
		return node_error_set(&request->error, -EIO, "cannot read the accounts: %s",
				      node_error_words(r));
	snprintf(request->user.name, sizeof request->user.name, "%s", account.name);
	request->user.role = account.is_approver ? EDITOR_ROLE_APPROVER : EDITOR_ROLE_EDITOR;
	request->user.reads_requests = editor_store_reads_requests(&account);
	request->user.decides_requests = editor_store_decides_requests(&account);
	return 0;
}

static int identify_program(struct editor_request *request)
{
	static const char scheme[] = "Bearer ";
	const char *header = editor_request_header(request, "Authorization");
	struct editor_user *user = &request->user;
	struct editor_program_token token;
	int r;

	if (header == NULL || strncasecmp(header, scheme, sizeof scheme - 1) != 0)
		return node_error_set(&request->error, -EKEYREJECTED,
				      "authentication required; send the header \"Authorization: "
				      "Bearer TOKEN\" with a token from " EDITOR_PROGRAMS_PAGE);
	header += sizeof scheme - 1;
	r = editor_programs_use(request->editor->dir, header + strspn(header, " "), &token,
				&request->error);
	if (r != 0)
		return r;
	snprintf(user->name, sizeof user->name, "%s", token.creator);
	user->role = EDITOR_ROLE_APPROVER;
	user->program = token.program;
	user->reads_requests = user->decides_requests =
		(token.program.rights & EDITOR_RIGHT_REQUESTS) != 0;
	return 0;
}

int editor_gate_identify(struct editor_request *request)
{
	editor_gate_find_client(request);
	return request->is_api ? identify_program(request) : identify_person(request);
}
