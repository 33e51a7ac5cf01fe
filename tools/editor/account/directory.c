#include "tools/editor/account/directory.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/file.h"
#include "node/home/jsonfile.h"
#include "node/home/owner.h"
#include "tools/editor/http/settings.h"

#define DIRECTORY_FLAGS (O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)

/* Give a file that root has just created to the owner of its directory. */
static int inherit_owner(int dir_fd, int fd)
{
	struct stat directory;

	if (geteuid() != 0)
		return 0;
	if (fstat(dir_fd, &directory) != 0)
		return -errno;
	return directory.st_uid == 0 || fchown(fd, directory.st_uid, directory.st_gid) == 0
		       ? 0
		       : -errno;
}

static int make_top(const char *node_dir, char ret_dir[NODE_DATADIR_PATH_BYTES])
{
	int fd, r = node_datadir_path(node_dir, EDITOR_DIR, ret_dir, NULL);

	if (r != 0)
		return r;
	if (node_file_mkdir(ret_dir, 0700) != 0)
		return errno == EEXIST ? 0 : -errno;
	fd = open(ret_dir, DIRECTORY_FLAGS);
	if (fd < 0)
		return -errno;
	node_owner_give(fd, ret_dir);
	close(fd);
	return 0;
}

/* Create a subdirectory if it is missing, and append its name to dir. */
static int descend(char dir[NODE_DATADIR_PATH_BYTES], const char *name)
{
	char parent[NODE_DATADIR_PATH_BYTES];
	int fd = editor_directory_open(dir, name, true);

	if (fd < 0)
		return fd;
	close(fd);
	memcpy(parent, dir, strlen(dir) + 1);
	return node_datadir_path(parent, name, dir, NULL);
}

int editor_directory_make(const char *node_dir, const char *hosted,
			  char ret_dir[NODE_DATADIR_PATH_BYTES])
{
	int r = make_top(node_dir, ret_dir);

	if (r == 0 && hosted != NULL)
		r = descend(ret_dir, EDITOR_HOSTED_DIR);
	return r == 0 && hosted != NULL ? descend(ret_dir, hosted) : r;
}

int editor_directory_open(const char *dir, const char *subdirectory, bool may_create)
{
	int fd, r = 0, parent = open(dir, DIRECTORY_FLAGS);
	bool is_new;

	if (parent < 0)
		return -errno;
	if (subdirectory == NULL)
		return parent;
	is_new = may_create && node_file_mkdirat(parent, subdirectory, 0700) == 0;
	if (may_create && !is_new && errno != EEXIST)
		r = -errno;
	fd = r == 0 ? openat(parent, subdirectory, DIRECTORY_FLAGS) : -1;
	if (r == 0 && fd < 0)
		r = -errno;
	if (r == 0 && is_new)
		r = inherit_owner(parent, fd);
	if (r != 0 && fd >= 0)
		close(fd);
	close(parent);
	return r == 0 ? fd : r;
}

int editor_directory_open_file(int dir_fd, const char *name, int flags)
{
	int always = O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, r = 0;
	int fd = flags & O_CREAT ? openat(dir_fd, name, flags | always | O_EXCL, 0600) : -1;
	struct stat file;

	if (fd >= 0)
		r = inherit_owner(dir_fd, fd);
	else if (!(flags & O_CREAT) || (errno == EEXIST && !(flags & O_EXCL)))
		fd = openat(dir_fd, name, (flags & ~O_CREAT) | always);
	if (fd < 0)
		return -errno;
	if (r == 0 && (fstat(fd, &file) != 0 || !S_ISREG(file.st_mode)))
		r = -EBADMSG;
	if (r != 0)
		close(fd);
	return r == 0 ? fd : r;
}

int editor_directory_read(int dir_fd, const char *name, size_t len_max,
			  struct catalog_buffer *ret_bytes)
{
	int r, fd = editor_directory_open_file(dir_fd, name, O_RDONLY);

	if (fd < 0)
		return fd;
	r = node_file_read_all(fd, len_max, ret_bytes);
	close(fd);
	return r;
}

int editor_directory_flush(int fd, struct catalog_span bytes)
{
	int r = node_file_append(fd, bytes);

	return r == 0 && fsync(fd) != 0 ? -errno : r;
}

int editor_directory_replace(int dir_fd, const char *name, struct catalog_span bytes)
{
	struct node_file file;
	int r = node_file_begin(dir_fd, name, 0600, NODE_FILE_REPLACE, &file, NULL);

	if (r != 0)
		return r;
	r = inherit_owner(dir_fd, fileno(file.stream));
	return node_file_end(&file, r == 0 ? node_file_append(fileno(file.stream), bytes) : r,
			     NULL);
}

int editor_directory_load(int dir_fd, const char *name, size_t len_max,
			  struct catalog_value **ret_map)
{
	struct catalog_buffer text = {0};
	int r = editor_directory_read(dir_fd, name, len_max, &text);

	*ret_map = NULL;
	if (r == 0)
		r = node_jsonfile_parse(catalog_buffer_span(&text), ret_map);
	catalog_buffer_close(&text);
	return r;
}

int editor_directory_save(int dir_fd, const char *name, const struct catalog_value *map,
			  enum catalog_json_style style)
{
	struct catalog_buffer text = {0};
	int r = map != NULL ? catalog_json_write(map, style, &text) : -ENOMEM;

	if (r == 0)
		r = editor_directory_replace(dir_fd, name, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return r;
}
