#include "node/ask/server.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/ask/connection.h"

#define READ_BYTES (64u * 1024)
#define SLOTS      ((size_t)NODE_CONNECTION_SOCKETS * NODE_SERVER_CONNECTIONS_MAX)

struct listener {
	uv_pipe_t pipe;
	struct node_server *server;
	enum node_connection_socket socket;
	bool is_open;
	bool backlog; /* somebody waits to be accepted */
};

struct node_server {
	struct node_connection_shared shared;
	struct listener listeners[NODE_CONNECTION_SOCKETS];
	/* NULL: free.  Each socket has its own range, so that restricted clients cannot lock the
	 * operator out. */
	struct node_connection *connections[SLOTS];
	void (*drained)(void *arg); /* NULL: not draining */
	char read[READ_BYTES];
};

static void close_listener(struct listener *listener)
{
	if (listener->is_open)
		uv_close((uv_handle_t *)&listener->pipe, NULL);
	listener->is_open = false;
}

static void continue_draining(struct node_server *server)
{
	if (server->drained == NULL || server->shared.stopping)
		return;
	/* libuv has already taken a waiting client from the queue, and closing would drop it. */
	for (size_t i = 0; i < NODE_CONNECTION_SOCKETS; i++)
		if (!server->listeners[i].backlog)
			close_listener(&server->listeners[i]);
	for (size_t i = 0; i < SLOTS; i++)
		if (server->connections[i] != NULL)
			return;
	server->drained(server->shared.arg);
}

/* Take the connection that waits, if there is room; else it is taken when another ends: libuv
 * accepts no more until then. */
static void accept_one(struct listener *listener)
{
	struct node_connection_shared *shared = &listener->server->shared;
	struct node_connection **slots = listener->server->connections +
					 (size_t)listener->socket * NODE_SERVER_CONNECTIONS_MAX;
	size_t i = 0;

	listener->backlog = true;
	while (i < NODE_SERVER_CONNECTIONS_MAX && slots[i] != NULL)
		i++;
	if (i == NODE_SERVER_CONNECTIONS_MAX)
		return;
	if (node_connection_accept(shared, (uv_stream_t *)&listener->pipe, listener->socket,
				   &slots[i]) == 0)
		listener->backlog = false;
	else
		node_log_line(shared->log, NODE_LOG_ERROR, "control socket: out of memory");
}

static void on_ended(void *arg, struct node_connection *connection)
{
	struct node_server *server = arg;
	struct listener *listener;
	size_t i = 0;

	while (server->connections[i] != connection) {
		i++;
		assert(i < SLOTS);
	}
	server->connections[i] = NULL;
	listener = &server->listeners[i / NODE_SERVER_CONNECTIONS_MAX];
	if (listener->backlog && !server->shared.stopping)
		accept_one(listener);
	continue_draining(server);
}

static void on_connection(uv_stream_t *pipe, int status)
{
	struct listener *listener = pipe->data;
	struct node_server *server = listener->server;

	if (uv_is_closing((uv_handle_t *)pipe) || server->shared.stopping)
		return;
	if (status == 0)
		accept_one(listener);
	else
		node_log_line(server->shared.log, NODE_LOG_WARNING,
			      "control socket: cannot accept a connection: %s",
			      node_error_words(status));
}

static void share(struct node_server *server, const struct node_server_options *options)
{
	server->shared = (struct node_connection_shared){
		.loop = options->loop,
		.jobs = options->jobs,
		.log = options->log,
		.control = options->control,
		.store = options->store,
		.own_log = options->own_log,
		.read = uv_buf_init(server->read, sizeof server->read),
		.published = options->published,
		.publishing = options->publishing,
		.moved = options->moved,
		.keys = options->keys,
		.stop = options->stop,
		.show = options->show,
		.vector = options->vector,
		.witness = options->witness,
		.pull = options->pull,
		.confirm = options->confirm,
		.settings = options->settings,
		.arg = options->arg,
		.ended = on_ended,
		.server = server,
	};
	server->shared.own_size = node_connection_own_size(&server->shared);
}

static int listen_on(struct node_server *server, enum node_connection_socket socket,
		     const struct node_listeners_socket *from)
{
	struct listener *listener = &server->listeners[socket];
	int fd, r;

	if (!from->is_open)
		return 0;
	fd = fcntl(from->fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
	if (fd < 0)
		return -errno;
	*listener = (struct listener){.server = server, .socket = socket, .is_open = true};
	(void)uv_pipe_init(server->shared.loop, &listener->pipe, 0); /* never fails */
	listener->pipe.data = listener;
	r = uv_pipe_open(&listener->pipe, fd);
	if (r != 0) {
		(void)close(fd); /* nothing was written */
		return r;
	}
	return uv_listen((uv_stream_t *)&listener->pipe, NODE_LISTENERS_BACKLOG, on_connection);
}

int node_server_open(const struct node_server_options *options,
		     const struct node_listeners *listeners,
		     struct node_server **ret_server, struct node_error *ret_error)
{
	struct node_server *server = calloc(1, sizeof *server);
	int r;

	if (server == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	share(server, options);
	r = listen_on(server, NODE_CONNECTION_CONTROL, &listeners->control);
	if (r == 0)
		r = listen_on(server, NODE_CONNECTION_RESTRICTED, &listeners->restricted);
	if (r != 0) {
		node_server_stop(server);
		(void)uv_run(options->loop, UV_RUN_NOWAIT); /* so that its pipes are closed */
		free(server);
		return node_error_set(ret_error, r, "cannot listen on the local sockets: %s",
				      node_error_words(r));
	}
	*ret_server = server;
	return 0;
}

void node_server_changed(struct node_server *server)
{
	for (size_t i = 0; i < SLOTS; i++) {
		if (server->connections[i] != NULL)
			node_connection_changed(server->connections[i]);
	}
}

void node_server_witnessed(struct node_server *server, size_t found)
{
	for (size_t i = 0; i < SLOTS; i++) {
		if (server->connections[i] != NULL)
			node_connection_witnessed(server->connections[i], found);
	}
}

void node_server_drain(struct node_server *server, void (*drained)(void *arg))
{
	server->drained = drained;
	continue_draining(server);
}

void node_server_stop(struct node_server *server)
{
	if (server->shared.stopping)
		return;
	server->shared.stopping = true;
	for (size_t i = 0; i < NODE_CONNECTION_SOCKETS; i++)
		close_listener(&server->listeners[i]);
	for (size_t i = 0; i < SLOTS; i++) {
		if (server->connections[i] != NULL)
			node_connection_stop(server->connections[i]);
	}
}

void node_server_abort(struct node_server *server)
{
	for (size_t i = 0; i < SLOTS; i++) {
		if (server->connections[i] != NULL)
			node_connection_abort(server->connections[i]);
	}
}

void node_server_close(struct node_server *server)
{
	if (server == NULL)
		return;
	assert(server->shared.stopping);
	for (size_t i = 0; i < SLOTS; i++)
		assert(server->connections[i] == NULL);
	free(server);
}
