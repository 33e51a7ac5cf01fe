#include "tools/command/sheet.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/csv.h"
#include "node/home/datadir.h"

struct tools_sheet {
	char path[NODE_DATADIR_PATH_BYTES], draft[NODE_DATADIR_PATH_BYTES];
	FILE *file;
	size_t count;
	int error; /* the first that happened */
};

void tools_sheet_add(struct tools_sheet *sheet, const char *const *cells)
{
	struct catalog_buffer line = {0};
	int r = catalog_csv_row(cells, sheet->count, CATALOG_CSV_QUOTE_ALL, &line);

	if (r == 0 && fwrite(line.bytes, 1, line.len, sheet->file) != line.len)
		r = -errno;
	if (sheet->error == 0)
		sheet->error = r;
	catalog_buffer_close(&line);
}

int tools_sheet_open(const char *path, const char *const *titles, size_t count,
		     struct tools_sheet **ret_sheet, struct node_error *ret_error)
{
	struct tools_sheet *sheet = calloc(1, sizeof *sheet);
	int r;

	if (sheet == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	sheet->count = count;
	if ((size_t)snprintf(sheet->path, sizeof sheet->path, "%s", path) >= sizeof sheet->path ||
	    (size_t)snprintf(sheet->draft, sizeof sheet->draft, "%s.new", path) >=
		    sizeof sheet->draft) {
		free(sheet);
		return node_error_set(ret_error, -ENAMETOOLONG, "%.100s...: the path is too long",
				      path);
	}
	sheet->file = fopen(sheet->draft, "we");
	if (sheet->file == NULL) {
		r = node_error_set(ret_error, -errno, "cannot write %s: %s", sheet->draft,
				   strerror(errno));
		free(sheet);
		return r;
	}
	if (fputs("\xef\xbb\xbf", sheet->file) == EOF)
		sheet->error = -errno;
	tools_sheet_add(sheet, titles);
	*ret_sheet = sheet;
	return 0;
}

int tools_sheet_close(struct tools_sheet *sheet, bool is_wanted, struct node_error *ret_error)
{
	int r;

	if (sheet == NULL)
		return 0;
	r = sheet->error;
	if (fclose(sheet->file) != 0 && r == 0)
		r = -errno;
	if (r == 0 && is_wanted && rename(sheet->draft, sheet->path) != 0)
		r = -errno;
	if (r != 0)
		(void)node_error_set(ret_error, r, "cannot write %s: %s", sheet->path,
				     strerror(-r));
	if (r != 0 || !is_wanted)
		(void)unlink(sheet->draft); /* a rest, with a name that says so */
	free(sheet);
	return r;
}
