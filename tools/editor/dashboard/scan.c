#include "tools/editor/dashboard/scan.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "node/answer/scan_results.h"
#include "node/home/services.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/consent.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/state.h"
#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/response.h"
#include "tools/scan/directory.h"
#include "tools/scan/report.h"

#define OLD_PROPOSAL "scan-proposal" /* of version 0.6.0: the name of its author */
#define LATE_S       60              /* after which a request should have been taken */

static struct editor_state_file proposal_file = EDITOR_STATE_FILE("scan-proposal.json", 4096, true);

/* Lock the proposal, and return it if it is pending.  Close *ret_state in every case. */
static struct editor_consent open_proposal(const struct editor *editor,
					   struct editor_state *ret_state)
{
	struct editor_consent proposal = {0};

	if (editor_state_open(editor->dir, &proposal_file, ret_state, NULL) != 0 ||
	    !editor->settings.needs_two_people)
		return proposal;
	proposal = editor_consent_read(ret_state->map, "proposer");
	if (proposal.name[0] == '\0')
		(void)node_services_read(editor->dir, OLD_PROPOSAL, proposal.name,
					 sizeof proposal.name);               /* or "" */
	(void)editor_consent_check(editor->dir, EDITOR_CONSENT_S, &proposal); /* or it is cleared */
	return proposal;
}

static int save_proposal(struct editor_state *state, const struct editor_consent *proposal,
			 struct node_error *error)
{
	int r = tools_tree_remove(state->dir, OLD_PROPOSAL, error);

	if (r != 0 || proposal->name[0] == '\0')
		return r != 0 ? r : tools_tree_remove(state->dir, proposal_file.name, error);
	editor_consent_write(proposal, "proposer", &state->map);
	return editor_state_save(state, error);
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
	struct editor_state state;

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
		part = node_view_map(view, "idle");
		node_view_flag(part, "has_quota", has_quota(editor));
		(void)editor_consent_show(request, open_proposal(editor, &state), part);
		editor_state_close(&state);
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

static int start(const struct editor *editor, struct node_error *error)
{
	return editor->hosted[0] != '\0'
		       ? tools_scan_hosted_request(editor->node_dir, editor->hosted, error)
		       : tools_scan_directory_request(editor->node_dir, error);
}

int editor_scan_post(struct editor_request *request)
{
	static const struct editor_consent_action scan = {"scan-propose", "scan-start",
							  "scan-cancel"};
	const struct editor *editor = request->editor;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct editor_state state;
	struct editor_consent proposal = open_proposal(editor, &state);
	bool is_outdated, is_due = false;
	int r = 0;

	tools_scan_hosted_dir(editor->node_dir, editor->hosted, dir);
	is_outdated = strcmp(editor_request_field(request, "action"), "cancel") == 0
			      ? proposal.name[0] == '\0'
			      : tools_scan_directory_requested_s(dir) != 0 ||
					tools_scan_directory_is_locked(dir) || !has_quota(editor);
	if (!is_outdated &&
	    (r = editor_consent_step(request, &scan, proposal.name, &proposal, &is_due)) == 0)
		r = save_proposal(&state, &proposal, &request->error);
	if (r == 0 && is_due)
		r = start(editor, &request->error);
	editor_state_close(&state);
	return r != 0 ? r : editor_response_redirect(request, NULL, "/scan");
}

int editor_scan_declare_rule(const struct editor *host, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(host->dir, NODE_SCAN_RESULTS_TWO_PEOPLE, path, ret_error);

	if (r != 0)
		return r;
	return host->settings.needs_two_people
		       ? node_datadir_write(path, (struct catalog_span){(const uint8_t *)"", 0},
					    0600, ret_error)
		       : tools_tree_remove(host->dir, NODE_SCAN_RESULTS_TWO_PEOPLE, ret_error);
}

/* Start or propose the scan that a file of the node asks for.  The file stays while it must wait.
 */
static int schedule(struct editor *editor, const char *path, struct node_error *error)
{
	const struct editor_audit_event event = {
		.action = editor->settings.needs_two_people ? "scan-propose" : "scan-start",
		.user = EDITOR_CONSENT_AUTOMATIC};
	const struct editor_consent automatic = {.name = EDITOR_CONSENT_AUTOMATIC};
	char dir[NODE_DATADIR_PATH_BYTES];
	struct editor_state state;
	int r = 0;

	tools_scan_hosted_dir(editor->node_dir, editor->hosted, dir);
	if (tools_scan_directory_is_locked(dir) || !has_quota(editor) || unlink(path) != 0)
		return 0;
	if (open_proposal(editor, &state).name[0] == '\0' &&
	    tools_scan_directory_requested_s(dir) == 0) {
		(void)editor_gate_record(editor, &event); /* it logs a failure */
		r = editor->settings.needs_two_people ? save_proposal(&state, &automatic, error)
						      : start(editor, error);
	}
	editor_state_close(&state);
	return r;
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
		if (schedule(editor, path, &error) != 0)
			node_log_line(host->log, NODE_LOG_WARNING, "cannot schedule a scan: %s",
				      error.text);
	}
	globfree(&found);
}
