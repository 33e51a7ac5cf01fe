/* node/home/owner.h - gives files that root creates in a node directory to the directory's owner,
 * so that the service can open them.
 *
 * A node directory is one with a charter. Ownership is not changed in other directories, by other
 * users, or for existing files of another owner.
 */
#ifndef NODE_HOME_OWNER_H
#define NODE_HOME_OWNER_H

/* Give the open file fd, which was opened at path without following a link, to the owner of the
 * directory that it is in. */
void node_owner_give(int fd, const char *path);

/* Likewise the store's directory at path, and the files that LMDB makes in it. */
void node_owner_give_store(const char *path);

#endif
