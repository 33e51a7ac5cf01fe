/* node/handover.h - lets other threads submit work to the write queue (node/jobs.h), which only the
 * loop's thread may access.
 *
 * Threads  node_handover_add(), _moved(): any. All other functions: the loop's.
 * Limits   each submitter waits for its work, so the queue is bounded by the number of submitters.
 */
#ifndef NODE_HANDOVER_H
#define NODE_HANDOVER_H

#include <uv.h>

#include "node/jobs.h"

struct node_handover;

/* All borrowed until it is stopped and the loop has run dry. */
struct node_handover_options {
	uv_loop_t *loop;
	struct node_jobs *jobs;
	/* On the loop: */
	void (*before)(void *arg); /* work is about to begin, */
	void (*after)(void *arg);  /* and is done */
	void (*moved)(void *arg);  /* after node_handover_moved() */
	void *arg;
};

/* The caller ends *ret_handover with node_handover_stop().  Returns 0, -ENOMEM, ... */
int node_handover_new(const struct node_handover_options *options,
		      struct node_handover **ret_handover);

/* Have run called on the writer when its turn comes, or refuse on any thread if the node stops
 * before that: one of the two, once, perhaps before this returns.  Returns 0, -ESHUTDOWN, -ENOMEM:
 * then neither is called. */
int node_handover_add(struct node_handover *handover, void (*run)(void *arg),
		      void (*refuse)(void *arg), void *arg);

/* For work that is running: it has changed the log of another member. */
void node_handover_moved(struct node_handover *handover);

/* Refuse what has not begun, and what is added from now on.  What runs goes on to its end.
 * It frees itself when the loop runs on: until then it can be added to.  NULL is allowed. */
void node_handover_stop(struct node_handover *handover);

#endif
