/* node/daemon/assembly.h - adopts the amendments that the stored logs decide, and has a council
 * member's node repeat its votes and write its ballots.
 *
 * Threads  the loop's alone; the work is a job of the writer's.
 */
#ifndef NODE_DAEMON_ASSEMBLY_H
#define NODE_DAEMON_ASSEMBLY_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/answer/control.h"
#include "node/jobs.h"
#include "node/log.h"
#include "node/peer/links.h"

struct node_assembly;

/* All borrowed until it is stopped and the loop has run dry. */
struct node_assembly_options {
	uv_loop_t *loop;
	struct node_control *control;
	struct node_links *links;
	struct node_jobs *jobs;
	struct catalog_store *store;
	struct catalog_charter *charter; /* amended */
	struct node_log *log;
	void (*changed)(void *arg); /* the charter or our log has changed */
	void *arg;
};

/* The caller ends *ret_assembly with node_assembly_stop().  Returns 0, -ENOMEM. */
int node_assembly_new(const struct node_assembly_options *options,
		      struct node_assembly **ret_assembly);

/* Logs have moved, or the charter has: look when the writer has time.  While a look is to come,
 * more calls change nothing. */
void node_assembly_look(struct node_assembly *assembly);

/* Stop; a look that is under way is finished, and then it frees itself, on the loop.  NULL is
 * allowed. */
void node_assembly_stop(struct node_assembly *assembly);

#endif
