#include "tools/editor/hosted/commands.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/file.h"
#include "node/home/state.h"
#include "node/hosting/custody.h"
#include "tools/command/charter/charter_change.h"
#include "tools/command/operate/host.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/commands.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/store.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/settings.h"

struct host {
	const struct tools_call *call;
	struct catalog_charter *charter;
	char dir[NODE_DATADIR_PATH_BYTES]; /* the node's */
};

/* The caller frees ret_host->charter in every case.  Returns 0 or an exit status. */
static int open_host(const struct tools_call *call, struct host *ret_host)
{
	int status;

	*ret_host = (struct host){.call = call};
	status = tools_call_charter(call, &ret_host->charter);
	return status != 0 ? status : tools_call_dir(call, ret_host->dir);
}

static int fail_files(const struct host *host, const char *member, int r)
{
	return tools_call_fail(host->call, TOOLS_EXIT_FAILED,
			       "cannot use the files of %s in %s/" EDITOR_DIR ": %s%s", member,
			       host->dir, node_error_words(r),
			       r == -EACCES ? "; run the command as the editor's user or as root"
					    : "");
}

/* The path of a hosted member's directory, followed by suffix. */
static int path_of(const struct host *host, const char *member, const char *suffix,
		   char ret_path[NODE_DATADIR_PATH_BYTES])
{
	char below[128];

	(void)snprintf(below, sizeof below, EDITOR_DIR "/" EDITOR_HOSTED_DIR "/%s%s", member,
		       suffix); /* a member's name fits */
	return node_datadir_path(host->dir, below, ret_path, NULL);
}

static int read_enrolment(const struct host *host, const char *member,
			  struct editor_enrolment *ret_enrolment,
			  struct catalog_buffer *ret_request)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	int r = path_of(host, member, "", dir);

	return r != 0 ? r
		      : editor_enrolment_read(dir, member, host->charter, ret_enrolment,
					      ret_request);
}

/* --- invite ----------------------------------------------------------------------------------- */

static bool has_file(const struct host *host, const char *member, const char *suffix)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return path_of(host, member, suffix, path) == 0 && access(path, F_OK) == 0;
}

static int read_new_member(const struct host *host, const char *spec,
			   struct catalog_member *ret_member)
{
	int status = tools_charter_change_member(host->call, NULL, spec,
						 TOOLS_CHARTER_CHANGE_NO_KEY, ret_member);
	const char *name = ret_member->name;

	if (status != 0)
		return status;
	if (ret_member->address_count > 0 || ret_member->node_count > 0)
		return tools_call_fail(host->call, TOOLS_EXIT_USAGE,
				       "a hosted member has no node; remove address= and node=");
	if (catalog_charter_member_named(host->charter, name) != NULL)
		return tools_call_fail(host->call, TOOLS_EXIT_REFUSED,
				       "%s is already a member; invite it with 'fedcat host invite "
				       "%s', or choose another name for a new member",
				       name, name);
	return 0;
}

/* A name alone must be that of a member, or of an institution that was invited before. */
static int read_name(const struct host *host, const char *name, struct catalog_member *ret_member)
{
	struct editor_enrolment enrolment = {.step = EDITOR_ENROLMENT_UNINVITED};
	int r = editor_settings_is_member(name) ? read_enrolment(host, name, &enrolment, NULL) : 0;

	if (r != 0)
		return fail_files(host, name, r);
	if (enrolment.step == EDITOR_ENROLMENT_UNINVITED)
		return tools_call_fail(host->call, TOOLS_EXIT_NOT_FOUND,
				       "no member is named '%.80s'; describe a new member as "
				       "\"NAME=TITLE,country=CC\"",
				       name);
	*ret_member = enrolment.member != NULL ? *enrolment.member : enrolment.applicant;
	return 0;
}

/* An unadopted key would be offered to the next applicant with this name. */
static int set_keys_aside(const struct host *host, const char *member)
{
	char pattern[128], to[2 * PATH_MAX];
	glob_t found = {0};
	int r = 0;

	(void)snprintf(pattern, sizeof pattern, "/" NODE_HOSTING_CUSTODY_DIR "/%s.*",
		       member);                            /* it fits */
	(void)tools_tree_find(host->dir, pattern, &found); /* or none */
	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		(void)snprintf(to, sizeof to, "%s/" NODE_STATE_KEY_SET_ASIDE "%s", host->dir,
			       strrchr(found.gl_pathv[i], '/') + 1); /* likewise */
		r = node_file_move(AT_FDCWD, found.gl_pathv[i], to, NODE_FILE_REPLACE);
	}
	globfree(&found);
	return r;
}

/* Move another institution's folder to NODE_STATE_SET_ASIDE. */
static int set_aside(const struct host *host, const char *member, bool is_new)
{
	char name[EDITOR_ENROLMENT_ASIDE_BYTES];
	int r = is_new ? set_keys_aside(host, member) : 0;

	if (r == 0)
		r = editor_enrolment_set_aside(host->dir, member, name);
	if (r == 0)
		tools_terminal_say(&host->call->err,
				   "The name %s belonged to another institution. Its accounts have "
				   "ended, and its files are now in %s/" NODE_STATE_SET_ASIDE
				   "/%s. Delete them when you no longer need them.",
				   member, host->dir, name);
	return r;
}

/* An operator may write a member's settings before inviting it. */
static bool has_only_settings(const struct host *host, const char *member)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	glob_t found = {0};
	size_t count;

	if (path_of(host, member, "", dir) == 0)
		(void)tools_tree_find(dir, "/*", &found); /* or none */
	count = found.gl_pathc;
	globfree(&found);
	return count == 1 && has_file(host, member, "/config");
}

/* Another institution inherits nothing.  A member's own enrolment is outdated if a restore has lost
 * its request. */
static int prepare_folder(const struct host *host, const struct catalog_member *member, bool is_new,
			  bool was_listed)
{
	const char *name = member->name, *user = tools_call_option(host->call, "user");
	struct editor_account account;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct editor_enrolment old;
	int r = read_enrolment(host, name, &old, NULL);

	if (r != 0 || !has_file(host, name, "") || has_only_settings(host, name) ||
	    (old.step == EDITOR_ENROLMENT_UNINVITED && was_listed) ||
	    (!is_new && old.step != EDITOR_ENROLMENT_TAKEN))
		return r;
	/* The invitation of a person who has an account there only corrects the description. */
	if ((r = path_of(host, name, "", dir)) != 0 ||
	    (is_new && was_listed && user != NULL && editor_store_read(dir, user, &account) == 0))
		return r;
	if (!editor_enrolment_describes(&old, member) || (!is_new && old.has_request) ||
	    (has_file(host, name, "/" EDITOR_ENROLMENT_OWNER_FILE) &&
	     has_file(host, name, "/" EDITOR_AUDIT_FILE) &&
	     !has_file(host, name, "/" EDITOR_STORE_DIR)))
		return set_aside(host, name, is_new);
	return is_new ? 0 : editor_enrolment_finish(dir);
}

static int add_member(const struct host *host, const struct catalog_member *member, bool is_new)
{
	struct catalog_value *answer = NULL;
	int r, status = tools_host_ask(host->call, "host-add", member->name, &answer);
	bool was_listed = !catalog_value_get_bool(answer, "changed");

	catalog_value_free(answer);
	if (status != 0)
		return status;
	r = prepare_folder(host, member, is_new, was_listed);
	if (r == 0 && is_new)
		r = editor_enrolment_invite(host->dir, member);
	return r == 0 ? 0 : fail_files(host, member->name, r);
}

static int count_account(const struct editor_account *account, void *count)
{
	(void)account;
	++*(size_t *)count;
	return 0;
}

/* Accounts outlive an invitation and `host remove`. */
static void report_other_accounts(const struct host *host, const char *member)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	size_t count = 0;

	if (path_of(host, member, "", dir) != 0 ||
	    editor_store_each(dir, count_account, &count, NULL) != 0 || count < 2)
		return;
	tools_terminal_say(&host->call->err,
			   "The editor of %s has %zu other account%s. Check who has access with "
			   "'fedcat editor users --member %s'.",
			   member, count - 1, count == 2 ? "" : "s", member);
}

/* The first account is an admin, and remains one when it is invited again. */
static const char *role_for(const struct host *host, const char *member, const char *user)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct editor_account account;
	size_t count = 0;

	if (path_of(host, member, "", dir) != 0 ||
	    editor_store_each(dir, count_account, &count, NULL) != 0)
		return NULL;
	return count == 0 || (editor_store_read(dir, user, &account) == 0 && account.is_admin)
		       ? "admin"
		       : "approver";
}

static void explain_invitation(const struct host *host, const char *member)
{
	const struct tools_terminal *t = &host->call->err;
	char path[NODE_DATADIR_PATH_BYTES];

	if (catalog_charter_member_named(host->charter, member) != NULL)
		tools_terminal_say(t,
				   "To publish, %s needs its recovery file or a new key, unless "
				   "this node keeps its key.",
				   member);
	else
		tools_terminal_say(t,
				   "When %s has created its key, 'fedcat host' shows the request "
				   "for the council.",
				   member);
	report_other_accounts(host, member);
	if (node_datadir_path(host->dir, EDITOR_DIR "/" EDITOR_ADDRESS_FILE, path, NULL) == 0 &&
	    access(path, F_OK) != 0)
		tools_terminal_say(t, "The editor has not run yet. Start it with 'fedcat editor "
				      "serve', at an https address.");
}

int tools_command_host_invite(const struct tools_call *call)
{
	const char *spec = call->words[0], *user = tools_call_option(call, "user");
	bool is_new = strchr(spec, '=') != NULL;
	struct catalog_member member = {0};
	struct host host;
	int status = open_host(call, &host);

	if (status == 0 && user != NULL && !editor_store_is_name(user))
		status = tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"--user: use 1 to %d bytes of visible text, such as a login "
			"name or an e-mail address",
			EDITOR_STORE_NAME_BYTES_MAX);
	if (status == 0)
		status = is_new ? read_new_member(&host, spec, &member)
				: read_name(&host, spec, &member);
	if (status == 0)
		status = add_member(&host, &member, is_new);
	if (user == NULL)
		user = member.name;
	if (status == 0)
		status = editor_commands_invite(call, member.name, user,
						role_for(&host, member.name, user));
	if (status == 0 && !call->json)
		explain_invitation(&host, member.name);
	catalog_charter_free(host.charter);
	return status;
}

/* --- waiting requests ------------------------------------------------------------------------- */

/* Append the member's request to a list, if it has one.  Returns 0 or a negative errno. */
static int add_request(const struct host *host, const struct catalog_value *row,
		       struct catalog_value *list)
{
	const struct catalog_value *kept =
		catalog_value_get(catalog_value_get(row, "custody"), "waiting");
	const char *member = catalog_value_get_text(row, "name");
	struct editor_enrolment enrolment;
	struct catalog_buffer text = {0};
	int r = read_enrolment(host, member, &enrolment, &text);

	if (r == 0 && (enrolment.step == EDITOR_ENROLMENT_WAITING || enrolment.has_next_key)) {
		bool is_join = !enrolment.has_next_key;
		const struct catalog_key *key =
			is_join ? &enrolment.applicant.key : &enrolment.next_key;
		struct editor_enrolment_key_text key_text = editor_enrolment_key_text(key);
		struct catalog_value *map = catalog_map_new();

		catalog_map_text(&map, "member", member);
		catalog_map_text(&map, "kind", is_join ? "join" : "rotate");
		catalog_map_text(&map, "key", key_text.hex);
		catalog_map_text(&map, "fingerprint", key_text.fingerprint);
		catalog_map_bool(&map, "kept", catalog_values_contain_text(kept, key_text.hex));
		catalog_map_bool(
			&map, "unsaved",
			catalog_value_get_bool(catalog_value_get(row, "custody"), "unsaved"));
		if (is_join)
			catalog_map_text_n(&map, "request", (const char *)text.bytes, text.len);
		else
			catalog_map_null(&map, "request");
		r = catalog_map_append(&map, list);
	}
	catalog_buffer_close(&text);
	return r;
}

/* Add "requests" to the answer of `hosted`: those of all members, or only of one. */
static int add_requests(const struct host *host, const char *only, struct catalog_value *answer)
{
	const struct catalog_value *members = catalog_value_get(answer, "members");
	struct catalog_value *list = catalog_value_new_list();
	const char *name = "hosted members";
	int r = list != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(members); i++) {
		name = catalog_value_get_text(catalog_value_at(members, i, NULL), "name");
		if (only == NULL || strcmp(name, only) == 0)
			r = add_request(host, catalog_value_at(members, i, NULL), list);
	}
	catalog_map_put(&r, answer, "requests", list);
	return r == 0 ? 0 : fail_files(host, name, r);
}

static bool is_join(const struct catalog_value *request)
{
	return strcmp(catalog_value_get_text(request, "kind"), "join") == 0;
}

static void print_summary(const struct tools_terminal *t, const struct catalog_value *request)
{
	tools_terminal_print(t, "%s asks %s. Confirm the fingerprint with its staff: %s\n",
			     catalog_value_get_text(request, "member"),
			     is_join(request) ? "to join" : "for a new key",
			     catalog_value_get_text(request, "fingerprint"));
	if (catalog_value_get_bool(request, "kept"))
		tools_terminal_print(t, "Its host keeps this key. State that in the motion, with "
					"--online --note.\n");
	if (catalog_value_get_bool(request, "unsaved"))
		tools_terminal_print(
			t, "The key is in no off-site backup yet. Wait for the next one.\n");
}

static void print_rotation(const struct tools_terminal *t, const struct catalog_value *request)
{
	tools_terminal_print(t, "fedcat charter propose --rotate %s=%s",
			     catalog_value_get_text(request, "member"),
			     catalog_value_get_text(request, "key"));
}

/* End a suggested command. */
static void print_dir(const struct tools_call *call)
{
	const char *dir = tools_call_option(call, "dir");

	if (dir != NULL) {
		tools_terminal_print(&call->out, " --dir ");
		tools_terminal_argument(&call->out, dir);
	}
	tools_terminal_print(&call->out, "\n");
}

static void print_next_steps(const struct host *host, const struct catalog_value *request)
{
	const char *member = catalog_value_get_text(request, "member");
	const struct tools_terminal *t = &host->call->out;
	char path[NODE_DATADIR_PATH_BYTES];

	tools_terminal_print(t, "\n");
	print_summary(t, request);
	tools_terminal_print(t, "If you are on the council:\n  ");
	if (!is_join(request)) {
		print_rotation(t, request);
	} else if (path_of(host, member, "/" EDITOR_ENROLMENT_REQUEST_FILE, path) == 0) {
		tools_terminal_print(t, "fedcat charter propose --admit-request ");
		tools_terminal_argument(t, path);
	}
	print_dir(host->call);
	tools_terminal_print(t,
			     "Otherwise, send the output of this command to a council member:\n"
			     "  fedcat host request %s",
			     member);
	print_dir(host->call);
}

int tools_command_host_list(const struct tools_call *call)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *requests;
	struct host host;
	int status = open_host(call, &host);

	if (status == 0)
		status = tools_host_ask(call, "hosted", NULL, &answer);
	if (status == 0)
		status = add_requests(&host, NULL, answer);
	if (status == 0)
		status = call->json ? tools_call_print_json(call, answer)
				    : tools_host_print_list(call, answer);
	requests = catalog_value_get(answer, "requests");
	for (size_t i = 0; status == 0 && !call->json && i < catalog_value_count(requests); i++)
		print_next_steps(&host, catalog_value_at(requests, i, NULL));
	catalog_value_free(answer);
	catalog_charter_free(host.charter);
	return status;
}

static void print_message(const struct tools_terminal *t, const struct catalog_value *request)
{
	print_summary(t, request);
	if (is_join(request)) {
		tools_terminal_print(t,
				     "Save this message as FILE and run:\n"
				     "  fedcat charter propose --admit-request FILE\n\n%s",
				     catalog_value_get_text(request, "request"));
		return;
	}
	tools_terminal_print(t, "Run:\n  ");
	print_rotation(t, request);
	tools_terminal_print(t,
			     "\nIf the old key was stolen, add --after N with the last genuine "
			     "checkpoint from:\n"
			     "  fedcat log --member %s --checkpoints\n",
			     catalog_value_get_text(request, "member"));
}

int tools_command_host_request(const struct tools_call *call)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *requests;
	struct host host;
	int status = open_host(call, &host);

	if (status == 0)
		status = tools_host_ask(call, "hosted", NULL, &answer);
	if (status == 0)
		status = add_requests(&host, call->words[0], answer);
	requests = catalog_value_get(answer, "requests");
	if (status == 0 && catalog_value_count(requests) == 0)
		status = tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
					 "no request%s%.80s is waiting; see 'fedcat host'",
					 call->word_count > 0 ? " of " : "",
					 call->word_count > 0 ? call->words[0] : "");
	if (status == 0 && call->json) {
		struct catalog_value *map =
			catalog_map_of("requests", catalog_value_clone(requests));

		status = tools_call_print_json(call, map);
		catalog_value_free(map);
	}
	for (size_t i = 0; status == 0 && !call->json && i < catalog_value_count(requests); i++) {
		tools_terminal_print(&call->out, "%s", i > 0 ? "\n" : "");
		print_message(&call->out, catalog_value_at(requests, i, NULL));
	}
	catalog_value_free(answer);
	catalog_charter_free(host.charter);
	return status;
}
