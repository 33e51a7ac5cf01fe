#include "node/home/link_report.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/digest.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "node/home/datadir.h"
#include "node/home/owner.h"
#include "node/home/state.h"

const char *node_link_report_key(const char *url, char ret_key[CATALOG_HASH_HEX_BYTES])
{
	catalog_digest(url, strlen(url), ret_key);
	return ret_key;
}

static const char *name_of(const char *hosted, char room[NAME_MAX])
{
	if (hosted == NULL)
		return NODE_LINK_REPORT_FILE;
	(void)snprintf(room, NAME_MAX, NODE_LINK_REPORT_FILE "-%s", hosted); /* a name fits */
	return room;
}

static int append_line(struct catalog_buffer *text, const struct catalog_value *value)
{
	int r = catalog_json_write(value, CATALOG_JSON_COMPACT, text);

	return r == 0 ? catalog_buffer_append(text, "\n", 1) : r;
}

static int path_of(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES],
		   struct node_error *error)
{
	char folder[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, NODE_STATE_LINK_DIR, folder, error);

	return r != 0 ? r : node_datadir_path(folder, name, ret_path, error);
}

int node_link_report_find(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES])
{
	if (path_of(dir, name, ret_path, NULL) == 0 && access(ret_path, F_OK) == 0)
		return 0;
	return node_datadir_path(dir, name, ret_path, NULL);
}

int node_link_report_save(const char *dir, const char *name, struct catalog_span bytes,
			  struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_owner_create(dir, NODE_STATE_LINK_DIR, true, ret_error);

	if (r == 0)
		r = path_of(dir, name, path, ret_error);
	if (r == 0)
		r = node_datadir_write(path, bytes, 0644, ret_error);
	if (r == 0 && node_datadir_path(dir, name, path, NULL) == 0)
		(void)unlink(path); /* the old file is no longer read */
	return r;
}

int node_link_report_write(const char *dir, const char *hosted, const struct catalog_value *summary,
			   const struct catalog_value *dead, struct node_error *ret_error)
{
	struct catalog_buffer text = {0};
	char room[NAME_MAX];
	int r = append_line(&text, summary);

	for (size_t i = 0; r == 0 && i < catalog_value_count(dead); i++)
		r = append_line(&text, catalog_value_at(dead, i, NULL));
	if (r != 0)
		r = node_error_set(ret_error, r, "out of memory");
	if (r == 0)
		r = node_link_report_save(dir, name_of(hosted, room), catalog_buffer_span(&text),
					  ret_error);
	catalog_buffer_close(&text);
	return r;
}

/* Returns 0, -ENODATA at the end of the file, -EBADMSG, -ENOMEM. */
static int read_line(FILE *file, struct catalog_value **ret_map)
{
	char line[NODE_LINK_REPORT_LINE_MAX];
	struct catalog_value *value = NULL;
	size_t len = 0;
	int byte, r;

	for (; (byte = getc_unlocked(file)) != EOF && byte != '\n'; len++)
		if (len < sizeof line)
			line[len] = (char)byte;
	if (byte == EOF && len == 0)
		return -ENODATA;
	if (len > sizeof line)
		return -EBADMSG;
	r = catalog_json_read((struct catalog_span){(const uint8_t *)line, len}, &value, NULL);
	if (r == 0 && catalog_value_type(value) == CATALOG_VALUE_MAP) {
		*ret_map = value;
		return 0;
	}
	catalog_value_free(value);
	return r == -ENOMEM ? r : -EBADMSG;
}

/* Returns 0 if the page is full, -ENODATA at the end of the file, -ENOMEM. */
static int read_links(FILE *file, int64_t after, struct catalog_value *links)
{
	int r = fseeko(file, after, SEEK_SET) == 0 ? 0 : -ENODATA;

	while (r == 0 && ftello(file) - after < NODE_LINK_REPORT_PAGE_BYTES) {
		struct catalog_value *link = NULL;

		r = read_line(file, &link);
		if (r == 0)
			r = catalog_value_append(links, link);
		if (r == -EBADMSG)
			r = 0;
	}
	return r;
}

int node_link_report_read(const char *dir, const char *hosted, int64_t after,
			  struct catalog_value **ret_page)
{
	struct catalog_value *page = catalog_map_new(), *links = catalog_value_new_list();
	struct catalog_value *summary = NULL;
	char path[NODE_DATADIR_PATH_BYTES], room[NAME_MAX];
	FILE *file = NULL;
	int fd = -1, r = -ENODATA;

	/* The sandboxed check must not make the node read another file, or wait for a pipe. */
	if (dir != NULL && node_link_report_find(dir, name_of(hosted, room), path) == 0)
		fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd >= 0 && (file = fdopen(fd, "r")) == NULL)
		(void)close(fd); /* only read */
	if (file != NULL && links != NULL)
		r = read_line(file, &summary);
	if (r == 0 && after > 0)
		r = read_links(file, after, links);
	catalog_map_value(&page, "summary", summary != NULL ? summary : catalog_value_new_null());
	catalog_map_value(&page, "links", links);
	if (r == 0)
		catalog_map_count(&page, "after", (uint64_t)ftello(file));
	else
		catalog_map_null(&page, "after");
	if (file != NULL)
		(void)fclose(file); /* only read */
	if (r == -ENOMEM)
		catalog_map_drop(&page);
	return catalog_map_close(&page, ret_page);
}
