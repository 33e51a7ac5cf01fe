/* The account page.  A session alone does not allow a change of credentials: that takes the current
 * password or a recent sign-in, so that an unattended browser cannot be used to take an account. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/count.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/pages.h"
#include "tools/editor/account/passkey.h"
#include "tools/editor/account/session.h"
#include "tools/editor/http/response.h"

struct change {
	enum { SET_PASSWORD, ADD_PASSKEY, REMOVE_PASSKEY, END_SESSIONS } kind;
	const char *token; /* of the session */
	const char *id;    /* of the passkey to remove */
	char password[EDITOR_STORE_PASSWORD_BYTES];
	struct editor_passkey passkey;
	const char *field, *problem;
};

static bool has_spare_credential(const struct editor_account *account)
{
	return account->passkey_count + (account->password[0] != '\0') > 1;
}

static int render(struct editor_request *request, struct editor_account *account)
{
	struct node_view *view = request->view, *passkeys = node_view_list(view, "passkeys");
	bool recent = editor_session_is_recent(request, account);
	int64_t sessions = 0;

	for (size_t i = 0; i < account->passkey_count; i++) {
		struct node_view *item = node_view_map(passkeys, NULL);

		node_view_text(item, "id", account->passkeys[i].id);
		node_view_text(item, "label", account->passkeys[i].label);
		editor_response_add_time(item, "created", NODE_VIEW_DATE,
					 account->passkeys[i].created_s);
		editor_response_add_time(item, "used", NODE_VIEW_DATE, account->passkeys[i].used_s);
	}
	for (size_t i = 0; i < COUNT(account->sessions); i++)
		sessions += account->sessions[i].expires_s > (int64_t)time(NULL);
	editor_passkey_add_view(request, account);
	node_view_text(view, "name", account->name);
	node_view_flag(view, "has_mail", request->editor->settings.mail.server[0] != '\0');
	node_view_text(view, "email", account->email);
	node_view_flag(view, "monthly", !account->declines_monthly);
	node_view_flag(view, "is_admin", account->is_admin);
	node_view_flag(view, "proxy", account->is_proxy);
	node_view_flag(view, "recent", recent);
	node_view_flag(view, "has_password", account->password[0] != '\0');
	node_view_flag(view, "may_set_password", recent || account->password[0] != '\0');
	node_view_flag(view, "may_add",
		       recent && account->passkey_count < COUNT(account->passkeys));
	node_view_flag(view, "may_remove", recent && has_spare_credential(account));
	node_view_count(view, "other_sessions", sessions - 1);
	return editor_response_page(request, "account", NODE_WORDS("Your account"));
}

int editor_credentials_show(struct editor_request *request)
{
	struct editor_account account;
	int r = editor_store_read(request->editor->dir, request->user.name, &account);

	return r == 0 ? render(request, &account) : r;
}

static void remove_passkey(struct editor_account *account, struct change *change)
{
	if (!has_spare_credential(account)) {
		change->problem = NODE_WORDS(
			"Add another passkey or a password before you remove this passkey.");
		return;
	}
	for (size_t i = 0; i < account->passkey_count; i++)
		if (strcmp(account->passkeys[i].id, change->id) == 0) {
			change->passkey = account->passkeys[i];
			memmove(&account->passkeys[i], &account->passkeys[i + 1],
				(--account->passkey_count - i) * sizeof account->passkeys[i]);
			return;
		}
	change->problem = NODE_WORDS("This passkey has already been removed.");
}

static int apply(struct editor_account *account, void *context)
{
	struct change *change = context;
	const struct editor_token *own =
		editor_store_session(account, change->token, (int64_t)time(NULL));

	if (own == NULL)
		return -EPERM; /* the account was reset during this request */
	account->reset = (struct editor_reset){0};
	if (change->kind == SET_PASSWORD)
		memcpy(account->password, change->password, sizeof account->password);
	else if (change->kind == REMOVE_PASSKEY)
		remove_passkey(account, change);
	else if (change->kind == ADD_PASSKEY && account->passkey_count < COUNT(account->passkeys))
		account->passkeys[account->passkey_count++] = change->passkey;
	else if (change->kind == ADD_PASSKEY)
		change->problem =
			NODE_WORDS("An account can have at most 10 passkeys. Remove one first.");
	/* Another session may belong to the person who has the old credential. */
	for (size_t i = 0; change->kind != ADD_PASSKEY && i < COUNT(account->sessions); i++)
		if (&account->sessions[i] != own)
			account->sessions[i] = (struct editor_token){0};
	return change->problem != NULL ? -EINVAL : 0;
}

static int read_change(struct editor_request *request, struct editor_account *account,
		       struct change *change)
{
	change->id = editor_request_field(request, "remove");
	if (editor_request_field(request, "end_sessions")[0] != '\0') {
		change->kind = END_SESSIONS;
		return 0;
	}
	change->kind = change->id[0] != '\0'               ? REMOVE_PASSKEY
		       : editor_passkey_is_posted(request) ? ADD_PASSKEY
							   : SET_PASSWORD;
	change->field = "passkey";
	if (change->kind == SET_PASSWORD && account->password[0] != '\0') {
		change->field = "current";
		editor_session_check_password(
			request, account, editor_request_field(request, "current"),
			NODE_WORDS("The current password is incorrect."), &change->problem);
	} else if (!editor_session_is_recent(request, account)) {
		change->problem = NODE_WORDS("Sign in again to make this change.");
	}
	if (change->problem != NULL || change->kind == REMOVE_PASSKEY)
		return 0;
	if (change->kind == ADD_PASSKEY)
		return editor_passkey_read_new(request, &change->passkey, &change->problem);
	change->field = "password";
	return editor_session_new_password(request, account->name, change->password,
					   &change->problem);
}

static int set_email(struct editor_account *account, void *context)
{
	const struct editor_request *request = context;

	snprintf(account->email, sizeof account->email, "%s",
		 editor_request_field(request, "email"));
	snprintf(account->language, sizeof account->language, "%s", request->page.words->tag);
	account->declines_monthly = editor_request_field(request, "monthly")[0] == '\0';
	return 0;
}

/* The address receives no secrets, so a session is sufficient. */
static int save_email(struct editor_request *request, struct editor_account *account)
{
	const char *email = editor_request_field(request, "email");
	int r;

	if (email[0] != '\0' && !editor_outbox_is_address(email)) {
		editor_session_add_problem(
			request, "email",
			NODE_WORDS("Enter one email address, such as data@example.org."));
		node_view_text(request->view, "typed", email);
		return render(request, account);
	}
	r = editor_store_change(request->editor->dir, account->name, false, set_email, request);
	if (r != 0)
		return r;
	editor_session_audit(request, account->name, "set-email", email);
	return editor_response_redirect(request, NODE_WORDS("Your email settings have been saved."),
					"/account");
}

int editor_credentials_post(struct editor_request *request)
{
	static const struct {
		const char *action, *notice;
	} outcomes[] = {
		[SET_PASSWORD] = {"set-password", NODE_WORDS("Your password has been saved.")},
		[ADD_PASSKEY] = {"add-passkey", NODE_WORDS("The passkey has been added.")},
		[REMOVE_PASSKEY] = {"remove-passkey", NODE_WORDS("The passkey has been removed.")},
		[END_SESSIONS] = {"end-sessions", NODE_WORDS("You are now signed in only here.")},
	};
	struct change change = {.token = editor_session_token(request)};
	struct editor_account account;
	int r = editor_store_read(request->editor->dir, request->user.name, &account);

	if (r != 0)
		return r;
	if (editor_fields_at(&request->form, "email", 0) != NULL)
		return save_email(request, &account);
	r = account.is_proxy ? -EPERM : read_change(request, &account, &change);
	if (r == 0 && change.problem == NULL)
		r = editor_store_change(request->editor->dir, account.name, false, apply, &change);
	if (change.problem != NULL) {
		editor_session_add_problem(request, change.field, change.problem);
		return render(request, &account);
	}
	if (r != 0)
		return r;
	editor_session_audit(request, account.name, outcomes[change.kind].action,
			     change.passkey.label);
	r = editor_session_mark_browser(request, change.password);
	return r != 0 ? r
		      : editor_response_redirect(request, outcomes[change.kind].notice, "/account");
}
