/* node/answer/seat.h - commits this member's votes and ballots (catalog/ledger/council/seat.h).
 *
 * In each function, request may have force_new_log, and errors are as in node_own_log_append().
 *
 * Threads  the writer, outside of any publishing run.
 */
#ifndef NODE_ANSWER_SEAT_H
#define NODE_ANSWER_SEAT_H

#include "catalog/ledger/council/seat.h"
#include "node/answer/control.h"

struct node_seat_result {
	bool has_appended;
	size_t vote_count; /* of repeated votes */
	uint64_t wait_ms;  /* until the next run is due; 0: none is */
};

/* Commit a batch as one checkpoint.  verb is for error messages. */
int node_seat_append(const struct node_control_options *options,
		     const struct catalog_value *request, const char *verb,
		     const struct catalog_seat_batch *batch, struct node_error *ret_error);

/* Adopt decided amendments and, with a member key, commit the entries that are due, until nothing
 * changes.  *ret_result is always written. */
int node_seat_run(const struct node_control_options *options, const struct catalog_value *request,
		  struct node_seat_result *ret_result, struct node_error *ret_error);

#endif
