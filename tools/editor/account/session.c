#include "tools/editor/account/session.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "node/clock.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/password.h"
#include "tools/editor/account/restored.h"
#include "tools/editor/http/response.h"

#define RECENT_S       (15 * 60)
#define BROWSER_COOKIE "browser"
#define BROWSER_AGE_S  ((int64_t)365 * 24 * 3600)

struct editor_session_state *editor_session_state(const struct editor_request *request)
{
	return request->editor->accounts;
}

void editor_session_trim_name(const char *text, char ret_name[EDITOR_STORE_NAME_BYTES_MAX + 1])
{
	size_t len;

	text += strspn(text, " \t");
	for (len = strlen(text); len > 0 && (text[len - 1] == ' ' || text[len - 1] == '\t');)
		len--;
	snprintf(ret_name, EDITOR_STORE_NAME_BYTES_MAX + 1, "%.*s",
		 len <= EDITOR_STORE_NAME_BYTES_MAX ? (int)len : 0, text);
}

const char *editor_session_token(const struct editor_request *request)
{
	return editor_request_cookie(request, EDITOR_SESSION_COOKIE);
}

void editor_session_audit(struct editor_request *request, const char *user, const char *action,
			  const char *detail)
{
	struct editor_audit_event event = {
		.action = action, .user = user, .client = request->peer, .detail = detail};

	(void)editor_gate_record(request->editor, &event); /* a full disk locks nobody out */
}

void editor_session_audit_failure(struct editor_request *request, const char *user,
				  const char *detail)
{
	struct editor_session_state *state = editor_session_state(request);
	uint64_t unrecorded;
	char count[24];

	if (!editor_throttle_may_audit(state->throttle, &state->audit, node_clock_ms(),
				       &unrecorded))
		return;
	snprintf(count, sizeof count, "%" PRIu64, unrecorded);
	if (unrecorded > 0)
		editor_session_audit(request, "", "failures-omitted", count);
	editor_session_audit(request, user, "sign-in-failed", detail);
}

static int drop_session(struct editor_account *account, void *request)
{
	struct editor_token *session =
		editor_store_session(account, editor_session_token(request), 0);

	if (session == NULL)
		return -ENOENT;
	*session = (struct editor_token){0};
	return 0;
}

int editor_session_end(struct editor_request *request)
{
	int r = request->user.name[0] == '\0'
			? 0
			: editor_store_change(request->editor->dir, request->user.name, false,
					      drop_session, request);

	return r == -ENOENT ? 0 : r;
}

/* The stored hash contains a secret random salt, so a mark does not help to guess the password. */
static void browser_mark(const char *password_hash, char ret_mark[CATALOG_HASH_HEX_BYTES])
{
	const struct catalog_span parts[] = {
		{(const uint8_t *)BROWSER_COOKIE, sizeof BROWSER_COOKIE},
		{(const uint8_t *)password_hash, strlen(password_hash)}};
	struct catalog_hash hash;

	catalog_hash_of_parts(parts, 2, &hash);
	catalog_hash_to_hex(&hash, ret_mark);
}

int editor_session_mark_browser(struct editor_request *request, const char *password_hash)
{
	char mark[CATALOG_HASH_HEX_BYTES];

	if (password_hash[0] == '\0')
		return 0;
	browser_mark(password_hash, mark);
	return editor_response_cookie(request, BROWSER_COOKIE, mark, BROWSER_AGE_S);
}

static bool is_known_browser(const struct editor_request *request,
			     const struct editor_account *account)
{
	const char *cookie = editor_request_cookie(request, BROWSER_COOKIE);
	char mark[CATALOG_HASH_HEX_BYTES];

	if (account->password[0] == '\0' || cookie == NULL || strlen(cookie) != sizeof mark - 1)
		return false;
	browser_mark(account->password, mark);
	return sodium_memcmp(cookie, mark, sizeof mark) == 0;
}

struct admission {
	int (*admit)(struct editor_account *, void *);
	void *context;
	const char *language;
	char token[EDITOR_STORE_TOKEN_BYTES], password[EDITOR_STORE_PASSWORD_BYTES];
};

static int add_session(struct editor_account *account, void *context)
{
	struct admission *admission = context;
	int r = admission->admit(account, admission->context);

	if (r != 0)
		return r;
	if (account->language[0] == '\0')
		snprintf(account->language, sizeof account->language, "%s", admission->language);
	editor_store_start_session(account, (int64_t)time(NULL), admission->token);
	memcpy(admission->password, account->password, sizeof admission->password);
	return 0;
}

int editor_session_start(struct editor_request *request, const char *name,
			 int (*admit)(struct editor_account *, void *), void *context,
			 const char *action, const char *detail)
{
	struct admission admission = {
		.admit = admit, .context = context, .language = request->page.words->tag};
	int r = editor_store_change(request->editor->dir, name, false, add_session, &admission);

	if (r != 0)
		return r;
	(void)editor_session_end(request); /* otherwise it expires */
	editor_session_audit(request, name, action, detail);
	r = editor_response_cookie(request, EDITOR_SESSION_COOKIE, admission.token,
				   EDITOR_STORE_SESSION_S);
	return r != 0 ? r : editor_session_mark_browser(request, admission.password);
}

/* Spellings of a name share a limit, but members do not.  A new password starts a new one. */
static void limit_key(const char *hosted, const struct editor_account *account, char *ret_key,
		      size_t room)
{
	snprintf(ret_key, room, "%s\n%s\n%s", hosted, account->name, account->password);
	for (char *c = ret_key; *c != '\0'; c++)
		if (*c >= 'A' && *c <= 'Z')
			*c += 'a' - 'A';
}

void editor_session_check_password(struct editor_request *request,
				   const struct editor_account *account, const char *password,
				   const char *wrong, const char **ret_problem)
{
	struct editor_throttle *throttle = editor_session_state(request)->throttle;
	char key[EDITOR_MEMBER_BYTES + sizeof account->name + sizeof account->password], wait[16];
	const char *address = request->peer;
	unsigned wait_s;
	int r;

	if (is_known_browser(request, account)) {
		browser_mark(account->password, key);
		address = key;
	} else {
		limit_key(request->editor->hosted, account, key, sizeof key);
	}
	wait_s = editor_throttle_take(throttle, key, address, node_clock_ms());
	r = wait_s > 0 ? -EBUSY : editor_password_verify(password, account->password);
	if (wait_s == 0 && r != -EKEYREJECTED)
		editor_throttle_refund(throttle, key, address);
	*ret_problem = NULL;
	if (r == -EKEYREJECTED && wrong != NULL) {
		/* An unknown name is not recorded: it may be a password in the wrong field. */
		editor_session_audit_failure(request, account->created_s > 0 ? account->name : "",
					     "password");
		request->status = request->status == 429 ? 429 : 422;
		*ret_problem = wrong;
	} else if (r != 0 && r != -EKEYREJECTED) {
		snprintf(wait, sizeof wait, "%u", wait_s > 0 ? wait_s : 5);
		if (request->status != 429)
			(void)editor_response_header(request, "Retry-After", wait); /* a hint */
		request->status = 429;
		*ret_problem = NODE_WORDS("Too many attempts. Wait two minutes, then try again.");
	}
}

int editor_session_new_password(struct editor_request *request, const char *name,
				char ret_hash[EDITOR_STORE_PASSWORD_BYTES],
				const char **ret_problem)
{
	static const char *const problems[] = {
		[EDITOR_PASSWORD_SHORT] =
			NODE_WORDS("The password must have at least 12 characters."),
		[EDITOR_PASSWORD_LONG] =
			NODE_WORDS("The password must have at most 256 characters."),
		[EDITOR_PASSWORD_GUESSABLE] = NODE_WORDS("This password is too easy to guess."),
	};
	const char *password = editor_request_field(request, "password");

	*ret_problem = problems[editor_password_judge(password, name)];
	if (*ret_problem == NULL && strcmp(password, editor_request_field(request, "repeat")) != 0)
		*ret_problem = NODE_WORDS("The two passwords are different.");
	return *ret_problem == NULL ? editor_password_hash(password, ret_hash) : 0;
}

bool editor_session_is_recent(const struct editor_request *request, struct editor_account *account)
{
	int64_t now_s = (int64_t)time(NULL);
	const struct editor_token *session =
		editor_store_session(account, editor_session_token(request), now_s);

	return session != NULL && llabs(now_s - session->created_s) < RECENT_S;
}

bool editor_session_is_fresh(const struct editor_request *request)
{
	struct editor_account user;

	return editor_store_read(request->editor->dir, request->user.name, &user) == 0 &&
	       (user.is_proxy || editor_session_is_recent(request, &user));
}

bool editor_session_is_account_restricted(const struct editor *host,
					  const struct editor_account *account)
{
	return account->recovered.wall_s != 0 &&
	       node_age_elapsed(host->dir, account->recovered, (int64_t)time(NULL)) <
		       EDITOR_SESSION_RESTRICTED_S;
}

bool editor_session_is_delayed(const struct editor_request *request)
{
	const struct editor *editor = request->editor;
	struct editor_account user;

	/* A candidate has published nothing yet. */
	return (editor == editor->host ||
		catalog_charter_member_named(request->charter, editor->hosted) != NULL) &&
	       editor_store_read(editor->dir, request->user.name, &user) == 0 &&
	       editor_restored_is_delayed(editor->host->dir, &user);
}

bool editor_session_is_restricted(const struct editor_request *request)
{
	const struct editor *editor = request->editor;
	struct editor_account user;

	if (editor_session_is_delayed(request))
		return true;
	return editor->hosted[0] != '\0' &&
	       (editor_store_read(editor->dir, request->user.name, &user) != 0 ||
		editor_session_is_account_restricted(editor->host, &user));
}

void editor_session_add_problem(struct editor_request *request, const char *field,
				const char *problem)
{
	struct node_view *view;

	if (problem == NULL)
		return;
	if (request->status == 200)
		request->status = 422;
	view = node_view_map(request->view, "problem");
	node_view_text(view, "field", field);
	node_view_text(view, "text", editor_request_words(request, problem));
}
