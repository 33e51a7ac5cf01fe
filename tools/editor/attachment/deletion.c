/* tools/editor/attachment/deletion.c - applies the rule for deleting stored files; deletion.h
 * has an example.
 *
 * Each file has a note with two values.  `since` is the first entry of the log that can release
 * the file, and `released` is the time at which the wait for its deletion began.
 * editor_deletion_judge() moves the file between these cases, in this order:
 *
 *   erased    unused, and erased at or after `since`       delete it at once
 *   needed    used, or no entry at or after `since`        cancel any wait
 *   released  unused, and the log is confirmed             begin the wait
 *   expired   released for at least retention-days         delete it
 *
 * A log is confirmed if no other node is known or suspected to have a longer one.  Otherwise, a
 * newer entry that uses the file may still arrive, so the wait neither begins nor ends.
 */
#include "tools/editor/attachment/deletion.h"

#include <assert.h>
#include <errno.h>
#include <search.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/attached.h"
#include "node/answer/attached.h"
#include "tools/command/call.h"

#define DAY_S 86400

/* --- the uses of files -------------------------------------------------------------------- */

/* Add one response.  It takes keys, which may be NULL; after is then read and updated. */
static int ask(struct node_client *client, const struct editor *editor, struct catalog_value *keys,
	       char after[CATALOG_HASH_HEX_BYTES], struct editor_file_uses *uses,
	       struct node_error *error)
{
	struct catalog_value *request = tools_call_request("files"), *page = NULL;
	const struct catalog_value *rows;
	int r;

	catalog_map_optional(&request, "member", editor->hosted[0] != '\0' ? editor->hosted : NULL);
	catalog_map_optional(&request, "after", after[0] != '\0' ? after : NULL);
	catalog_map_optional(&request, "names", uses->lang);
	if (keys != NULL)
		catalog_map_value(&request, "keys", keys);
	r = node_client_call(client, request, &page, error);
	rows = catalog_value_get(page, "listings");
	for (size_t i = 0; i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);

		catalog_map_put(&r, uses->listings, catalog_value_get_text(row, "key"),
				catalog_value_clone(row));
	}
	uses->is_confirmed &= catalog_value_get_bool(page, "confirmed");
	uses->is_recovering |= catalog_value_get_bool(page, "recovering");
	uses->log_size = catalog_value_get_count(page, "size");
	uses->retention_s = catalog_value_get_int(page, "retention_days", 0) * DAY_S;
	(void)snprintf(after, CATALOG_HASH_HEX_BYTES, "%s",
		       catalog_value_get_text(page, "next")); /* a key fits */
	catalog_value_free(page);
	return r;
}

static void collect_key(void *keys, struct editor_attachment *file)
{
	catalog_map_named(keys, file->key, catalog_value_new_int(0));
}

/* The host's connection is used, because erasures also apply after `fedcat host remove`. */
int editor_deletion_find_uses(const struct editor *editor, bool has_current, const char *lang,
			      struct editor_file_uses *ret_uses, struct node_error *ret_error)
{
	struct catalog_value *keys = catalog_map_new();
	char after[CATALOG_HASH_HEX_BYTES] = "";
	struct node_client *client = NULL;
	int r = editor_attachment_visit(editor->dir, collect_key, &keys);

	*ret_uses = (struct editor_file_uses){
		.listings = catalog_map_new(), .is_confirmed = true, .lang = lang};
	if (r == 0 && (keys == NULL || ret_uses->listings == NULL))
		r = -ENOMEM;
	if (r == 0 && (has_current || catalog_value_count(keys) > 0))
		r = editor_connect(editor->host, &client, ret_error);
	for (; r == 0 && has_current; has_current = after[0] != '\0')
		r = ask(client, editor, NULL, after, ret_uses, ret_error);
	for (size_t i = 0; r == 0 && i < catalog_value_count(keys);) {
		size_t end = MIN(i + NODE_ATTACHED_KEYS_MAX, catalog_value_count(keys));
		struct catalog_value *part = catalog_value_new_list();
		const char *key;

		for (; i < end && catalog_value_at(keys, i, &key) != NULL; i++)
			catalog_map_push(&r, part, catalog_value_new_string(key));
		if (r == 0)
			r = ask(client, editor, part, after, ret_uses, ret_error);
		else
			catalog_value_free(part);
	}
	node_client_close(client);
	catalog_value_free(keys);
	return r;
}

/* --- the rule ----------------------------------------------------------------------------- */

bool editor_deletion_is_used(const struct editor_file_uses *uses,
			     const struct editor_attachment *file)
{
	const struct catalog_value *listing = catalog_value_get(uses->listings, file->key);
	const struct catalog_value *files = catalog_value_get(listing, "files");

	return catalog_values_find(files, "sha256", file->sha256) != NULL ||
	       strcmp(catalog_value_get_text(listing, "state"), "unreadable") == 0;
}

void editor_deletion_judge(const struct editor_file_uses *uses, int64_t erased,
			   const char *clock_dir, int64_t now_s, struct editor_attachment *file)
{
	const struct catalog_value *listing = catalog_value_get(uses->listings, file->key);
	const char *id = catalog_value_get_text(listing, "id");
	int64_t newest = catalog_value_get_int(listing, "entry", -1);
	bool is_used = editor_deletion_is_used(uses, file);

	if (uses->is_recovering)
		return;
	/* A restore can leave a file without a note.  It may be newer than the listing's entries.
	 */
	if (file->id[0] == '\0' && file->since == 0 && erased < 0)
		file->since = uses->log_size;
	if (id[0] != '\0')
		(void)snprintf(file->id, sizeof file->id, "%s", id); /* an id fits */
	/* After a cut-off, new entries take the places of the revoked ones. */
	if (uses->is_confirmed)
		file->since = MIN(file->since, uses->log_size);
	if (is_used && strcmp(catalog_value_get_text(listing, "state"), "current") == 0) {
		file->since = (uint64_t)newest + 1;
		file->proposal = (struct editor_consent){0};
	}
	if (!is_used && listing != NULL && erased >= (int64_t)file->since)
		file->is_deleted = true;
	else if (is_used || newest < (int64_t)file->since)
		file->released = (struct node_age_mark){0};
	else if (uses->is_confirmed && file->released.wall_s == 0)
		file->released = node_age_begin(clock_dir, now_s);
	else if (uses->is_confirmed && uses->retention_s > 0)
		file->is_deleted =
			node_age_elapsed(clock_dir, file->released, now_s) >= uses->retention_s;
	assert(!is_used || !file->is_deleted);
}

struct run {
	const struct editor *editor;
	struct editor_file_uses uses;
	struct catalog_value *erased; /* a map from the record key to the entry */
};

static void add_erasure(const void *node, VISIT order, void *arg)
{
	const struct node_erasure *erasure = *(const struct node_erasure *const *)node;
	char key[CATALOG_HASH_HEX_BYTES];
	struct run *run = arg;

	if (order != postorder && order != leaf)
		return;
	catalog_attached_key(erasure->id, key);
	if (catalog_value_get(run->uses.listings, key) != NULL)
		catalog_map_named(&run->erased, key, catalog_value_new_int(erasure->entry));
}

static void judge_file(void *arg, struct editor_attachment *file)
{
	const struct run *run = arg;
	int64_t erased = catalog_value_get_int(run->erased, file->key, -1);

	editor_deletion_judge(&run->uses, erased, run->editor->host->dir, (int64_t)time(NULL),
			      file);
	if (file->is_deleted)
		node_log_line(run->editor->log, NODE_LOG_INFO,
			      "deleting %s/" EDITOR_ATTACHMENT_DIR "/%s/%s: %s", run->editor->dir,
			      file->key, file->sha256,
			      erased >= (int64_t)file->since
				      ? "its listing is erased"
				      : "it has been unused for retention-days");
}

int editor_deletion_run(const struct editor *editor, const struct node_erasures *erasures,
			uint64_t read_count)
{
	struct run run = {.editor = editor, .erased = catalog_map_new()};
	struct node_error error;
	int r = editor_deletion_find_uses(editor, false, NULL, &run.uses, &error);

	run.uses.log_size = MIN(run.uses.log_size, read_count); /* later ones may erase */
	twalk_r(erasures->tree, add_erasure, &run);
	if (r == 0)
		r = run.erased == NULL ? -ENOMEM : run.uses.is_recovering ? -EBUSY : 0;
	if (r == 0 && catalog_value_count(run.uses.listings) > 0)
		r = editor_attachment_visit(editor->dir, judge_file, &run);
	catalog_value_free(run.uses.listings);
	catalog_value_free(run.erased);
	return r;
}
