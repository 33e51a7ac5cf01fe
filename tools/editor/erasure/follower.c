#include "tools/editor/erasure/follower.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/clock.h"
#include "node/home/state.h"
#include "tools/command/call.h"
#include "tools/editor/attachment/deletion.h"
#include "tools/editor/draft/erased.h"
#include "tools/editor/dashboard/headers.h"
#include "tools/editor/inbox/store.h"
#include "tools/editor/inbox/terms_copy.h"
#include "tools/scan/hosted.h"

#define READ_MS     500 /* of one tick; a long log takes several */
#define REPEAT_MS   30000
#define RECOVERY_MS 5000
#define FILES_MS    (3600 * 1000)
#define REMOVAL_S   3600 /* the longest wait for a removal that has stalled */

struct editor_followed {
	struct node_erasures set;
	uint64_t next, due_ms, files_due_ms;
	int64_t erased_s; /* of the latest erasure */
	/* Cleanings still to do.  The second finds copies that were being written during the first.
	 */
	unsigned pass_count;
	bool is_behind;  /* the log may have unread entries */
	bool has_copies; /* the member had a folder when that was last checked */
	bool is_filled;  /* older requests have got their copies of the terms */
};

/* Returns 0 at the end of the log, -EAGAIN before it, or as node_client_call(). */
static int read_page(struct node_client *client, const char *member, struct editor_followed *log)
{
	struct catalog_value *request = tools_call_request("erasures"), *page = NULL;
	const struct catalog_value *list;
	struct node_error error;
	int r;

	catalog_map_text(&request, "member", member);
	catalog_map_count(&request, "from", log->next);
	r = node_client_call(client, request, &page, &error);
	if (r == 0)
		r = node_erasures_add_page(&log->set, page);
	if (r == 0 && catalog_value_get_count(page, "next") < log->next) {
		node_erasures_close(&log->set);
		*log = (struct editor_followed){.has_copies = true};
	} else if (r == 0) {
		log->next = catalog_value_get_count(page, "next");
	}
	list = catalog_value_get(page, "erasures");
	if (catalog_value_count(list) > 0) {
		log->erased_s = catalog_value_get_int(
			catalog_value_at(list, catalog_value_count(list) - 1, NULL), "time_s", 0);
		log->pass_count = 2;
		log->due_ms = log->files_due_ms = 0;
	}
	if (r == 0 && log->next < catalog_value_get_count(page, "size"))
		r = -EAGAIN;
	catalog_value_free(page);
	return r;
}

/* Clean each of a member's paths, also after an error.  Returns the most serious one. */
static int clean_paths(struct editor *editor, bool is_own, const struct node_erasures *set,
		       size_t *ret_discarded)
{
	int worst = 0;

	for (const struct node_state *state = node_state_table; state->pattern != NULL; state++) {
		int r = 0;

		if (((state->flags & NODE_STATE_HOSTED) == 0) != is_own)
			continue;
		if (state->format == NODE_STATE_INBOX)
			r = editor_inbox_erase(editor->dir, set);
		else if (state->format == NODE_STATE_DRAFTS)
			r = editor_erased_clean(editor->drafts, set, ret_discarded);
		else if (state->format == NODE_STATE_HEADERS)
			r = editor_headers_erase(editor, set);
		if (r != 0 && (worst == 0 || worst == -EBUSY))
			worst = r;
	}
	return worst;
}

/* A removal of personal data knows its text, so it cleans drafts and requests more exactly.  It
 * does that before it becomes "published", and must come first. */
static bool awaits_removal(struct editor *editor)
{
	struct editor_draft *list = NULL;
	size_t count = 0;
	bool awaits = false;

	(void)editor_drafts_list(editor->drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count,
				 NULL); /* the cleaning reports the error */
	for (size_t i = 0; i < count; i++)
		awaits |= list[i].kind == EDITOR_DRAFT_PERSONAL_DATA &&
			  (list[i].state == EDITOR_DRAFT_PUBLISHING || list[i].is_partial) &&
			  llabs((long long)(time(NULL) - list[i].changed_s)) < REMOVAL_S;
	editor_drafts_list_free(list, count);
	return awaits;
}

static void clean(const struct editor_follower *follower, const char *member, bool is_own,
		  struct editor_followed *log)
{
	struct editor *editor = follower->host;
	size_t discarded = 0;
	int r = is_own ? 0 : editor_tenants_find(follower->tenants, member, &editor);

	if (r == 0 && awaits_removal(editor))
		return; /* until the next tick */
	tools_spool_expire(editor->node_dir, is_own ? "" : member, log->erased_s);
	if (r == 0)
		r = clean_paths(editor, is_own, &log->set, &discarded);
	if (r == 0 && !is_own)
		r = tools_scan_hosted_erase(editor->node_dir, member, log->erased_s);
	if (discarded > 0)
		node_log_line(editor->log, NODE_LOG_INFO,
			      "open drafts of %s discarded because of an erasure: %zu", member,
			      discarded);
	if (r != 0 && r != -EBUSY)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "cannot remove erased listings of %s from the editor: %s; will retry",
			      member, node_error_words(r));
	log->pass_count -= r == 0;
	log->due_ms = node_clock_ms() + REPEAT_MS;
}

static bool has_folder(const struct editor *host, const char *member, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return (size_t)snprintf(path, sizeof path, "%s/" EDITOR_HOSTED_DIR "/%s/%s", host->dir,
				member, name) < sizeof path &&
	       access(path, F_OK) == 0;
}

/* Apply the erasures to the attached files, and delete those whose retention has ended. */
static void clean_files(const struct editor_follower *follower, const char *member, bool is_own,
			struct editor_followed *log)
{
	struct editor *editor = follower->host;
	int r = 0;

	if (is_own || has_folder(editor, member, EDITOR_ATTACHMENT_DIR)) {
		r = is_own ? 0 : editor_tenants_find(follower->tenants, member, &editor);
		if (r == 0)
			r = editor_deletion_run(editor, &log->set, log->next);
	}
	if (r != 0 && r != -EBUSY)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "cannot check the attached files of %s: %s; will retry", member,
			      node_error_words(r));
	log->files_due_ms = node_clock_ms() + (r == 0        ? FILES_MS
					       : r == -EBUSY ? RECOVERY_MS
							     : REPEAT_MS);
}

/* Copy the terms of older requests before they are pruned.  The erasures have been applied. */
static void fill_requests(const struct editor_follower *follower, struct node_client *client,
			  const char *member, bool is_own, struct editor_followed *log)
{
	struct editor *editor = follower->host;
	int r = 0;

	if (is_own || has_folder(editor, member, EDITOR_INBOX_DIR)) {
		r = is_own ? 0 : editor_tenants_find(follower->tenants, member, &editor);
		if (r == 0)
			r = editor_inbox_terms_fill(client, member, editor->dir,
						    node_clock_ms() + READ_MS);
	}
	if (r != 0 && r != -EAGAIN)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "cannot store the terms of older requests to %s: %s; will retry",
			      member, node_error_words(r));
	log->is_filled = r == 0;
	log->is_behind |= r == -EAGAIN; /* continue at the next tick */
}

/* Mark the logs whose size has changed, and those of members that may have a new folder. */
static void find_growth(struct editor_follower *follower, struct node_client *client,
			const char *own)
{
	const struct catalog_charter *charter = follower->charter->charter;
	struct catalog_value *sizes = NULL;

	if (!tools_activity_ask(&follower->activity, client, &sizes))
		return;
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const char *member = catalog_charter_member_at(charter, i)->name;
		struct editor_followed *log = &follower->logs[i];

		if (log->has_copies &&
		    catalog_value_get_int(sizes, member, -1) == (int64_t)log->next)
			continue;
		log->is_behind = log->has_copies =
			strcmp(member, own) == 0 || has_folder(follower->host, member, "drafts") ||
			has_folder(follower->host, member, EDITOR_ATTACHMENT_DIR);
	}
	catalog_value_free(sizes);
}

void editor_follower_tick(struct editor_follower *follower)
{
	struct editor_charter *charter = editor_take_charter(follower->host);
	size_t count = catalog_charter_member_count(charter->charter);
	uint64_t now_ms = node_clock_ms();
	struct node_client *client = NULL;
	char own[EDITOR_MEMBER_BYTES];
	struct node_error error;
	int r;

	if (charter == follower->charter) {
		editor_return_charter(follower->host, charter);
	} else { /* an amendment can truncate a log */
		editor_follower_close(follower);
		follower->charter = charter;
		follower->logs = calloc(count, sizeof *follower->logs);
	}
	if (follower->logs == NULL || editor_connect(follower->host, &client, &error) != 0) {
		editor_follower_close(follower); /* the node may return with another store */
		return;
	}
	r = editor_member(follower->host, own, &error); /* "" on a mirror */
	find_growth(follower, client, own);
	if (r != 0 && r != -EREMOTE)
		follower->activity = (struct tools_activity){0};
	for (size_t i = 0; i < count; i++) {
		struct editor_followed *log = &follower->logs[i];
		const char *member;
		bool is_own;

		if (!log->has_copies ||
		    (!log->is_behind && log->pass_count == 0 && now_ms < log->files_due_ms))
			continue;
		member = catalog_charter_member_at(charter->charter, i)->name;
		is_own = strcmp(member, own) == 0;
		do
			r = read_page(client, member, log);
		while (r == -EAGAIN && node_clock_ms() < now_ms + READ_MS);
		log->is_behind = r != 0;
		if (r == 0 && log->pass_count > 0 && node_clock_ms() >= log->due_ms)
			clean(follower, member, is_own, log);
		if (r == 0 && node_clock_ms() >= log->files_due_ms)
			clean_files(follower, member, is_own, log);
		if (r == 0 && !log->is_filled && node_clock_ms() >= now_ms + READ_MS)
			log->is_behind = true;
		else if (r == 0 && !log->is_filled)
			fill_requests(follower, client, member, is_own, log);
	}
	node_client_close(client);
}

void editor_follower_close(struct editor_follower *follower)
{
	for (size_t i = 0;
	     follower->logs != NULL && i < catalog_charter_member_count(follower->charter->charter);
	     i++)
		node_erasures_close(&follower->logs[i].set);
	free(follower->logs);
	editor_return_charter(follower->host, follower->charter);
	follower->logs = NULL;
	follower->charter = NULL;
	follower->activity = (struct tools_activity){0};
}
