/* tools/command/backup/files.c - copies attached files between nodes and backups.
 *
 * Attached files are large and never change, so a backup links to the previous backup's copy
 * instead of storing another.  A link would also pass on damage, so every copy is first checked
 * against the SHA-256 in its name.  For each file of the node, a backup does this:
 *
 *   On the node  In the previous backup  Result
 *   intact       intact                  a hard link, or a copy if links are not possible
 *   intact       damaged or missing      a copy of the node's file
 *   damaged      intact                  as in the first row, and the file is reported
 *   damaged      damaged or missing      the file is left out and reported
 *
 * Reading a gigabyte twice costs about 20 CPU seconds, so an unchanged file is read once a day.
 *
 * A file that the node has lost completely is not visited.  tools_files_has_only_copy() then keeps
 * the earlier backup, for as long as a current listing names the file.
 *
 * A restore calls tools_files_copy() twice: it links the replaced node's intact files, and then
 * copies the rest from the backup.  The header has the invariants.
 */
#include "tools/command/backup/files.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/attached.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "node/hosting/list.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/tree.h"

/* Returns 0, -EBADMSG if the digest is not the file's name, or an error of the file system. */
static int verify(const char *dir, const char *name)
{
	char hex[CATALOG_HASH_HEX_BYTES];
	int fd = tools_tree_open(dir, name), r;
	struct catalog_hash digest = {0};

	if (fd < 0)
		return fd;
	r = node_file_copy(fd, NULL, &digest);
	(void)close(fd); /* only read */
	catalog_hash_to_hex(&digest, hex);
	return r == 0 && strcmp(hex, strrchr(name, '/') + 1) != 0 ? -EBADMSG : r;
}

/* Find the files of all members.  The caller frees *ret_found.  Returns 0, -ENOMEM. */
static int find_files(const char *dir, glob_t *ret_found)
{
	char pattern[NODE_DATADIR_PATH_BYTES];
	int r = 0;

	for (const struct node_state *state = node_state_table; r == 0 && state->pattern != NULL;
	     state++) {
		(void)snprintf(pattern, sizeof pattern, "/%s/*/*", state->pattern); /* it fits */
		if (state->format == NODE_STATE_FILES &&
		    tools_tree_find(dir, pattern, ret_found) == GLOB_NOSPACE)
			r = -ENOMEM;
	}
	return r;
}

static int copy_file(const char *from, const char *shared, const char *to, const char *name,
		     struct catalog_value *damaged, struct node_error *error)
{
	struct catalog_value *path;
	int r = verify(from, name);

	if (r == -ENOENT) /* the editor has just deleted it */
		return 0;
	if (r != 0) {
		path = catalog_value_new_string(name);
		if (catalog_map_append(&path, damaged) != 0)
			return node_error_set(error, -ENOMEM, "out of memory");
	}
	if (shared != NULL && (shared == from ? r : verify(shared, name)) == 0) {
		if (tools_tree_link(shared, to, name) == 0)
			return 0;
		from = shared;
	} else if (r != 0) {
		return 0;
	}
	r = tools_tree_copy(from, to, name, error);
	if (r == 0 && (r = verify(to, name)) != 0)
		r = r == -ENOENT ? 0
				 : node_error_set(error, -EIO,
						  "%s/%s is damaged after copying; check the disk",
						  to, name);
	return r;
}

/* When the contents of a file, or with is_status anything about it, last changed; 0: unknown. */
static int64_t changed_ns(const char *dir, const char *name, bool is_status)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat file;
	const struct timespec *time = is_status ? &file.st_ctim : &file.st_mtim;

	if (node_datadir_path(dir, name, path, NULL) != 0 || lstat(path, &file) != 0 ||
	    !S_ISREG(file.st_mode))
		return 0;
	return (int64_t)(uint32_t)time->tv_sec * 1000000000 + time->tv_nsec;
}

/* Each new link changes the status of a backup's file, so only its contents count. */
static bool is_unchanged(const char *from, const char *shared, const char *name, int64_t since_ns)
{
	int64_t own_ns = changed_ns(from, name, true), saved_ns = changed_ns(shared, name, false);

	return own_ns != 0 && own_ns < since_ns && saved_ns != 0 && saved_ns < since_ns;
}

int tools_files_copy(const char *from, const char *shared, bool trusts_shared, const char *to,
		     struct catalog_value *damaged, struct node_error *ret_error)
{
	glob_t found = {0};
	struct catalog_buffer reported = {0};
	int64_t since_ns = trusts_shared ? changed_ns(shared, TOOLS_COPY_MARK, false) : 0;
	int r = find_files(from, &found);

	(void)tools_tree_read(from, NODE_STATE_DAMAGED_FILES, &reported); /* it rarely exists */
	if (r != 0)
		r = node_error_set(ret_error, r, "out of memory");
	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(from) + 1;
		struct catalog_hash digest;

		if (catalog_hash_from_hex(strrchr(name, '/') + 1, &digest) != 0 ||
		    tools_tree_check_absent(to, NULL, name, NULL) != 0)
			continue;
		if (since_ns == 0 || !is_unchanged(from, shared, name, since_ns) ||
		    (reported.len > 0 &&
		     memmem(reported.bytes, reported.len, name, strlen(name)) != NULL) ||
		    tools_tree_link(shared, to, name) != 0)
			r = copy_file(from, shared, to, name, damaged, ret_error);
	}
	catalog_buffer_close(&reported);
	globfree(&found);
	return r;
}

void tools_files_note_damaged(const char *dir, const struct catalog_value *damaged)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer text = {0};
	int r = node_datadir_path(dir, NODE_STATE_DAMAGED_FILES, path, NULL);

	for (size_t i = 0; r == 0 && i < catalog_value_count(damaged); i++)
		r = catalog_buffer_print(&text, "%s\n",
					 catalog_value_text(catalog_value_at(damaged, i, NULL)));
	if (r == 0 && text.len == 0)
		(void)unlink(path); /* it rarely exists */
	else if (r == 0 && !tools_copy_is_one(dir))
		(void)node_datadir_write(path, catalog_buffer_span(&text), 0600,
					 NULL); /* see the header */
	catalog_buffer_close(&text);
}

void tools_files_remove_copied(const char *replaced, const char *dir)
{
	glob_t found = {0};

	(void)find_files(replaced, &found); /* see the header */
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(replaced) + 1;

		if (tools_tree_check_absent(dir, NULL, name, NULL) != 0)
			(void)tools_tree_remove(replaced, name, &(struct node_error){0});
	}
	globfree(&found);
}

/* --- earlier backups ------------------------------------------------------------------------- */

static bool lacks_file(const char *older, const char *newer, const char *folder,
		       const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "files");
	char name[NODE_DATADIR_PATH_BYTES + 2 * CATALOG_HASH_HEX_BYTES];

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const char *digest =
			catalog_value_get_text(catalog_value_at(files, i, NULL), "sha256");
		int r;

		(void)snprintf(name, sizeof name, "%s/%s/%s", folder,
			       catalog_value_get_text(listing, "key"), digest); /* it fits */
		if (tools_tree_check_absent(newer, NULL, name, NULL) == 0 &&
		    (r = verify(older, name)) != -ENOENT && r != -EBADMSG)
			return true;
	}
	return false;
}

static bool lacks_files(const char *older, const char *newer, const char *folder,
			struct catalog_store *store, uint32_t log)
{
	struct catalog_value *request = catalog_map_new();
	bool lacks = false;

	do {
		struct catalog_value *page = NULL;
		const struct catalog_value *listings;

		lacks = request == NULL || node_attached_read_page(store, log, request, &page) != 0;
		listings = catalog_value_get(page, "listings");
		for (size_t i = 0; !lacks && i < catalog_value_count(listings); i++)
			lacks = lacks_file(older, newer, folder,
					   catalog_value_at(listings, i, NULL));
		catalog_map_text(&request, "after", catalog_value_get_text(page, "next"));
		catalog_value_free(page);
	} while (!lacks &&
		 (request == NULL || catalog_value_get_text(request, "after")[0] != '\0'));
	catalog_value_free(request);
	return lacks;
}

/* The operator may delete the files of a member that is no longer hosted. */
static bool has_left(struct catalog_store *store, const char *member)
{
	struct catalog_txn *txn = NULL;
	struct node_hosting_row row;
	bool left = catalog_store_begin(store, &txn) == 0 &&
		    node_hosting_list_get(txn, member, &row) == -ENOENT;

	catalog_store_end(txn);
	return left;
}

bool tools_files_has_only_copy(const char *older, const char *newer,
			       const struct catalog_charter *charter,
			       const struct catalog_member *own)
{
	struct catalog_store *store = NULL;
	bool has = false;

	for (size_t i = 0; !has && i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		char folder[NODE_DATADIR_PATH_BYTES];
		int fd;

		tools_copy_files_folder(member == own ? NULL : member->name, folder);
		fd = tools_tree_open(older, folder);
		if (fd == -ENOENT)
			continue;
		if (fd >= 0)
			(void)close(fd); /* only opened */
		has = (store == NULL && node_datadir_store_shared(newer, &store, NULL) != 0) ||
		      ((member == own || !has_left(store, member->name)) &&
		       lacks_files(older, newer, folder, store, member->index));
	}
	catalog_store_close(store);
	return has;
}
