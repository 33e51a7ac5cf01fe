/* node/http/events.h - long-lived connections for server-sent events. They wait without a thread
 * and are polled every NODE_HTTP_EVENTS_LOOK_MS.
 *
 * Threads  node_http_events_new(), _stop(), _free(): one. All other functions: any.
 * Limits   NODE_HTTP_EVENTS_MAX connections. Each is closed after NODE_HTTP_EVENTS_SECONDS, and the
 *          client reconnects with its last event id.
 */
#ifndef NODE_HTTP_EVENTS_H
#define NODE_HTTP_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#define NODE_HTTP_EVENTS_MAX     64
#define NODE_HTTP_EVENTS_LOOK_MS 1000
#define NODE_HTTP_EVENTS_SECONDS 600 /* less than an answer may take (NODE_HTTP_ANSWER_MS) */

struct node_http_events;

/* The caller owns *ret_events.  Returns 0, -ENOMEM, -EAGAIN (no thread). */
int node_http_events_new(struct node_http_events **ret_events);

/* Wake all, and let nobody wait any more. */
void node_http_events_stop(struct node_http_events *events);
void node_http_events_free(struct node_http_events *events); /* stopped, after them; or NULL */

/* One more connection stays open, or one less.  Enter returns 0, -EBUSY if there are too many. */
int node_http_events_enter(struct node_http_events *events);
void node_http_events_leave(struct node_http_events *events);

bool node_http_events_are_over(struct node_http_events *events);

/* Have go_on called at the next look, on a thread of its own.  Returns 0, -ESHUTDOWN: then it is
 * not called. */
int node_http_events_wait(struct node_http_events *events, void (*go_on)(void *arg), void *arg);

#endif
