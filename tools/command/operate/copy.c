#include "tools/command/operate/copy.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/log/log.h"
#include "node/branding/branding.h"
#include "node/home/age.h"
#include "node/home/owner.h"
#include "node/home/config_proxy.h"
#include "node/home/services.h"
#include "node/peer/seen.h"
#include "tools/command/operate/named_files.h"
#include "tools/command/operate/scrub.h"
#include "tools/command/operate/tree.h"
#include "tools/scan/directory.h"
#include "tools/scan/headers.h"

#define FILE_BYTES_MAX (16u * 1024 * 1024)
#define EDITOR_DIR     "editor"
#define EDITOR_INBOX   EDITOR_DIR "/inbox"
#define EDITOR_LOCK    EDITOR_DIR "/serve.lock"
#define SCAN_HEADERS   "/" TOOLS_SCAN_DIRECTORY "/" TOOLS_SCAN_HEADERS

/* What is neither a key nor the charter (tools/command/operate/keys.h) nor the store. */
static const struct {
	const char *name;
	unsigned mode;
} files[] = {
	{NODE_DATADIR_CONFIG, 0644}, {NODE_DATADIR_COLUMNS, 0644},
	{NODE_DATADIR_LINKS, 0644},  {NODE_DATADIR_TOKENS, 0600},
	{NODE_SEEN_FILE, 0600},      {NODE_CONFIG_PROXY_CA_FILE, 0644},
	{NODE_DATADIR_HOST, 0644},   {NODE_AGE_FILE, 0600},
};

/* All that a copy may have at its top but the store's directory. */
static const char *const names[] = {
	NODE_DATADIR_CHARTER,
	NODE_DATADIR_KEY,
	(NODE_DATADIR_KEY ".next"),
	NODE_DATADIR_NODE_KEY,
	NODE_DATADIR_JOINING,
	NODE_DATADIR_CONFIG,
	NODE_DATADIR_COLUMNS,
	NODE_DATADIR_LINKS,
	NODE_DATADIR_TOKENS,
	NODE_DATADIR_HOST,
	NODE_SEEN_FILE,
	NODE_AGE_FILE,
	NODE_CONFIG_PROXY_CA_FILE,
	TOOLS_COPY_MARK,
	TOOLS_NAMED_FILES_LIST,
	(NODE_DATADIR_STORE "/data.mdb"),
	(NODE_DATADIR_STORE "/lock.mdb"),
};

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

static bool may_have_erasures(struct catalog_store *store)
{
	struct catalog_txn *txn = NULL;
	bool may = catalog_store_begin(store, &txn) != 0 ||
		   catalog_erased_status(txn) != CATALOG_ERASED_NONE;

	catalog_store_end(txn);
	return may;
}

static int copy_store(const char *from, const char *to, bool *ret_has_store,
		      struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES], file[NODE_DATADIR_PATH_BYTES];
	struct catalog_store *store = NULL;
	bool needs_scrub;
	int lock = -1, r = node_datadir_store_beside(from, &lock, &store, error);

	*ret_has_store = r == 0;
	if (r == -ENOENT)
		return 0; /* nothing was held yet */
	if (r == 0)
		r = node_datadir_path(to, NODE_DATADIR_STORE, path, error);
	if (r == 0)
		r = node_datadir_path(path, "data.mdb", file, error);
	if (r == 0 && mkdir(path, 0700) != 0)
		r = node_error_set(error, -errno, "cannot create %s: %s", path, strerror(errno));
	if (r == 0) {
		r = catalog_store_copy(store, path);
		if (r != 0)
			(void)node_error_set(error, r, "cannot copy the store to %s: %s", path,
					     node_error_words(r));
	}
	needs_scrub = r == 0 && may_have_erasures(store);
	catalog_store_close(store);
	if (lock >= 0)
		node_datadir_unlock(lock);
	if (needs_scrub)
		r = tools_scrub_store(path, error);
	if (r == 0 && chmod(file, 0600) != 0) /* as a store has it */
		r = node_error_set(error, -errno, "%s: %s", file, strerror(errno));
	if (r == 0)
		r = synchronise(file, error);
	if (r == 0)
		node_owner_give_store(path);
	return r;
}

/* Visit each member's file of confirmed header rows.  The rest of the scanner's state is a cache.
 */
static int each_headers(int (*visit)(const char *from, const char *to, const char *name,
				     struct node_error *error),
			const char *from, const char *to, struct node_error *error)
{
	static const char *const patterns[] = {SCAN_HEADERS,
					       ("/" TOOLS_SCAN_DIRECTORY "/member.*" SCAN_HEADERS)};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof patterns / sizeof *patterns; i++) {
		glob_t found = {0};

		if (tools_tree_find(from, patterns[i], &found) == GLOB_NOSPACE)
			r = node_error_set(error, -ENOMEM, "out of memory");
		for (size_t k = 0; r == 0 && k < found.gl_pathc; k++)
			r = visit(from, to, found.gl_pathv[k] + strlen(from) + 1, error);
		globfree(&found);
	}
	return r;
}

int tools_copy_make(const char *from, const char *to, const struct tools_keys *keys,
		    bool *ret_has_store, struct node_error *ret_error)
{
	int r = tools_keys_copy(from, to, keys, ret_error);

	for (size_t i = 0; r == 0 && i < sizeof files / sizeof files[0]; i++)
		r = copy_file(from, to, files[i].name, files[i].mode, ret_error);
	if (r == 0)
		r = tools_tree_copy(from, to, NODE_BRANDING_DIR, ret_error);
	if (r == 0)
		r = each_headers(tools_tree_copy, from, to, ret_error);
	/* Before the store: every draft that the copy shows as published is then in its log. */
	if (r == 0)
		r = tools_tree_copy(from, to, EDITOR_DIR, ret_error);
	if (r == 0) /* by the time of a restore, these messages have been sent */
		r = tools_tree_remove(to, NODE_SERVICES_MAIL, ret_error);
	/* The services that were set up on this machine take precedence. */
	if (r == 0 && tools_tree_check_absent(to, NULL, NODE_SERVICES_DIR, ret_error) == 0)
		r = tools_tree_copy(from, to, NODE_SERVICES_DIR, ret_error);
	return r == 0 ? copy_store(from, to, ret_has_store, ret_error) : r;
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

int tools_copy_remove(const char *path, struct node_error *ret_error)
{
	char one[NODE_DATADIR_PATH_BYTES];
	int r;

	/* The temporary files of node/file.h and node/home/secretfile.h. */
	remove_matches(path, "/.fedcat~*");
	if (!tools_copy_is_one(path))
		remove_matches(path, "/*.key*.??????");
	/* The mark is next, so that a partly removed backup does not look complete. */
	r = tools_tree_remove(path, TOOLS_COPY_MARK, ret_error);
	if (r == 0)
		r = tools_named_files_each(path, remove_named, path, NULL, ret_error);
	if (r == 0)
		r = tools_tree_remove(path, NODE_DATADIR_STORE "/" TOOLS_SCRUB_DIR, ret_error);
	if (r == 0)
		r = tools_tree_remove(path, EDITOR_DIR, ret_error);
	if (r == 0)
		r = tools_tree_remove(path, NODE_SERVICES_DIR, ret_error);
	if (r == 0)
		r = tools_tree_remove(path, TOOLS_SCAN_DIRECTORY, ret_error);
	if (r == 0)
		r = tools_tree_remove(path, NODE_BRANDING_DIR, ret_error);
	for (size_t i = 0; r == 0 && i < sizeof names / sizeof names[0]; i++) {
		r = node_datadir_path(path, names[i], one, ret_error);
		if (r == 0 && unlink(one) != 0 && errno != ENOENT)
			r = node_error_set(ret_error, -errno, "cannot remove %s: %s", one,
					   strerror(errno));
	}
	if (r == 0)
		r = node_datadir_path(path, NODE_DATADIR_STORE, one, ret_error);
	if (r == 0)
		(void)rmdir(one); /* else the next one says why */
	if (r == 0 && rmdir(path) != 0 && errno != ENOENT)
		r = node_error_set(
			ret_error, -errno, "cannot remove %s: %s", path,
			errno == ENOTEMPTY
				? "it contains files that are not part of a backup; move them first"
				: strerror(errno));
	return r;
}

bool tools_copy_is_taken(const char *path)
{
	char one[NODE_DATADIR_PATH_BYTES];
	struct node_error ignored;
	bool is_taken = node_datadir_path(path, EDITOR_DIR, one, &ignored) == 0 &&
			tools_tree_has_entries(one);

	if (!is_taken && node_datadir_path(path, NODE_BRANDING_DIR, one, &ignored) == 0)
		is_taken = tools_tree_has_entries(one);
	for (size_t i = 0; !is_taken && i < sizeof names / sizeof names[0]; i++)
		is_taken = node_datadir_path(path, names[i], one, &ignored) == 0 &&
			   access(one, F_OK) == 0;
	return is_taken || each_headers(tools_tree_check_absent, path, NULL, &ignored) == -EEXIST;
}

static int move(const char *path, const char *aside, const char *name, struct node_error *error)
{
	char from[NODE_DATADIR_PATH_BYTES], to[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(path, name, from, error);

	if (r == 0)
		r = node_datadir_path(aside, name, to, error);
	if (r == 0 && rename(from, to) != 0 && errno != ENOENT)
		r = node_error_set(error, -errno, "cannot move %s to %s: %s", from, aside,
				   strerror(errno));
	return r;
}

int tools_copy_move(const char *path, const char *aside, struct node_error *ret_error)
{
	int r = move(path, aside, EDITOR_DIR, ret_error);

	if (r == 0)
		r = move(path, aside, NODE_BRANDING_DIR, ret_error);
	if (r == 0)
		r = each_headers(tools_tree_move, path, aside, ret_error);
	for (size_t i = 0; r == 0 && i < sizeof names / sizeof names[0]; i++) {
		/* The store moves as a whole. */
		const char *name = strchr(names[i], '/') == NULL ? names[i] : NODE_DATADIR_STORE;

		r = move(path, aside, name, ret_error);
	}
	return r;
}

static int keep_own_inbox(const char *path, const char *aside, struct node_error *ret_error)
{
	char old[NODE_DATADIR_PATH_BYTES], editor[NODE_DATADIR_PATH_BYTES];
	struct stat status;
	int r = node_datadir_path(aside, EDITOR_INBOX, old, ret_error);

	if (r != 0 || lstat(old, &status) != 0 || !S_ISDIR(status.st_mode))
		return r;
	r = node_datadir_path(path, EDITOR_DIR, editor, ret_error);
	if (r == 0)
		r = node_owner_create(path, EDITOR_DIR, true, ret_error);
	if (r == 0)
		r = tools_tree_remove(editor, "inbox", ret_error);
	return r == 0 ? move(aside, path, EDITOR_INBOX, ret_error) : r;
}

int tools_copy_keep_inbox(const char *path, const char *aside, struct node_error *ret_error)
{
	glob_t found = {0};
	int r = tools_tree_find(aside, "/" EDITOR_DIR "/hosted/*/inbox", &found) == GLOB_NOSPACE
			? node_error_set(ret_error, -ENOMEM, "out of memory")
			: keep_own_inbox(path, aside, ret_error);

	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(aside) + 1;

		r = tools_tree_remove(path, name, ret_error);
		if (r == 0)
			r = tools_tree_move(aside, path, name, ret_error);
	}
	globfree(&found);
	return r;
}

bool tools_copy_has_running_editor(const char *path)
{
	char file[NODE_DATADIR_PATH_BYTES];
	struct node_error ignored;
	bool is_locked;
	int fd;

	if (node_datadir_path(path, EDITOR_LOCK, file, &ignored) != 0)
		return false;
	fd = open(file, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	is_locked = flock(fd, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
	(void)close(fd); /* nothing was written */
	return is_locked;
}
