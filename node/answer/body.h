/* node/answer/body.h - the records in the body of POST /api/v1/listings.
 *
 * JSON lines as `fedcat export --format native` writes them are read in this process.  Any other
 * body goes to a fedcat-reader of its own, which also explains faulty lines.
 */
#ifndef NODE_ANSWER_BODY_H
#define NODE_ANSWER_BODY_H

#include "node/answer/control.h"
#include "node/reader/read.h"

/* Half of the smallest recommended memory, so that the kernel does not have to end the service. */
#define NODE_BODY_MEMORY_BYTES    ((uint64_t)512 * 1024 * 1024)
#define NODE_BODY_TEMPORARY_BYTES ((uint64_t)512 * 1024 * 1024) /* /tmp may be memory */
#define NODE_BODY_TOTAL_MS        300000                        /* other writes wait meanwhile */

struct node_body_lines {
	struct catalog_buffer records; /* as the reader would send them */
	struct catalog_input_counts input_counts;
};

/* Convert a body of which every line is a valid listing or empty, and no id is repeated.  The
 * caller closes ret_lines->records.  Returns false for any other body. */
bool node_body_convert(struct catalog_span body, struct node_body_lines *ret_lines);

/* Pass the records to each (may be NULL), as node_reader_read_file() does.  Returns as each. */
int node_body_replay(const struct node_body_lines *lines,
		     const struct catalog_reader_options *options, node_reader_read_each each,
		     void *arg);

/* The answer to the request "reader": {state: "confined"|"unconfined"|"failed", problem: text}, of
 * a reader started by this process.  Returns 0, -ENOMEM. */
int node_body_check_reader(const struct node_control_options *options,
			   const struct catalog_value *request, struct catalog_value **ret_answer,
			   struct node_error *ret_error);

#endif
