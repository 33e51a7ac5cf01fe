#include "tools/editor/account/commands.h"

#include <errno.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/ask/client.h"
#include "node/http/page/words.h"
#include "catalog/base/quote.h"
#include "tools/command/operate/host.h"
#include "tools/command/operate/tree.h"
#include "tools/command/output.h"
#include "tools/command/table.h"
#include "tools/editor/account/appointment.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/record.h"
#include "tools/editor/http/settings.h"

static int fail(const struct tools_call *call, const char *dir, int r)
{
	return tools_call_fail(call, r == -EBADMSG ? TOOLS_EXIT_DAMAGED : TOOLS_EXIT_FAILED,
			       "cannot use the accounts in %s: %s%s", dir, node_error_words(r),
			       r == -EACCES ? "; run the command as the editor's user or as root"
					    : "");
}

/* Check that a member is on the host list.  Without fedcatd, a member that has a directory is
 * accepted.  Returns 0 or an exit status. */
static int check_hosted(const struct tools_call *call, const char *node, const char *member,
			bool has_directory)
{
	struct catalog_value *answer = NULL;
	struct node_client *client = NULL;
	const struct catalog_value *members;
	struct node_error error;
	bool is_hosted = false;
	int r = node_client_open_socket(node, &client, &error);

	if (r == -ENOTCONN && has_directory)
		return 0;
	if (r == 0)
		r = node_client_call(client, tools_call_request("hosted"), &answer, &error);
	node_client_close(client);
	members = catalog_value_get(answer, "members");
	for (size_t i = 0; !is_hosted && i < catalog_value_count(members); i++)
		is_hosted =
			strcmp(catalog_value_get_text(catalog_value_at(members, i, NULL), "name"),
			       member) == 0;
	catalog_value_free(answer);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	return is_hosted
		       ? 0
		       : tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
					 "this node does not host '%s'; see 'fedcat host'", member);
}

/* Find the directory of the editor, or of a hosted member unless that is NULL.  The accounts of a
 * member that is no longer hosted can still be listed and removed.  Returns 0 or an exit status. */
static int find_editor(const struct tools_call *call, const char *member, bool may_create,
		       char ret_dir[NODE_DATADIR_PATH_BYTES])
{
	struct catalog_charter *charter = NULL;
	char node[NODE_DATADIR_PATH_BYTES], below[128] = EDITOR_DIR;
	int r, status;

	if (member != NULL && !editor_settings_is_member(member))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "invalid member name: use a short name from 'fedcat host'");
	status = tools_call_charter(call, &charter);
	catalog_charter_free(charter);
	if (status == 0)
		status = tools_call_dir(call, node);
	if (status != 0)
		return status;
	if (member != NULL)
		snprintf(below, sizeof below, EDITOR_DIR "/" EDITOR_HOSTED_DIR "/%s", member);
	r = node_datadir_path(node, below, ret_dir, NULL);
	if (r == 0 && member != NULL && tools_call_option(call, "member") != NULL) {
		bool has_directory = access(ret_dir, F_OK) == 0;

		if (may_create || !has_directory)
			status = check_hosted(call, node, member, has_directory);
	}
	if (r == 0 && status == 0 && may_create)
		r = editor_directory_make(node, member, ret_dir);
	return r == 0 ? status : fail(call, node, r);
}

/* A failure is only reported: a full disk must not prevent the removal of an account. */
static void audit(const struct tools_call *call, const char *dir, const char *action,
		  const char *name)
{
	const struct passwd *user = getpwuid(geteuid());
	char client[128];
	int r;

	snprintf(client, sizeof client, "shell:%s", user != NULL ? user->pw_name : "");
	r = editor_audit_write(dir, &(struct editor_audit_event){
					    .action = action, .client = client, .detail = name});
	if (r != 0)
		tools_terminal_print(&call->err, "Warning: cannot write to %s/%s: %s.\n", dir,
				     EDITOR_AUDIT_FILE, node_error_words(r));
}

/* Print and free a value. */
static int print_json(const struct tools_call *call, struct catalog_value *value)
{
	int status = tools_call_print_json(call, value);

	catalog_value_free(value);
	return status;
}

/* --- invite --------------------------------------------------------------------------------- */

/* A stored address is not used: whoever has taken over the account could have changed it. */
static bool mail_invitation(const struct tools_call *call, const struct editor_settings *settings,
			    const char *member, const struct editor_invitation *invitation,
			    const char *link)
{
	char base[NODE_CONFIG_URL_BYTES];
	const struct editor_message message = {.kind = "invitation",
					       .to = invitation->email,
					       .language = invitation->result.language,
					       .link = link,
					       .base = base,
					       .hosted = member};
	struct node_error error;

	if (settings->mail.server[0] == '\0' || invitation->is_proxy || message.to == NULL ||
	    message.to[0] == '\0')
		return false;
	editor_settings_url(settings, base);
	if (editor_outbox_add(settings->dir, &message, &error) == 0)
		return true;
	tools_terminal_print(&call->err, "Warning: no email is sent: %s.\n", error.text);
	return false;
}

/* The link alone goes to standard output, for LINK=$(fedcat editor invite NAME). */
static int show_invitation(const struct tools_call *call, const struct editor_settings *settings,
			   const char *member, const struct editor_invitation *invitation)
{
	const struct editor_account *account = &invitation->result;
	char url[NODE_CONFIG_URL_BYTES], link[2 * sizeof url];
	struct catalog_value *map;
	bool is_mailed;

	editor_settings_url(settings, url);
	snprintf(link, sizeof link, "%s%s%s/invitation/%s", url,
		 member != NULL ? "/" EDITOR_HOSTED_DIR "/" : "", member != NULL ? member : "",
		 invitation->token);
	is_mailed = mail_invitation(call, settings, member, invitation, link);
	if (call->json) {
		map = editor_record_describe(account);
		catalog_map_text(&map, "link", account->is_proxy ? NULL : link);
		catalog_map_bool(&map, "mailed", is_mailed);
		catalog_map_bool(&map, "reset", invitation->was_reset);
		return print_json(call, map);
	}
	if (account->is_proxy && settings->proxy_header[0] == '\0') {
		tools_terminal_print(
			&call->out,
			"%s can sign in as an %s once the editor runs with proxy-header and "
			"proxy-secret-file.\n",
			account->name, editor_store_role(account));
	} else if (account->is_proxy) {
		tools_terminal_print(&call->out, "%s can now sign in through the proxy as an %s.\n",
				     account->name, editor_store_role(account));
	} else {
		tools_terminal_print(&call->out, "%s\n", link);
		fflush(stdout);
		tools_terminal_print(
			&call->err, "%s this link to %s (%s). It works once, for three days.\n",
			is_mailed ? "The editor will email" : "Send",
			is_mailed ? account->email : account->name, editor_store_role(account));
	}
	if (invitation->was_reset)
		tools_terminal_print(&call->err, "The account's previous password, passkeys and "
						 "sessions no longer work.\n");
	return 0;
}

int editor_commands_reset(const struct tools_call *call, const char *member, const char *name,
			  struct editor_settings *ret_settings,
			  struct editor_invitation *invitation)
{
	const char *language = tools_call_option(call, "lang");
	char tag[NODE_WORDS_TAG_BYTES], action[32];
	struct node_error error;
	char dir[NODE_DATADIR_PATH_BYTES];
	int r, status;

	invitation->email = tools_call_option(call, "email");
	if (!editor_store_is_name(name))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "invalid user name: use 1 to %d bytes of visible text, such "
				       "as a login name or an e-mail address",
				       EDITOR_STORE_NAME_BYTES_MAX);
	if (invitation->email != NULL && invitation->email[0] != '\0' &&
	    !editor_outbox_is_address(invitation->email))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--email: expected one address, such as data@example.org");
	if (invitation->email == NULL && editor_outbox_is_address(name))
		invitation->email = name;
	if (language != NULL)
		invitation->language = node_words_choose(language, NULL, tag)->tag;
	status = find_editor(call, member, true, dir);
	if (status != 0)
		return status;
	r = editor_settings_load(call, ret_settings, &error);
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	r = editor_store_change(dir, name, true, editor_store_reset, invitation);
	if (r == -E2BIG)
		return tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"the editor already has %d accounts; delete one with 'fedcat "
			"editor remove'",
			EDITOR_STORE_ACCOUNTS_MAX);
	if (r != 0)
		return fail(call, dir, r);
	snprintf(action, sizeof action, "invite-%s", editor_store_role(&invitation->result));
	audit(call, dir, action, invitation->result.name);
	return 0;
}

int editor_commands_invite(const struct tools_call *call, const char *member, const char *name,
			   const char *role)
{
	struct editor_invitation invitation = {
		.role = role, .is_proxy = tools_call_option(call, "proxy") != NULL};
	struct editor_settings settings = {0};
	int status = editor_commands_reset(call, member, name, &settings, &invitation);

	return status != 0 ? status : show_invitation(call, &settings, member, &invitation);
}

static int is_named(const struct editor_account *account, void *context)
{
	const char *name = *(const char **)context;

	return strcasecmp(account->name, name) == 0 ||
	       strcasecmp(account->invited_email, name) == 0;
}

/* A name that only a hosted member has usually means that --member was forgotten.  A role shows
 * that a new account may be intended.  Returns 0 or an exit status. */
static int check_namesakes(const struct tools_call *call, const char *name, bool has_role)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct editor_account own;
	glob_t dirs = {0};
	int status = find_editor(call, NULL, false, dir);

	if (status == 0 && editor_store_is_name(name) &&
	    editor_store_read(dir, name, &own) == -ENOENT)
		(void)tools_tree_find(dir, "/" EDITOR_HOSTED_DIR "/*", &dirs); /* or none */
	for (size_t i = 0; status == 0 && i < dirs.gl_pathc; i++) {
		const char *member = strrchr(dirs.gl_pathv[i], '/') + 1;

		if (editor_store_each(dirs.gl_pathv[i], is_named, (void *)&name, NULL) != 1)
			continue;
		if (has_role)
			tools_terminal_print(&call->err,
					     "Warning: the hosted member %s also has an account "
					     "for %s; to reset it, add --member %s.\n",
					     member, name, member);
		else
			status = tools_call_fail(call, TOOLS_EXIT_REFUSED,
						 "'%s' has an account at the hosted member %s; add "
						 "--member %s to reset it, or --role to create an "
						 "account in this node's own editor",
						 name, member, member);
	}
	globfree(&dirs);
	return status;
}

int tools_command_editor_invite(const struct tools_call *call)
{
	const char *member = tools_call_option(call, "member"),
		   *role = tools_call_option(call, "role");
	int status = member == NULL ? check_namesakes(call, call->words[0], role != NULL) : 0;

	return status != 0 ? status : editor_commands_invite(call, member, call->words[0], role);
}

/* --- users ---------------------------------------------------------------------------------- */

static int add_row(struct tools_table *table, const struct catalog_value *user)
{
	static const char *const methods[] = {"none", "password", "passkey", "password, passkey"};
	const char *state = catalog_value_get_text(user, "state");
	char expires[TOOLS_OUTPUT_TEXT_BYTES], last[TOOLS_OUTPUT_TEXT_BYTES], until[64];
	const char *cells[] = {catalog_value_get_text(user, "name"),
			       catalog_value_get_text(user, "role"), until, last};
	int r = 0;

	tools_output_time(catalog_value_get_text(user, "expires"), expires);
	tools_output_day(catalog_value_get_text(user, "signed_in"), last);
	snprintf(until, sizeof until, "invited until %s", expires);
	if (catalog_value_get_bool(user, "proxy"))
		cells[2] = "proxy";
	else if (strcmp(state, "expired") == 0)
		cells[2] = "invitation expired";
	else if (strcmp(state, "active") == 0)
		cells[2] = methods[catalog_value_get_bool(user, "password") +
				   2 * (catalog_value_get_count(user, "passkeys") > 0)];
	for (size_t i = 0; r == 0 && i < COUNT(cells); i++)
		r = tools_table_add(table, i == 0 ? TOOLS_TERMINAL_BOLD : TOOLS_TERMINAL_PLAIN,
				    cells[i]);
	return r;
}

static int print_table(const struct tools_call *call, const struct catalog_value *users)
{
	static const struct tools_table_column columns[] = {
		{"Name", TOOLS_TABLE_LEFT, 0},
		{"Role", TOOLS_TABLE_LEFT, 0},
		{"Sign-in", TOOLS_TABLE_LEFT, 0},
		{"Last sign-in", TOOLS_TABLE_LEFT, TOOLS_TABLE_SPARE}};
	const char *member = tools_call_option(call, "member");
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, COUNT(columns), &table);

	for (size_t i = 0; r == 0 && i < catalog_value_count(users); i++)
		r = add_row(table, catalog_value_at(users, i, NULL));
	if (r == 0 && catalog_value_count(users) > 0)
		tools_table_print(table, &call->out);
	else if (r == 0)
		tools_terminal_print(&call->out,
				     "The editor has no accounts. Create one with 'fedcat "
				     "editor invite NAME%s%s'.\n",
				     member != NULL ? " --member " : "",
				     member != NULL ? member : "");
	tools_table_free(table);
	return r;
}

int tools_command_editor_users(const struct tools_call *call)
{
	struct catalog_value *by_name, *users;
	char dir[NODE_DATADIR_PATH_BYTES];
	size_t damaged = 0;
	int r, status = find_editor(call, tools_call_option(call, "member"), false, dir);

	if (status != 0)
		return status;
	by_name = catalog_value_new_map();
	r = by_name != NULL ? editor_store_each(dir, editor_record_collect, by_name, &damaged)
			    : -ENOMEM;
	users = catalog_map_check(&r, catalog_value_new_list());
	for (size_t i = 0; r == 0 && i < catalog_value_count(by_name); i++)
		r = catalog_value_append(users,
					 catalog_value_clone(catalog_value_at(by_name, i, NULL)));
	catalog_value_free(by_name);
	if (r == 0 && call->json) {
		status = print_json(call, catalog_map_of("users", users));
	} else {
		r = r == 0 ? print_table(call, users) : r;
		catalog_value_free(users);
	}
	if (r == 0 && damaged > 0)
		return tools_call_fail(
			call, TOOLS_EXIT_DAMAGED,
			"damaged files in %s/accounts: %zu; invite the missing users again", dir,
			damaged);
	return r == 0 ? status : fail(call, dir, r);
}

/* --- role and remove ------------------------------------------------------------------------ */

static int fail_account(const struct tools_call *call, const char *dir, int r)
{
	bool is_name = editor_store_is_name(call->words[0]);

	if (r != -ENOENT && is_name)
		return fail(call, dir, r);
	return tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
			       "no account or invitation is named '%s'; see 'fedcat editor users'",
			       is_name ? call->words[0] : "?");
}

static int set_role(struct editor_account *account, void *context)
{
	struct editor_invitation *change = context;

	editor_store_set_role(account, change->role);
	change->result = *account;
	return strcmp(editor_store_role(account), change->role) == 0 ? 0 : -EDOM;
}

int tools_command_editor_role(const struct tools_call *call)
{
	struct editor_invitation change = {.role = call->words[1]};
	char dir[NODE_DATADIR_PATH_BYTES], detail[EDITOR_AUDIT_TEXT_BYTES_MAX];
	int r, status = find_editor(call, tools_call_option(call, "member"), false, dir);

	if (status != 0)
		return status;
	r = editor_store_change(dir, call->words[0], false, set_role, &change);
	if (r == -EDOM)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "invalid role: use editor, approver or admin");
	if (r != 0)
		return fail_account(call, dir, r);
	snprintf(detail, sizeof detail, "%s (%s)", change.result.name, change.role);
	audit(call, dir, "change-role", detail);
	if (call->json)
		return print_json(call, editor_record_describe(&change.result));
	tools_terminal_print(&call->out, "%s is now an %s.\n", change.result.name, change.role);
	return 0;
}

/* End the appointment if name is an officer, because a new account of that name would inherit it.
 * Returns an exit status. */
static int dismiss_officer(const struct tools_call *call, const char *name, bool *ret_was_officer)
{
	struct catalog_value *answer = tools_host_try(call, "officer-list"), *request;
	struct catalog_buffer word = {0};
	bool is_unknown = answer == NULL;
	int status = 0;

	*ret_was_officer = editor_appointment_exists(answer, name);
	if (*ret_was_officer) {
		request = tools_call_request("officer-remove");
		catalog_map_text(&request, "name", name);
		answer = NULL;
		status = tools_host_send(call, request, &answer);
		catalog_value_free(answer);
	}
	if ((is_unknown || status != 0) && catalog_quote_shell(name, &word) == 0)
		tools_terminal_print(
			&call->err,
			"Warning: the account is removed, but %s %s an officer. To end "
			"that, run on the node: fedcat charter officer remove -- %.*s\n",
			name, is_unknown ? "may be" : "is still", (int)word.len,
			(char *)word.bytes);
	catalog_buffer_close(&word);
	return status;
}

int tools_command_editor_remove(const struct tools_call *call)
{
	const char *name = call->words[0];
	char dir[NODE_DATADIR_PATH_BYTES];
	bool was_officer = false;
	int r, status = find_editor(call, tools_call_option(call, "member"), false, dir);

	if (status != 0)
		return status;
	r = editor_store_remove(dir, name);
	if (r != 0)
		return fail_account(call, dir, r);
	audit(call, dir, "remove-account", name);
	if (tools_call_option(call, "member") == NULL &&
	    (status = dismiss_officer(call, name, &was_officer)) != 0)
		return status;
	if (call->json)
		return print_json(call, catalog_map_of("removed", catalog_value_new_string(name)));
	tools_terminal_print(&call->out, "Removed %s with immediate effect.%s\n", name,
			     was_officer ? " The appointment as an officer has also ended." : "");
	return 0;
}
