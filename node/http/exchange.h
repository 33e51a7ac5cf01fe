/* node/http/exchange.h - the state of one HTTP request, from its request line to the end of the
 * response.
 */
#ifndef NODE_HTTP_EXCHANGE_H
#define NODE_HTTP_EXCHANGE_H

#include "node/http/framing.h"
#include "node/http/http.h"
#include "node/http/request.h"
#include "node/http/scope.h"
#include "node/http/send.h"
#include "node/http/watch.h"
#include "node/http/workers.h"
#include "node/http/writes.h"

/* The server. */
struct node_http {
	struct node_http_options options;
	struct node_socket_address address;
	struct MHD_Daemon *daemon;
	struct node_http_watch *watch;
	struct node_http_changed *changed;
	struct node_http_workers *workers;
	atomic_size_t buffered; /* bytes of all responses to HTTP/1.0 (node/http/stream.h) */
	void *state;            /* of the handlers */
	struct node_http_events *events;
	struct node_http_writes *writes; /* NULL: nothing is written */
	struct node_http_send send;
	struct node_http_scope_tables sites;
};

struct node_http_exchange {
	struct node_http *http;
	struct node_http_watched *watched;
	struct node_http_client client;
	struct MHD_Connection *connection;
	const struct node_http_send *send;
	struct node_http_send scoped_send; /* what send points to on a member's site */
	struct node_http_scope scope;
	bool seen;      /* the headers have been checked */
	bool has_place; /* holds a slot; otherwise it gets a busy response */
	bool has_moved; /* the request is for one of old_urls */
	bool is_head;
	bool is_post;
	bool is_options;
	unsigned refusal; /* error status to send after the body; 0: none */
	const char *why;  /* static reason for the refusal */
	struct node_http_framing framing;
	struct catalog_buffer body;       /* request body, NUL-terminated */
	struct node_http_write *write;    /* NULL for a read */
	bool is_old;                      /* HTTP/1.0 */
	struct node_http_request request; /* of a read */
	enum node_http_request_form form; /* of its reply */
	struct node_http_job job;
	struct node_http_reply reply; /* with a stream, its body is the current slice */
	size_t sent;                  /* bytes of that slice */
	size_t buffered;              /* bytes that are counted in http->buffered */
	bool has_ended;               /* the stream has no more slices */
	int stream_error;             /* follows the current slice; 0: none */
	char target[NODE_HTTP_REQUEST_TARGET_MAX + 2]; /* one extra byte marks an overlong target */
};

#endif
