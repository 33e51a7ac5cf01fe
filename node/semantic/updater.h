/* node/semantic/updater.h - the background job that keeps the vector cache up to date.
 *
 * Threads  the loop's; the work runs in short read jobs, so the writer never waits for it.
 */
#ifndef NODE_SEMANTIC_UPDATER_H
#define NODE_SEMANTIC_UPDATER_H

#include "node/jobs.h"
#include "node/semantic/cache.h"
#include "node/semantic/embedder.h"

struct node_updater;

/* All borrowed. */
struct node_updater_options {
	uv_loop_t *loop;
	struct node_jobs *jobs;
	struct node_log *log;
	const char *dir;
	struct catalog_store *store;
	/* If both are NULL, the job only deletes an old cache after a hiding or erasure. */
	struct node_embedder *embedder;
	struct node_cache *cache;
};

/* The caller ends *ret_updater with node_updater_stop().  It is NULL if there is neither an
 * embedder nor an old cache.  Returns 0, -ENOMEM. */
int node_updater_new(const struct node_updater_options *options, struct node_updater **ret_updater);

/* Stop using the embedder.  The loop frees the updater after its step and its batch have ended, and
 * the cache must last until then.  NULL is allowed. */
void node_updater_stop(struct node_updater *updater);

#endif
