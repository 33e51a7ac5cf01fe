/* tools/editor/account/directory.h - files in NODE-DIR/editor/ that the editor shares with the
 * commands.
 *
 * The commands may run as root in a directory that another user can write to.  These functions
 * therefore follow no symbolic links, and give new files to the owner of their directory.
 * Functions return 0 or a negative errno unless stated otherwise.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_DIRECTORY_H
#define TOOLS_EDITOR_ACCOUNT_DIRECTORY_H

#include "catalog/base/buffer.h"
#include "catalog/base/json.h"
#include "node/home/datadir.h"

/* Create NODE-DIR/editor/ if it is missing, and write its path.  Unless hosted is NULL, do the same
 * for the directory of that member, whose name must be valid. */
int editor_directory_make(const char *node_dir, const char *hosted,
			  char ret_dir[NODE_DATADIR_PATH_BYTES]);

/* Open dir, or its subdirectory if that is not NULL.  Returns a descriptor or a negative errno. */
int editor_directory_open(const char *dir, const char *subdirectory, bool may_create);

/* Open a regular file in the open directory.  Returns a descriptor or a negative errno. */
int editor_directory_open_file(int dir_fd, const char *name, int flags);

/* Append a whole file to ret_bytes.  Returns -E2BIG if it has more than len_max bytes. */
int editor_directory_read(int dir_fd, const char *name, size_t len_max,
			  struct catalog_buffer *ret_bytes);

/* Write all bytes to fd and flush them to disk. */
int editor_directory_flush(int fd, struct catalog_span bytes);

/* Replace a file atomically and durably.  The caller holds flock() on dir_fd. */
int editor_directory_replace(int dir_fd, const char *name, struct catalog_span bytes);

/* Like node_jsonfile_load() and node_jsonfile_save(), but with the rules of this directory. */
int editor_directory_load(int dir_fd, const char *name, size_t len_max,
			  struct catalog_value **ret_map);
int editor_directory_save(int dir_fd, const char *name, const struct catalog_value *map,
			  enum catalog_json_style style);

#endif
