#include "node/peer/probe.h"

#include <errno.h>

#define READ_BYTES 16384

struct probe {
	const struct node_probe_options *options;
	struct node_link *link;
	uv_timer_t timer;
	int result; /* -EINPROGRESS until it is known */
	struct node_step_failure *failure;
};

static void finish(struct probe *probe, int result)
{
	probe->result = result;
	node_link_close(probe->link, 0);
}

static void on_timeout(uv_timer_t *timer)
{
	struct probe *probe = timer->data;

	if (probe->result == -EINPROGRESS)
		finish(probe, node_error_set(&probe->failure->error, -ETIMEDOUT,
					     "the peer did not answer"));
}

static void on_connected(void *arg, int status)
{
	struct probe *probe = arg;
	size_t taken;

	if (status != 0)
		node_link_failure(probe->link, status, probe->failure);
	if (status != 0 || probe->options->greeting.len == 0) {
		finish(probe, status);
		return;
	}
	probe->failure->step = NODE_STEP_HANDSHAKE;
	(void)uv_timer_start(&probe->timer, on_timeout, NODE_LINK_DIAL_MS, 0); /* it is open */
	node_link_send(probe->link, probe->options->greeting, &taken);
}

static void on_received(void *arg, struct catalog_span bytes)
{
	struct probe *probe = arg;
	int r = probe->options->reply(probe->options->arg, bytes, &probe->failure->error);

	if (r != -EAGAIN)
		finish(probe, r);
}

static void on_sent(void *arg, size_t len)
{
	(void)arg;
	(void)len;
}

static void on_closed(void *arg, int status)
{
	struct probe *probe = arg;

	(void)uv_timer_stop(&probe->timer); /* never fails */
	if (probe->result == -EINPROGRESS)
		probe->result =
			node_error_set(&probe->failure->error, status != 0 ? status : -ECONNRESET,
				       "the peer closed the connection without answering");
}

int node_probe_run(const struct node_config *config, const char *address, enum node_route route,
		   const struct node_probe_options *options, struct node_step_failure *ret_failure)
{
	static const struct node_link_events events = {.connected = on_connected,
						       .received = on_received,
						       .sent = on_sent,
						       .closed = on_closed};
	struct probe probe = {.options = options, .result = -EINPROGRESS, .failure = ret_failure};
	struct node_route_attempt attempt = {.config = config, .address = address, .route = route};
	char read[READ_BYTES];
	uv_loop_t loop;
	struct node_link_options link = {.loop = &loop,
					 .read = uv_buf_init(read, sizeof read),
					 .events = &events,
					 .arg = &probe,
					 .is_public_only = options->is_public_only};
	int r = node_tls_trust_new(config->ca_file, &attempt.trust);

	if (r == 0)
		r = uv_loop_init(&loop);
	if (r != 0) {
		node_tls_trust_free(attempt.trust);
		ret_failure->step = NODE_STEP_CONNECT;
		return node_error_set(&ret_failure->error, r, "%s", node_error_words(r));
	}
	(void)uv_timer_init(&loop, &probe.timer); /* never fails */
	probe.timer.data = &probe;
	r = node_route_dial(&attempt, &link, &probe.link, ret_failure);
	(void)uv_run(&loop, UV_RUN_DEFAULT); /* until nothing is active */
	uv_close((uv_handle_t *)&probe.timer, NULL);
	(void)uv_run(&loop, UV_RUN_DEFAULT); /* likewise */
	(void)uv_loop_close(&loop);          /* all handles are closed */
	node_tls_trust_free(attempt.trust);
	return r != 0 ? r : probe.result;
}
