/* node/storing.h - checks whether the disk accepts writes, and describes the problem with a remedy.
 *
 * Threads  node_storing_trouble(): any. The watcher belongs to the loop, and its probe runs as a
 *          write job.
 */
#ifndef NODE_STORING_H
#define NODE_STORING_H

#include <uv.h>

#include "catalog/store/store.h"
#include "node/jobs.h"
#include "node/log.h"

/* Look whether something can be stored, by storing it.  Returns NULL, or why not: a constant.  Not
 * within a transaction. */
const char *node_storing_trouble(struct catalog_store *store);

/* Log when nothing can be stored any more, and when that is over.  All borrowed.  The caller ends
 * *ret_storing with node_storing_stop().  Returns 0, -ENOMEM. */
struct node_storing;
int node_storing_new(uv_loop_t *loop, struct node_jobs *jobs, struct catalog_store *store,
		     struct node_log *log, struct node_storing **ret_storing);

/* Stop; it frees itself, on the loop.  NULL is allowed. */
void node_storing_stop(struct node_storing *storing);

#endif
