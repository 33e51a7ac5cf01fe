/* node/daemon/sweeper.h - sends custody-sweep (node/answer/custody.h) once an hour.
 *
 * Threads  the loop; the sweep is a job of the writer.
 */
#ifndef NODE_DAEMON_SWEEPER_H
#define NODE_DAEMON_SWEEPER_H

#include "node/answer/control.h"
#include "node/jobs.h"
#include "node/peer/links.h"

struct node_sweeper;

/* The arguments are borrowed.  The caller ends *ret_sweeper with node_sweeper_stop().  Returns 0,
 * -ENOMEM. */
int node_sweeper_new(uv_loop_t *loop, struct node_jobs *jobs, struct node_control *control,
		     struct node_links *links, struct node_sweeper **ret_sweeper);
void node_sweeper_stop(struct node_sweeper *sweeper); /* NULL is allowed */

#endif
