/* The sign-in page, and signing out. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "node/http/page/order.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/pages.h"
#include "tools/editor/account/passkey.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/session.h"
#include "tools/editor/http/response.h"
#include "tools/editor/http/tenants.h"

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
	node_view_flag(request->view, "offers_reset", editor_recovery_is_offered(request->editor));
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

struct address {
	const char *typed;
	struct editor_account *account;
	size_t count;
};

/* A user cannot change the address of the invitation, and so cannot claim a colleague's. */
static int match_address(const struct editor_account *account, void *context)
{
	struct address *address = context;

	if (strcasecmp(account->invited_email, address->typed) == 0 && address->count++ == 0)
		*address->account = *account;
	return 0;
}

/* Read the account with a name, or else the only one with that address. */
static int find_account(const char *dir, const char *name, struct editor_account *ret_account)
{
	struct address address = {.typed = name, .account = ret_account};
	int r = editor_store_read(dir, name, ret_account);

	if (r != -ENOENT || strchr(name, '@') == NULL)
		return r;
	return editor_store_each(dir, match_address, &address, NULL) == 0 && address.count == 1
		       ? 0
		       : -ENOENT;
}

static int use_password(struct editor_request *request, const char **ret_problem)
{
	char name[EDITOR_STORE_NAME_BYTES_MAX + 1];
	struct editor_account account;
	int r;

	editor_session_trim_name(editor_request_field(request, "name"), name);
	r = find_account(request->editor->dir, name, &account);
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

/* Whether an editor's directory has the account that the form names. */
static bool has_account(const struct editor_request *request, const char *dir)
{
	char name[EDITOR_STORE_NAME_BYTES_MAX + 1];
	struct editor_account account;

	if (editor_passkey_is_posted(request))
		return editor_passkey_is_in(request, dir);
	editor_session_trim_name(editor_request_field(request, "name"), name);
	return find_account(dir, name, &account) == 0 && account.password[0] != '\0';
}

/* The only tenant with that account, or else the request's editor.  All are searched in any case,
 * so that the time does not tell whether an account exists. */
static struct editor *find_editor(const struct editor_request *request)
{
	struct editor *editor = request->editor;
	const char *member = NULL;
	glob_t dirs = {0};
	size_t count = 0;

	if (editor->tenants == NULL || request->user.name[0] != '\0')
		return editor;
	(void)tools_tree_find(editor->dir, "/" EDITOR_HOSTED_DIR "/*", &dirs); /* or none */
	for (size_t i = 0; i < dirs.gl_pathc; i++) {
		if (!has_account(request, dirs.gl_pathv[i]))
			continue;
		member = strrchr(dirs.gl_pathv[i], '/') + 1;
		count++;
	}
	if (!has_account(request, editor->dir) && count == 1 && editor_settings_is_member(member))
		(void)editor_tenants_find(editor->tenants, member, &editor); /* or it stays */
	globfree(&dirs);
	return editor;
}

int editor_sign_in_post(struct editor_request *request)
{
	struct editor_challenges *issuer = &editor_session_state(request)->challenges;
	struct editor *addressed = request->editor;
	bool is_passkey = editor_passkey_is_posted(request);
	const char *problem = NULL;
	int r;

	request->editor = find_editor(request);
	r = is_passkey ? editor_passkey_sign_in(request, issuer, &problem)
		       : use_password(request, &problem);
	if (r == 0 && problem == NULL)
		r = editor_response_return(request, NULL,
					   request->editor == addressed ? next_page(request) : "/");
	request->editor = addressed;
	if (r != 0 || problem == NULL)
		return r;
	return render(request, is_passkey ? "passkey" : "password", problem);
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
