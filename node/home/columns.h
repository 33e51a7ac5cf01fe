/* node/home/columns.h - reads the file "columns", in which releases up to 0.11.0 saved the mappings
 * of `fedcat publish --map` for the whole node.  Nothing writes it any more. */
#ifndef NODE_HOME_COLUMNS_H
#define NODE_HOME_COLUMNS_H

#include "catalog/base/buffer.h"
#include "node/error.h"

#define NODE_COLUMNS_BYTES_MAX ((size_t)256 * 1024)

struct node_columns {
	const char **maps; /* "COLUMN=property" */
	size_t count;
	struct catalog_buffer text; /* which they point into */
};

/* Read the file in dir; a missing one has no mappings.  ret_columns->maps has room for `spare`
 * more.  The caller ends it with node_columns_close().  Returns 0, -ENOMEM, or as
 * node_datadir_read(). */
int node_columns_open(const char *dir, size_t spare, struct node_columns *ret_columns,
		      struct node_error *ret_error);
void node_columns_close(struct node_columns *columns);

#endif
