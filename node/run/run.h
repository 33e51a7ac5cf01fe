/* node/run/run.h - publishes an input.  Start with the comment in run.c.
 *
 * Call node_run_check(), node_run_prepare(), node_run_publish() for each pass, and in any case
 * node_run_close().  Functions return 0, an error with run->error, or the positive status of a
 * hook.
 */
#ifndef NODE_RUN_RUN_H
#define NODE_RUN_RUN_H

#include "node/run/state.h"

#define NODE_RUN_IS_DATA                                                                           \
	"the file has data, not a list of datasets; describe it as one dataset in the editor"

/* The caller frees both values. */
struct node_run_result {
	struct catalog_value *report;      /* NULL when out of memory */
	struct catalog_value *missing_ids; /* of a rehearsal, as the node lists them; or NULL */
	bool is_ended;                     /* the run was not given up */
	char why[NODE_ERROR_BYTES];        /* the doubt that kept the missing listings, or "" */
};

/* Validate the options, and read the saved column mappings.  This needs only the input's reader. */
int node_run_check(struct node_run *run);

/* Survey the input, and decide its source and layout. */
int node_run_prepare(struct node_run *run);

/* Publish the input, or only report on it if run->is_dry.  This fails only if the run cannot begin;
 * otherwise see run->ending. */
int node_run_publish(struct node_run *run, struct node_run_result *ret_result);

/* Returns -EBADMSG if the input lacks a column of its source, so that some changes wait. */
int node_run_check_columns(struct node_run *run);

void node_run_close(struct node_run *run);

#endif
