#include "node/ask/server.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "node/ask/connection.h"
#include "node/ask/restricted.h"
#include "node/file.h"
#include "node/home/datadir.h"

#define BACKLOG    64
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
	char read[READ_BYTES];
};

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

/* libuv removes the socket when the listener is closed. */
static int listen_on(struct node_server *server, enum node_connection_socket socket,
		     const char *path, struct node_error *error)
{
	struct listener *listener = &server->listeners[socket];
	mode_t mask;
	int r;

	if (strlen(path) >= sizeof((struct sockaddr_un *)0)->sun_path)
		return node_error_set(
			error, -ENAMETOOLONG,
			"%s: socket path too long (limit %zu bytes); choose a shorter --dir", path,
			sizeof((struct sockaddr_un *)0)->sun_path - 1);
	if (unlink(path) != 0 && errno != ENOENT) {
		r = -errno;
		return node_error_set(error, r, "cannot remove the old socket %s: %s", path,
				      node_error_words(r));
	}
	*listener = (struct listener){.server = server, .socket = socket};
	(void)uv_pipe_init(server->shared.loop, &listener->pipe, 0); /* never fails */
	listener->pipe.data = listener;
	/* No other thread makes files yet. */
	mask = umask(0177);
	r = uv_pipe_bind(&listener->pipe, path);
	(void)umask(mask);
	if (r == 0)
		r = uv_listen((uv_stream_t *)&listener->pipe, BACKLOG, on_connection);
	if (r != 0) {
		uv_close((uv_handle_t *)&listener->pipe, NULL);
		return node_error_set(error, r, "cannot listen on %s: %s", path,
				      node_error_words(r));
	}
	listener->is_open = true;
	return 0;
}

/* Listen on the restricted socket of the directory that control_path is in. */
static int listen_restricted(struct node_server *server, const char *control_path,
			     struct node_error *error)
{
	const char *slash = strrchr(control_path, '/');
	int len = slash != NULL ? (int)(slash + 1 - control_path) : 0, r;
	char path[NODE_DATADIR_PATH_BYTES];

	/* Both fit: control_path is the address of a socket. */
	(void)snprintf(path, sizeof path, "%.*s" NODE_RESTRICTED_DIR, len, control_path);
	if (node_file_mkdir(path, 0700) != 0 && errno != EEXIST) {
		r = -errno;
		return node_error_set(error, r, "cannot create %s: %s", path, node_error_words(r));
	}
	(void)snprintf(path, sizeof path, "%.*s" NODE_RESTRICTED_SOCKET, len, control_path);
	return listen_on(server, NODE_CONNECTION_RESTRICTED, path, error);
}

int node_server_open(const struct node_server_options *options, const char *path,
		     struct node_server **ret_server, struct node_error *ret_error)
{
	struct node_server *server = calloc(1, sizeof *server);
	struct node_error why;
	int r;

	if (server == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	share(server, options);
	r = listen_on(server, NODE_CONNECTION_CONTROL, path, ret_error);
	if (r != 0) {
		if (server->listeners[NODE_CONNECTION_CONTROL].server != NULL)
			(void)uv_run(options->loop, UV_RUN_NOWAIT); /* so that its pipe is closed */
		free(server);
		return r;
	}
	if (listen_restricted(server, path, &why) != 0) /* a node with a full disk still serves */
		node_log_line(options->log, NODE_LOG_WARNING,
			      "%s; the harvest service cannot publish until you fix this and "
			      "restart fedcatd",
			      why.text);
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

void node_server_stop(struct node_server *server)
{
	if (server->shared.stopping)
		return;
	server->shared.stopping = true;
	for (size_t i = 0; i < NODE_CONNECTION_SOCKETS; i++)
		if (server->listeners[i].is_open)
			uv_close((uv_handle_t *)&server->listeners[i].pipe, NULL);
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
