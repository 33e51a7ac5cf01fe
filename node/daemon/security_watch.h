/* node/daemon/security_watch.h - logs the security events that commands have queued
 * (node/home/security_queue.h), and the counts of failed authentications (node/security.h).
 *
 * Threads  the loop's.
 */
#ifndef NODE_DAEMON_SECURITY_WATCH_H
#define NODE_DAEMON_SECURITY_WATCH_H

#include <uv.h>

#include "node/home/config.h"
#include "node/log.h"

struct node_security_watch;

/* All is borrowed.  The caller ends *ret_watch with node_security_watch_stop().  Returns 0,
 * -ENOMEM. */
int node_security_watch_new(uv_loop_t *loop, const struct node_config *config, struct node_log *log,
			    struct node_security_watch **ret_watch);

/* Log what is pending.  The watch frees itself on the loop.  NULL is allowed. */
void node_security_watch_stop(struct node_security_watch *watch);

#endif
