/* node/answer/publishing/known_file.h - refuses to publish a file without the source or prefix that
 * it belongs to.
 *
 * The gate judges single listings, so it cannot see an omitted column in a new row.  This check
 * reads the files before the run begins, and compares them by node/source/evidence.h.  It reads
 * nothing if the member has no prefix, and no source that withholds anything.
 */
#ifndef NODE_ANSWER_PUBLISHING_KNOWN_FILE_H
#define NODE_ANSWER_PUBLISHING_KNOWN_FILE_H

#include "node/answer/publishing/published.h"
#include "node/reader/read.h"

/* All fields are borrowed. */
struct node_known_file_input {
	const char *const *names; /* of the files, for messages */
	size_t count;
	const struct catalog_reader_options *options; /* of the run */
	const struct catalog_value *section; /* its settings, if it is a [harvest] section */
	const struct catalog_value *removed; /* of source-list; NULL permits their files */
	bool checks_prefix, is_http;
	node_published_ask ask;
	/* Reads one of the files, as node_reader_read_file() does. */
	int (*read)(void *arg, size_t file, const struct catalog_reader_options *options,
		    node_reader_read_each each, void *each_arg, struct node_error *ret_error);
	void *arg;
};

/* sources is the list of source-list.  A damaged file is judged by its readable part.
 * Returns 0, -EPERM with the option to add, -ENOMEM, or a callback's error. */
int node_known_file_check(const struct node_known_file_input *input,
			  const struct catalog_value *sources, struct node_error *ret_error);

#endif
