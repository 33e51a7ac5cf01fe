/* node/daemon/daemon.h - the life cycle of fedcatd: it locks and opens the node directory, listens,
 * runs until stopped, and shuts down cleanly.
 */
#ifndef NODE_DAEMON_DAEMON_H
#define NODE_DAEMON_DAEMON_H

#include "node/home/config.h"
#include "node/home/reload.h"

#define NODE_DAEMON_STOP_MS_MAX  10000 /* from the stop request to process exit */
#define NODE_DAEMON_DRAIN_MS_MAX 3000  /* a restart waits so long for running commands */

/* Run a node with these settings until SIGTERM, SIGINT or a "stop" on the control socket.  Logs to
 * standard error.  SIGHUP reloads the settings from source and applies those that it can
 * (node/home/reload.h), or acts like SIGTERM if the log's terminal is gone.  Acknowledged writes
 * are on disk however the process ends.  Returns 0, -EBUSY if another process has locked the
 * directory, or a startup error with a message. */
int node_daemon_run(const struct node_config *config, const struct node_reload_source *source,
		    struct node_error *ret_error);

#endif
