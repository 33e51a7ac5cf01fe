#include "node/home/columns.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/home/datadir.h"

int node_columns_open(const char *dir, size_t spare, struct node_columns *ret_columns,
		      struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES], *rest = NULL;
	struct node_columns columns = {0};
	size_t lines = 1;
	int r = dir == NULL ? -ENOENT
			    : node_datadir_path(dir, NODE_DATADIR_COLUMNS, path, ret_error);

	if (r == 0)
		r = node_datadir_read(path, NODE_COLUMNS_BYTES_MAX, &columns.text, ret_error);
	if (r != 0 && r != -ENOENT) {
		node_columns_close(&columns);
		return r;
	}
	for (size_t i = 0; i < columns.text.len; i++)
		lines += columns.text.bytes[i] == '\n';
	columns.maps = calloc(lines + spare, sizeof *columns.maps);
	if (columns.maps == NULL || catalog_buffer_append(&columns.text, "", 1) != 0) {
		node_columns_close(&columns);
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	}
	for (char *line = strtok_r((char *)columns.text.bytes, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest))
		if (strchr(line, '=') != NULL)
			columns.maps[columns.count++] = line;
	*ret_columns = columns;
	return 0;
}

void node_columns_close(struct node_columns *columns)
{
	free(columns->maps);
	catalog_buffer_close(&columns->text);
	*columns = (struct node_columns){0};
}
