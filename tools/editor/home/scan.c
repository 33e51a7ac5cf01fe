#include "tools/editor/home/scan.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/answer/scan_results.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/response.h"
#include "tools/scan/directory.h"
#include "tools/scan/report.h"

#define PROPOSAL "scan-proposal"  /* in the editor's directory: the name of its author */
#define PROPOSER "fedcat publish" /* of a scan that replaces dropped results */
#define LATE_S   60               /* after which a request should have been taken */

static pthread_mutex_t posting = PTHREAD_MUTEX_INITIALIZER;

/* The user who proposed a scan; "" if there is none. */
static void read_proposal(const struct editor *editor, char ret_user[EDITOR_USER_BYTES])
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};

	memset(ret_user, 0, EDITOR_USER_BYTES);
	if (editor->settings.needs_two_people &&
	    node_datadir_path(editor->dir, PROPOSAL, path, NULL) == 0 &&
	    node_datadir_read(path, EDITOR_USER_BYTES - 1, &text, NULL) == 0 && text.len > 0 &&
	    catalog_utf8_check((const char *)text.bytes, text.len) == 0)
		memcpy(ret_user, text.bytes, text.len);
	catalog_buffer_close(&text);
}

static int64_t count_of(const struct catalog_value *status, const char *key)
{
	return (int64_t)catalog_value_get_count(status, key);
}

static void add_result(struct node_view *view, const struct catalog_value *status)
{
	const struct catalog_value *problems = catalog_value_get(status, "problems");
	const char *outcome = catalog_value_get_text(status, "outcome");
	struct node_view *list = node_view_list(view, "problems");

	node_view_time(view, "date", NODE_VIEW_MOMENT, catalog_value_get_text(status, "time"));
	node_view_flag(view, "complete", strcmp(outcome, "complete") == 0);
	node_view_flag(view, "failed", strcmp(outcome, "failed") == 0);
	node_view_flag(view, "unclear", catalog_value_get_bool(status, "unclear"));
	node_view_number(view, "new", count_of(status, "new"));
	node_view_number(view, "changed", count_of(status, "changed"));
	node_view_number(view, "unchanged", count_of(status, "unchanged"));
	node_view_count(view, "troubled", count_of(status, "problem_count"));
	node_view_flag(view, "more",
		       catalog_value_get_count(status, "problem_count") >
			       catalog_value_count(problems));
	for (size_t i = 0; i < catalog_value_count(problems); i++) {
		const struct catalog_value *problem = catalog_value_at(problems, i, NULL);
		const char *state = catalog_value_get_text(problem, "state");
		struct node_view *item = node_view_map(list, NULL);

		node_view_copy(item, problem, "id url what");
		node_view_flag(item, "is_mismatch", strcmp(state, "mismatch") == 0);
		node_view_flag(item, "is_gone", strcmp(state, "gone") == 0);
		node_view_flag(item, "is_failed", strcmp(state, "failed") == 0);
		node_view_flag(item, "is_page", strcmp(state, "page") == 0);
		node_view_flag(item, "is_large", strcmp(state, "too_large") == 0);
	}
}

static bool has_quota(const struct editor *editor)
{
	return editor->hosted[0] == '\0' ||
	       tools_scan_hosted_has_quota(editor->node_dir, editor->hosted);
}

/* Add the draft of a hosted member's scan.  Returns whether one is being made. */
static bool add_draft(const struct editor *editor, struct node_view *view)
{
	char room[NODE_DATADIR_PATH_BYTES];
	struct tools_spool_file run =
		tools_scan_hosted_file(editor->node_dir, "run", editor->hosted, room);
	struct editor_draft *list = NULL;
	size_t count = 0, i = 0;

	if (tools_spool_exists(&run))
		return true;
	(void)editor_drafts_list(editor->drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count,
				 &(struct node_error){0}); /* then there is no link */
	while (i < count &&
	       (list[i].kind != EDITOR_DRAFT_SCAN || list[i].counts[EDITOR_OUTCOME_CHANGED] == 0))
		i++;
	node_view_text(view, "scan_draft", i < count ? list[i].id : "");
	editor_drafts_list_free(list, count);
	return false;
}

/* Returns whether the state is about to change. */
static bool add_state(struct editor_request *request)
{
	const struct editor *editor = request->editor;
	char room[NODE_DATADIR_PATH_BYTES];
	const char *dir = tools_scan_hosted_dir(editor->node_dir, editor->hosted, room);
	/* A scan takes the lock before it removes the request, and unlocks after its last status.
	 */
	int64_t requested_s = tools_scan_directory_requested_s(dir);
	bool is_running = tools_scan_directory_is_locked(dir);
	bool is_late =
		requested_s != 0 &&
		(int64_t)time(NULL) - requested_s >
			LATE_S + (editor->hosted[0] != '\0' ? TOOLS_SCAN_HOSTED_SECONDS_MAX : 0);
	struct catalog_value *status =
		tools_scan_directory_read(dir, TOOLS_SCAN_STATUS, TOOLS_SCAN_STATUS_BYTES_MAX);
	struct node_view *view = node_view_map(request->view, "scan"), *part;
	char proposer[EDITOR_USER_BYTES];

	if (!is_running && editor->hosted[0] != '\0')
		is_running = add_draft(editor, view);
	if (is_running) {
		bool is_current = strcmp(catalog_value_get_text(status, "outcome"), "running") == 0;
		int64_t files = is_current ? count_of(status, "files") : 0;

		part = node_view_map(view, "running");
		node_view_flag(part, "counted", files > 0);
		node_view_number(part, "done", count_of(status, "done"));
		node_view_number(part, "files", files);
		node_view_print(part, "percent", "%.0f",
				files > 0 ? 100.0 * (double)count_of(status, "done") / (double)files
					  : 0.0);
	} else if (requested_s != 0) {
		node_view_flag(node_view_map(view, "requested"), "late", is_late);
	} else {
		read_proposal(request->editor, proposer);
		part = node_view_map(view, "idle");
		node_view_flag(part, "has_quota", has_quota(editor));
		node_view_text(part, "proposer", proposer);
		node_view_flag(part, "is_own", strcasecmp(proposer, request->user.name) == 0);
	}
	if (!is_running && status != NULL)
		add_result(node_view_map(view, "last"), status);
	catalog_value_free(status);
	return is_running || (requested_s != 0 && !is_late);
}

void editor_scan_add(struct editor_request *request)
{
	(void)add_state(request); /* only the page of the scan reloads itself */
}

int editor_scan_show(struct editor_request *request)
{
	int r = add_state(request) ? editor_response_header(request, "Refresh", "3") : 0;

	editor_response_warn_rotation(request);
	return r != 0 ? r : editor_response_page(request, "scan", NODE_WORDS("File scan"));
}

static int write_file(const struct editor *editor, const char *name, const char *text,
		      struct node_error *error)
{
	const struct catalog_span bytes = {(const uint8_t *)text, strlen(text)};
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(editor->dir, name, path, error);

	return r != 0 ? r : node_datadir_write(path, bytes, 0600, error);
}

static int start(const struct editor *editor, struct node_error *error)
{
	return editor->hosted[0] != '\0'
		       ? tools_scan_hosted_request(editor->node_dir, editor->hosted, error)
		       : tools_scan_directory_request(editor->node_dir, error);
}

static int act(struct editor_request *request)
{
	const struct editor *editor = request->editor;
	const char *user = request->user.name;
	bool cancels = strcmp(editor_request_field(request, "action"), "cancel") == 0;
	char proposer[EDITOR_USER_BYTES], dir[NODE_DATADIR_PATH_BYTES];
	int r;

	tools_scan_hosted_dir(editor->node_dir, editor->hosted, dir);
	read_proposal(editor, proposer);
	if (cancels ? proposer[0] == '\0'
		    : tools_scan_directory_requested_s(dir) != 0 ||
			      tools_scan_directory_is_locked(dir) || !has_quota(editor))
		return 0; /* the page was outdated */
	if (!cancels && editor->settings.needs_two_people && proposer[0] == '\0') {
		r = editor_gate_record_first(request, "scan-propose", NULL);
		return r != 0 ? r : write_file(editor, PROPOSAL, user, &request->error);
	}
	if (!cancels && strcasecmp(proposer, user) == 0)
		return node_error_set(&request->error, -EPERM,
				      "you proposed this scan, so another approver must start it");
	r = editor_gate_record_first(request, cancels ? "scan-cancel" : "scan-start", proposer);
	if (r == 0)
		r = tools_tree_remove(editor->dir, PROPOSAL, &request->error);
	return r != 0 || cancels ? r : start(editor, &request->error);
}

int editor_scan_post(struct editor_request *request)
{
	int r;

	(void)pthread_mutex_lock(&posting); /* cannot fail */
	r = act(request);
	(void)pthread_mutex_unlock(&posting); /* likewise */
	return r != 0 ? r : editor_response_redirect(request, NULL, "/scan");
}

int editor_scan_declare_rule(const struct editor *host, struct node_error *ret_error)
{
	return host->settings.needs_two_people
		       ? write_file(host, NODE_SCAN_RESULTS_TWO_PEOPLE, "", ret_error)
		       : tools_tree_remove(host->dir, NODE_SCAN_RESULTS_TWO_PEOPLE, ret_error);
}

/* Start or propose the scan that a file of the node asks for.  The file stays while it must wait.
 */
static int schedule(struct editor *editor, const char *path, struct node_error *error)
{
	const struct editor_audit_event event = {
		.action = editor->settings.needs_two_people ? "scan-propose" : "scan-start",
		.user = PROPOSER};
	char proposer[EDITOR_USER_BYTES], dir[NODE_DATADIR_PATH_BYTES];

	tools_scan_hosted_dir(editor->node_dir, editor->hosted, dir);
	if (tools_scan_directory_is_locked(dir) || !has_quota(editor) || unlink(path) != 0)
		return 0;
	read_proposal(editor, proposer);
	if (proposer[0] != '\0' || tools_scan_directory_requested_s(dir) != 0)
		return 0;
	(void)editor_gate_record(editor, &event); /* it logs a failure */
	return editor->settings.needs_two_people ? write_file(editor, PROPOSAL, PROPOSER, error)
						 : start(editor, error);
}

void editor_scan_tick(struct editor *host, struct editor_tenants *tenants)
{
	glob_t found = {0};

	(void)tools_tree_find(host->node_dir, "/" NODE_SCAN_RESULTS_OUTDATED "*", &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *path = found.gl_pathv[i], *member = strrchr(path, '.') + 1;
		struct editor *editor = host;
		struct node_error error;

		if (member[0] != '\0' && editor_tenants_find(tenants, member, &editor) != 0) {
			(void)unlink(path); /* nobody could sign the results */
			continue;
		}
		(void)pthread_mutex_lock(&posting); /* cannot fail */
		if (schedule(editor, path, &error) != 0)
			node_log_line(host->log, NODE_LOG_WARNING, "cannot schedule a scan: %s",
				      error.text);
		(void)pthread_mutex_unlock(&posting); /* likewise */
	}
	globfree(&found);
}
