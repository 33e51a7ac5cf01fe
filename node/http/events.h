/* node/http/events.h - long-lived connections for server-sent events. They wait without a thread
 * and are polled every NODE_HTTP_EVENTS_LOOK_MS.
 *
 * Threads  node_http_events_new(), _stop(), _free(): one. All other functions: any.
 * Limits   NODE_HTTP_EVENTS_MAX connections. Each is closed after NODE_HTTP_EVENTS_SECONDS, and the
 *          client reconnects with its last event id.
 */
#ifndef NODE_HTTP_EVENTS_H
#define NODE_HTTP_EVENTS_H

#include <stdint.h>

#define NODE_HTTP_EVENTS_MAX     64
#define NODE_HTTP_EVENTS_LOOK_MS 1000
#define NODE_HTTP_EVENTS_SECONDS 600 /* below the response timeout (NODE_HTTP_ANSWER_MS) */

struct node_http_events;

/* Start polling.  The caller owns *ret_events.  Returns 0, -ENOMEM, -EAGAIN (no thread). */
int node_http_events_new(struct node_http_events **ret_events);

/* Wake all waiting connections and refuse further waits. */
void node_http_events_stop(struct node_http_events *events);
void node_http_events_free(struct node_http_events *events); /* once stopped and idle; or NULL */

/* Register or unregister a connection.  _enter returns 0, -EBUSY if there are too many. */
int node_http_events_enter(struct node_http_events *events);
void node_http_events_leave(struct node_http_events *events);

bool node_http_events_are_over(struct node_http_events *events);

/* Schedule go_on for the next poll, on a separate thread.
 * Returns 0, or -ESHUTDOWN without calling it. */
int node_http_events_wait(struct node_http_events *events, void (*go_on)(void *arg), void *arg);

#endif
