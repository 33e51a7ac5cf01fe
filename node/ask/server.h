/* node/ask/server.h - fedcatd's control socket (node/answer/control.h): listens, and keeps its clients'
 * connections.
 *
 * Process  SIGPIPE is ignored: a client that goes away is an error like any other.
 * Threads  the loop's alone.
 * Limits   NODE_SERVER_CONNECTIONS_MAX connections for each socket; more wait in the backlog.
 */
#ifndef NODE_ASK_SERVER_H
#define NODE_ASK_SERVER_H

#include <uv.h>

#include "node/answer/control.h"
#include "node/ask/listeners.h"
#include "node/jobs.h"
#include "node/log.h"

#define NODE_SERVER_CONNECTIONS_MAX 32

struct node_server;

/* All borrowed for the life of the server. */
struct node_server_options {
	uv_loop_t *loop;
	struct node_jobs *jobs;
	struct node_log *log;
	struct node_control *control;
	struct catalog_store *store;
	uint32_t own_log; /* UINT32_MAX: none */
	/* On the loop: */
	void (*published)(void *arg);  /* our own log has grown, */
	void (*publishing)(void *arg); /* and will in a moment, until published() */
	void (*moved)(void *arg);      /* other logs may have */
	void (*keys)(void *arg);       /* there are new keys in the directory */
	void (*stop)(void *arg);       /* somebody asked for it */
	void (*show)(void *arg);       /* node_peers is about to be looked at */
	void (*vector)(void *arg, struct catalog_hash *ret_vector, size_t *ret_equal);
	/* Look for witnesses: node_server_witnessed() tells how many were found.  Returns 0,
	 * -EBUSY, -ENOKEY, -ESHUTDOWN. */
	int (*witness)(void *arg, size_t count, uint64_t timeout_ms);
	int (*pull)(void *arg); /* fetch what is lacking: 0, -ESHUTDOWN */
	/* As node_links_confirm(). */
	int (*confirm)(void *arg, const char *member, uint64_t size, struct node_error *ret_error);
	struct catalog_value *(*settings)(void *arg); /* in force, as node_config_report_all() has it */
	void *arg;
};

/* Accept clients from the open sockets of listeners, through copies of their descriptors.  The
 * caller owns *ret_server.  Returns 0, -EMFILE, ..., -ENOMEM. */
int node_server_open(const struct node_server_options *options,
		     const struct node_listeners *listeners,
		     struct node_server **ret_server, struct node_error *ret_error);

/* What vector() says may be another now: those who wait for that are answered. */
void node_server_changed(struct node_server *server);

/* So many were found. */
void node_server_witnessed(struct node_server *server, size_t found);

/* Leave new clients in the sockets' queues for the next server, and continue to serve the accepted
 * ones.  Calls drained with the options' arg when none is left, possibly before returning, but not
 * after node_server_stop(). */
void node_server_drain(struct node_server *server, void (*drained)(void *arg));

/* Take nothing more in; what has begun is finished and answered, what has not is answered with
 * "stopping".  The connections then end; the loop runs on meanwhile. */
void node_server_stop(struct node_server *server);

/* After node_server_stop(): end the connections that do not read their replies. */
void node_server_abort(struct node_server *server);

/* End it; it was stopped and the loop has run dry.  NULL is allowed. */
void node_server_close(struct node_server *server);

#endif
