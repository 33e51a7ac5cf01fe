/* node/home/secretfile.h - a file that only its owner may read: made once, never overwritten.
 *
 * It is 0600 and belongs to whoever runs the program; one that others may read or write is refused,
 * since nobody can tell who has read it.  One of root's that a group of ours may read (0440) is
 * taken, too: so are secrets mounted.  Mode 0660, which Kubernetes sets, is accepted and reset to
 * 0600 if the group has no other user (node/home/group.h).  What is in it is node/keyfile's and node/nodekey's
 * business.
 */
#ifndef NODE_HOME_SECRETFILE_H
#define NODE_HOME_SECRETFILE_H

#include <stddef.h>

#include "catalog/base/buffer.h"
#include "node/error.h"

/* Write a new file, synchronised to disk; an existing one is never touched.
 * Returns 0, -EEXIST, -ENOENT (no such directory), -EACCES, -ENOSPC, -EIO. */
int node_secretfile_write(const char *path, struct catalog_span bytes,
			  struct node_error *ret_error);

/* What a secret is read for.  What signs or opens links runs as the user whose it is; root may keep
 * anybody's: look which key it is, and copy it. */
enum node_secretfile_use { NODE_SECRETFILE_TO_USE, NODE_SECRETFILE_TO_KEEP };

/* Whether the open file at path is ours alone.  Returns 0, -EPERM, -EBADMSG if it is no file. */
int node_secretfile_check(int fd, const char *path, enum node_secretfile_use use,
			  struct node_error *ret_error);

/* Write such a file in another's place: after a crash there is the old one or the new one.
 * Returns 0, -ENOENT, -EACCES, -ENOSPC, -EIO. */
int node_secretfile_replace(const char *path, struct catalog_span bytes,
			    struct node_error *ret_error);

/* Read at most room bytes of a file: the caller takes one that fills the room for too long, and
 * wipes what was read.  Returns 0, -ENOENT, -EPERM if others may read or write it or it is not
 * ours, -EBADMSG if it is no file, -EACCES, -EIO. */
int node_secretfile_read(const char *path, enum node_secretfile_use use, char *ret_bytes,
			 size_t room, size_t *ret_len, struct node_error *ret_error);

/* Write a copy of a file of at most NODE_SECRETFILE_COPY_MAX bytes as it is; an existing one is
 * never touched.  Returns as the two. */
#define NODE_SECRETFILE_COPY_MAX 1024
int node_secretfile_copy(const char *from, const char *to, struct node_error *ret_error);

#endif
