#include "node/peer/arrivals.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "node/clock.h"
#include "node/peer/gate.h"
#include "node/peer/links.h"
#include "node/transport/websocket.h"

struct arrival {
	int fd;
	char address[INET6_ADDRSTRLEN];
	struct catalog_buffer early;
};

struct queue {
	struct arrival items[NODE_ARRIVALS_MAX];
	size_t count;
};

struct node_arrivals {
	uv_async_t wake;
	struct node_links *links;
	struct node_log *log;
	uv_mutex_t mutex; /* protects the fields below */
	struct node_gate *gate;
	struct queue queue;
};

static void close_arrival(struct arrival *arrival)
{
	if (arrival->fd >= 0)
		(void)close(arrival->fd); /* nothing was written */
	catalog_buffer_close(&arrival->early);
}

/* One subject for all addresses, so that a flood from many cannot fill the log. */
static void log_refusal(struct node_arrivals *arrivals, const char *address, int code)
{
	node_log_peer(arrivals->log, NODE_LOG_INFO, "WebSocket clients", node_clock_ms(),
		      "connection from %s refused: %s", address,
		      code == -EAGAIN   ? "rate limit exceeded"
		      : code == -ENOSPC ? "too many connections"
					: node_error_words(code));
}

static int adopt(struct node_arrivals *arrivals, const struct arrival *arrival)
{
	struct node_link_adoption adoption = {.fd = arrival->fd,
					      .early = catalog_buffer_span(&arrival->early),
					      .name = arrival->address};
	int r = node_websocket_server_new(&adoption.layer);

	return r != 0 ? r : node_links_adopt(arrivals->links, &adoption);
}

static void on_wake(uv_async_t *wake)
{
	struct node_arrivals *arrivals = wake->data;
	struct queue queue;

	uv_mutex_lock(&arrivals->mutex);
	queue = arrivals->queue;
	arrivals->queue.count = 0;
	uv_mutex_unlock(&arrivals->mutex);
	for (size_t i = 0; i < queue.count; i++) {
		int r = adopt(arrivals, &queue.items[i]);

		if (r != 0)
			log_refusal(arrivals, queue.items[i].address, r);
		close_arrival(&queue.items[i]);
	}
}

static void free_arrivals(struct node_arrivals *arrivals)
{
	uv_mutex_destroy(&arrivals->mutex);
	node_gate_free(arrivals->gate);
	free(arrivals);
}

int node_arrivals_new(uv_loop_t *loop, struct node_links *links, struct node_log *log,
		      struct node_arrivals **ret_arrivals)
{
	struct node_arrivals *arrivals = calloc(1, sizeof *arrivals);
	uint8_t key[NODE_GATE_KEY_BYTES];
	int r;

	if (arrivals == NULL || uv_mutex_init(&arrivals->mutex) != 0) {
		free(arrivals);
		return -ENOMEM;
	}
	arrivals->links = links;
	arrivals->log = log;
	randombytes_buf(key, sizeof key);
	r = node_gate_new(key, &arrivals->gate);
	if (r == 0)
		r = uv_async_init(loop, &arrivals->wake, on_wake);
	if (r != 0) {
		free_arrivals(arrivals);
		return r;
	}
	arrivals->wake.data = arrivals;
	*ret_arrivals = arrivals;
	return 0;
}

int node_arrivals_admit(struct node_arrivals *arrivals, const char *address)
{
	int r;

	uv_mutex_lock(&arrivals->mutex);
	r = node_gate_pass(arrivals->gate, address, node_clock_ms());
	if (r == 0 && arrivals->queue.count == NODE_ARRIVALS_MAX)
		r = -ENOSPC;
	uv_mutex_unlock(&arrivals->mutex);
	if (r != 0)
		log_refusal(arrivals, address, r);
	return r;
}

static int enqueue(struct node_arrivals *arrivals, const struct arrival *arrival)
{
	int r = 0;

	uv_mutex_lock(&arrivals->mutex);
	if (arrivals->queue.count < NODE_ARRIVALS_MAX)
		arrivals->queue.items[arrivals->queue.count++] = *arrival;
	else
		r = -ENOSPC;
	uv_mutex_unlock(&arrivals->mutex);
	(void)uv_async_send(&arrivals->wake); /* it cannot fail */
	return r;
}

void node_arrivals_add(struct node_arrivals *arrivals, int fd, const char *address,
		       struct catalog_span early)
{
	struct arrival arrival = {.fd = fcntl(fd, F_DUPFD_CLOEXEC, 0)};
	int r = arrival.fd < 0 ? -errno : 0;

	(void)snprintf(arrival.address, sizeof arrival.address, "%s", address); /* it fits */
	if (r == 0 && early.len > 0)
		r = catalog_buffer_append(&arrival.early, early.bytes, early.len);
	if (r == 0)
		r = enqueue(arrivals, &arrival);
	if (r != 0) {
		log_refusal(arrivals, address, r);
		close_arrival(&arrival);
	}
}

static void on_closed(uv_handle_t *handle)
{
	free_arrivals(handle->data);
}

void node_arrivals_stop(struct node_arrivals *arrivals)
{
	if (arrivals == NULL)
		return;
	for (size_t i = 0; i < arrivals->queue.count; i++)
		close_arrival(&arrivals->queue.items[i]);
	arrivals->queue.count = 0;
	uv_close((uv_handle_t *)&arrivals->wake, on_closed);
}
