/* node/ingest/ingest.h - publishes an input.  Start with the comment in ingest.c.
 *
 * Call node_ingest_check(), node_ingest_prepare(), node_ingest_publish() for each pass, and in any
 * case node_ingest_close().  Functions return 0, an error with run->error, or the positive status
 * of a hook.
 */
#ifndef NODE_INGEST_INGEST_H
#define NODE_INGEST_INGEST_H

#include "node/ingest/state.h"

#define NODE_INGEST_IS_DATA                                                                        \
	"the file has data, not a list of datasets; describe it as one dataset in the editor"

/* The caller frees both values. */
struct node_ingest_result {
	struct catalog_value *report;      /* NULL when out of memory */
	struct catalog_value *missing_ids; /* of a rehearsal, as the node lists them; or NULL */
	bool is_ended;                     /* the run was not given up */
	char why[NODE_ERROR_BYTES];        /* the doubt that kept the missing listings, or "" */
};

/* Validate the options, and read the saved column mappings.  This needs only the input's reader. */
int node_ingest_check(struct node_ingest *run);

/* Survey the input, and decide its source and layout. */
int node_ingest_prepare(struct node_ingest *run);

/* Publish the input, or only report on it if run->is_dry.  This fails only if the run cannot begin;
 * otherwise see run->ending. */
int node_ingest_publish(struct node_ingest *run, struct node_ingest_result *ret_result);

/* Make a dry run, and clear run->is_dry.  Returns whether a real run would sign anything, or may.
 */
bool node_ingest_would_sign(struct node_ingest *run);

/* Returns -EBADMSG if the input lacks a column of its source, so that some changes wait. */
int node_ingest_check_columns(struct node_ingest *run);

void node_ingest_close(struct node_ingest *run);

#endif
