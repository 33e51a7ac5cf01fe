#include "node/home/security_queue.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "node/home/datadir.h"
#include "node/home/owner.h"

#define LINE_BYTES (NODE_SECURITY_BYTES + 64)
#define FLAGS      (O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)

/* A volume with fsGroup belongs to root, and fedcatd has access only through the group, whose
 * members can replace the file in any case. */
static bool is_group_volume(const char *dir)
{
	struct stat status;

	return stat(dir, &status) == 0 && status.st_uid == 0 &&
	       (status.st_mode & (S_ISGID | S_ISVTX | S_IWGRP)) == (S_ISGID | S_IWGRP);
}

static int append(int fd, const char *dir, const char *line)
{
	size_t len = strlen(line);
	struct stat file;
	ssize_t written;

	if (flock(fd, LOCK_EX) != 0 || fstat(fd, &file) != 0)
		return -errno;
	/* root must not append to another file that the directory's owner has linked here. */
	if (!S_ISREG(file.st_mode) || file.st_nlink != 1)
		return -EINVAL;
	if (file.st_uid == 0 && is_group_volume(dir))
		(void)fchmod(fd, 0660); /* otherwise fedcatd reports that it cannot open the file */
	if (file.st_size >= NODE_SECURITY_QUEUE_BYTES_MAX)
		return -EFBIG;
	written = write(fd, line, len);
	if (written < 0 || ((size_t)written < len && ftruncate(fd, file.st_size) != 0))
		return -errno;
	return (size_t)written == len ? 0 : -ENOSPC;
}

void node_security_queue_add(const char *dir, const struct node_security_fields *event)
{
	char path[NODE_DATADIR_PATH_BYTES], line[LINE_BYTES], now[CATALOG_DATE_BYTES_MAX + 1];
	int fd = -1, r = node_datadir_path(dir, NODE_SECURITY_QUEUE_FILE, path, NULL);

	catalog_date_from_seconds((int64_t)time(NULL), now);
	(void)snprintf(line, sizeof line, "%s queued=%s\n", event->text, now); /* it fits */
	if (r == 0) {
		fd = open(path, O_WRONLY | O_APPEND | O_CREAT | FLAGS, 0600);
		r = fd >= 0 ? 0 : -errno;
	}
	if (fd >= 0) {
		node_owner_give(fd, path); /* first, because fedcatd opens it once it has a line */
		r = append(fd, dir, line);
		if (r == 0)
			r = fsync(fd) == 0 ? node_datadir_sync_parent(path) : -errno;
		(void)close(fd); /* the result of write() is known */
	}
	if (r != 0)
		(void)fprintf(stderr,
			      "warning: cannot write to " NODE_SECURITY_QUEUE_FILE
			      " in the node directory (%s), so the node's log will lack this "
			      "event:\nsecurity %s",
			      strerror(-r), line); /* there is nowhere else to report it */
}

static int move_lines(FILE *file, struct node_log *log, off_t *logged)
{
	char line[LINE_BYTES];

	if (flock(fileno(file), LOCK_EX | LOCK_NB) != 0 || fseeko(file, *logged, SEEK_SET) != 0)
		return -errno;
	while (fgets(line, sizeof line, file) != NULL) {
		int r;

		line[strcspn(line, "\n")] = '\0';
		r = node_log_fields(log, NODE_LOG_INFO, "security", line);
		if (r != 0)
			return r;
		*logged = ftello(file);
	}
	if (ferror(file))
		return -EIO;
	if (ftruncate(fileno(file), 0) != 0)
		return -errno;
	*logged = 0;
	return 0;
}

int node_security_queue_drain(const char *dir, struct node_log *log,
			      struct node_security_queue_position *position)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat status;
	FILE *file;
	int fd, r = node_datadir_path(dir, NODE_SECURITY_QUEUE_FILE, path, NULL);

	if (r != 0)
		return r;
	if (lstat(path, &status) != 0) {
		position->logged = 0;
		return errno == ENOENT ? 0 : -errno;
	}
	if (status.st_ino != position->file || status.st_size < position->logged)
		*position = (struct node_security_queue_position){.file = status.st_ino};
	if (status.st_size == 0)
		return 0;
	fd = open(path, O_RDWR | FLAGS);
	if (fd < 0)
		return -errno;
	file = fdopen(fd, "r");
	if (file == NULL) {
		(void)close(fd); /* nothing was written */
		return -ENOMEM;
	}
	r = move_lines(file, log, &position->logged);
	(void)fclose(file); /* it was only read */
	return r;
}
