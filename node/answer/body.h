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

/* Pass each record to each, as node_reader_read_file() does.  is_stopped (may be NULL) interrupts
 * the reader.  Returns as node_reader_call(). */
int node_body_read(struct catalog_span body, const struct catalog_reader_options *options,
		   const atomic_bool *is_stopped, node_reader_read_each each, void *arg,
		   struct node_error *ret_error);

/* The answer to the request "reader": {state: "confined"|"unconfined"|"failed", problem: text}, of
 * a reader started by this process.  Returns 0, -ENOMEM. */
int node_body_check_reader(const struct node_control_options *options,
			   const struct catalog_value *request, struct catalog_value **ret_answer,
			   struct node_error *ret_error);

#endif
