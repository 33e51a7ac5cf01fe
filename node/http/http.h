/* node/http/http.h - the HTTP API and the web page, on threads of their own (libmicrohttpd).
 *
 * Each request is answered from a snapshot of the store by node_control_handle(), so that HTTP says
 * what the control socket says, and never waits for the writer.  What the paths are is in
 * docs/reference/api.md.
 *
 * Requests are refused that a proxy in front might read otherwise than we do (a body with GET, two
 * lengths, chunks and a length, white space in a header's name), and those whose Host is neither a loopback
 * name, nor where we listen, nor that of our public URL: a page of somebody else's that has its
 * name resolve to 127.0.0.1 must not read us.
 *
 * Threads  opening and closing: one; sockets: options.threads; handlers: node/http/workers.h.
 * Limits   NODE_HTTP_..., and those of node/http/request.h and node/http/stream.h.
 */
#ifndef NODE_HTTP_HTTP_H
#define NODE_HTTP_HTTP_H

#include "node/home/config.h"
#include "node/answer/control.h"
#include "node/handover.h"
#include "node/http/client.h"
#include "node/log.h"
#include "node/slots.h"

#define NODE_HTTP_CONNECTIONS_MAX  256               /* and NODE_HTTP_WATCH_SPARE */
#define NODE_HTTP_IDLE_SECONDS     15                /* a connection on which nothing happens */
#define NODE_HTTP_REQUEST_MS       20000             /* for a request to be whole */
#define NODE_HTTP_ANSWER_MS        (15u * 60 * 1000) /* for its answer to be taken */
#define NODE_HTTP_HEADERS_MAX      64                /* lines */
#define NODE_HTTP_HEADER_BYTES_MAX 8192              /* all lines together */
#define NODE_HTTP_MEMORY_BYTES     (48u * 1024)      /* of one connection */

#define NODE_HTTP_USAGE_REPORT "/api/v1/usage/report" /* requests for it are never logged */

struct node_arrivals;
struct node_branding;
struct node_http;
struct node_http_routes;
struct node_http_workers_limits;

/* All borrowed for the life of the server. */
struct node_http_options {
	const struct node_http_routes *routes;
	const struct node_socket_address *listen;
	const char *public_url; /* whose host is ours, too; NULL or "": none */
	const char *old_urls;   /* its predecessors (node/http/prefix.h); NULL or "": none */
	const char *contact;    /* e-mail address for questions; NULL or "": none */
	const char *operator_contact;         /* for legal complaints; NULL or "": none */
	const struct node_branding *branding; /* NULL: none */
	unsigned threads;
	const struct node_http_workers_limits *limits; /* NULL: the defaults */
	unsigned connections; /* at most */
	struct node_slots *places;
	uint64_t request_ms; /* 0: NODE_HTTP_REQUEST_MS */
	size_t whole_bytes;  /* of an export to HTTP/1.0; 0: NODE_HTTP_BUFFERED_BYTES_MAX */
	struct node_control *control;
	struct catalog_store *store;
	const struct catalog_charter *charter;
	struct node_log *log;
	const char *member;             /* whose node this is; NULL: a mirror */
	const char *tokens_dir;         /* of the node, if it may be written to; NULL: it may not */
	struct node_handover *handover; /* to the writer; NULL without tokens_dir */
	struct node_arrivals *arrivals; /* takes peers at /link; NULL: they are refused */
	struct node_http_client_trust trust;
	struct node_usage_counter *usage; /* NULL: usage is not counted */
	bool hides_referrer;
	bool is_leaf;    /* the setting leaf */
};

/* Listen and answer.  The caller owns *ret_http.  Returns 0, -EADDRINUSE, ..., -ENOMEM. */
int node_http_open(const struct node_http_options *options, struct node_http **ret_http,
		   struct node_error *ret_error);

/* Finish what is being answered and end it, after node_handover_stop() if it may be written to and
 * this is the loop's thread: what waits for the writer would be waited for.  NULL is allowed. */
void node_http_close(struct node_http *http);

/* Where it listens, with the port it got. */
const struct node_socket_address *node_http_address(const struct node_http *http);

#endif
