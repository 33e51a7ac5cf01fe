#include "tools/command/publish/columns.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Whether a later map is for the same column as map i. */
static bool is_replaced(const struct node_columns *columns, size_t i)
{
	size_t len = (size_t)(strrchr(columns->maps[i], '=') - columns->maps[i]) + 1;

	for (size_t k = i + 1; k < columns->count; k++)
		if (strncmp(columns->maps[i], columns->maps[k], len) == 0 &&
		    strchr(columns->maps[k] + len, '=') == NULL)
			return true;
	return false;
}

/* Write the file in place: the harvest service has it bind-mounted, and would not see a new one.
 * The text is padded with empty lines to the old length, so that one write replaces all of it. */
static int write_in_place(const char *path, struct catalog_buffer *lines, struct node_error *error)
{
	int fd = open(path, O_WRONLY | O_NOFOLLOW | O_CLOEXEC), r = 0;
	size_t len = lines->len;
	struct stat old;

	if (fd < 0 || fstat(fd, &old) != 0 || old.st_nlink != 1) {
		if (fd >= 0)
			(void)close(fd); /* nothing was written */
		return node_datadir_write(path, catalog_buffer_span(lines), 0644, error);
	}
	while (r == 0 && lines->len < (size_t)old.st_size)
		r = catalog_buffer_append(lines, "\n", 1);
	errno = ENOSPC; /* a short write sets none */
	if (r == 0 &&
	    ((lines->len > 0 && write(fd, lines->bytes, lines->len) != (ssize_t)lines->len) ||
	     fsync(fd) != 0 || ftruncate(fd, (off_t)len) != 0))
		r = -errno;
	(void)close(fd); /* synchronised above */
	return r == 0 ? 0
		      : node_error_set(error, r, "cannot write %s: %s", path, node_error_words(r));
}

void tools_columns_keep(const struct tools_call *call, const struct node_columns *columns,
			size_t kept_count)
{
	char dir[NODE_DATADIR_PATH_BYTES], path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer lines = {0};
	struct node_error error = {.text = "out of memory"};
	int r = 0;

	if (columns->count == kept_count || tools_call_dir(call, dir) != 0)
		return;
	for (size_t i = 0; r == 0 && i < columns->count; i++) {
		const char *map = columns->maps[i];

		if (is_replaced(columns, i) || map[strlen(map) - 1] == '=')
			continue;
		r = catalog_buffer_print(&lines, "%s", map);
		/* A line end in a header is white space as any other. */
		for (size_t k = lines.len - strlen(map); r == 0 && k < lines.len; k++)
			if (lines.bytes[k] == '\n')
				lines.bytes[k] = ' ';
		if (r == 0)
			r = catalog_buffer_append(&lines, "\n", 1);
	}
	if (r == 0)
		r = node_datadir_path(dir, NODE_DATADIR_COLUMNS, path, &error);
	if (r == 0)
		r = write_in_place(path, &lines, &error);
	catalog_buffer_close(&lines);
	if (r != 0)
		tools_terminal_print(&call->err,
				     "fedcat: cannot save the column mappings (%s); give --map "
				     "again next time\n",
				     error.text);
}
