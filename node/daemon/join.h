/* node/daemon/join.h - joining a federation at start-up (the settings join and join-as).
 *
 * The work is done by `fedcat join` in a child process, so fedcatd needs no HTTP client.
 */
#ifndef NODE_DAEMON_JOIN_H
#define NODE_DAEMON_JOIN_H

#include "node/error.h"
#include "node/home/config.h"

/* Check that the settings for joining are complete or absent.  Returns 0, -EINVAL. */
int node_daemon_join_check(const struct node_config *config, struct node_error *ret_error);

/* Whether the settings ask to join, and the member has not been admitted to that federation. */
bool node_daemon_join_is_needed(const struct node_config *config);

/* Prepare the node directory and write the join request to the log.  Call this before starting any
 * thread.  Returns 0, -EINTR after SIGTERM or SIGINT, -EINVAL if `fedcat join` rejects a setting,
 * -EIO if it fails otherwise, -ENOMEM. */
int node_daemon_join_run(const struct node_config *config, struct node_error *ret_error);

#endif
