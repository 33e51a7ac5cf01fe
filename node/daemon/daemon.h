/* node/daemon/daemon.h - the life cycle of fedcatd: it locks and opens the node directory, listens,
 * runs until stopped, and shuts down cleanly.
 */
#ifndef NODE_DAEMON_DAEMON_H
#define NODE_DAEMON_DAEMON_H

#include "node/home/config.h"
#include "node/home/reload.h"

#define NODE_DAEMON_STOP_MS_MAX 10000 /* from being asked to stop until the process ends */

/* Run a node with these settings until SIGTERM, SIGINT or a "stop" over the control socket.  Logs
 * on standard error.  At SIGHUP the settings are read from source again, and what can be taken is
 * (node/home/reload.h); if the log went to a terminal that is gone, it ends as at SIGTERM.  What
 * was acknowledged is on disk whenever it ends, and however. Returns 0, -EBUSY if another process
 * has the directory, or why it could not start (with a sentence). */
int node_daemon_run(const struct node_config *config, const struct node_reload_source *source,
		    struct node_error *ret_error);

#endif
