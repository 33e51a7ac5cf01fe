#include "node/daemon/security_watch.h"

#include <errno.h>
#include <stdlib.h>

#include "node/error.h"
#include "node/home/security_queue.h"

#define PERIOD_MS 1000

struct node_security_watch {
	uv_timer_t timer;
	const struct node_config *config;
	struct node_log *log;
	struct node_security_queue_position position;
	uint64_t summarised_ms;
	int error; /* the last one of the queue, so that it is logged once */
};

static void drain(struct node_security_watch *watch)
{
	int r;

	if (watch->config->log_level < NODE_LOG_INFO)
		return; /* the log would discard the events */
	r = node_security_queue_drain(watch->config->dir, watch->log, &watch->position);
	if (r == -EAGAIN)
		return;
	if (r != 0 && r != watch->error)
		node_log_line(watch->log, NODE_LOG_ERROR,
			      "cannot move %s/" NODE_SECURITY_QUEUE_FILE " to the log: %s",
			      watch->config->dir, node_error_words(r));
	watch->error = r;
}

static void on_timer(uv_timer_t *timer)
{
	struct node_security_watch *watch = timer->data;

	drain(watch);
	if (uv_now(timer->loop) - watch->summarised_ms < NODE_SECURITY_PERIOD_MS)
		return;
	watch->summarised_ms = uv_now(timer->loop);
	node_security_summarise(watch->log);
}

int node_security_watch_new(uv_loop_t *loop, const struct node_config *config, struct node_log *log,
			    struct node_security_watch **ret_watch)
{
	struct node_security_watch *watch = calloc(1, sizeof *watch);

	if (watch == NULL)
		return -ENOMEM;
	watch->config = config;
	watch->log = log;
	watch->summarised_ms = uv_now(loop);
	drain(watch);
	(void)uv_timer_init(loop, &watch->timer); /* neither fails on a new handle */
	watch->timer.data = watch;
	(void)uv_timer_start(&watch->timer, on_timer, PERIOD_MS, PERIOD_MS);
	*ret_watch = watch;
	return 0;
}

static void on_closed(uv_handle_t *handle)
{
	free(handle->data);
}

void node_security_watch_stop(struct node_security_watch *watch)
{
	if (watch == NULL)
		return;
	drain(watch);
	node_security_summarise(watch->log);
	uv_close((uv_handle_t *)&watch->timer, on_closed);
}
