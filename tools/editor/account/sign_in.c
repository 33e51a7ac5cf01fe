/* The sign-in page, and signing out. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/http/page/order.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/pages.h"
#include "tools/editor/account/passkey.h"
#include "tools/editor/account/session.h"
#include "tools/editor/http/response.h"

#define WRONG NODE_WORDS("The user name or password is incorrect.")

static const char *next_page(const struct editor_request *request)
{
	const char *next = editor_request_field(request, "next");

	return next[0] != '\0' ? next : editor_request_query(request, "next");
}

/* Add the members that have an editor on this host, each with its own accounts. */
static void add_hosted(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "institutions");

	for (size_t i = 0; i < catalog_charter_member_count(request->charter); i++) {
		const struct catalog_member *member =
			catalog_charter_member_at(request->charter, i);
		char path[PATH_MAX];

		if ((size_t)snprintf(path, sizeof path, "%s/" EDITOR_HOSTED_DIR "/%s",
				     request->editor->dir, member->name) < sizeof path &&
		    member->standing != CATALOG_STANDING_EXPELLED && access(path, F_OK) == 0)
			node_page_member(&request->page, list, NULL, member->name);
	}
	node_order_by_name(&request->page, list, "title");
}

static int render(struct editor_request *request, const char *field, const char *problem)
{
	editor_session_add_problem(request, field, problem);
	editor_passkey_add_view(request, NULL);
	node_view_text(request->view, "next", next_page(request));
	node_view_text(request->view, "name",
		       request->is_post ? editor_request_field(request, "name")
					: request->user.name);
	if (request->user.name[0] == '\0' && request->editor->hosted[0] == '\0')
		node_view_text(request->view, "stranger", editor_gate_proxy_user(request));
	if (request->editor->hosted[0] == '\0' && request->charter != NULL)
		add_hosted(request);
	return editor_response_page(request, "account-sign-in", NODE_WORDS("Sign in"));
}

int editor_sign_in_show(struct editor_request *request)
{
	const char *member = editor_request_query(request, "member");

	if (request->editor->hosted[0] == '\0' && editor_settings_is_member(member))
		return editor_response_redirect(request, NULL, "/" EDITOR_HOSTED_DIR "/%s/sign-in",
						member);
	if (request->user.name[0] != '\0' && editor_request_query(request, "again")[0] == '\0')
		return editor_response_return(request, NULL, next_page(request));
	return render(request, NULL, NULL);
}

/* The password was checked without the lock, and may have been reset since. */
static int admit(struct editor_account *account, void *checked_hash)
{
	return strcmp(account->password, checked_hash) == 0 ? 0 : -ENOENT;
}

/* Phones add a space after a suggested word. */
static void copy_trimmed(const char *text, char ret_name[EDITOR_STORE_NAME_BYTES_MAX + 1])
{
	size_t len;

	text += strspn(text, " \t");
	for (len = strlen(text); len > 0 && (text[len - 1] == ' ' || text[len - 1] == '\t');)
		len--;
	snprintf(ret_name, EDITOR_STORE_NAME_BYTES_MAX + 1, "%.*s",
		 len <= EDITOR_STORE_NAME_BYTES_MAX ? (int)len : 0, text);
}

static int use_password(struct editor_request *request, const char **ret_problem)
{
	char name[EDITOR_STORE_NAME_BYTES_MAX + 1];
	struct editor_account account;
	int r;

	copy_trimmed(editor_request_field(request, "name"), name);
	r = editor_store_read(request->editor->dir, name, &account);
	if (r == -ENOENT || r == -EBADMSG) {
		memset(&account, 0, sizeof account);
		memcpy(account.name, name, sizeof name);
	} else if (r != 0) {
		return r;
	}
	editor_session_check_password(request, &account, editor_request_field(request, "password"),
				      WRONG, ret_problem);
	if (*ret_problem != NULL)
		return 0;
	r = editor_session_start(request, account.name, admit, account.password, "sign-in",
				 "password");
	if (r == -ENOENT)
		*ret_problem = WRONG;
	return r == -ENOENT ? 0 : r;
}

int editor_sign_in_post(struct editor_request *request)
{
	bool is_passkey = editor_passkey_is_posted(request);
	const char *problem = NULL;
	int r = is_passkey ? editor_passkey_sign_in(request, &problem)
			   : use_password(request, &problem);

	if (r != 0)
		return r;
	if (problem != NULL)
		return render(request, is_passkey ? "passkey" : "password", problem);
	return editor_response_return(request, NULL, next_page(request));
}

int editor_sign_in_leave(struct editor_request *request)
{
	/* The browser loses its cookie even if a full disk prevents the change to the account. */
	int r = editor_response_cookie(request, EDITOR_SESSION_COOKIE, "", 0);

	if (r == 0)
		r = editor_session_end(request);
	if (r != 0)
		return r;
	if (request->user.name[0] != '\0')
		editor_session_audit(request, request->user.name, "sign-out", NULL);
	return editor_response_redirect(request, NODE_WORDS("You have signed out."), "/sign-in");
}
