#include "tools/editor/account/restored.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "tools/command/backup/rollback.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/session.h"

struct visit {
	const char *host_dir, *dir;
	struct editor_restoration mark;
	int count;
};

bool editor_restored_is_delayed(const char *host_dir, const struct editor_account *account)
{
	return account->restored.is_delayed &&
	       node_age_elapsed(host_dir, account->restored.start, (int64_t)time(NULL)) <
		       EDITOR_SESSION_RESTRICTED_S;
}

int editor_restored_list(const struct editor_account *account, void *names)
{
	struct catalog_buffer *text = names;

	return account->restored.start.wall_s == 0
		       ? 0
		       : catalog_buffer_print(text, "%s%s", text->len > 0 ? ", " : "",
					      account->name);
}

void editor_restored_find_editors(const char *host_dir, glob_t *ret_dirs)
{
	*ret_dirs = (glob_t){0};
	(void)tools_tree_find(host_dir, "", ret_dirs); /* or none */
	(void)tools_tree_find(host_dir, "/" EDITOR_HOSTED_DIR "/*", ret_dirs);
}

/* --- fedcat restore --------------------------------------------------------------------------- */

static int mark(struct editor_account *account, void *visit)
{
	account->restored = ((struct visit *)visit)->mark;
	account->tokens_revision = ++account->revision; /* which ends its proposals too */
	account->reset = (struct editor_reset){0};
	memset(account->sessions, 0, sizeof account->sessions);
	if (account->invitation.hash[0] != '\0') { /* it stays visible as an expired one */
		memset(account->invitation.hash, '0', sizeof account->invitation.hash - 1);
		account->invitation.expires_s = account->restored.start.wall_s;
	}
	return 0;
}

/* A directory can list a replaced file again. */
static int mark_account(const struct editor_account *account, void *arg)
{
	struct visit *visit = arg;

	if (account->restored.start.wall_s == visit->mark.start.wall_s &&
	    strcmp(account->restored.backup, visit->mark.backup) == 0)
		return 0;
	visit->count++;
	return editor_store_change(visit->dir, account->name, false, mark, visit);
}

static int mark_editor(const char *host_dir, const char *dir, const char *backup_time)
{
	struct visit visit = {.dir = dir,
			      .mark = {.start = node_age_begin(host_dir, (int64_t)time(NULL)),
				       .is_delayed = true}};
	char detail[EDITOR_AUDIT_TEXT_BYTES_MAX];
	struct catalog_buffer names = {0};
	int r;

	(void)snprintf(visit.mark.backup, sizeof visit.mark.backup, "%s",
		       backup_time); /* a time fits */
	r = editor_store_each(dir, mark_account, &visit, NULL);
	if (r == 0 && visit.count > 0 &&
	    (r = editor_store_each(dir, editor_restored_list, &names, NULL)) == 0) {
		(void)snprintf(detail, sizeof detail, "%s: %.*s", backup_time, (int)names.len,
			       (const char *)names.bytes); /* Home has the whole list */
		r = editor_audit_write(dir, &(struct editor_audit_event){.action = "restore-host",
									 .detail = detail});
	}
	catalog_buffer_close(&names);
	return r != 0 ? r : visit.count;
}

int editor_restored_run(const struct tools_call *call)
{
	return tools_command_restore_run(call, mark_editor);
}

int editor_restored_run_rollback(const struct tools_call *call)
{
	return tools_command_rollback_run(call, mark_editor);
}

/* --- the end of the delay --------------------------------------------------------------------- */

static int release(struct editor_account *account, void *unused)
{
	(void)unused;
	account->restored.is_delayed = false;
	return 0;
}

static int release_account(const struct editor_account *account, void *arg)
{
	struct visit *visit = arg;

	if (!editor_restored_is_delayed(visit->host_dir, account))
		return 0;
	visit->count++;
	return editor_store_change(visit->dir, account->name, false, release, NULL);
}

int editor_restored_end_delay(const char *host_dir, const char *dir, const char *user)
{
	struct visit visit = {.host_dir = host_dir, .dir = dir};
	int r = editor_store_each(dir, release_account, &visit, NULL);

	if (r == 0 && visit.count > 0)
		r = editor_audit_write(
			dir, &(struct editor_audit_event){.action = "end-delay", .user = user});
	return r != 0 ? r : visit.count;
}

static int report(const struct tools_call *call, int count)
{
	struct catalog_value *answer = catalog_map_of("accounts", catalog_value_new_int(count));
	int status = call->json ? tools_call_print_json(call, answer) : 0;

	catalog_value_free(answer);
	if (!call->json && count == 0)
		tools_terminal_say(&call->out, "None of these accounts is delayed by a restore.");
	else if (!call->json)
		tools_terminal_say(&call->out, "The delay has ended for %d account%s.", count,
				   count == 1 ? "" : "s");
	return status;
}

int editor_restored_run_end(const struct tools_call *call)
{
	const char *member = tools_call_option(call, "member");
	bool is_for_all = tools_call_option(call, "all") != NULL, is_found = false;
	char node[NODE_DATADIR_PATH_BYTES], host_dir[NODE_DATADIR_PATH_BYTES];
	int r, count = 0, status = tools_call_dir(call, node);
	glob_t dirs = {0};

	if (status == 0 && is_for_all && member != NULL)
		status = tools_call_fail(call, TOOLS_EXIT_USAGE,
					 "give either --member or --all, not both");
	if (status != 0)
		return status;
	if ((r = node_datadir_path(node, EDITOR_DIR, host_dir, NULL)) == 0)
		editor_restored_find_editors(host_dir, &dirs);
	for (size_t i = 0; r >= 0 && i < dirs.gl_pathc; i++)
		if (is_for_all ||
		    (member == NULL
			     ? i == 0
			     : i > 0 && strcmp(strrchr(dirs.gl_pathv[i], '/') + 1, member) == 0)) {
			is_found = true;
			r = editor_restored_end_delay(host_dir, dirs.gl_pathv[i], NULL);
			count += r;
		}
	globfree(&dirs);
	if (r < 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED,
				       "cannot change the accounts in %s/" EDITOR_DIR ": %s", node,
				       node_error_words(r));
	return is_found ? report(call, count)
			: tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
					  "%.80s has no editor in %s; see 'fedcat host'",
					  member != NULL ? member : "this node's member", node);
}
