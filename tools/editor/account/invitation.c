/* The page behind an invitation or reset link.  Only setting a credential uses up the link. */
#include <errno.h>
#include <string.h>
#include <time.h>

#include "tools/editor/account/pages.h"
#include "tools/editor/account/passkey.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/session.h"
#include "tools/editor/http/response.h"

struct acceptance {
	const struct editor *editor;
	const char *token;
	bool is_reset;
	char password[EDITOR_STORE_PASSWORD_BYTES]; /* "": the passkey is set instead */
	struct editor_passkey passkey;
};

static int fail(struct editor_request *request, int r)
{
	if (r > 0) {
		node_view_number(request->view, "hours", (r + 3599) / 3600);
		return editor_response_page(request, "account-reset-waiting",
					    NODE_WORDS("This link does not work yet"));
	}
	if (r != -ENOENT)
		return r;
	request->status = 404;
	return editor_response_page(request, "account-invitation-invalid",
				    NODE_WORDS("This invitation is no longer valid"));
}

/* Returns as editor_recovery_check(). */
static int check(const struct editor *editor, const struct editor_account *account,
		 const char *token)
{
	return editor_store_matches(&account->invitation, token, (int64_t)time(NULL))
		       ? 0
		       : editor_recovery_check(editor, account, token);
}

static int find(const struct editor_request *request, struct editor_account *ret_account)
{
	int r = editor_store_read_by_token(request->editor->dir, request->segment, ret_account);

	return r != 0 ? r : check(request->editor, ret_account, request->segment);
}

static int render(struct editor_request *request, const struct editor_account *account)
{
	editor_passkey_add_view(request, account);
	node_view_text(request->view, "name", account->name);
	node_view_flag(request->view, "approver", account->is_approver);
	node_view_flag(request->view, "is_admin", account->is_admin);
	node_view_flag(request->view, "is_reset",
		       request->editor != request->editor->host &&
			       editor_recovery_is_possible(account));
	node_view_text(request->view, "invitation", request->segment);
	return editor_response_page(request, "account-invitation",
				    NODE_WORDS("Set up your account"));
}

int editor_invitation_show(struct editor_request *request)
{
	struct editor_account account;
	int r = find(request, &account);

	return r == 0 ? render(request, &account) : fail(request, r);
}

static int admit(struct editor_account *account, void *context)
{
	struct acceptance *acceptance = context;
	const struct editor *editor = acceptance->editor;

	if (check(editor, account, acceptance->token) != 0)
		return -ENOENT;
	acceptance->is_reset = editor != editor->host && editor_recovery_is_possible(account);
	if (acceptance->is_reset) {
		memset(account->sessions, 0, sizeof account->sessions);
		account->tokens_revision = ++account->revision;
		account->recovered = node_age_begin(editor->host->dir, (int64_t)time(NULL));
	}
	account->invitation = (struct editor_token){0};
	memcpy(account->password, acceptance->password, sizeof account->password);
	account->passkeys[0] = acceptance->passkey;
	account->passkey_count = acceptance->password[0] == '\0';
	return 0;
}

int editor_invitation_accept(struct editor_request *request)
{
	struct acceptance acceptance = {.editor = request->editor, .token = request->segment};
	bool is_passkey = editor_passkey_is_posted(request);
	const char *method = is_passkey ? "passkey" : "password", *problem = NULL;
	struct editor_account account;
	int r = find(request, &account);

	if (r == 0 && is_passkey)
		r = editor_passkey_read_new(request, &acceptance.passkey, &problem);
	else if (r == 0)
		r = editor_session_new_password(request, account.name, acceptance.password,
						&problem);
	if (r == 0 && problem != NULL) {
		editor_session_add_problem(request, method, problem);
		return render(request, &account);
	}
	if (r == 0)
		r = editor_session_start(request, account.name, admit, &acceptance,
					 "accept-invitation", method);
	if (r != 0)
		return fail(request, r);
	if (acceptance.is_reset) {
		editor_session_audit(request, account.name, "reset-account", account.name);
		editor_recovery_announce(request->editor, "reset_done");
	}
	/* A hosted member's approver needs the key next. */
	return editor_response_return(
		request, NODE_WORDS("Your account is ready."),
		request->editor->hosted[0] != '\0' && account.is_approver ? "/key/open" : "/");
}
