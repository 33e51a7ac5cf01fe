/* tools/command/operate/copy.h - the contents, creation and metadata of a backup.
 *
 * A backup is a node directory without run-time files and caches. The file "backup" identifies it.
 */
#ifndef TOOLS_COMMAND_OPERATE_COPY_H
#define TOOLS_COMMAND_OPERATE_COPY_H

#include <stdbool.h>
#include <stdint.h>

#include "tools/command/operate/keys.h"

#define TOOLS_COPY_MARK "backup"

/* Copy the directory from into to, which exists and is empty but for what tools_copy_remove() takes
 * away.  *ret_has_store tells whether there was a store.  Returns 0, or what failed, with a
 * sentence. */
int tools_copy_make(const char *from, const char *to, const struct tools_keys *keys,
		    bool *ret_has_store, struct node_error *ret_error);

/* Whether path is a directory that tools_copy_mark() was called for. */
bool tools_copy_is_one(const char *path);
int tools_copy_mark(const char *path, const char *time, struct node_error *ret_error);

/* When it was made, as tools_copy_mark() was told; "" if it does not say. */
#define TOOLS_COPY_TIME_BYTES 48
void tools_copy_time(const char *path, char ret_time[TOOLS_COPY_TIME_BYTES]);

/* Remove a copy, or what is left of one; what is no part of one stays, and the directory with it.
 * Returns 0, -ENOTEMPTY, ... */
int tools_copy_remove(const char *path, struct node_error *ret_error);

/* Move what a copy has at path, if it is there, into the directory aside. */
int tools_copy_move(const char *path, const char *aside, struct node_error *ret_error);

/* If the editor that was moved to aside has an inbox, move it back in place of the restored one.
 * Returns 0, or an error of the file system. */
int tools_copy_keep_inbox(const char *path, const char *aside, struct node_error *ret_error);

/* Whether the web editor is running in the node directory at path. */
bool tools_copy_has_running_editor(const char *path);

/* Whether the directory holds a file that a copy would write. */
bool tools_copy_is_taken(const char *path);

/* How many entries the store below path has, of all members.  Returns 0, -ENOENT if there is none,
 * or why it cannot be read. */
int tools_copy_entries(const char *path, const struct catalog_charter *charter,
		       uint64_t *ret_entries, struct node_error *ret_error);

#endif
