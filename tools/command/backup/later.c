#include "tools/command/backup/later.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/answer/via.h"
#include "node/decision/file.h"
#include "node/decision/merge.h"
#include "node/home/datadir.h"
#include "tools/command/backup/later_files.h"
#include "tools/command/backup/later_logs.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/tree.h"

bool tools_later_is_same(const char *replaced, const struct tools_keys *keys)
{
	char path[NODE_DATADIR_PATH_BYTES];
	const struct catalog_member *member = NULL;
	struct catalog_charter *charter = NULL;
	struct node_error ignored;
	bool is_same = node_datadir_charter(replaced, &charter, &ignored) != 0 ||
		       catalog_hash_equal(catalog_charter_federation(charter),
					  catalog_charter_federation(keys->charter));

	if (is_same && keys->member != NULL &&
	    node_datadir_path(replaced, NODE_DATADIR_KEY, path, NULL) == 0 &&
	    node_datadir_whose_at(path, charter != NULL ? charter : keys->charter, &member,
				  &ignored) == 0)
		is_same = strcmp(member->name, keys->member->name) == 0;
	catalog_charter_free(charter);
	return is_same;
}

static bool send_snapshot(const char *dir, const struct catalog_charter *charter, FILE *out)
{
	struct catalog_buffer bytes = {0};
	struct node_snapshot snapshot;
	struct catalog_store *store;
	struct node_error ignored;

	return node_datadir_store_shared(dir, &store, &ignored) == 0 &&
	       node_snapshot_take(store, charter, true, &snapshot) == 0 &&
	       node_snapshot_encode(&snapshot, &bytes) == 0 &&
	       fwrite(bytes.bytes, bytes.len, 1, out) == 1 && fflush(out) == 0;
}

/* A damaged store can crash its reader, so a child process reads it: first its snapshot, and then,
 * given that, its logs.  Appends the child's output, and returns -EBADMSG if the child failed. */
static int read_store(const struct tools_later *later, struct catalog_charter *charter,
		      const struct node_snapshot *full, struct catalog_buffer *output)
{
	char block[BUFSIZ];
	int ends[2], status = 1, r;
	ssize_t len;
	pid_t child;

	if (pipe(ends) != 0)
		return -errno;
	child = fork();
	r = child < 0 ? -errno : 0;
	(void)close(ends[child == 0 ? 0 : 1]); /* unused */
	if (child == 0) {
		FILE *out = fdopen(ends[1], "w");

		/* The parent reports the damage.  No store may get this descriptor. */
		if (out == NULL || freopen("/dev/null", "w", stderr) == NULL)
			_exit(1);
		alarm(TOOLS_LATER_LOGS_SECONDS_MAX);
		_exit(full == NULL ? !send_snapshot(later->replaced, charter, out)
				   : !tools_later_logs_import(later, charter, full, out));
	}
	while (r == 0 && (len = read(ends[0], block, sizeof block)) != 0)
		r = len < 0 ? -errno : catalog_buffer_append(output, block, (size_t)len);
	(void)close(ends[0]); /* only read */
	if (child > 0)
		(void)waitpid(child, &status, 0); /* or status stays 1 */
	return r == 0 && status != 0 ? -EBADMSG : r;
}

static int apply(struct tools_later *later, struct catalog_store *store,
		 struct node_decision_merge merge)
{
	int r = catalog_store_write(store, node_decision_merge, &merge);

	if (r == 0 && (merge.is_related || merge.is_rebuild))
		later->is_related = true;
	if (r == 0 && merge.kept.len > 0)
		r = catalog_buffer_append(&later->kept, merge.kept.bytes, merge.kept.len);
	catalog_buffer_close(&merge.kept);
	return r;
}

static int keep_store(struct tools_later *later, struct catalog_charter *charter,
		      struct node_error *error)
{
	struct node_snapshot full = {0}, file;
	struct node_decision_merge merge = {.charter = charter, .other = &full, .is_full = true};
	struct catalog_store *store = NULL;
	bool has_file = node_decision_file_read(later->replaced, charter, &file) == 0;
	struct catalog_buffer bytes = {0};
	int r = read_store(later, charter, NULL, &bytes);

	if (r == 0)
		r = node_snapshot_decode(catalog_buffer_span(&bytes), &full);
	catalog_buffer_close(&bytes);
	later->has_store = r == 0;
	if (r == -EBADMSG)
		r = 0;
	if (r != 0 || !(later->has_store || has_file))
		goto out;
	/* A key backup has no decisions. */
	merge.is_rebuild = tools_tree_check_absent(later->dir, NULL, NODE_DATADIR_STORE, NULL) == 0;
	r = node_datadir_store(later->dir, &store, error);
	if (r == 0)
		r = node_decision_file_rebuild(later->dir, store, charter, error);
	if (r == 0 && later->has_store && (r = apply(later, store, merge)) == -EIO) {
		later->has_store = false; /* one of its rows is damaged */
		r = 0;
	}
	merge.other = &file;
	merge.is_full = false;
	if (r == 0 && has_file &&
	    (!later->has_store || file.version.serial > full.version.serial ||
	     file.version.history != full.version.history))
		r = apply(later, store, merge);
	if (r == 0)
		r = node_datadir_amended(later->dir, store, charter, error);
	if (r == 0)
		r = node_decision_file_save(later->dir, store, charter);
out:
	if (r == 0 && !later->is_related)
		r = catalog_buffer_print(&later->unknown, NODE_DATADIR_STORE "\n");
	catalog_store_close(store);
	/* After the decisions, which say what a key rotation keeps.  A hosted member's store may
	 * have unsent batches, so only its host supplies entries. */
	if (r == 0 && !node_via_is_hosted(later->dir) && !node_via_is_hosted(later->replaced)) {
		r = read_store(later, charter, &full, &later->kept);
		later->has_entries = r == 0;
		if (r == -EBADMSG)
			r = 0;
	}
	catalog_buffer_close(&full.rows);
	catalog_buffer_close(&file.rows);
	return r;
}

/* Whether dir has the parent directory of name, followed by suffix. */
static bool has_parent(const char *dir, const char *name, const char *suffix)
{
	char path[NODE_DATADIR_PATH_BYTES];

	(void)snprintf(path, sizeof path, "%.*s%s", (int)(strrchr(name, '/') - name), name, suffix);
	return tools_tree_check_absent(dir, NULL, path, NULL) != 0;
}

/* The charter has the later admissions, so a hosted member needs its later requests too.  They
 * apply only with the later accounts: the backup's may be those of another institution. */
static bool is_followed(const struct tools_later *later, const char *name)
{
	return has_parent(later->dir, name, "") && has_parent(later->replaced, name, "/accounts");
}

static int keep_files(struct tools_later *later, const struct node_state *state)
{
	bool is_optional = state->format == NODE_STATE_MARKER || state->format == NODE_STATE_LATEST;
	bool is_enrolment = state->format == NODE_STATE_ENROLMENT;
	glob_t restored = {0}, replaced = {0};
	int r = tools_copy_find(later->dir, state, &restored);

	if (r == 0)
		r = tools_copy_find(later->replaced, state, &replaced);
	for (size_t i = 0; r == 0 && !is_optional && i < restored.gl_pathc; i++) {
		const char *name = restored.gl_pathv[i] + strlen(later->dir) + 1;

		if (tools_tree_check_absent(later->replaced, NULL, name, NULL) != 0)
			continue;
		/* Ending an offer of hosting deletes the folder of accounts, but not its parent. */
		if (is_enrolment)
			r = is_followed(later, name) ? tools_tree_unlink(later->dir, name) : 0;
		else if (state->format != NODE_STATE_ACCOUNTS ||
			 (state->flags & NODE_STATE_HOSTED) == 0 ||
			 !has_parent(later->replaced, name, ""))
			r = catalog_buffer_print(&later->unknown, "%s\n", name);
		else if ((r = tools_tree_remove(later->dir, name, &(struct node_error){0})) == 0)
			r = catalog_buffer_print(&later->kept, "The accounts in %s stay removed.\n",
						 name);
	}
	for (size_t i = 0; r == 0 && i < replaced.gl_pathc; i++) {
		const char *name = replaced.gl_pathv[i] + strlen(later->replaced) + 1;

		if (!is_enrolment || is_followed(later, name))
			r = tools_later_files_merge(later, state->format, name);
		if (r == -EBADMSG)
			r = catalog_buffer_print(&later->unknown, "%s\n", name);
	}
	globfree(&restored);
	globfree(&replaced);
	return r;
}

int tools_later_keep(struct tools_later *later, struct catalog_charter *charter,
		     struct node_error *ret_error)
{
	const char *name = NODE_DATADIR_STORE;
	int r = keep_store(later, charter, ret_error);

	for (const struct node_state *state = node_state_table; r == 0 && state->pattern != NULL;
	     state++) {
		name = state->pattern;
		if (state->class == NODE_STATE_DECISION && state->format != NODE_STATE_STORE &&
		    state->format != NODE_STATE_STORE_COPY)
			r = keep_files(later, state);
	}
	return r == 0 ? 0
		      : node_error_set(ret_error, r,
				       "cannot keep the later restrictions in %s: %s; repeat the "
				       "restore, or add --exact to discard them",
				       name, node_error_words(r));
}
