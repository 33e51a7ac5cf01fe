/* node/file.h - replaces a file so that, even after a crash, it has its old or its new content.
 *
 * The new file has no name until it is complete, if the file system allows that.  Otherwise it is
 * called .fedcat~N, and if its process is killed, a later write to the directory removes it.
 * Threads and processes may write at the same time; the last one to finish wins.
 *
 * Paths are relative to the descriptor dir, which may be AT_FDCWD.  All functions return 0 or a
 * negative errno, and ret_error may be NULL.
 */
#ifndef NODE_FILE_H
#define NODE_FILE_H

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/types.h>

#include "catalog/base/buffer.h"
#include "node/error.h"

enum node_file_kind {
	NODE_FILE_REPLACE, /* a symbolic link is replaced, not followed */
	NODE_FILE_CREATE,  /* -EEXIST if the name exists */
	/* A file that the user named.  Links are followed, and an existing file's mode and owner
	 * are kept where possible.  Pipes, devices and /dev/fd/N are written directly.  With
	 * /dev/stdout, whatever else the program prints goes to standard error from then on. */
	NODE_FILE_OUTPUT
};

struct node_file {
	FILE *stream; /* the other fields are private */
	const char *path;
	enum node_file_kind kind;
	int dir; /* -1 if the file is written directly */
	char name[NAME_MAX + 1], temporary[24];
};

/* Open ret_file->stream for the new content.  The umask applies to mode.  On success, the caller
 * must call node_file_end(), and path must stay valid until then. */
int node_file_begin(int dir, const char *path, unsigned mode, enum node_file_kind kind,
		    struct node_file *ret_file, struct node_error *ret_error);

/* If r is 0, synchronise the file and give it its name.  Otherwise discard it and return r. */
int node_file_end(struct node_file *file, int r, struct node_error *ret_error);

/* Write a whole file. */
int node_file_write(int dir, const char *path, unsigned mode, enum node_file_kind kind,
		    struct catalog_span bytes, struct node_error *ret_error);

/* Write all of bytes to fd. */
int node_file_append(int fd, struct catalog_span bytes);

/* Append the rest of fd to a buffer.  Returns -E2BIG if that has more than len_max bytes.  After an
 * error, a part may have been appended. */
int node_file_read_all(int fd, size_t len_max, struct catalog_buffer *ret_bytes);

/* Read a whole file without moving its offset.  Write it to copy, and its SHA-256 to ret_digest;
 * either may be NULL. */
struct catalog_hash;
int node_file_copy(int fd, FILE *copy, struct catalog_hash *ret_digest);

/* Like mkdir() and mkdirat(), including errno, but also synchronise the new name in its parent. */
int node_file_mkdir(const char *path, mode_t mode);
int node_file_mkdirat(int dir, const char *path, mode_t mode);

/* Rename a file that the caller has synchronised, and synchronise its new directory. */
int node_file_move(int dir, const char *from, const char *to, enum node_file_kind kind);

/* Synchronise the directory that contains path.  It is no error if the directory is write-only, or
 * its file system cannot synchronise directories. */
int node_file_sync_parent(int dir, const char *path);

#endif
