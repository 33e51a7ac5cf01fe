/* tools/command/operate/copy.h - the contents, creation and metadata of a backup.
 *
 * A backup is a node directory without run-time files and caches. The file "backup" identifies it.
 */
#ifndef TOOLS_COMMAND_OPERATE_COPY_H
#define TOOLS_COMMAND_OPERATE_COPY_H

#include <glob.h>
#include <stdint.h>

#include "node/home/state.h"
#include "tools/command/operate/keys.h"

#define TOOLS_COPY_MARK "backup"
#define TOOLS_COPY_GOOD "last-good" /* see tools/command/backup/records.c */

/* Find the paths of a row in dir.  The caller frees *ret_found.  Returns 0, -ENOMEM, -ENAMETOOLONG.
 */
int tools_copy_find(const char *dir, const struct node_state *state, glob_t *ret_found);

/* The relative path of a hosted member's attached files; with NULL, of the node's own. */
void tools_copy_files_folder(const char *hosted, char ret_name[NODE_DATADIR_PATH_BYTES]);

/* Copy the directory `from` into `to`, which must exist and hold only files that
 * tools_copy_remove() deletes.  *ret_has_store reports whether there was a store.
 * Attached files are left to backup/files.h.  Returns 0, or an error with a message. */
int tools_copy_make(const char *from, const char *to, const struct tools_keys *keys,
		    bool *ret_has_store, struct node_error *ret_error);

/* Return whether path is a directory that tools_copy_mark() was called for. */
bool tools_copy_is_one(const char *path);
int tools_copy_mark(const char *path, const char *time, struct node_error *ret_error);

/* Return whether a relative path would collide with the metadata of a backup. */
bool tools_copy_is_reserved(const char *name);

/* Get the creation time that was passed to tools_copy_mark(); "" if none is recorded. */
#define TOOLS_COPY_TIME_BYTES 48
void tools_copy_time(const char *path, char ret_time[TOOLS_COPY_TIME_BYTES]);

/* Remove a complete or partial backup.  Unrelated files are kept, along with their directory.
 * Returns 0, -ENOTEMPTY, ... */
int tools_copy_remove(const char *path, struct node_error *ret_error);

/* Move any files at path that a backup would contain into the directory aside, and delete the
 * caches. */
int tools_copy_move(const char *path, const char *aside, struct node_error *ret_error);

/* Move the inboxes in aside, also those of hosted members, back in place of the restored ones.
 * Returns 0, or an error of the file system. */
int tools_copy_keep_inbox(const char *path, const char *aside, struct node_error *ret_error);

/* Return whether the directory holds a file that a backup would write. */
bool tools_copy_is_taken(const char *path);

/* Count the entries of all members in the store under path.
 * Returns 0, -ENOENT if there is no store, or a read error. */
int tools_copy_entries(const char *path, const struct catalog_charter *charter,
		       uint64_t *ret_entries, struct node_error *ret_error);

#endif
