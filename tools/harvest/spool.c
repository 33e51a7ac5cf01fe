#include "tools/harvest/spool.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "node/home/owner.h"

#define PATH_BYTES (NODE_DATADIR_PATH_BYTES + NAME_MAX + 16)

static const char *path_of(const struct tools_spool_file *file, char room[PATH_BYTES])
{
	(void)snprintf(room, PATH_BYTES, "%s/spool/%s.%s.%s", file->dir, file->kind, file->member,
		       file->key); /* it fits */
	return room;
}

static int open_directory(const char *dir, bool creates)
{
	char path[PATH_BYTES];
	bool is_new;
	int fd;

	(void)snprintf(path, sizeof path, "%s/spool", dir); /* it fits */
	is_new = creates && node_file_mkdir(path, 0700) == 0;
	fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (is_new && fd >= 0)
		node_owner_give(fd, path);
	return fd;
}

int tools_spool_copy(int to, int from, off_t *offset, uint64_t len)
{
	while (len > 0) {
		ssize_t n = sendfile(to, from, offset, len < INT_MAX ? (size_t)len : INT_MAX);

		if (n <= 0)
			return n == 0 ? -EBADMSG : -errno;
		len -= (uint64_t)n;
	}
	return 0;
}

static int write_content(int fd, const struct catalog_value *header,
			 const struct tools_pages *pages)
{
	const struct catalog_value *list = catalog_value_get(header, "pages");
	struct catalog_buffer line = {0};
	int r = header == NULL ? -ENOMEM : catalog_json_write(header, CATALOG_JSON_COMPACT, &line);

	if (r == 0)
		r = line.len < TOOLS_SPOOL_HEADER_MAX ? catalog_buffer_append(&line, "\n", 1)
						      : -EFBIG;
	if (r == 0)
		r = node_file_append(fd, catalog_buffer_span(&line));
	catalog_buffer_close(&line);
	for (size_t i = 0; r == 0 && pages != NULL && i < pages->count; i++) {
		int page = open(pages->items[i].path, O_RDONLY | O_CLOEXEC);

		if (page < 0)
			return -errno;
		r = tools_spool_copy(
			fd, page, &(off_t){0},
			catalog_value_get_count(catalog_value_at(list, i, NULL), "bytes"));
		(void)close(page); /* only read */
	}
	return r;
}

int tools_spool_write(const struct tools_spool_file *file, struct catalog_value *header,
		      const struct tools_pages *pages, struct node_error *ret_error)
{
	char path[PATH_BYTES];
	const char *name = strrchr(path_of(file, path), '/') + 1;
	struct node_file out;
	int dir = open_directory(file->dir, true);
	int r = dir < 0 ? -errno : node_file_begin(dir, name, 0644, NODE_FILE_REPLACE, &out, NULL);

	if (dir >= 0 && r == 0)
		r = node_file_end(&out, write_content(fileno(out.stream), header, pages), NULL);
	if (dir >= 0)
		(void)close(dir); /* only read */
	catalog_value_free(header);
	return r == 0 ? 0
		      : node_error_set(ret_error, r == -ENOENT ? -EIO : r, "cannot write %s: %s",
				       path, node_error_words(r));
}

int tools_spool_open(const struct tools_spool_file *file)
{
	char path[PATH_BYTES];
	struct stat status;
	int fd = open(path_of(file, path), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0 || (fstat(fd, &status) == 0 && S_ISREG(status.st_mode) &&
		       (uint64_t)status.st_size <= TOOLS_SPOOL_HEADER_MAX + TOOLS_SPOOL_PACK_MAX))
		return fd;
	(void)close(fd); /* only read */
	return -1;
}

bool tools_spool_exists(const struct tools_spool_file *file)
{
	char path[PATH_BYTES];

	return access(path_of(file, path), F_OK) == 0;
}

bool tools_spool_remove(const struct tools_spool_file *file)
{
	char path[PATH_BYTES];

	return unlink(path_of(file, path)) == 0;
}

/* Whether the pages of a header fill the file from offset to its end. */
static bool fills_file(const struct catalog_value *pages, int fd, off_t offset)
{
	struct stat status;

	if (fstat(fd, &status) != 0 ||
	    (pages != NULL && catalog_value_type(pages) != CATALOG_VALUE_LIST))
		return false;
	for (size_t i = 0; i < catalog_value_count(pages); i++) {
		int64_t len = catalog_value_get_int(catalog_value_at(pages, i, NULL), "bytes", -1);

		if (len < 0 || len > status.st_size - offset)
			return false;
		offset += len;
	}
	return offset == status.st_size;
}

struct catalog_value *tools_spool_header(int fd, off_t *ret_end)
{
	uint8_t *bytes = fd >= 0 ? malloc(TOOLS_SPOOL_HEADER_MAX) : NULL;
	ssize_t len = bytes != NULL ? pread(fd, bytes, TOOLS_SPOOL_HEADER_MAX, 0) : 0;
	const uint8_t *end = len > 0 ? memchr(bytes, '\n', (size_t)len) : NULL;
	struct catalog_value *header = NULL;

	*ret_end = end != NULL ? end - bytes + 1 : 0;
	if (end != NULL &&
	    catalog_json_read((struct catalog_span){bytes, (size_t)*ret_end}, &header, NULL) != 0)
		header = NULL;
	free(bytes);
	if (fills_file(catalog_value_get(header, "pages"), fd, *ret_end))
		return header;
	catalog_value_free(header);
	return NULL;
}

/* Split a name in place.  Returns whether it is valid. */
static bool parse_name(char *name, struct tools_spool_file *file)
{
	int len = 0;

	(void)sscanf(name, "%*[A-Za-z0-9_.-]%n", &len); /* sets len */
	if (name[len] != '\0')
		return false;
	file->kind = strsep(&name, ".");
	file->member = strsep(&name, ".");
	file->key = strsep(&name, ".");
	return file->key != NULL && name == NULL;
}

struct tools_spool_usage tools_spool_each(const struct tools_spool_file *pattern,
					  tools_spool_visit visit, void *arg)
{
	struct tools_spool_usage usage = {0};
	struct dirent **entries = NULL;
	int dir = open_directory(pattern->dir, false), count;

	if (dir < 0)
		return usage;
	count = scandirat(dir, ".", &entries, NULL, NULL);
	for (int i = 0; i < count; i++) {
		struct tools_spool_file file = {.dir = pattern->dir};
		struct stat status;

		if (fstatat(dir, entries[i]->d_name, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
		    S_ISREG(status.st_mode) && parse_name(entries[i]->d_name, &file) &&
		    (pattern->kind == NULL || strcmp(pattern->kind, file.kind) == 0) &&
		    (pattern->member == NULL || strcmp(pattern->member, file.member) == 0)) {
			usage.count++;
			usage.bytes += (uint64_t)status.st_size;
			if (visit != NULL)
				visit(arg, &file, &status);
		}
		free(entries[i]);
	}
	free(entries);
	(void)close(dir); /* only read */
	return usage;
}

static void remove_if_old(void *until_s, const struct tools_spool_file *file,
			  const struct stat *status)
{
	if (status->st_mtime <= *(const int64_t *)until_s)
		(void)tools_spool_remove(file); /* another process may have removed it */
}

void tools_spool_expire(const char *dir, const char *member, int64_t until_s)
{
	tools_spool_each(&(struct tools_spool_file){.dir = dir, .member = member}, remove_if_old,
			 &until_s);
}

int tools_spool_open_lock(const char *dir, const char *name)
{
	int flags = O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;
	int spool = open_directory(dir, true), fd;

	if (spool < 0)
		return -1;
	fd = openat(spool, name, flags | O_CREAT | O_EXCL, 0644);
	if (fd >= 0)
		(void)fchmod(fd, 0644); /* root's umask must not shut out the harvester */
	else
		fd = openat(spool, name, flags);
	(void)close(spool); /* only read */
	return fd;
}

int tools_spool_attend(const char *dir)
{
	int fd = open_directory(dir, true);

	if (fd >= 0) /* without the lock, the editor only shows a needless warning */
		(void)fcntl(fd, F_OFD_SETLK, &(struct flock){.l_type = F_RDLCK});
	return fd;
}

bool tools_spool_is_attended(const char *dir)
{
	struct flock mark = {.l_type = F_WRLCK};
	int fd = open_directory(dir, false);
	bool is_locked = fd >= 0 && fcntl(fd, F_OFD_GETLK, &mark) == 0 && mark.l_type != F_UNLCK;

	if (fd >= 0)
		(void)close(fd); /* only read */
	return is_locked;
}
