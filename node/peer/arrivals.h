/* node/peer/arrivals.h - passes WebSocket connections from the HTTP server's threads to the event
 * loop, where they become incoming peer connections.
 *
 * Threads  node_arrivals_admit() and node_arrivals_add(): any.  The others: the loop's.
 * Limits   each address connects as often as node/peer/gate allows; NODE_ARRIVALS_MAX wait for the
 *          loop.
 */
#ifndef NODE_PEER_ARRIVALS_H
#define NODE_PEER_ARRIVALS_H

#include <uv.h>

#include "catalog/base/buffer.h"
#include "node/log.h"

#define NODE_ARRIVALS_MAX 32

struct node_arrivals;
struct node_links;

/* The arguments are borrowed until node_arrivals_stop().  Returns 0, -ENOMEM, ... */
int node_arrivals_new(uv_loop_t *loop, struct node_links *links, struct node_log *log,
		      struct node_arrivals **ret_arrivals);

/* Decide whether a client at this numeric address may upgrade now, and log a refusal.  Returns 0,
 * -EAGAIN if it exceeds its rate, or -ENOSPC if too many connections are waiting. */
int node_arrivals_admit(struct node_arrivals *arrivals, const char *address);

/* Queue a duplicate of an upgraded socket, with a copy of the bytes already read from it.  A
 * failure is logged.  fd remains the caller's, who must close it without shutdown(). */
void node_arrivals_add(struct node_arrivals *arrivals, int fd, const char *address,
		       struct catalog_span early);

/* Close the connections that wait, after the HTTP server has stopped.  The memory is freed when the
 * loop runs again.  NULL is allowed. */
void node_arrivals_stop(struct node_arrivals *arrivals);

#endif
