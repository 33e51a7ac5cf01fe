#include "node/home/mail.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "node/home/datadir.h"

#define LOST_S ((time_t)3 * 24 * 3600)

int node_mail_is_message(const struct dirent *entry)
{
	return fnmatch("*.json", entry->d_name, FNM_PERIOD) == 0;
}

int node_mail_state(const char *editor_dir, struct node_mail_state *ret_state)
{
	const int flags = O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;
	char path[NODE_DATADIR_PATH_BYTES];
	int fd, r = node_datadir_path(editor_dir, NODE_MAIL_DIR, path, NULL);
	DIR *dir = r == 0 ? opendir(path) : NULL;
	struct stat file;

	*ret_state = (struct node_mail_state){0};
	if (dir == NULL)
		return r != 0 || errno == ENOENT ? r : -errno;
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;)
		if (node_mail_is_message(entry) &&
		    fstatat(dirfd(dir), entry->d_name, &file, AT_SYMLINK_NOFOLLOW) == 0 &&
		    (ret_state->count++ == 0 || file.st_mtime < ret_state->oldest_s))
			ret_state->oldest_s = file.st_mtime;
	ret_state->is_failing = faccessat(dirfd(dir), NODE_MAIL_FAILING, F_OK, 0) == 0;
	ret_state->has_lost = fstatat(dirfd(dir), NODE_MAIL_LOST, &file, 0) == 0 &&
			      file.st_mtime > time(NULL) - LOST_S;
	fd = openat(dirfd(dir), ret_state->is_failing ? NODE_MAIL_FAILING : NODE_MAIL_ERROR, flags);
	if (fd < 0)
		fd = openat(dirfd(dir), ret_state->has_lost ? NODE_MAIL_LOST : NODE_MAIL_DELAYED,
			    flags);
	ret_state->has_lost |= faccessat(dirfd(dir), NODE_MAIL_DELAYED, F_OK, 0) == 0;
	if (fd >= 0) {
		r = read(fd, ret_state->error, sizeof ret_state->error - 1) < 0 ? -errno : 0;
		(void)close(fd); /* only read */
	}
	(void)closedir(dir); /* likewise */
	return r;
}
