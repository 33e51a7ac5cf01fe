#include "node/home/owner.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/file.h"
#include "node/home/datadir.h"

/* The owner of the node's directory that path is in.  Returns whether it is one, of another user.
 */
static bool find_owner(const char *path, struct stat *ret_directory)
{
	char charter[NODE_DATADIR_PATH_BYTES + sizeof NODE_DATADIR_CHARTER];
	const char *slash = strrchr(path, '/');
	int len;

	if (geteuid() != 0 || slash == NULL)
		return false;
	len = snprintf(charter, sizeof charter, "%.*s/", (int)(slash - path), path);
	if (len < 0 || len >= NODE_DATADIR_PATH_BYTES || stat(charter, ret_directory) != 0 ||
	    ret_directory->st_uid == 0)
		return false;
	(void)snprintf(charter + len, sizeof charter - (size_t)len,
		       NODE_DATADIR_CHARTER); /* fits */
	return strcmp(slash + 1, NODE_DATADIR_CHARTER) == 0 || access(charter, F_OK) == 0;
}

/* A second name may be that of a file elsewhere, which was root's with good reason. */
static bool is_ours(const struct stat *file)
{
	return file->st_uid == 0 &&
	       (S_ISDIR(file->st_mode) || (S_ISREG(file->st_mode) && file->st_nlink <= 1));
}

static void give(int fd, const struct stat *to)
{
	struct stat file;

	if (fstat(fd, &file) == 0 && is_ours(&file) &&
	    fchownat(fd, "", to->st_uid, to->st_gid, AT_EMPTY_PATH) != 0) {
		/* Then it stays root's, and the service says that it cannot open it. */
	}
}

void node_owner_give(int fd, const char *path)
{
	struct stat directory;

	if (find_owner(path, &directory))
		give(fd, &directory);
}

int node_owner_create(const char *dir, const char *name, bool is_directory,
		      struct node_error *ret_error)
{
	int flags = O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;
	char path[NODE_DATADIR_PATH_BYTES];
	int fd = -1, r = node_datadir_path(dir, name, path, ret_error);

	if (r != 0)
		return r;
	if (!is_directory || node_file_mkdir(path, 0700) == 0 || errno == EEXIST)
		fd = open(path, flags | (is_directory ? O_DIRECTORY : O_CREAT), 0644);
	if (fd < 0)
		return node_error_set(ret_error, -errno, "cannot create %s: %s", path,
				      strerror(errno));
	node_owner_give(fd, path);
	(void)close(fd); /* nothing was written */
	if (!is_directory && (r = node_datadir_sync_parent(path)) != 0)
		return node_error_set(ret_error, r, "cannot create %s: %s", path, strerror(-r));
	return 0;
}

void node_owner_give_store(const char *path)
{
	static const char *const names[] = {"", "/data.mdb", "/lock.mdb"};
	char file[NODE_DATADIR_PATH_BYTES + 16];
	struct stat directory;

	if (!find_owner(path, &directory))
		return;
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
		int fd;

		(void)snprintf(file, sizeof file, "%s%s", path, names[i]); /* it fits */
		fd = open(file, O_PATH | O_NOFOLLOW | O_CLOEXEC);
		if (fd < 0)
			continue;
		give(fd, &directory);
		(void)close(fd); /* nothing was written */
	}
}

int node_owner_become(const char *dir, struct node_error *ret_error)
{
	struct stat owner;

	if (geteuid() != 0 || stat(dir, &owner) != 0 || owner.st_uid == 0 ||
	    (setgroups(0, NULL) == 0 && setgid(owner.st_gid) == 0 && setuid(owner.st_uid) == 0))
		return 0;
	return node_error_set(ret_error, -errno, "cannot become the owner of %s: %s", dir,
			      strerror(errno));
}
