/* tools/source/accepted.h - finds the accepted values of the columns that hold rows. */
#ifndef TOOLS_SOURCE_ACCEPTED_H
#define TOOLS_SOURCE_ACCEPTED_H

#include "node/reader/read.h"

struct tools_accepted_input {
	const struct catalog_value *source; /* its settings */
	/* Send a request, which is taken, to the node. */
	int (*ask)(void *arg, struct catalog_value *request, struct catalog_value **ret_answer);
	/* Read the input with a layout. */
	int (*read)(void *arg, const struct catalog_value *layout, node_reader_read_each each,
		    void *each_arg);
	void *arg;
};

/* Accept the undecided values of the rows that are listed and not held, unless the layout's values
 * are complete.  A value that is not clearly public also needs a record that equals its base. Reads
 * the input twice for each column that holds rows.  Returns 0, a callback's error, or as
 * node_match_finish(). */
int tools_accepted_complete(const struct tools_accepted_input *input, struct catalog_value *layout);

/* If a described column restricts rows, let it hold them, and accept its other values.  A single
 * word such as "Closed" may mean something else, and counts only if is_suspect.  Returns 0,
 * -ENOMEM. */
int tools_accepted_hold(struct catalog_value *layout, const struct catalog_value *description,
			const char *key, bool is_suspect);

#endif
