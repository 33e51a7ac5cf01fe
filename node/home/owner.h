/* node/home/owner.h - gives files that root creates in a node directory to the directory's owner,
 * so that the service can open them.
 *
 * A node directory is one with a charter. Ownership is not changed in other directories, by other
 * users, or for existing files of another owner.
 */
#ifndef NODE_HOME_OWNER_H
#define NODE_HOME_OWNER_H

#include "node/error.h"

/* Change the owner of fd to that of its directory.  fd was opened at path without following
 * symbolic links. */
void node_owner_give(int fd, const char *path);

/* Do the same for the store directory at path and its LMDB files. */
void node_owner_give_store(const char *path);

/* Create an empty file or directory in dir unless it exists, and do the same for it.  Returns 0 or
 * an error of the file system. */
int node_owner_create(const char *dir, const char *name, bool is_directory,
		      struct node_error *ret_error);

/* If root runs this process, continue as the owner of dir.  Returns 0 or a negative errno. */
int node_owner_become(const char *dir, struct node_error *ret_error);

#endif
