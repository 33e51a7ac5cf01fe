#include "tools/scan/directory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "node/home/jsonfile.h"
#include "node/home/owner.h"

#define REQUEST    "request"
#define PATH_BYTES (NODE_DATADIR_PATH_BYTES + 32)

static void path_of(const char *dir, const char *name, char ret_path[PATH_BYTES])
{
	(void)snprintf(ret_path, PATH_BYTES, "%s/" TOOLS_SCAN_DIRECTORY "%s%s", dir,
		       name[0] != '\0' ? "/" : "", name); /* it fits */
}

static int failed(const char *path, struct node_error *error)
{
	int r = -errno;

	return node_error_set(error, r, "cannot open %s: %s", path, node_error_words(r));
}

/* Returns a descriptor, or a negative errno. */
static int create(const char *dir, struct node_error *error)
{
	char path[PATH_BYTES];
	int fd;

	path_of(dir, "", path);
	if (node_file_mkdir(path, 0700) != 0 && errno != EEXIST)
		return failed(path, error);
	fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return failed(path, error);
	node_owner_give(fd, path);
	return fd;
}

int tools_scan_directory_lock(const char *dir, int *ret_fd, struct node_error *ret_error)
{
	struct flock mark = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
	int fd = create(dir, ret_error);

	if (fd < 0)
		return fd;
	if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
		int r = errno != EWOULDBLOCK
				? failed(TOOLS_SCAN_DIRECTORY, ret_error)
				: node_error_set(ret_error, -EBUSY,
						 "another scan is running; wait until it ends");

		(void)close(fd); /* nothing was written */
		return r;
	}
	/* Unlike the lock above, this one can be tested without taking it. */
	(void)fcntl(fd, F_OFD_SETLK, &mark); /* without it, the editor shows no progress */
	*ret_fd = fd;
	return 0;
}

bool tools_scan_directory_is_locked(const char *dir)
{
	struct flock mark = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
	char path[PATH_BYTES];
	bool is_locked;
	int fd;

	path_of(dir, "", path);
	fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return false;
	is_locked = fcntl(fd, F_OFD_GETLK, &mark) == 0 && mark.l_type != F_UNLCK;
	(void)close(fd); /* nothing was written */
	return is_locked;
}

struct catalog_value *tools_scan_directory_read(const char *dir, const char *name, size_t len_max)
{
	struct catalog_value *value = NULL;
	char path[PATH_BYTES];
	struct stat file;

	path_of(dir, name, path);
	if (lstat(path, &file) == 0 && S_ISREG(file.st_mode))
		(void)node_jsonfile_load(path, len_max, &value, NULL); /* or NULL */
	return value;
}

int tools_scan_directory_write(const char *dir, const char *name, const struct catalog_value *value,
			       struct node_error *ret_error)
{
	char path[PATH_BYTES];

	path_of(dir, name, path);
	return node_jsonfile_save(path, value, CATALOG_JSON_COMPACT, 0644, ret_error);
}

int tools_scan_directory_request(const char *dir, struct node_error *ret_error)
{
	int fd = create(dir, ret_error), r = 0;

	if (fd < 0)
		return fd;
	if (mknodat(fd, REQUEST, S_IFREG | 0600, 0) != 0 && errno != EEXIST)
		r = failed(TOOLS_SCAN_DIRECTORY "/" REQUEST, ret_error);
	(void)close(fd); /* nothing was written */
	return r;
}

int64_t tools_scan_directory_requested_s(const char *dir)
{
	char path[PATH_BYTES];
	struct stat file;

	path_of(dir, REQUEST, path);
	return lstat(path, &file) == 0 ? (int64_t)file.st_mtime : 0;
}

bool tools_scan_directory_take_request(const char *dir)
{
	char path[PATH_BYTES];

	path_of(dir, REQUEST, path);
	return unlink(path) == 0;
}
