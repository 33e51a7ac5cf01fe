#include "tools/command/operate/tree.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/file.h"
#include "node/home/datadir.h"
#include "node/home/state.h"

/* O_NONBLOCK: opening a named pipe must not wait for a writer. */
#define OPEN_ENTRY (O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)

struct place {
	unsigned depth;
	const char *parent; /* of a copied entry: its relative path with a final slash, or "" */
};

/* Handles the entry `name` of the directory `from`.  `to` is the target of a copy. */
typedef int visit_entry(int from, int to, const char *name, struct place place);

/* Visit each entry of the open directory `from`, which is closed afterwards. */
static int visit_all(int from, int to, struct place place, visit_entry *visit)
{
	DIR *listing = place.depth < TOOLS_TREE_DEPTH_MAX ? fdopendir(from) : NULL;
	int r = 0;

	if (listing == NULL) {
		r = place.depth < TOOLS_TREE_DEPTH_MAX ? -errno : -ELOOP;
		(void)close(from); /* only read */
		return r;
	}
	while (r == 0) {
		const struct dirent *entry;

		errno = 0;
		entry = readdir(listing);
		if (entry == NULL) {
			r = -errno;
			break;
		}
		if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
			r = visit(from, to, entry->d_name,
				  (struct place){place.depth + 1, place.parent});
	}
	(void)closedir(listing); /* only read */
	return r;
}

/* Copy at most len bytes, so that a file that keeps growing cannot prolong the copy. */
static int copy_bytes(int source, int target, off_t len)
{
	while (len > 0) {
		ssize_t sent = sendfile(target, source, NULL, (size_t)len);

		if (sent == 0)
			break;
		if (sent < 0 && errno != EINTR)
			return -errno;
		len -= sent > 0 ? sent : 0;
	}
	return 0;
}

/* Create a file or directory that belongs to the owner of `to`.  Returns its descriptor. */
static int create_entry(int to, const char *name, mode_t type)
{
	struct stat parent;
	int fd, r;

	if (fstat(to, &parent) != 0 ||
	    (S_ISDIR(type) && node_file_mkdirat(to, name, 0700) != 0 && errno != EEXIST))
		return -errno;
	fd = S_ISDIR(type) ? openat(to, name, OPEN_ENTRY | O_DIRECTORY)
			   : openat(to, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
				    0600 | (type & S_IXUSR));
	if (fd < 0)
		return -errno;
	if (geteuid() != 0 || parent.st_uid == 0 || fchown(fd, parent.st_uid, parent.st_gid) == 0)
		return fd;
	r = -errno;
	(void)close(fd); /* nothing was written */
	return r;
}

/* Split a path after its first component, which must name a child of the directory. */
static bool split(const char *path, char ret_name[NAME_MAX + 1], const char **ret_rest)
{
	size_t len = strcspn(path, "/");

	if (len > NAME_MAX || (len <= 2 && strspn(path, ".") == len))
		return false;
	memcpy(ret_name, path, len);
	ret_name[len] = '\0';
	*ret_rest = path[len] == '/' ? path + len + 1 : NULL;
	return true;
}

static int copy_entry(int from, int to, const char *path, struct place place)
{
	char name[NAME_MAX + 1], own[PATH_MAX];
	int source, target = -1, r;
	struct stat status;
	const char *rest;

	if (!split(path, name, &rest))
		return -EINVAL;
	if ((size_t)snprintf(own, sizeof own, "%s%s/", place.parent, name) >= sizeof own)
		return -ENAMETOOLONG;
	if (place.depth > 0 && node_state_is_files(own))
		return 0;
	place.parent = own;
	source = openat(from, name, OPEN_ENTRY);
	if (source < 0) /* gone, a symbolic link, or a socket */
		return errno == ENOENT || errno == ELOOP || errno == ENXIO ? 0 : -errno;
	r = fstat(source, &status) == 0 ? 0 : -errno;
	if (r != 0 || !(S_ISDIR(status.st_mode) || S_ISREG(status.st_mode)))
		goto out;
	target = create_entry(to, name, status.st_mode);
	if (target < 0) {
		r = target;
	} else if (rest != NULL) {
		r = copy_entry(source, target, rest, place);
	} else if (S_ISDIR(status.st_mode)) {
		r = visit_all(source, target, place, copy_entry);
		source = -1;
	} else {
		r = copy_bytes(source, target, status.st_size);
	}
	if (r == 0 && fsync(target) != 0)
		r = -errno;
out:
	if (source >= 0)
		(void)close(source); /* only read */
	if (target >= 0)
		(void)close(target); /* flushed above */
	return r;
}

static int remove_entry(int from, int to, const char *name, struct place place)
{
	int directory, r;

	if (unlinkat(from, name, 0) == 0 || errno == ENOENT)
		return 0;
	if (errno != EISDIR)
		return -errno;
	directory = openat(from, name, OPEN_ENTRY | O_DIRECTORY);
	r = directory < 0 ? -errno : visit_all(directory, to, place, remove_entry);
	return r == 0 && unlinkat(from, name, AT_REMOVEDIR) != 0 ? -errno : r;
}

static int remove_path(int from, const char *path)
{
	char name[NAME_MAX + 1];
	const char *rest;
	int directory, r;

	if (!split(path, name, &rest))
		return -EINVAL;
	if (rest == NULL)
		return remove_entry(from, -1, name, (struct place){0});
	directory = openat(from, name, OPEN_ENTRY | O_DIRECTORY);
	if (directory < 0)
		return errno == ENOENT ? 0 : -errno;
	r = remove_path(directory, rest);
	(void)close(directory);                   /* only read */
	(void)unlinkat(from, name, AT_REMOVEDIR); /* it may have other entries */
	return r;
}

int tools_tree_copy(const char *from, const char *to, const char *name,
		    struct node_error *ret_error)
{
	int source = open(from, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int target = source < 0 ? -1 : open(to, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int r = target < 0 ? -errno : copy_entry(source, target, name, (struct place){0, ""});

	if (r == 0 && fsync(target) != 0)
		r = -errno;
	if (source >= 0)
		(void)close(source); /* only read */
	if (target >= 0)
		(void)close(target); /* flushed above */
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot copy %s/%s to %s: %s", from, name, to,
				       node_error_words(r));
}

int tools_tree_remove(const char *dir, const char *name, struct node_error *ret_error)
{
	int parent = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int r = parent >= 0 ? remove_path(parent, name) : errno == ENOENT ? 0 : -errno;

	if (parent >= 0)
		(void)close(parent); /* only read */
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot remove %s/%s: %s", dir, name,
				       node_error_words(r));
}

int tools_tree_move(const char *from, const char *to, const char *name,
		    struct node_error *ret_error)
{
	int r = tools_tree_copy(from, to, name, ret_error);

	return r == 0 ? tools_tree_remove(from, name, ret_error) : r;
}

/* Open the directory that contains path, and get the last component.  Returns its descriptor. */
static int open_parent(const char *dir, const char *path, bool creates, char ret_name[NAME_MAX + 1])
{
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0)
		return -errno;
	while (fd >= 0) {
		int next;

		if (!split(path, ret_name, &path))
			next = -EINVAL;
		else if (path == NULL)
			break;
		else if (creates)
			next = create_entry(fd, ret_name, S_IFDIR);
		else if ((next = openat(fd, ret_name, OPEN_ENTRY | O_DIRECTORY)) < 0)
			next = -errno;
		(void)close(fd); /* only read */
		fd = next;
	}
	return fd;
}

int tools_tree_open(const char *dir, const char *name)
{
	char last[NAME_MAX + 1];
	int parent = open_parent(dir, name, false, last), fd;

	if (parent < 0)
		return parent;
	fd = openat(parent, last, OPEN_ENTRY);
	fd = fd < 0 ? -errno : fd;
	(void)close(parent); /* only read */
	return fd;
}

int tools_tree_link(const char *from, const char *to, const char *name)
{
	char last[NAME_MAX + 1];
	int source = open_parent(from, name, false, last);
	int target = source < 0 ? source : open_parent(to, name, true, last), r = target;

	if (target >= 0) {
		r = linkat(source, last, target, last, 0) == 0 && fsync(target) == 0 ? 0 : -errno;
		(void)close(target); /* flushed above */
	}
	if (source >= 0)
		(void)close(source); /* only read */
	return r;
}

int tools_tree_read(const char *dir, const char *name, struct catalog_buffer *out)
{
	int fd = tools_tree_open(dir, name);
	int r = fd < 0 ? fd : node_file_read_all(fd, TOOLS_TREE_READ_MAX, out);

	if (fd >= 0)
		(void)close(fd); /* only read */
	return r;
}

int tools_tree_write(const char *dir, const char *name, struct catalog_span bytes)
{
	char last[NAME_MAX + 1];
	int parent = open_parent(dir, name, true, last), fd, r;

	if (parent < 0)
		return parent;
	(void)unlinkat(parent, last, 0); /* else the next call fails */
	fd = create_entry(parent, last, S_IFREG);
	r = fd < 0 ? fd : node_file_append(fd, bytes);
	if (r == 0 && (fsync(fd) != 0 || fsync(parent) != 0))
		r = -errno;
	if (fd >= 0)
		(void)close(fd); /* flushed above */
	(void)close(parent);     /* flushed above */
	return r;
}

int tools_tree_unlink(const char *dir, const char *name)
{
	char last[NAME_MAX + 1];
	int parent = open_parent(dir, name, false, last), r;

	if (parent < 0)
		return parent;
	r = unlinkat(parent, last, 0) == 0 && fsync(parent) == 0 ? 0 : -errno;
	(void)close(parent); /* flushed above */
	return r;
}

int tools_tree_check_absent(const char *dir, const char *unused, const char *name,
			    struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat status;

	(void)unused;
	return node_datadir_path(dir, name, path, ret_error) == 0 && lstat(path, &status) == 0
		       ? -EEXIST
		       : 0;
}

static int stop_at_entry(int from, int to, const char *name, struct place place)
{
	(void)from;
	(void)to;
	(void)name;
	(void)place;
	return -ENOTEMPTY;
}

bool tools_tree_has_entries(const char *path)
{
	int directory = open(path, OPEN_ENTRY | O_DIRECTORY);

	return directory >= 0 &&
	       visit_all(directory, -1, (struct place){0}, stop_at_entry) == -ENOTEMPTY;
}

int tools_tree_find(const char *prefix, const char *pattern, glob_t *found)
{
	char escaped[2 * PATH_MAX], *end = escaped;

	if (2 * strlen(prefix) + strlen(pattern) >= sizeof escaped)
		return GLOB_NOSPACE;
	for (; *prefix != '\0'; *end++ = *prefix++)
		if (strchr("*?[\\", *prefix) != NULL)
			*end++ = '\\';
	memcpy(end, pattern, strlen(pattern) + 1);
	return glob(escaped, found->gl_pathc > 0 ? GLOB_APPEND : 0, NULL, found);
}
