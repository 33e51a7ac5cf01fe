/* node/disk_health.h - checks whether the disk accepts writes, and describes the problem with a
 * remedy.
 *
 * Threads  node_disk_health_trouble(): any. The watcher belongs to the loop, and its probe runs as
 * a write job.
 */
#ifndef NODE_DISK_HEALTH_H
#define NODE_DISK_HEALTH_H

#include <uv.h>

#include "catalog/store/store.h"
#include "node/jobs.h"
#include "node/log.h"

#define NODE_DISK_HEALTH_PREFIX "cannot write to the store: " /* of every description */

/* Test the store with a write.  Returns NULL, or a static description of the problem.  Must not be
 * called inside a transaction. */
const char *node_disk_health_trouble(struct catalog_store *store);

/* Start a watcher that logs when writes fail and when they recover.  All arguments are borrowed.
 * The caller releases *ret_health with node_disk_health_stop().  Returns 0, -ENOMEM. */
struct node_disk_health;

/* A failed write outside the store, which the writer repeats every second while it is due. */
struct node_disk_health_retry {
	bool (*is_due)(void);
	void (*run)(void *arg);
	void *arg;
};
int node_disk_health_new(uv_loop_t *loop, struct node_jobs *jobs, struct catalog_store *store,
			 struct node_log *log, struct node_disk_health_retry retry,
			 struct node_disk_health **ret_health);

/* Stop; it frees itself, on the loop.  NULL is allowed. */
void node_disk_health_stop(struct node_disk_health *health);

#endif
