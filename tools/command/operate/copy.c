#include "tools/command/operate/copy.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/log/log.h"
#include "catalog/search/index/index.h"
#include "catalog/search/index/purge.h"
#include "catalog/search/index/subscriber.h"
#include "catalog/upkeep/index_rebuild.h"
#include "node/error.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "node/home/owner.h"
#include "tools/command/operate/named_files.h"
#include "tools/command/operate/tree.h"

/* --- scrubbing -------------------------------------------------------------------------------- */

/* Removes the remains of erased listings from a copied store. */

#define SCRUB_DIR "new" /* temporary, in the store's directory */

#define STEP_BYTES ((size_t)16 << 20)

struct rows {
	enum catalog_table table;
	struct catalog_cursor *cursor;
	struct catalog_span from, next; /* keys; empty at the start and at the end */
};

static int purge_index(struct catalog_txn *txn, void *arg)
{
	bool *was_due = arg, more;

	*was_due = catalog_index_purge_is_due(txn);
	return *was_due ? catalog_index_purge_step(txn, &more) : 0;
}

static int discard_index(struct catalog_txn *txn, void *arg)
{
	int r = catalog_index_clear(txn);

	(void)arg; /* there is none */
	return r == 0 ? catalog_index_rebuild_ask(txn) : r;
}

static int append_rows(struct catalog_txn *txn, void *arg)
{
	struct rows *rows = arg;
	struct catalog_span value;
	int r = rows->from.len == 0 ? catalog_store_clear(txn, rows->table) : 0;

	if (r == 0)
		r = catalog_store_cursor_seek(rows->cursor, rows->from, &rows->next, &value);
	for (size_t bytes = 0; r == 0 && bytes < STEP_BYTES;) {
		bytes += rows->next.len + value.len;
		r = catalog_store_append(txn, rows->table, rows->next, value);
		if (r != 0)
			return r;
		r = catalog_store_cursor_next(rows->cursor, &rows->next, &value);
	}
	if (r == -ENOENT)
		rows->next.len = 0;
	return r == -ENOENT ? 0 : r;
}

static int copy_rows(struct catalog_store *source, const char *dir)
{
	struct catalog_store *target = NULL;
	struct catalog_txn *txn = NULL;
	int r = catalog_store_open(dir, 0, &catalog_index_subscriber, &target);

	if (r == 0)
		r = catalog_store_begin(source, &txn);
	for (enum catalog_table table = 0; r == 0 && table < CATALOG_TABLE_COUNT; table++) {
		struct rows rows = {.table = table};

		r = catalog_store_cursor_open(txn, table, &rows.cursor);
		while (r == 0 && (r = catalog_store_write(target, append_rows, &rows)) == 0 &&
		       rows.next.len > 0)
			rows.from = rows.next;
		catalog_store_cursor_close(rows.cursor);
	}
	catalog_store_end(txn);
	catalog_store_close(target);
	return r;
}

/* Purge the index of the store in dir, which nothing else uses, and rewrite its file row by row:
 * LMDB's own copy keeps deleted bytes in pages and deleted keys in branches.  Returns 0, or an
 * error with a message. */
static int scrub_store(const char *dir, struct node_error *ret_error)
{
	char temporary[NODE_DATADIR_PATH_BYTES], from[sizeof temporary], to[sizeof temporary];
	struct catalog_store *store = NULL;
	int r;

	if ((r = node_datadir_path(dir, SCRUB_DIR, temporary, ret_error)) != 0 ||
	    (r = node_datadir_path(temporary, "data.mdb", from, ret_error)) != 0 ||
	    (r = node_datadir_path(dir, "data.mdb", to, ret_error)) != 0)
		return r;
	r = catalog_store_open(dir, 0, &catalog_index_subscriber, &store);
	for (bool was_due = true; r == 0 && was_due;)
		r = catalog_store_write(store, purge_index, &was_due);
	/* An unreadable index must not prevent a backup.  It is rebuilt after a restore. */
	if (store != NULL && (r == -EIO || r == -EPROTONOSUPPORT))
		r = catalog_store_write(store, discard_index, NULL);
	if (r == 0)
		r = node_file_mkdir(temporary, 0700) == 0 ? copy_rows(store, temporary) : -errno;
	catalog_store_close(store);
	if (r == 0)
		r = node_file_move(AT_FDCWD, from, to, NODE_FILE_REPLACE);
	return r == 0 ? tools_tree_remove(dir, SCRUB_DIR, ret_error)
		      : node_error_set(ret_error, r, "cannot remove erased listings from %s: %s",
				       dir, node_error_words(r));
}

/* --- copying ---------------------------------------------------------------------------------- */

#define FILE_BYTES_MAX (256u * 1024 * 1024)

/* A backup has these besides the paths of node/home/state.h. */
static const char *const metadata[] = {TOOLS_COPY_MARK, TOOLS_NAMED_FILES_LIST};

int tools_copy_find(const char *dir, const struct node_state *state, glob_t *ret_found)
{
	char prefix[NODE_DATADIR_PATH_BYTES];

	if ((size_t)snprintf(prefix, sizeof prefix, "%s/", dir) >= sizeof prefix)
		return -ENAMETOOLONG;
	return tools_tree_find(prefix, state->pattern, ret_found) == GLOB_NOSPACE ? -ENOMEM : 0;
}

void tools_copy_files_folder(const char *hosted, char ret_name[NODE_DATADIR_PATH_BYTES])
{
	(void)snprintf(ret_name, NODE_DATADIR_PATH_BYTES, "editor%s%s/files",
		       hosted != NULL ? "/hosted/" : "",
		       hosted != NULL ? hosted : ""); /* it fits */
}

struct walk {
	const char *from, *to;
	struct node_error *error;
	bool has_store;
};

/* Visit each declared path that exists in walk->from. */
static int each_path(struct walk *walk,
		     int (*visit)(struct walk *walk, const struct node_state *state,
				  const char *name))
{
	int r = 0;

	for (const struct node_state *state = node_state_table; r == 0 && state->pattern != NULL;
	     state++) {
		glob_t found = {0};

		r = tools_copy_find(walk->from, state, &found);
		if (r != 0)
			r = node_error_set(walk->error, r, "cannot list %s: %s", walk->from,
					   node_error_words(r));
		for (size_t i = 0; r == 0 && i < found.gl_pathc; i++)
			r = visit(walk, state, found.gl_pathv[i] + strlen(walk->from) + 1);
		globfree(&found);
	}
	return r;
}

/* Whether a backup copies the path itself, and not as part of a directory. */
static bool is_copied(const struct node_state *state)
{
	return node_state_is_saved(state) && !node_state_has_saved_parent(state);
}

static bool is_replaced(const struct node_state *state)
{
	return is_copied(state) && (state->flags & NODE_STATE_MACHINE) == 0;
}

/* --- making --------------------------------------------------------------------------------- */

static int copy_file(const char *from, const char *to, const char *name, unsigned mode,
		     struct node_error *error)
{
	char source[NODE_DATADIR_PATH_BYTES], target[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	int r = node_datadir_path(from, name, source, error);

	if (r == 0)
		r = node_datadir_path(to, name, target, error);
	if (r == 0)
		r = node_datadir_read(source, FILE_BYTES_MAX, &bytes, error);
	if (r == 0)
		r = node_datadir_write(target, catalog_buffer_span(&bytes), mode, error);
	else if (r == -ENOENT)
		r = 0; /* each of them is optional */
	catalog_buffer_close(&bytes);
	return r;
}

/* Have the file on disk, and its name. */
static int synchronise(const char *path, struct node_error *error)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC), r = fd >= 0 && fsync(fd) == 0 ? 0 : -errno;

	if (fd >= 0)
		(void)close(fd); /* nothing was written by it */
	if (r == 0)
		r = node_datadir_sync_parent(path);
	return r == 0 ? 0
		      : node_error_set(error, r, "cannot flush %s to disk: %s", path,
				       node_error_words(r));
}

/* Whether the copy in dir may have remains of erased listings, or has an unfinished replacement of
 * a log, which opening it for writing deletes. */
static bool needs_scrub(const char *dir)
{
	struct catalog_store *store = NULL;
	struct catalog_txn *txn = NULL;
	uint64_t spooled = 0;
	bool needs = catalog_store_open_to_read(dir, CATALOG_STORE_WRITERS_KEPT_OUT, &store) != 0 ||
		     catalog_store_begin(store, &txn) != 0 ||
		     catalog_erased_status(txn) != CATALOG_ERASED_NONE ||
		     catalog_store_table_bytes(txn, CATALOG_TABLE_SPOOL, &spooled) != 0 ||
		     spooled > 0;

	catalog_store_end(txn);
	catalog_store_close(store);
	return needs;
}

static int copy_store(const char *from, const char *to, bool *ret_has_store,
		      struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES], file[NODE_DATADIR_PATH_BYTES];
	struct catalog_store *store = NULL;
	int lock = -1, r = node_datadir_store_beside(from, &lock, &store, error);

	*ret_has_store = r == 0;
	if (r == -ENOENT)
		return 0; /* nothing was held yet */
	if (r == 0)
		r = node_datadir_path(to, NODE_DATADIR_STORE, path, error);
	if (r == 0)
		r = node_datadir_path(path, "data.mdb", file, error);
	if (r == 0 && node_file_mkdir(path, 0700) != 0)
		r = node_error_set(error, -errno, "cannot create %s: %s", path, strerror(errno));
	if (r == 0) {
		r = catalog_store_copy(store, path);
		if (r != 0)
			(void)node_error_set(error, r, "cannot copy the store to %s: %s", path,
					     node_error_words(r));
	}
	catalog_store_close(store);
	if (lock >= 0)
		node_datadir_unlock(lock);
	if (r == 0 && needs_scrub(path))
		r = scrub_store(path, error);
	if (r == 0 && chmod(file, 0600) != 0) /* as a store has it */
		r = node_error_set(error, -errno, "%s: %s", file, strerror(errno));
	if (r == 0)
		r = synchronise(file, error);
	if (r == 0)
		node_owner_give_store(path);
	return r;
}

static int copy_path(struct walk *walk, const struct node_state *state, const char *name)
{
	if (!node_state_is_saved(state) && node_state_has_saved_parent(state))
		return tools_tree_remove(walk->to, name, walk->error);
	if (!is_copied(state) || state->format == NODE_STATE_IDENTITY ||
	    (state->format == NODE_STATE_STORE_COPY && walk->has_store) ||
	    (!is_replaced(state) && tools_tree_check_absent(walk->to, NULL, name, NULL) != 0))
		return 0;
	if (state->format == NODE_STATE_STORE)
		return copy_store(walk->from, walk->to, &walk->has_store, walk->error);
	if ((state->flags & NODE_STATE_TREE) != 0 || strchr(name, '/') != NULL)
		return tools_tree_copy(walk->from, walk->to, name, walk->error);
	return copy_file(walk->from, walk->to, name,
			 (state->flags & NODE_STATE_PUBLIC) != 0 ? 0644 : 0600, walk->error);
}

int tools_copy_make(const char *from, const char *to, const struct tools_keys *keys,
		    bool *ret_has_store, struct node_error *ret_error)
{
	struct walk walk = {from, to, ret_error, false};
	int r = tools_keys_copy(from, to, keys, ret_error);

	if (r == 0)
		r = each_path(&walk, copy_path);
	*ret_has_store = walk.has_store;
	return r;
}

/* --- what it says of itself ----------------------------------------------------------------- */

int tools_copy_mark(const char *path, const char *time, struct node_error *ret_error)
{
	char file[NODE_DATADIR_PATH_BYTES], line[TOOLS_COPY_TIME_BYTES + 1];
	int len = snprintf(line, sizeof line, "%s\n", time);
	int r = node_datadir_path(path, TOOLS_COPY_MARK, file, ret_error);

	return r == 0 ? node_datadir_write(
				file, (struct catalog_span){(const uint8_t *)line, (size_t)len},
				0644, ret_error)
		      : r;
}

void tools_copy_time(const char *path, char ret_time[TOOLS_COPY_TIME_BYTES])
{
	char file[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	struct node_error ignored;
	size_t len = 0;

	if (node_datadir_path(path, TOOLS_COPY_MARK, file, &ignored) == 0 &&
	    node_datadir_read(file, TOOLS_COPY_TIME_BYTES, &bytes, &ignored) == 0)
		while (len < bytes.len && len < TOOLS_COPY_TIME_BYTES - 1 &&
		       bytes.bytes[len] > ' ' && bytes.bytes[len] < 0x7f)
			len++;
	if (len > 0)
		memcpy(ret_time, bytes.bytes, len);
	ret_time[len] = '\0';
	catalog_buffer_close(&bytes);
}

bool tools_copy_is_one(const char *path)
{
	char file[NODE_DATADIR_PATH_BYTES];
	struct stat status;

	return node_datadir_path(path, TOOLS_COPY_MARK, file, NULL) == 0 &&
	       stat(file, &status) == 0 && S_ISREG(status.st_mode);
}

bool tools_copy_is_reserved(const char *name)
{
	return fnmatch(TOOLS_COPY_MARK, name, FNM_LEADING_DIR) == 0 ||
	       fnmatch(TOOLS_COPY_GOOD, name, FNM_LEADING_DIR) == 0 ||
	       fnmatch(TOOLS_NAMED_FILES_LIST, name, FNM_LEADING_DIR) == 0;
}

int tools_copy_entries(const char *path, const struct catalog_charter *charter,
		       uint64_t *ret_entries, struct node_error *ret_error)
{
	struct catalog_store *store = NULL;
	struct catalog_txn *txn = NULL;
	uint64_t entries = 0;
	int r = node_datadir_store_shared(path, &store, ret_error);

	if (r != 0)
		return r;
	r = catalog_store_begin(store, &txn);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++) {
		struct catalog_log_status log;

		r = catalog_log_status(txn, catalog_charter_member_at(charter, i)->index, &log);
		entries += r == 0 ? log.size : 0;
	}
	if (txn != NULL)
		catalog_store_end(txn);
	catalog_store_close(store);
	if (r == 0)
		*ret_entries = entries;
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot read the store in %s: %s", path,
				       node_error_words(r));
}

/* --- making room ---------------------------------------------------------------------------- */

static int remove_named(const char *from, const char *to, const char *name,
			struct node_error *error)
{
	(void)to;
	return tools_tree_remove(from, name, error);
}

static void remove_matches(const char *path, const char *pattern)
{
	glob_t found = {0};

	if (tools_tree_find(path, pattern, &found) == 0)
		for (size_t i = 0; i < found.gl_pathc; i++)
			(void)unlink(found.gl_pathv[i]); /* rmdir() reports a failure */
	globfree(&found);
}

static int remove_path(struct walk *walk, const struct node_state *state, const char *name)
{
	/* The directory of a service contains saved paths, and perhaps their empty parents. */
	return is_copied(state) || (state->flags & NODE_STATE_WRITABLE) != 0
		       ? tools_tree_remove(walk->from, name, walk->error)
		       : 0;
}

int tools_copy_remove(const char *path, struct node_error *ret_error)
{
	int r;

	/* The temporary files of node/file.h and node/home/secretfile.h. */
	remove_matches(path, "/.fedcat~*");
	if (!tools_copy_is_one(path))
		remove_matches(path, "/*.key*.??????");
	/* The mark is next, so that a partly removed backup does not look complete. */
	r = tools_tree_remove(path, TOOLS_COPY_MARK, ret_error);
	if (r == 0)
		r = tools_tree_remove(path, TOOLS_COPY_GOOD, ret_error);
	if (r == 0)
		r = tools_named_files_each(path, remove_named, path, NULL, ret_error);
	if (r == 0)
		r = tools_tree_remove(path, TOOLS_NAMED_FILES_LIST, ret_error);
	if (r == 0)
		r = each_path(&(struct walk){.from = path, .error = ret_error}, remove_path);
	if (r == 0 && rmdir(path) != 0 && errno != ENOENT)
		r = node_error_set(
			ret_error, -errno, "cannot remove %s: %s", path,
			errno == ENOTEMPTY
				? "it contains files that are not part of a backup; move them first"
				: strerror(errno));
	return r;
}

static int check_free(struct walk *walk, const struct node_state *state, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (!is_replaced(state) || node_datadir_path(walk->from, name, path, NULL) != 0)
		return 0;
	if (state->format == NODE_STATE_STORE) /* it cannot be copied into an existing directory */
		return -EEXIST;
	return (state->flags & NODE_STATE_TREE) == 0 || tools_tree_has_entries(path) ? -EEXIST : 0;
}

bool tools_copy_is_taken(const char *path)
{
	return each_path(&(struct walk){.from = path}, check_free) != 0;
}

static int move(const char *path, const char *aside, const char *name, struct node_error *error)
{
	char from[NODE_DATADIR_PATH_BYTES], to[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(path, name, from, error);

	if (r == 0)
		r = node_datadir_path(aside, name, to, error);
	if (r == 0 && (r = node_file_move(AT_FDCWD, from, to, NODE_FILE_REPLACE)) != 0)
		r = r == -ENOENT ? 0
				 : node_error_set(error, r, "cannot move %s to %s: %s", from, aside,
						  strerror(-r));
	return r;
}

/* Move a path below a directory that a service writes, in place of any copy. */
static int replace(const struct walk *walk, const char *name)
{
	int r = tools_tree_remove(walk->to, name, walk->error);

	return r == 0 ? tools_tree_move(walk->from, walk->to, name, walk->error) : r;
}

static int move_path(struct walk *walk, const struct node_state *state, const char *name)
{
	/* Links and directories are not the services' caches. */
	if (state->class == NODE_STATE_CACHE && (state->flags & NODE_STATE_SWEPT) == 0)
		(void)tools_tree_unlink(walk->from, name);
	if (!is_replaced(state))
		return 0;
	return strchr(name, '/') != NULL ? replace(walk, name)
					 : move(walk->from, walk->to, name, walk->error);
}

int tools_copy_move(const char *path, const char *aside, struct node_error *ret_error)
{
	int r = each_path(&(struct walk){path, aside, ret_error, false}, move_path);

	for (size_t i = 0; r == 0 && i < sizeof metadata / sizeof *metadata; i++)
		r = move(path, aside, metadata[i], ret_error);
	return r;
}

static int move_inbox(struct walk *walk, const struct node_state *state, const char *name)
{
	return state->format == NODE_STATE_INBOX ? replace(walk, name) : 0;
}

int tools_copy_keep_inbox(const char *path, const char *aside, struct node_error *ret_error)
{
	return each_path(&(struct walk){aside, path, ret_error, false}, move_inbox);
}
