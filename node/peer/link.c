/* node/peer/link.c - a link ends in steps, so that the goodbye arrives: what was sent is written, our
 * half is shut, what still comes is read and dropped until the other shuts its own; a timer cuts
 * this short.  A plain close with bytes unread would have the kernel send a reset, and that throws
 * away what the other has not read yet.
 *
 * A link with layers sends their closing message instead, and shuts its half only after the reply:
 * proxies treat a half-closed connection as closed. */
#include "node/peer/link.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "node/peer/link_state.h"
#include "node/socket.h"

#define KEEPALIVE_SECONDS 60

struct write {
	uv_write_t req;
	struct node_link *link;
	size_t len; /* of the payload */
	size_t control_bytes;
	uint8_t bytes[];
};

/* --- the end ---------------------------------------------------------------------------- */

static void free_link(struct node_link *link)
{
	node_stack_close(&link->stack);
	catalog_buffer_close(&link->early);
	free(link);
}

void node_link_release(struct node_link *link)
{
	if (--link->handles > 0)
		return;
	if (!link->told) /* closed while a name was looked up, or between two addresses */
		link->options.events->connected(link->options.arg,
						link->status != 0 ? link->status : UV_ECANCELED);
	link->options.events->closed(link->options.arg, link->status);
	free_link(link);
}

static void on_closed(uv_handle_t *handle)
{
	node_link_release(handle->data);
}

void node_link_close(struct node_link *link, int status)
{
	if (link->state == STATE_CLOSED)
		return;
	if (link->state == STATE_NEGOTIATING && node_stack_opening(&link->stack) != NULL) {
		link->failure.step = node_stack_opening(&link->stack)->step;
		link->failure.error = link->stack.error;
	}
	link->state = STATE_CLOSED;
	link->status = status;
	node_resolve_cancel(link->resolve);
	link->resolve = NULL;
	/* Between two addresses it is being closed: then try_next() sees to the rest. */
	if (!uv_is_closing((uv_handle_t *)&link->tcp))
		uv_close((uv_handle_t *)&link->tcp, on_closed);
	uv_close((uv_handle_t *)&link->timer, on_closed);
}

static void flush(struct node_link *link, int status, struct catalog_buffer *wire);
static void on_negotiated(struct node_link *link);

static void on_too_long(uv_timer_t *timer)
{
	struct node_link *link = timer->data;

	node_link_close(link, link->state == STATE_ENDING ? 0 : -ETIMEDOUT);
}

static void on_shutdown(uv_shutdown_t *req, int status)
{
	struct node_link *link = req->data;

	/* Then on_read() sees the other's end. */
	if (status != 0)
		node_link_close(link, 0);
}

/* Take the next step of ending, if it is due. */
static void continue_ending(struct node_link *link)
{
	if (link->is_shut)
		return;
	if (link->stack.count > 0) {
		struct catalog_buffer wire = {0};

		flush(link, node_stack_end(&link->stack, &wire), &wire);
		if (link->state == STATE_CLOSED || !node_stack_has_ended(&link->stack))
			return;
	}
	link->is_shut = true;
	link->shutdown.data = link;
	/* It waits for the writes that are under way. */
	if (uv_shutdown(&link->shutdown, (uv_stream_t *)&link->tcp, on_shutdown) != 0)
		node_link_close(link, 0);
}

void node_link_end(struct node_link *link)
{
	if (link->state == STATE_ENDING || link->state == STATE_CLOSED)
		return;
	if (link->state != STATE_OPEN) {
		node_link_close(link, 0);
		return;
	}
	link->state = STATE_ENDING;
	(void)uv_timer_start(&link->timer, on_too_long, NODE_LINK_CLOSE_MS,
			     0); /* fails for a closing one, only */
	continue_ending(link);
}

/* --- bytes ------------------------------------------------------------------------------ */

static void on_alloc(uv_handle_t *handle, size_t suggested, uv_buf_t *ret_buf)
{
	struct node_link *link = handle->data;

	(void)suggested;
	/* Shared: what is read is handed on before anything else is read. */
	*ret_buf = link->options.read;
}

static void receive_layers(struct node_link *link, struct catalog_span bytes)
{
	struct catalog_buffer payload = {0}, wire = {0};

	if (link->state == STATE_CLOSED || link->is_shut)
		return;
	flush(link, node_stack_receive(&link->stack, bytes, &payload, &wire), &wire);
	if (link->state == STATE_NEGOTIATING && node_stack_opening(&link->stack) == NULL)
		on_negotiated(link);
	if (link->state == STATE_OPEN && payload.len > 0)
		link->options.events->received(link->options.arg, catalog_buffer_span(&payload));
	catalog_buffer_close(&payload);
	if (!node_stack_has_ended(&link->stack))
		return;
	if (link->state == STATE_NEGOTIATING)
		node_link_close(link, -ECONNRESET);
	else if (link->state == STATE_ENDING)
		continue_ending(link);
	else
		node_link_end(link);
}

static void receive_early(struct node_link *link)
{
	if (link->early.len > 0)
		receive_layers(link, catalog_buffer_span(&link->early));
	catalog_buffer_close(&link->early);
}

static void on_read(uv_stream_t *stream, ssize_t n, const uv_buf_t *buf)
{
	struct node_link *link = stream->data;

	if (uv_is_closing((uv_handle_t *)stream) || n == 0)
		return;
	receive_early(link);
	if (n == UV_EOF && link->state == STATE_NEGOTIATING)
		node_link_close(link, -ECONNRESET);
	else if (n < 0)
		node_link_close(link, n == UV_EOF || link->state == STATE_ENDING ? 0 : (int)n);
	else if (link->stack.count > 0)
		receive_layers(link, (struct catalog_span){(const uint8_t *)buf->base, (size_t)n});
	else if (link->state == STATE_OPEN)
		link->options.events->received(
			link->options.arg,
			(struct catalog_span){(const uint8_t *)buf->base, (size_t)n});
}

static void on_written(uv_write_t *req, int status)
{
	struct write *write = (struct write *)(void *)req;
	struct node_link *link = write->link;
	size_t len = write->len;

	link->control_bytes -= write->control_bytes;
	free(write);
	/* The link is there: it is closed after its writes are called back. */
	if (uv_is_closing((uv_handle_t *)&link->tcp))
		return;
	if (status != 0)
		node_link_close(link, link->state == STATE_ENDING ? 0 : status);
	else if (link->state == STATE_OPEN && len > 0)
		link->options.events->sent(link->options.arg, len);
}

/* Write a copy of bytes when the socket takes them; they carry payload_len bytes of payload. */
static int write_later(struct node_link *link, struct catalog_span bytes, size_t payload_len)
{
	size_t control_bytes = payload_len == 0 ? sizeof(struct write) + bytes.len : 0;
	struct write *write;
	uv_buf_t buf;
	int r;

	/* A peer could send pings without reading the replies. */
	if (link->control_bytes + control_bytes > NODE_LINK_CONTROL_BYTES_MAX)
		return -ENOBUFS;
	write = malloc(sizeof *write + bytes.len);
	if (write == NULL)
		return -ENOMEM;
	write->link = link;
	write->len = payload_len;
	write->control_bytes = control_bytes;
	memcpy(write->bytes, bytes.bytes, bytes.len);
	buf = uv_buf_init((char *)write->bytes, (unsigned)bytes.len);
	r = uv_write(&write->req, (uv_stream_t *)&link->tcp, &buf, 1, on_written);
	if (r != 0)
		free(write);
	else
		link->control_bytes += control_bytes;
	return r;
}

/* Write what the socket takes at once, and return the rest. */
static struct catalog_span write_now(struct node_link *link, struct catalog_span bytes)
{
	uv_buf_t buf = uv_buf_init((char *)(uintptr_t)bytes.bytes, (unsigned)bytes.len);
	int n;

	assert(bytes.len <= UINT32_MAX);
	/* Not before what waits already: then this is UV_EAGAIN.  Errors come up again later. */
	n = bytes.len > 0 ? uv_try_write((uv_stream_t *)&link->tcp, &buf, 1) : 0;
	return n > 0 ? (struct catalog_span){bytes.bytes + n, bytes.len - (size_t)n} : bytes;
}

/* Write and free the layers' own messages.  status is the result of producing them. */
static void flush(struct node_link *link, int status, struct catalog_buffer *wire)
{
	struct catalog_span rest = write_now(link, catalog_buffer_span(wire));

	if (status == 0 && rest.len > 0)
		status = write_later(link, rest, 0);
	catalog_buffer_close(wire);
	if (status != 0)
		node_link_close(link, link->state == STATE_ENDING ? 0 : status);
}

void node_link_send(struct node_link *link, struct catalog_span bytes, size_t *ret_taken)
{
	struct catalog_buffer wire = {0};
	struct catalog_span rest = bytes;
	size_t waiting = 0;
	int r = 0;

	*ret_taken = 0;
	if (link->state != STATE_OPEN)
		return;
	if (link->stack.count > 0) {
		r = node_stack_send(&link->stack, bytes, &wire);
		rest = catalog_buffer_span(&wire);
	}
	if (r == 0) {
		rest = write_now(link, rest);
		/* The layers' overhead counts as written first, so payload is never reported early. */
		waiting = rest.len < bytes.len ? rest.len : bytes.len;
		r = waiting > 0 ? write_later(link, rest, waiting) : 0;
	}
	catalog_buffer_close(&wire);
	if (r != 0)
		node_link_close(link, r);
	else
		*ret_taken = bytes.len - waiting;
}

uint64_t node_link_line_bytes_s(const struct node_link *link)
{
	struct node_socket_sent sent;
	int fd;

	if (link->state != STATE_OPEN || link->stack.count > 0 ||
	    uv_fileno((const uv_handle_t *)&link->tcp, &fd) != 0)
		return 0;
	sent = node_socket_sent(fd);
	return sent.some_wait ? 0 : sent.rate_s;
}

/* --- the beginning ---------------------------------------------------------------------- */

int node_link_make(const struct node_link_options *options, struct node_link **ret_link)
{
	struct node_link *link = calloc(1, sizeof *link);

	if (link == NULL)
		return -ENOMEM;
	/* Neither fails: no socket is made yet. */
	(void)uv_tcp_init(options->loop, &link->tcp);
	(void)uv_timer_init(options->loop, &link->timer);
	link->tcp.data = link->timer.data = link;
	link->handles = 2;
	link->options = *options;
	*ret_link = link;
	return 0;
}

static void on_dropped(uv_handle_t *handle)
{
	struct node_link *link = handle->data;

	if (--link->handles == 0)
		free_link(link);
}

void node_link_drop(struct node_link *link)
{
	link->state = STATE_CLOSED;
	uv_close((uv_handle_t *)&link->tcp, on_dropped);
	uv_close((uv_handle_t *)&link->timer, on_dropped);
}

/* Of what was not sent yet little waits in the system, where nothing can go before it: the rest
 * waits with gossip/frame, whose control lane goes before bulk. */
static void keep_unsent_few(struct node_link *link)
{
	int fd, bytes = NODE_LINK_UNSENT_BYTES;

	if (uv_fileno((uv_handle_t *)&link->tcp, &fd) == 0)
		(void)setsockopt(fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes,
				 sizeof bytes); /* else a ping is slower behind bulk, no more */
}

static int open_up(struct node_link *link)
{
	keep_unsent_few(link);
	(void)uv_timer_stop(&link->timer);                        /* never fails */
	(void)uv_tcp_nodelay(&link->tcp, 1);                      /* else it is slower, no more */
	(void)uv_tcp_keepalive(&link->tcp, 1, KEEPALIVE_SECONDS); /* likewise */
	link->state = STATE_OPEN;
	return uv_read_start((uv_stream_t *)&link->tcp, on_alloc, on_read);
}

int node_link_accept(const struct node_link_options *options, uv_stream_t *listener,
		     struct node_link **ret_link)
{
	struct sockaddr_storage address;
	int len = sizeof address, r;
	struct node_link *link;

	r = node_link_make(options, &link);
	if (r != 0)
		return r;
	r = uv_accept(listener, (uv_stream_t *)&link->tcp);
	if (r == 0)
		r = open_up(link);
	if (r != 0) {
		node_link_drop(link);
		return r;
	}
	link->told = true;
	(void)snprintf(link->name, sizeof link->name, "an unknown address"); /* it fits */
	if (uv_tcp_getpeername(&link->tcp, (struct sockaddr *)&address, &len) == 0)
		(void)uv_ip_name((struct sockaddr *)&address, link->name,
				 sizeof link->name); /* else it keeps the words above */
	*ret_link = link;
	return 0;
}

static void on_tick(uv_timer_t *timer)
{
	struct node_link *link = timer->data;
	struct catalog_buffer wire = {0};

	if (link->early.len > 0)
		receive_early(link);
	else if (uv_stream_get_write_queue_size((uv_stream_t *)&link->tcp) == 0)
		flush(link, node_stack_tick(&link->stack, &wire), &wire);
}

static void start_ticking(struct node_link *link)
{
	(void)uv_timer_start(&link->timer, on_tick, link->early.len > 0 ? 0 : NODE_LAYER_TICK_MS,
			     NODE_LAYER_TICK_MS); /* fails only for a closing timer */
}

static int open_duplicate(struct node_link *link, int fd)
{
	int copy = fcntl(fd, F_DUPFD_CLOEXEC, 0);
	int r = copy < 0 ? -errno : uv_tcp_open(&link->tcp, copy);

	if (r != 0 && copy >= 0)
		(void)close(copy); /* nothing was written */
	return r != 0 ? r : open_up(link);
}

int node_link_adopt(const struct node_link_options *options,
		    const struct node_link_adoption *adoption, struct node_link **ret_link)
{
	struct node_link *link;
	int r = node_link_make(options, &link);

	if (r != 0) {
		adoption->layer->type->free(adoption->layer);
		return r;
	}
	assert(adoption->layer->is_open);
	node_stack_push(&link->stack, adoption->layer);
	r = node_stack_start(&link->stack, NULL); /* an open layer sends nothing */
	if (r == 0)
		r = catalog_buffer_append(&link->early, adoption->early.bytes, adoption->early.len);
	if (r == 0)
		r = open_duplicate(link, adoption->fd);
	if (r != 0) {
		node_link_drop(link);
		return r;
	}
	link->told = true;
	(void)snprintf(link->name, sizeof link->name, "%s", adoption->name); /* an address fits */
	start_ticking(link);
	*ret_link = link;
	return 0;
}

static void on_negotiated(struct node_link *link)
{
	link->state = STATE_OPEN;
	link->failure.step = NODE_STEP_HANDSHAKE;
	if (link->stack.count > 0)
		start_ticking(link);
	link->told = true;
	link->options.events->connected(link->options.arg, 0);
}

int node_link_begin(struct node_link *link)
{
	struct catalog_buffer wire = {0};
	int r = open_up(link);

	if (r != 0)
		return r;
	if (link->stack.count == 0) {
		on_negotiated(link);
		return 0;
	}
	link->state = STATE_NEGOTIATING;
	(void)uv_timer_start(&link->timer, on_too_long, NODE_LINK_DIAL_MS,
			     0); /* fails only for a closing timer */
	flush(link, node_stack_start(&link->stack, &wire), &wire);
	return 0;
}

void node_link_failure(const struct node_link *link, int status,
		       struct node_step_failure *ret_failure)
{
	char proxy[NODE_CONFIG_PLACE_BYTES];

	*ret_failure = link->failure;
	if (ret_failure->error.text[0] != '\0')
		return;
	node_config_print_place(&link->place, proxy);
	if (link->failure.step == NODE_STEP_PROXY)
		(void)node_error_set(&ret_failure->error, status, "proxy %s: %s", proxy,
				     node_error_words(status)); /* returns status */
	else
		(void)node_error_set(&ret_failure->error, status, "%s",
				     node_error_words(status)); /* likewise */
}

const char *node_link_name(const struct node_link *link)
{
	return link->name;
}
