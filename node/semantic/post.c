#include "node/semantic/post.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "node/home/config_embedder.h"
#include "node/home/datadir.h"
#include "node/transport/response.h"

#define READ_BYTES 16384

struct node_post {
	node_post_done *done;
	void *arg;
	uv_timer_t timer;
	unsigned timeout_s;
	struct node_link *link; /* NULL once it has closed */
	bool is_decided;        /* result is final */
	struct node_post_result result;
	struct catalog_buffer request, key_file;
	const char *key; /* in key_file; NULL: none */
	struct node_response response;
	char read[READ_BYTES];
};

static void wipe(struct catalog_buffer *buffer)
{
	if (buffer->len > 0)
		explicit_bzero(buffer->bytes, buffer->len);
	catalog_buffer_close(buffer);
}

static void on_timer_closed(uv_handle_t *handle)
{
	struct node_post *post = handle->data;
	struct catalog_buffer *body = &post->response.body;
	uint8_t *copy = body->bytes;

	/* Some services repeat a wrong key in their error, which the node logs. */
	while (post->key != NULL && post->result.status != 200 && body->len > 0 &&
	       (copy = memmem(copy, (size_t)(body->bytes + body->len - copy), post->key,
			      strlen(post->key))) != NULL)
		copy = (uint8_t *)memset(copy, '*', strlen(post->key)) + strlen(post->key);
	post->result.body = catalog_buffer_span(body);
	if (post->result.status != 0)
		(void)node_head_field(&post->response.head, "Retry-After", 0,
				      &post->result.retry_after); /* it is optional */
	post->done(post->arg, &post->result);
	wipe(&post->request);
	wipe(&post->key_file);
	catalog_buffer_close(body);
	free(post);
}

/* End the request with its response, or with a problem.  Only the first call counts. */
static void decide(struct node_post *post, const char *problem)
{
	if (post->is_decided)
		return;
	post->is_decided = true;
	if (problem != NULL)
		(void)node_error_set(&post->result.error, -EIO, "%s", problem);
	else
		post->result.status = post->response.head.status;
	if (post->link != NULL)
		node_link_close(post->link, 0);
}

static void on_connected(void *arg, int status)
{
	struct node_post *post = arg;
	struct node_step_failure failure;
	struct node_error error;
	size_t taken;

	if (status == 0) {
		node_link_send(post->link, catalog_buffer_span(&post->request), &taken);
		return;
	}
	node_link_failure(post->link, status, &failure);
	(void)node_error_set(&error, status, "%s (step: %s)", failure.error.text,
			     node_step_name(failure.step));
	decide(post, error.text);
}

static void on_received(void *arg, struct catalog_span bytes)
{
	struct node_post *post = arg;
	int r = node_response_read(&post->response, bytes);

	if (r != -EAGAIN)
		decide(post, r == 0          ? NULL
			     : r == -E2BIG   ? "the response is too large"
			     : r == -EBADMSG ? "the response is not valid HTTP"
					     : node_error_words(r));
}

static void on_sent(void *arg, size_t len)
{
	(void)arg;
	(void)len;
}

static void on_closed(void *arg, int status)
{
	struct node_post *post = arg;

	post->link = NULL;
	if (status != 0)
		decide(post, node_error_words(status));
	else if (node_response_may_end(&post->response))
		decide(post, NULL);
	else
		decide(post, "the connection was closed before the response was complete");
	uv_close((uv_handle_t *)&post->timer, on_timer_closed);
}

static void on_timeout(uv_timer_t *timer)
{
	struct node_post *post = timer->data;
	struct node_error error;

	(void)node_error_set(&error, -ETIMEDOUT, "no response within %u seconds", post->timeout_s);
	decide(post, error.text);
}

static int read_key(struct node_post *post, const char *path, struct node_error *ret_error)
{
	int r = node_datadir_read(path, NODE_POST_KEY_BYTES_MAX, &post->key_file, ret_error);
	const char *key;

	if (r != 0)
		return r;
	if (catalog_buffer_append(&post->key_file, "", 1) != 0)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	key = catalog_trim((char *)post->key_file.bytes, " \t\r\n\xef\xbb\xbf"); /* also a BOM */
	if (key[0] == '\0' || !catalog_utf8_is_text(key, strlen(key), false))
		return node_error_set(ret_error, -EINVAL, "%s must contain the key on one line",
				      path);
	post->key = key;
	return 0;
}

static int begin(struct node_post *post, const struct node_post_target *target,
		 struct catalog_span json, struct node_step_failure *ret_failure)
{
	static const struct node_link_events events = {on_connected, on_received, on_sent,
						       on_closed};
	const struct node_url *url = target->url;
	bool is_proxied = node_config_embedder_is_proxied(target->config, url);
	const struct node_route_attempt attempt = {.config = target->config,
						   .trust = target->trust,
						   .address = url->text,
						   .route = is_proxied ? NODE_ROUTE_PROXY
								       : NODE_ROUTE_DIRECT,
						   .is_http = true};
	const struct node_link_options options = {.loop = target->loop,
						  .read = uv_buf_init(post->read, READ_BYTES),
						  .events = &events,
						  .arg = post};
	int r = target->key_file[0] != '\0' ? read_key(post, target->key_file, &ret_failure->error)
					    : 0;

	if (r != 0)
		return r;
	if (catalog_buffer_print(
		    &post->request,
		    "POST %s%s HTTP/1.1\r\nHost: %s\r\nUser-Agent: fedcatd\r\n"
		    "Accept-Encoding: identity\r\nConnection: close\r\n"
		    "Content-Type: application/json\r\nContent-Length: %zu%s%s\r\n\r\n",
		    url->path, target->path, url->authority, json.len,
		    post->key != NULL ? "\r\nAuthorization: Bearer " : "",
		    post->key != NULL ? post->key : "") != 0 ||
	    catalog_buffer_append(&post->request, json.bytes, json.len) != 0)
		return node_error_set(&ret_failure->error, -ENOMEM, "out of memory");
	return node_route_dial(&attempt, &options, &post->link, ret_failure);
}

int node_post_start(const struct node_post_target *target, struct catalog_span json,
		    unsigned timeout_s, node_post_done *done, void *arg,
		    struct node_post **ret_post)
{
	struct node_post *post = calloc(1, sizeof *post);
	struct node_step_failure failure;

	if (post == NULL)
		return -ENOMEM;
	post->done = done;
	post->arg = arg;
	post->timeout_s = timeout_s;
	(void)uv_timer_init(target->loop, &post->timer); /* neither call fails for a new timer */
	(void)uv_timer_start(&post->timer, on_timeout, timeout_s * UINT64_C(1000), 0);
	post->timer.data = post;
	if (begin(post, target, json, &failure) != 0) {
		decide(post, failure.error.text);
		uv_close((uv_handle_t *)&post->timer, on_timer_closed);
	}
	*ret_post = post;
	return 0;
}

void node_post_cancel(struct node_post *post)
{
	if (post != NULL)
		decide(post, "the request was cancelled");
}
