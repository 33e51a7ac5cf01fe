#include "node/file.h"

#include <errno.h>
#include <linux/magic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <nettle/sha2.h>

#include "catalog/base/hash.h"

#define BLOCK_BYTES     16384
#define LINKS_MAX       40
#define TEMPORARIES_MAX 1000 /* in one directory */
#define OPEN_WRITE      (O_WRONLY | O_NOCTTY | O_CLOEXEC)

static int or_errno(int result)
{
	return result < 0 ? -errno : result;
}

static int open_parent(int dir, const char *path, int flags)
{
	char parent[PATH_MAX];

	if (snprintf(parent, sizeof parent, "%.*s.", (int)(basename(path) - path), path) >=
	    PATH_MAX)
		return -ENAMETOOLONG;
	return or_errno(openat(dir, parent, flags | O_DIRECTORY | O_CLOEXEC));
}

int node_file_sync_parent(int dir, const char *path)
{
	int fd = open_parent(dir, path, O_RDONLY), r = fd < 0 ? fd : or_errno(fsync(fd));

	if (fd >= 0)
		(void)close(fd); /* nothing was written */
	return r == -EACCES || r == -EINVAL || r == -ENOTSUP ? 0 : r;
}

int node_file_mkdirat(int dir, const char *path, mode_t mode)
{
	char sibling[PATH_MAX + sizeof "/../."]; /* path may end with a slash */
	int r;

	if (mkdirat(dir, path, mode) != 0)
		return -1;
	(void)snprintf(sibling, sizeof sibling, "%s/../.", path); /* it fits */
	r = node_file_sync_parent(dir, sibling);
	if (r == 0)
		return 0;
	(void)unlinkat(dir, path, AT_REMOVEDIR); /* otherwise a retry would not synchronise it */
	errno = -r;
	return -1;
}

int node_file_mkdir(const char *path, mode_t mode)
{
	return node_file_mkdirat(AT_FDCWD, path, mode);
}

int node_file_move(int dir, const char *from, const char *to, enum node_file_kind kind)
{
	unsigned flags = kind == NODE_FILE_CREATE ? RENAME_NOREPLACE : 0;
	int r = or_errno(renameat2(dir, from, dir, to, flags));
	struct stat status;

	if (flags != 0 && (r == -EINVAL || r == -ENOSYS)) /* NFS lacks the flag */
		r = fstatat(dir, to, &status, AT_SYMLINK_NOFOLLOW) == 0
			    ? -EEXIST
			    : or_errno(renameat(dir, from, dir, to));
	return r == 0 ? node_file_sync_parent(dir, to) : r;
}

static bool has_name(int fd, int dir, const char *name)
{
	struct stat own, named;

	return fstat(fd, &own) == 0 && fstatat(dir, name, &named, 0) == 0 &&
	       own.st_dev == named.st_dev && own.st_ino == named.st_ino;
}

/* A writer locks its temporary file, so an unlocked one was left by a process that has ended. */
static void remove_abandoned(int dir, const char *name)
{
	struct stat status;
	int fd;

	if (fstatat(dir, name, &status, AT_SYMLINK_NOFOLLOW) != 0 || !S_ISREG(status.st_mode) ||
	    (fd = openat(dir, name, OPEN_WRITE | O_NOFOLLOW | O_NONBLOCK)) < 0)
		return;
	if (flock(fd, LOCK_EX | LOCK_NB) == 0 && has_name(fd, dir, name))
		(void)unlinkat(dir, name, 0); /* otherwise the next name is used */
	(void)close(fd);                      /* nothing was written */
}

/* Create a locked file and return its descriptor, or lock and link the file `unnamed`. */
static int claim(int dir, const char *name, int unnamed, unsigned mode)
{
	int fd = unnamed >= 0 ? unnamed : openat(dir, name, OPEN_WRITE | O_CREAT | O_EXCL, mode);
	char source[32];
	bool is_taken;

	if (fd < 0)
		return -errno;
	is_taken = flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
	(void)snprintf(source, sizeof source, "/proc/self/fd/%d", fd); /* it fits */
	if (unnamed >= 0)
		return or_errno(linkat(AT_FDCWD, source, dir, name, AT_SYMLINK_FOLLOW));
	if (!is_taken && has_name(fd, dir, name))
		return fd;
	(void)close(fd); /* another writer found it before it was locked */
	return -EEXIST;
}

/* Claim the first free temporary name. */
static int name_temporary(struct node_file *file, int unnamed, unsigned mode)
{
	int r = -EEXIST;

	for (int i = 0; r == -EEXIST && i < TEMPORARIES_MAX; i++) {
		(void)snprintf(file->temporary, sizeof file->temporary, ".fedcat~%d", i); /* fits */
		remove_abandoned(file->dir, file->temporary);
		r = claim(file->dir, file->temporary, unnamed, mode);
	}
	return r == -EEXIST ? -EBUSY : r;
}

/* Set file->dir and file->name.  Returns 1 for a link in /proc, which stands for an open file. */
static int locate(struct node_file *file, int dir, const char *path)
{
	char target[PATH_MAX];
	struct statfs system;

	for (int i = 0; i <= LINKS_MAX; i++, path = target) {
		ssize_t len;

		if (snprintf(file->name, sizeof file->name, "%s", basename(path)) > NAME_MAX)
			return -ENAMETOOLONG;
		if ((dir = open_parent(dir, path, O_PATH)) < 0)
			return dir;
		if (file->dir >= 0)
			(void)close(file->dir); /* nothing was written */
		file->dir = dir;
		if (file->kind != NODE_FILE_OUTPUT ||
		    (len = readlinkat(dir, file->name, target, sizeof target - 1)) < 0)
			return file->name[0] != '\0' ? 0 : -EISDIR;
		if (fstatfs(dir, &system) == 0 && system.f_type == PROC_SUPER_MAGIC)
			return 1;
		target[len] = '\0';
	}
	return -ELOOP;
}

static int open_directly(struct node_file *file, bool is_descriptor)
{
	int own = (int)strtol(file->name, NULL, 10);
	bool is_own = is_descriptor && has_name(own, file->dir, file->name);
	/* A duplicate shares the offset, and also works for a socket. */
	int fd = or_errno(is_own ? fcntl(own, F_DUPFD_CLOEXEC, 0)
				 : openat(file->dir, file->name, OPEN_WRITE | O_APPEND));

	if (fd >= 0 && is_own && own == STDOUT_FILENO)
		(void)dup2(STDERR_FILENO, own); /* otherwise messages follow the content */
	(void)close(file->dir);                 /* nothing was written */
	file->dir = -1;
	return fd;
}

static int open_file(struct node_file *file, int dir, unsigned mode)
{
	struct stat old = {0};
	int fd = -1, r;

	/* This also applies the kernel's restrictions on following links in /tmp. */
	if (file->kind == NODE_FILE_OUTPUT && fstatat(dir, file->path, &old, 0) != 0 &&
	    errno != ENOENT)
		return -errno;
	if ((r = locate(file, dir, file->path)) < 0)
		return r;
	if (r == 1 || (old.st_mode != 0 && !S_ISREG(old.st_mode)))
		return open_directly(file, r == 1);
	if (old.st_mode != 0)
		mode = 0600;
	if (access("/proc/self/fd", X_OK) == 0)
		fd = openat(file->dir, ".", OPEN_WRITE | O_TMPFILE, mode);
	if (fd < 0)
		fd = name_temporary(file, -1, mode);
	if (fd < 0 || old.st_mode == 0)
		return fd;
	/* A different group gets no more access than other users had. */
	if (fchown(fd, old.st_uid, old.st_gid) != 0 && fchown(fd, (uid_t)-1, old.st_gid) != 0)
		old.st_mode &= 0707 | (old.st_mode & 07) << 3;
	(void)fchmod(fd, old.st_mode & 0777); /* FAT has no modes */
	return fd;
}

static int release(struct node_file *file, int fd, int r, struct node_error *error)
{
	if (r != 0 && fd >= 0 && has_name(fd, file->dir, file->temporary))
		(void)unlinkat(file->dir, file->temporary, 0); /* or a later write removes it */
	if (fd >= 0 && (file->stream != NULL ? fclose(file->stream) : close(fd)) != 0 && r == 0)
		r = -errno;
	if (file->dir >= 0)
		(void)close(file->dir); /* nothing was written */
	if (r != 0)
		(void)node_error_set(error, r, "cannot write %.400s: %s", file->path,
				     node_error_words(r));
	return r;
}

int node_file_begin(int dir, const char *path, unsigned mode, enum node_file_kind kind,
		    struct node_file *ret_file, struct node_error *ret_error)
{
	int fd;

	*ret_file = (struct node_file){.path = path, .kind = kind, .dir = -1};
	fd = open_file(ret_file, dir, mode);
	if (fd >= 0 && (ret_file->stream = fdopen(fd, "w")) != NULL)
		return 0;
	return release(ret_file, fd, fd < 0 ? fd : errno == ENOMEM ? -ENOMEM : -EBADF, ret_error);
}

int node_file_end(struct node_file *file, int r, struct node_error *ret_error)
{
	bool is_unnamed = file->temporary[0] == '\0';
	int fd = fileno(file->stream);

	if (r == 0)
		r = fflush(file->stream) != 0 ? -errno : ferror(file->stream) ? -EIO : 0;
	if (r != 0 || file->dir < 0)
		return release(file, fd, r, ret_error);
	r = or_errno(fsync(fd));
	if (r == 0 && is_unnamed)
		r = name_temporary(file, fd, 0);
	if (r == 0)
		r = node_file_move(file->dir, file->temporary, file->name, file->kind);
	if (r == 0 && is_unnamed)
		r = or_errno(fsync(fd)); /* its link count has changed */
	return release(file, fd, r, ret_error);
}

int node_file_append(int fd, struct catalog_span bytes)
{
	for (size_t done = 0; done < bytes.len;) {
		ssize_t len = write(fd, bytes.bytes + done, bytes.len - done);

		if (len < 0 && errno != EINTR)
			return -errno;
		done += len > 0 ? (size_t)len : 0;
	}
	return 0;
}

int node_file_read_all(int fd, size_t len_max, struct catalog_buffer *ret_bytes)
{
	uint8_t block[BLOCK_BYTES];
	size_t start = ret_bytes->len;
	ssize_t len;
	int r = 0;

	while (r == 0 && (len = TEMP_FAILURE_RETRY(read(fd, block, sizeof block))) != 0) {
		if (len < 0)
			return -errno;
		if (ret_bytes->len - start + (size_t)len > len_max)
			return -E2BIG;
		r = catalog_buffer_append(ret_bytes, block, (size_t)len);
	}
	return r;
}

int node_file_copy(int fd, FILE *copy, struct catalog_hash *ret_digest)
{
	struct sha256_ctx state;
	uint8_t block[BLOCK_BYTES];
	ssize_t len;

	sha256_init(&state);
	for (off_t at = 0; (len = pread(fd, block, sizeof block, at)) != 0; at += len) {
		if (len < 0 || (copy != NULL && fwrite(block, (size_t)len, 1, copy) != 1))
			return -errno;
		if (ret_digest != NULL)
			sha256_update(&state, (size_t)len, block);
	}
	if (ret_digest != NULL)
		sha256_digest(&state, sizeof ret_digest->bytes, ret_digest->bytes);
	return 0;
}

int node_file_write(int dir, const char *path, unsigned mode, enum node_file_kind kind,
		    struct catalog_span bytes, struct node_error *ret_error)
{
	struct node_file file;
	int r = node_file_begin(dir, path, mode, kind, &file, ret_error);

	return r != 0 ? r
		      : node_file_end(&file, node_file_append(fileno(file.stream), bytes),
				      ret_error);
}
