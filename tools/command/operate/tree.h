/* tools/command/operate/tree.h - copies and removes a directory tree that a less privileged process
 * writes, such as the editor's.
 *
 * Symbolic links are never followed, so that process cannot make root read or delete other files.
 *
 * Limits   TOOLS_TREE_DEPTH_MAX levels of directories.
 */
#ifndef TOOLS_COMMAND_OPERATE_TREE_H
#define TOOLS_COMMAND_OPERATE_TREE_H

#include <glob.h>

#include "catalog/base/buffer.h"
#include "node/error.h"

#define TOOLS_TREE_DEPTH_MAX 8
#define TOOLS_TREE_READ_MAX  ((size_t)256 * 1024 * 1024)

/* Copy the relative path `name` from the directory `from` into the directory `to`, and flush it to
 * disk. Only directories and regular files are copied; a missing tree, or a file that disappears
 * meanwhile, is not an error.  No file is replaced.  The copy is private to the owner of `to`.
 * Attached files (node_state_is_files()) are copied only if `name` is one.
 * Returns 0, -ELOOP if the tree is too deep, or an error of the file system. */
int tools_tree_copy(const char *from, const char *to, const char *name,
		    struct node_error *ret_error);

/* Remove the relative path `name` in `dir` with its contents, if it exists, and any parents below
 * dir that become empty.  Returns likewise. */
int tools_tree_remove(const char *dir, const char *name, struct node_error *ret_error);

/* Copy, and then remove the original.  Returns likewise. */
int tools_tree_move(const char *from, const char *to, const char *name,
		    struct node_error *ret_error);

/* Open a file or directory to read.  Returns its descriptor, or an error of the file system. */
int tools_tree_open(const char *dir, const char *name);

/* Make a hard link to a file, and create its parents as a copy does.  Returns 0 or such an error.
 */
int tools_tree_link(const char *from, const char *to, const char *name);

/* Append a regular file.  Returns 0, -E2BIG, -ENOMEM, or an error of the file system. */
int tools_tree_read(const char *dir, const char *name, struct catalog_buffer *out);

/* Replace or create a file and its parents, as a copy does.  This is not atomic.  Returns likewise.
 */
int tools_tree_write(const char *dir, const char *name, struct catalog_span bytes);

/* Remove a file, but not its parents.  Returns likewise. */
int tools_tree_unlink(const char *dir, const char *name);

/* Returns -EEXIST if `name` is in the first directory.  It has the type of tools_tree_copy(). */
int tools_tree_check_absent(const char *dir, const char *unused, const char *name,
			    struct node_error *ret_error);

/* Whether the directory at path exists and has any entry. */
bool tools_tree_has_entries(const char *path);

/* Add the paths that consist of the literal prefix and a match of pattern to *found, which starts
 * zeroed.  Returns as glob(). */
int tools_tree_find(const char *prefix, const char *pattern, glob_t *found);

#endif
