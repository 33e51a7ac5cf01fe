/* The sign-in page, and signing out. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>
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

/* A name with more accounts, such as "admin", must be used on the page of its member. */
static constexpr size_t CANDIDATES_MAX = 3;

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

/* The editors in which a sign-in is tried.  A name can have an account in each. */
struct candidates {
	struct editor *editors[CANDIDATES_MAX];
	size_t count;
	size_t checks; /* of a wrong password, whatever count is */
};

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

/* Find the editors with that account, or else use the request's.  All are searched in any case, so
 * that the time does not tell whether an account exists. */
static struct candidates find_candidates(const struct editor_request *request)
{
	const char *members[CANDIDATES_MAX];
	struct editor *host = request->editor;
	struct candidates found = {.editors = {host}, .count = 1, .checks = 1};
	glob_t dirs = {0};
	size_t count = 0;

	if (host->tenants == NULL || request->user.name[0] != '\0')
		return found;
	(void)tools_tree_find(host->dir, "/" EDITOR_HOSTED_DIR "/*", &dirs); /* or none */
	for (size_t i = 0; i < dirs.gl_pathc; i++) {
		const char *member = strrchr(dirs.gl_pathv[i], '/') + 1;

		if (has_account(request, dirs.gl_pathv[i]) && editor_settings_is_member(member))
			members[count++ % CANDIDATES_MAX] = member;
	}
	found.checks = MIN(dirs.gl_pathc + 1, CANDIDATES_MAX);
	found.count = has_account(request, host->dir);
	if (found.count + count > CANDIDATES_MAX)
		count = 0;
	for (size_t i = 0; i < count; i++)
		found.count += editor_tenants_find(host->tenants, members[i],
						   &found.editors[found.count]) == 0;
	found.count = MAX(found.count, 1);
	globfree(&dirs);
	return found;
}

/* Check the password in request->editor. */
static int check_password(struct editor_request *request, const char *name,
			  struct editor_account *ret_account, const char **ret_problem)
{
	int r = find_account(request->editor->dir, name, ret_account);

	if (r == -ENOENT || r == -EBADMSG) {
		memset(ret_account, 0, sizeof *ret_account);
		memcpy(ret_account->name, name, strlen(name));
	} else if (r != 0) {
		return r;
	}
	editor_session_check_password(request, ret_account,
				      editor_request_field(request, "password"), WRONG,
				      ret_problem);
	return 0;
}

/* Take the time and the attempts of the accounts that a name does not have. */
static void check_decoys(struct editor_request *request, const struct candidates *found,
			 const char *name, const char **problem)
{
	for (size_t i = found->count; i < found->checks; i++) {
		struct editor_account decoy = {0};
		const char *limit = NULL;

		/* No typed name starts with a space, so nothing else uses these attempts. */
		(void)snprintf(decoy.name, sizeof decoy.name, " %c%.120s", (char)('0' + i), name);
		editor_session_check_password(
			request, &decoy, editor_request_field(request, "password"), NULL, &limit);
		*problem = limit != NULL ? limit : *problem;
	}
}

/* Sign in, and set request->editor.  Returns 1 if the password fits several accounts, of which the
 * field "member" then selects one.  Each other account counts a failure, even if one fits. */
static int use_password(struct editor_request *request, const struct candidates *found,
			const char **ret_problem)
{
	const char *chosen = editor_request_field(request, "member"), *members[CANDIDATES_MAX];
	char name[EDITOR_STORE_NAME_BYTES_MAX + 1], own[EDITOR_MEMBER_BYTES] = "";
	struct editor *addressed = request->editor, *fitting = NULL;
	struct editor_account account, accepted;
	const char *refusal = WRONG;
	size_t count = 0;
	int r = 0;

	editor_session_trim_name(editor_request_field(request, "name"), name);
	if (found->count > 1)
		(void)editor_member(addressed, own, NULL); /* or it stays empty */
	for (size_t i = 0; r == 0 && i < found->count; i++) {
		const char *problem = NULL;

		request->editor = found->editors[i];
		members[count] = request->editor->hosted[0] != '\0' ? request->editor->hosted : own;
		r = check_password(request, name, &account, &problem);
		if (problem != NULL && strcmp(problem, WRONG) != 0)
			refusal = problem;
		if (r != 0 || problem != NULL ||
		    (chosen[0] != '\0' && strcmp(chosen, members[count]) != 0))
			continue;
		fitting = request->editor;
		accepted = account;
		count++;
	}
	request->editor = addressed;
	if (r != 0)
		return r;
	if (count == 0) {
		check_decoys(request, found, name, &refusal);
		*ret_problem = refusal;
		return 0;
	}
	if (count > 1) {
		struct node_view *list = node_view_list(request->view, "fitting");

		for (size_t i = 0; i < count; i++)
			node_page_member(&request->page, list, NULL, members[i]);
		request->status = 200;
		return 1;
	}
	request->editor = fitting;
	r = editor_session_start(request, accepted.name, admit, accepted.password, "sign-in",
				 "password");
	if (r == -ENOENT)
		*ret_problem = WRONG;
	return r == -ENOENT ? 0 : r;
}

int editor_sign_in_post(struct editor_request *request)
{
	struct editor_challenges *issuer = &editor_session_state(request)->challenges;
	const struct candidates found = find_candidates(request);
	struct editor *addressed = request->editor;
	bool is_passkey = editor_passkey_is_posted(request);
	const char *problem = NULL;
	int r;

	if (is_passkey && found.count == 1)
		request->editor = found.editors[0];
	r = is_passkey ? editor_passkey_sign_in(request, issuer, &problem)
		       : use_password(request, &found, &problem);
	if (r == 0 && problem == NULL)
		r = editor_response_return(request, NULL,
					   request->editor == addressed ? next_page(request) : "/");
	request->editor = addressed;
	if (r < 0 || (r == 0 && problem == NULL))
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
