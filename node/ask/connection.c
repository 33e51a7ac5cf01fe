/* node/ask/connection.c - a request goes through: bytes gathered -> decoded (a reading job) -> its
 * turn comes -> handled (a reading or a writing job, or the loop itself) -> the reply is written.
 * What is slow happens on workers; the loop only moves requests from one step to the next, in
 * advance(), which stands after every event of a connection. */
#include "node/ask/connection.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/requests.h"
#include "node/answer/trail.h"
#include "node/ask/request.h"
#include "node/ask/restricted.h"
#include "node/ask/waiting.h"
#include "node/budget.h"
#include "node/crash.h"
#include "node/wipe.h"

enum request_state {
	REQUEST_DECODING,
	REQUEST_READY,    /* waits for its turn */
	REQUEST_HANDLING, /* on a worker, or between two runs (node_budget_wait()) */
	REQUEST_WAITING,  /* for what it wants to come true, or for its time to be over */
};

struct request {
	struct node_jobs_job job;
	struct node_connection *connection;
	struct request *next;
	enum request_state state;
	struct node_request it;
	struct node_waiting waiting;
	size_t witnesses;  /* that it waits for; 0: it waits for something else */
	uint64_t own_size; /* of our own log, afterwards; UINT64_MAX: not looked at */
	struct node_budget budget;
	unsigned waits;
};

struct node_connection {
	uv_pipe_t pipe;
	uv_timer_t timer; /* of a request that waits */
	struct node_connection_shared *shared;
	struct node_session *session;
	struct node_jobs_job ending; /* ends the session, on the writer */
	struct catalog_buffer in;    /* of a frame that has not come whole, and what follows */
	struct request *first, *last;
	struct request *idle; /* done: their buffers are for those to come */
	size_t count;         /* of requests */
	size_t unsent;
	bool reading, ended; /* ended: nothing more comes from the client */
	bool closing;
	atomic_bool is_abandoned; /* no reply can arrive, so workers stop long reads */
	bool has_kept_batches; /* it may have signed for a tenant, also while it closes */
	enum node_connection_socket socket;
	unsigned handles, writes;
};

struct write {
	uv_write_t req;
	struct node_connection *connection;
	struct catalog_buffer bytes;
};

static void advance(struct node_connection *connection);

static void free_requests(struct request *first)
{
	while (first != NULL) {
		struct request *request = first;

		first = request->next;
		node_request_close(&request->it);
		free(request);
	}
}

/* --- a connection ends ------------------------------------------------------------------ */

static void free_connection(struct node_connection *connection)
{
	struct node_connection_shared *shared = connection->shared;

	shared->ended(shared->server, connection);
	free_requests(connection->idle);
	node_wipe_close(&connection->in);
	free(connection);
}

static void run_ending(void *arg)
{
	struct node_connection *connection = arg;

	node_control_session_free(connection->session);
}

static void ending_done(void *arg)
{
	struct node_connection *connection = arg;
	struct node_connection_shared *shared = connection->shared;

	if (shared->publisher == connection) { /* its run has ended with it */
		shared->publisher = NULL;
		if (!shared->stopping)
			shared->published(shared->arg);
	}
	if (connection->has_kept_batches && !shared->stopping)
		shared->moved(shared->arg);
	free_connection(connection);
}

/* When nothing of it is under way any more: drop its requests, end its session. */
static void finish_connection(struct node_connection *connection)
{
	if (!connection->closing || connection->handles > 0 || connection->writes > 0)
		return;
	for (struct request *request = connection->first; request != NULL;
	     request = request->next) {
		if (request->state == REQUEST_DECODING || request->state == REQUEST_HANDLING)
			return; /* comes here again */
	}
	free_requests(connection->first);
	connection->first = NULL;
	if (connection->session == NULL) {
		free_connection(connection);
		return;
	}
	connection->ending.run = run_ending;
	connection->ending.done = ending_done;
	connection->ending.arg = connection;
	node_jobs_add(connection->shared->jobs, NODE_JOBS_WRITE, &connection->ending);
}

static void on_handle_closed(uv_handle_t *handle)
{
	struct node_connection *connection = handle->data;

	connection->handles--;
	finish_connection(connection);
}

static void close_connection(struct node_connection *connection)
{
	if (connection->closing)
		return;
	connection->closing = true;
	connection->is_abandoned = true;
	uv_close((uv_handle_t *)&connection->pipe, on_handle_closed);
	uv_close((uv_handle_t *)&connection->timer, on_handle_closed);
}

/* --- replies ---------------------------------------------------------------------------- */

static void on_written(uv_write_t *req, int status)
{
	struct write *write = (struct write *)(void *)req;
	struct node_connection *connection = write->connection;

	connection->unsent -= write->bytes.len;
	connection->writes--;
	node_wipe_close(&write->bytes);
	free(write);
	if (connection->closing) {
		finish_connection(connection);
		return;
	}
	if (status != 0)
		close_connection(connection); /* the client went away */
	else
		advance(connection);
}

/* Write the first request's reply, and be done with it. */
static void reply(struct node_connection *connection)
{
	struct request *request = connection->first;
	struct write *write = NULL;
	uv_buf_t buf;

	connection->first = request->next;
	if (connection->first == NULL)
		connection->last = NULL;
	connection->count--;
	if (!connection->closing && request->it.reply.len > 0)
		write = calloc(1, sizeof *write);
	if (write != NULL) {
		write->connection = connection;
		write->bytes = request->it.reply;
		request->it.reply = (struct catalog_buffer){0};
		buf = uv_buf_init((char *)write->bytes.bytes, (unsigned)write->bytes.len);
		connection->unsent += write->bytes.len;
		connection->writes++;
		if (uv_write(&write->req, (uv_stream_t *)&connection->pipe, &buf, 1, on_written) !=
		    0) {
			connection->writes--;
			node_wipe_close(&write->bytes);
			free(write);
			write = NULL;
		}
	}
	node_request_wipe(&request->it);
	request->next = connection->idle;
	connection->idle = request;
	if (write == NULL)
		close_connection(
			connection); /* a client waits for each reply: tell it that none comes */
}

static void reply_error(struct request *request, int code, const char *sentence)
{
	struct node_error error;

	(void)node_error_set(&error, code, "%s", sentence);
	node_request_answer(&request->it, code, NULL, &error);
	reply(request->connection);
}

/* --- handling --------------------------------------------------------------------------- */

static void run_decode(void *arg)
{
	struct request *request = arg;

	node_request_decode(&request->it);
}

static void decode_done(void *arg)
{
	struct request *request = arg;
	struct node_connection *connection = request->connection;

	request->state = REQUEST_READY;
	if (connection->closing)
		finish_connection(connection);
	else
		advance(connection);
}

/* On the loop. */
static void resume(void *arg)
{
	struct request *request = arg;

	request->waits++;
	request->it.reply.len = 0;
	node_jobs_add(request->connection->shared->jobs, NODE_JOBS_READ, &request->job);
}

static bool is_abandoned(void *arg)
{
	const struct request *request = arg;

	return request->connection->is_abandoned;
}

static void run_handle(void *arg)
{
	struct request *request = arg;
	bool may_wait = request->job.kind == NODE_JOBS_READ;

	request->budget = (struct node_budget){.must_stop = may_wait ? is_abandoned : NULL,
					       .resume = may_wait ? resume : NULL,
					       .arg = request,
					       .waits = request->waits,
					       .client = (uintptr_t)request->connection};
	node_budget_set(&request->budget);
	node_crash_note_handler(node_requests_find(request->it.value)->name);
	node_crash_note_listing(catalog_value_get_text(request->it.value, "member"),
				catalog_value_get_text(request->it.value, "id"));
	node_request_handle(&request->it, request->connection->session);
	node_budget_set(NULL);
	if (request->job.kind == NODE_JOBS_WRITE)
		request->own_size = node_connection_own_size(request->connection->shared);
}

static void handle_done(void *arg)
{
	struct request *request = arg;
	struct node_connection *connection = request->connection;
	struct node_connection_shared *shared = connection->shared;
	uint64_t size = request->own_size;
	unsigned effects = node_requests_find(request->it.value)->effects;
	bool goes_on = (effects & NODE_REQUESTS_CONTINUES_RUN) != 0;
	unsigned allow = node_requests_find(request->it.value)->allow;
	/* Creating or downloading a key changes no log, and a look at all logs is expensive. */
	bool is_kept = (allow & NODE_REQUESTS_KEPT) != 0 &&
		       ((allow & NODE_REQUESTS_KEPT_ONLY) == 0 ||
			(effects & NODE_REQUESTS_SIGNS) != 0) &&
		       node_control_session_is_acting(connection->session);

	if (request->budget.is_waiting) {
		node_budget_release(&request->budget);
		return;
	}
	request->state = REQUEST_READY;
	if ((effects & NODE_REQUESTS_IMPORTS) != 0 || (is_kept && !goes_on))
		shared->moved(shared->arg);
	connection->has_kept_batches |= is_kept;
	if ((size != UINT64_MAX && size != shared->own_size) ||
	    (effects & NODE_REQUESTS_AMENDS) != 0 ||
	    (shared->publisher == connection && size != UINT64_MAX && !goes_on)) {
		shared->own_size = size;
		shared->publisher = goes_on ? connection : NULL;
		(goes_on ? shared->publishing : shared->published)(shared->arg);
	}
	if (connection->closing) {
		finish_connection(connection);
		return;
	}
	reply(connection);
	advance(connection);
}

static void handle(struct request *request, enum node_jobs_kind kind)
{
	struct node_connection_shared *shared = request->connection->shared;

	/* What is shown, and whether our member may sign, is as of now. */
	shared->show(shared->arg);
	request->state = REQUEST_HANDLING;
	request->own_size = UINT64_MAX;
	request->job.run = run_handle;
	request->job.done = handle_done;
	request->job.arg = request;
	node_jobs_add(shared->jobs, kind, &request->job);
}

/* --- wait and stop ---------------------------------------------------------------------- */

/* Answer the first request, which waits, if what it waits for has come true.  Returns whether. */
static bool answer_waiting(struct node_connection *connection)
{
	struct node_connection_shared *shared = connection->shared;
	struct request *request = connection->first;
	struct catalog_hash vector;
	struct catalog_value *answer;
	size_t equal;

	if (request->witnesses > 0)
		return false; /* node_connection_witnessed() answers it */
	shared->vector(shared->arg, &vector, &equal);
	if (!node_waiting_over(&request->waiting, &vector, equal))
		return false;
	(void)uv_timer_stop(&connection->timer); /* never fails */
	answer = node_waiting_answer(&request->waiting, &vector, uv_now(shared->loop));
	if (answer != NULL)
		node_request_answer(&request->it, 0, answer, NULL);
	reply(connection); /* without one the connection ends */
	return true;
}

static void on_wait_over(uv_timer_t *timer)
{
	struct node_connection *connection = timer->data;
	struct node_connection_shared *shared = connection->shared;
	struct request *request = connection->first;
	struct catalog_hash vector;
	struct node_error error;
	size_t equal;

	if (connection->closing)
		return;
	assert(request->state == REQUEST_WAITING);
	shared->vector(shared->arg, &vector, &equal);
	node_waiting_timeout(&request->waiting, &vector, equal, &error);
	node_request_answer(&request->it, -ETIMEDOUT, NULL, &error);
	reply(connection);
	advance(connection);
}

/* Ask others to be witnesses.  Returns whether that is answered already. */
static bool begin_witness(struct request *request)
{
	struct node_connection *connection = request->connection;
	struct node_connection_shared *shared = connection->shared;
	struct node_error error;
	uint64_t timeout_ms = 0;
	size_t count = 0;
	int r = node_waiting_read_witness(request->it.value, &count, &timeout_ms, &error);

	if (r == 0) {
		r = shared->witness(shared->arg, count, timeout_ms);
		if (r == 0) {
			request->state = REQUEST_WAITING;
			request->witnesses = count;
			return false;
		}
		(void)node_error_set(&error, r, "%s",
				     r == -EBUSY    ? "another command is waiting for witnesses on "
						      "this node; try again when it has finished"
				     : r == -ENOKEY ? "this node has no member key, so it has no "
						      "checkpoint for witnesses to cosign"
						    : "fedcatd is shutting down");
	}
	node_request_answer(&request->it, r, NULL, &error);
	reply(connection);
	return true;
}

static int confirm(const struct node_connection_shared *shared, const struct catalog_value *request,
		   struct node_error *error)
{
	const struct catalog_value *size = catalog_value_get(request, "size");

	if (size == NULL || catalog_value_type(size) != CATALOG_VALUE_INT ||
	    catalog_value_int(size) < 0)
		return node_error_set(error, -EINVAL, "confirm: \"size\" must be a number of entries");
	return shared->confirm(shared->arg, catalog_value_get_text(request, "member"),
			       (uint64_t)catalog_value_int(size), error);
}

/* Do a request of the loop's own.  Returns whether it is answered. */
static bool handle_here(struct request *request)
{
	struct node_connection *connection = request->connection;
	struct node_connection_shared *shared = connection->shared;
	uint64_t now_ms = uv_now(shared->loop);
	struct node_error error;
	int r;

	if (node_waiting_is(request->it.value, "stop")) {
		node_log_line(shared->log, NODE_LOG_INFO,
			      "shutdown requested on the control socket");
		node_request_answer(&request->it, 0, catalog_value_new_map(), NULL);
		reply(connection);
		shared->stop(shared->arg);
		return true;
	}
	if (node_waiting_is(request->it.value, "keys")) {
		shared->keys(shared->arg);
		node_request_answer(&request->it, 0, catalog_value_new_map(), NULL);
		reply(connection);
		return true;
	}
	if (node_waiting_is(request->it.value, "config") ||
	    node_waiting_is(request->it.value, "hello")) {
		struct catalog_value *answer =
			node_waiting_is(request->it.value, "config")
				? shared->settings(shared->arg)
				: catalog_map_of("version", catalog_value_new_string(PACKAGE_VERSION));

		r = answer != NULL ? 0 : node_error_set(&error, -ENOMEM, "out of memory");
		node_request_answer(&request->it, r, answer, &error);
		reply(connection);
		return true;
	}
	if (node_waiting_is(request->it.value, "pull")) {
		r = shared->pull(shared->arg);
		if (r != 0)
			(void)node_error_set(&error, r, "fedcatd is shutting down");
		node_request_answer(&request->it, r, r == 0 ? catalog_value_new_map() : NULL,
				    &error);
		reply(connection);
		return true;
	}
	if (node_waiting_is(request->it.value, "confirm")) {
		r = confirm(shared, request->it.value, &error);
		node_request_answer(&request->it, r, r == 0 ? catalog_value_new_map() : NULL,
				    &error);
		reply(connection);
		return true;
	}
	if (node_waiting_is(request->it.value, "witness"))
		return begin_witness(request);
	r = node_waiting_read(request->it.value, now_ms, &request->waiting, &error);
	if (r != 0) {
		node_request_answer(&request->it, r, NULL, &error);
		reply(connection);
		return true;
	}
	if (answer_waiting(connection))
		return true;
	request->state = REQUEST_WAITING;
	(void)uv_timer_start(&connection->timer, on_wait_over, request->waiting.timeout_ms,
			     0); /* fails for a closing one, only */
	return false;
}

/* --- moving on -------------------------------------------------------------------------- */

/* Begin with the first request.  Returns whether it is answered already. */
static bool begin_first(struct node_connection *connection)
{
	struct request *request = connection->first;
	struct node_error error;

	if (connection->shared->stopping) {
		reply_error(request, -ESHUTDOWN, "fedcatd is shutting down");
		return true;
	}
	if (request->it.bad != 0) {
		reply_error(request, -EINVAL, "the request is not valid MessagePack");
		return true;
	}
	if (connection->socket == NODE_CONNECTION_RESTRICTED &&
	    node_restricted_check(NODE_RESTRICTED_PUBLISH, request->it.value, &error) != 0) {
		reply_error(request, -EPERM, error.text);
		return true;
	}
	/* The session refuses what the loop would do for the node's own member. */
	if (node_control_session_is_acting(connection->session) &&
	    node_control_kind(request->it.value) == NODE_CONTROL_LOOP &&
	    (node_requests_find(request->it.value)->allow & NODE_REQUESTS_GUEST) == 0) {
		handle(request, NODE_JOBS_READ);
		return false;
	}
	switch (node_control_kind(request->it.value)) {
	case NODE_CONTROL_READ:
	case NODE_CONTROL_BAD: handle(request, NODE_JOBS_READ); return false;
	case NODE_CONTROL_WRITE: handle(request, NODE_JOBS_WRITE); return false;
	case NODE_CONTROL_LOOP: return handle_here(request);
	}
	assert(false); /* not a kind */
	return false;
}

/* Take a whole frame off what has come in, as a request.  Returns 0, -EAGAIN if none is whole,
 * -E2BIG, -ENOMEM. */
static int take_request(struct node_connection *connection)
{
	struct request *request = connection->idle;
	int r;

	if (request == NULL)
		request = connection->idle = calloc(1, sizeof *request);
	if (request == NULL)
		return -ENOMEM;
	r = node_request_cut(&connection->in, &request->it);
	if (r != 0)
		return r;
	connection->idle = request->next;
	*request = (struct request){
		.job = {.run = run_decode, .done = decode_done, .arg = request},
		.connection = connection,
		.it = request->it,
	};
	if (connection->last != NULL)
		connection->last->next = request;
	else
		connection->first = request;
	connection->last = request;
	connection->count++;
	node_jobs_add(connection->shared->jobs, NODE_JOBS_READ, &request->job);
	return 0;
}

static void on_alloc(uv_handle_t *handle, size_t suggested, uv_buf_t *ret_buf)
{
	struct node_connection *connection = handle->data;

	(void)suggested;
	/* One for all: what is read is copied before anything else is read. */
	*ret_buf = connection->shared->read;
}

/* Whether the client has closed its socket, and not only shut down the sending half. */
static bool has_hung_up(uv_stream_t *stream)
{
	struct pollfd peer = {0};

	return uv_fileno((uv_handle_t *)stream, &peer.fd) == 0 && poll(&peer, 1, 0) > 0;
}

static void on_read(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
	struct node_connection *connection = stream->data;

	if (connection->closing || n == 0)
		return;
	if (n < 0) {
		(void)uv_read_stop(stream); /* never fails */
		connection->reading = false;
		connection->ended = true;
		connection->is_abandoned = has_hung_up(stream);
		/* A client that sent its requests and shut its half still gets its replies; one
		 * that waits would be waited for in vain. */
		if (n != UV_EOF ||
		    (connection->first != NULL && connection->first->state == REQUEST_WAITING))
			close_connection(connection);
	} else if (catalog_buffer_append(&connection->in, buf->base, (size_t)n) != 0) {
		close_connection(connection);
	}
	if (n > 0)
		explicit_bzero(buf->base, (size_t)n);
	if (!connection->closing)
		advance(connection);
}

static void set_reading(struct node_connection *connection, bool want)
{
	if (want == connection->reading)
		return;
	connection->reading = want;
	if (!want)
		(void)uv_read_stop((uv_stream_t *)&connection->pipe); /* never fails */
	else if (uv_read_start((uv_stream_t *)&connection->pipe, on_alloc, on_read) != 0)
		close_connection(connection);
}

/* After every event: cut requests out, begin with the first, read on, or be done. */
static void advance(struct node_connection *connection)
{
	bool stopping = connection->shared->stopping;
	int r = 0;

	while (!connection->closing) {
		r = connection->count < NODE_CONTROL_WINDOW && !stopping ? take_request(connection)
									 : -EAGAIN;
		if (r == 0)
			continue;
		if (r != -EAGAIN) {
			node_log_line(connection->shared->log, NODE_LOG_WARNING,
				      "control socket: invalid request: %s", node_error_words(r));
			close_connection(connection);
			return;
		}
		if (connection->first == NULL || connection->first->state != REQUEST_READY ||
		    connection->unsent > NODE_CONNECTION_UNSENT_MAX || !begin_first(connection))
			break;
		stopping = connection->shared->stopping; /* one of the requests is "stop" */
	}
	if (connection->closing)
		return;
	set_reading(connection,
		    !connection->ended && !stopping && connection->count < NODE_CONTROL_WINDOW);
	if ((connection->ended || stopping) && connection->first == NULL && connection->writes == 0)
		close_connection(connection);
}

/* --- for the server --------------------------------------------------------------------- */

uint64_t node_connection_own_size(const struct node_connection_shared *shared)
{
	struct catalog_log_status status = {0};
	struct catalog_txn *txn;
	int r;

	if (shared->own_log == UINT32_MAX || catalog_store_begin(shared->store, &txn) != 0)
		return UINT64_MAX;
	r = catalog_log_status(txn, shared->own_log, &status);
	catalog_store_end(txn);
	return r == 0 ? status.size : UINT64_MAX;
}

/* Tell the session which local user the kernel reports for the client. */
static int identify(struct node_connection *connection)
{
	struct ucred peer;
	socklen_t len = sizeof peer;
	int fd, r = uv_fileno((uv_handle_t *)&connection->pipe, &fd);

	if (r != 0)
		return r;
	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &len) != 0)
		return -errno;
	node_control_session_set_origin(
		connection->session,
		&(struct node_trail_origin){.is_local = true, .is_restricted = connection->socket == NODE_CONNECTION_RESTRICTED,
					    .uid = peer.uid, .pid = peer.pid});
	return 0;
}

int node_connection_accept(struct node_connection_shared *shared, uv_stream_t *listener,
			   enum node_connection_socket socket,
			   struct node_connection **ret_connection)
{
	struct node_connection *connection = calloc(1, sizeof *connection);
	int r;

	if (connection == NULL)
		return -ENOMEM;
	connection->shared = shared;
	connection->socket = socket;
	/* Neither fails. */
	(void)uv_pipe_init(shared->loop, &connection->pipe, 0);
	(void)uv_timer_init(shared->loop, &connection->timer);
	connection->pipe.data = connection->timer.data = connection;
	connection->handles = 2;
	r = uv_accept(listener, (uv_stream_t *)&connection->pipe);
	if (r == 0)
		r = node_control_session_new(shared->control, &connection->session);
	if (r == 0)
		r = identify(connection);
	if (r == 0) {
		advance(connection);
	} else {
		node_log_line(shared->log, NODE_LOG_WARNING,
			      "control socket: cannot accept a connection: %s",
			      node_error_words(r));
		close_connection(connection);
	}
	*ret_connection = connection;
	return 0;
}

void node_connection_changed(struct node_connection *connection)
{
	if (connection->closing || connection->first == NULL ||
	    connection->first->state != REQUEST_WAITING)
		return;
	if (answer_waiting(connection))
		advance(connection);
}

void node_connection_witnessed(struct node_connection *connection, size_t found)
{
	struct request *request = connection->first;
	struct catalog_value *answer;

	if (connection->closing || request == NULL || request->state != REQUEST_WAITING ||
	    request->witnesses == 0)
		return;
	answer = node_waiting_witnessed(request->witnesses, found);
	if (answer != NULL)
		node_request_answer(&request->it, 0, answer, NULL);
	reply(connection); /* without one the connection ends */
	advance(connection);
}

void node_connection_stop(struct node_connection *connection)
{
	assert(connection->shared->stopping);
	if (connection->closing)
		return;
	if (connection->first != NULL && connection->first->state == REQUEST_WAITING) {
		(void)uv_timer_stop(&connection->timer); /* never fails */
		reply_error(connection->first, -ESHUTDOWN, "fedcatd is shutting down");
	}
	advance(connection);
}

void node_connection_abort(struct node_connection *connection)
{
	close_connection(connection);
}
