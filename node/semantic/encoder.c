/* node/semantic/encoder.c - the child gets one text at a time, so a query waits for at most one
 * listing.
 *
 * The queue is ordered by *turn*.  A job gets the turn after its client's last waiting job, or else
 * after the one that was last served.  For example, if A sends three queries and B then sends one,
 * their turns are 1, 2, 3 and 1, and the order is A, B, A, A.
 *
 * Invariants
 * - At most one request is unanswered, so the socket always has room for the next.
 * - While a request is unanswered, the timer is its deadline.  Otherwise, it starts the next one.
 * - The child is not trusted.  Any unexpected byte ends it, and fails all jobs.
 */
#include "node/semantic/encoder.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "catalog/search/encoder/model.h"
#include "node/reader/child.h"
#include "node/reader/wire.h"

#define MEMORY_BYTES    (UINT64_C(128) << 20) /* besides the mapped model */
#define LOAD_TIMEOUT_MS 120000
#define TEXT_TIMEOUT_MS 30000
#define INPUT_BYTES_MAX 8192

/* The message that the child owes. */
enum awaited { NOTHING, HELLO, MODEL_DONE, VECTOR, VECTOR_DONE };

struct node_encoder {
	const char *path;
	node_encoder_lost *lost;
	void *arg;
	uv_timer_t timer;
	struct node_encoder_job *queue;
	struct node_encoder_job *current; /* in the queue; the child has one of its texts */
	uint64_t turn;

	struct node_reader_child child;
	uv_poll_t *poll;
	enum awaited awaited;
	bool is_loaded;
	uint8_t input[INPUT_BYTES_MAX];
	size_t input_len;
};

static void on_timer(uv_timer_t *timer);

static void await(struct node_encoder *encoder, enum awaited awaited, uint64_t timeout_ms)
{
	encoder->awaited = awaited;
	(void)uv_timer_start(&encoder->timer, on_timer, timeout_ms, 0); /* it is not closing */
}

/* --- the queue -------------------------------------------------------------------------------- */

void node_encoder_add(struct node_encoder *encoder, struct node_encoder_job *job)
{
	struct node_encoder_job **link = &encoder->queue;

	assert(job->count > 0);
	job->finished = 0;
	job->turn = encoder->turn + 1;
	for (const struct node_encoder_job *other = *link; other != NULL; other = other->next)
		if (!other->is_background && other->client == job->client)
			job->turn = other->turn + 1;
	if (job->is_background)
		job->turn = UINT64_MAX;
	while (*link != NULL && (*link)->turn <= job->turn)
		link = &(*link)->next;
	job->next = *link;
	*link = job;
	if (encoder->awaited == NOTHING)
		await(encoder, NOTHING, 0);
}

bool node_encoder_withdraw(struct node_encoder *encoder, struct node_encoder_job *job)
{
	struct node_encoder_job **link = &encoder->queue;

	while (*link != NULL && *link != job)
		link = &(*link)->next;
	if (*link == NULL || job == encoder->current)
		return false;
	*link = job->next;
	return true;
}

static void finish_text(struct node_encoder *encoder)
{
	struct node_encoder_job *job = encoder->current;

	encoder->current = NULL;
	if (++job->finished == job->count && node_encoder_withdraw(encoder, job))
		job->done(job->arg, &(struct node_post_result){.status = 200});
}

/* A job that a callback adds waits for the next child. */
static void fail_jobs(struct node_encoder *encoder, const struct node_error *error)
{
	const struct node_post_result result = {.error = *error};
	struct node_encoder_job *job = encoder->queue, *next;

	encoder->queue = encoder->current = NULL;
	for (; job != NULL; job = next) {
		next = job->next;
		job->done(job->arg, &result);
	}
}

/* --- the child -------------------------------------------------------------------------------- */

static void free_handle(uv_handle_t *handle)
{
	free(handle);
}

static void end_child(struct node_encoder *encoder, struct node_error *ret_why)
{
	if (encoder->poll != NULL)
		uv_close((uv_handle_t *)encoder->poll, free_handle);
	(void)node_reader_child_kill(&encoder->child, ret_why); /* ret_why names the signal */
	encoder->poll = NULL;
	encoder->awaited = NOTHING;
	encoder->is_loaded = false;
	encoder->input_len = 0;
}

/* If the error has no text, the code is explained. */
static void fail(struct node_encoder *encoder, int code, struct node_error *error)
{
	bool was_loaded = encoder->is_loaded;
	struct node_error why = {0};

	end_child(encoder, &why);
	if (error->text[0] == '\0')
		(void)node_error_set(error, code,
				     NODE_READER_CHILD_NAME
				     " stopped (%.300s); it will be restarted",
				     code == -EPIPE ? why.text : node_error_words(code));
	if (was_loaded)
		encoder->lost(encoder->arg, error);
	fail_jobs(encoder, error);
}

static int refuse_file(const struct node_encoder *encoder, int code, struct node_error *ret_error)
{
	const char *problem = code == -EPROTONOSUPPORT
				      ? "it is not a model for this version of fedcat"
			      : code == -EMSGSIZE ? "it is truncated or has the wrong size"
			      : code == -EBADMSG  ? "it is damaged"
						  : node_error_words(code);

	return node_error_set(ret_error, code, "cannot load %.300s: %s; run 'fedcat model install'",
			      encoder->path, problem);
}

/* Send a text, or else the model's descriptor. */
static int send_request(struct node_encoder *encoder, const char *text, int file)
{
	struct node_reader_out out = {0};
	size_t sent = 0;
	int r;

	node_reader_wire_begin(&out, text != NULL ? NODE_READER_ENCODE : NODE_READER_MODEL);
	if (text != NULL)
		node_reader_wire_put_text(&out, text);
	r = node_reader_wire_end(&out);
	if (r == 0)
		r = node_reader_wire_send(encoder->child.socket, catalog_buffer_span(&out.bytes),
					  file, &sent);
	if (r == 0 && sent != out.bytes.len)
		r = -EPROTO;
	catalog_buffer_close(&out.bytes);
	return r;
}

static int take_hello(struct node_encoder *encoder, struct node_reader_in *in,
		      struct node_error *ret_error)
{
	int file, r;

	if (node_reader_wire_number(in, UINT64_MAX) != NODE_READER_WIRE_VERSION)
		return node_error_set(ret_error, -EPROTO,
				      NODE_READER_CHILD_NAME
				      " has another version; restart fedcatd");
	file = open(encoder->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (file < 0)
		return refuse_file(encoder, -errno, ret_error);
	r = send_request(encoder, NULL, file);
	(void)close(file); /* it was not written */
	encoder->awaited = MODEL_DONE;
	return r;
}

static int take_vector(struct node_encoder *encoder, struct node_reader_in *in)
{
	struct node_encoder_job *job = encoder->current;
	double values[CATALOG_ENCODER_WIDTH];
	struct catalog_span bytes = node_reader_wire_bytes(in, sizeof values);

	if (bytes.len != sizeof values)
		return -EPROTO;
	memcpy(values, bytes.bytes, sizeof values);
	encoder->awaited = VECTOR_DONE;
	return catalog_vector_init(values, CATALOG_ENCODER_WIDTH, &job->vectors[job->finished]);
}

static int take_message(struct node_encoder *encoder, struct node_reader_in *in,
			struct node_error *ret_error)
{
	enum awaited awaited = encoder->awaited;
	int r;

	if (awaited == HELLO && in->type == NODE_READER_HELLO)
		return take_hello(encoder, in, ret_error);
	if (awaited == VECTOR && in->type == NODE_READER_RESULT)
		return take_vector(encoder, in);
	r = -(int)node_reader_wire_number(in, INT16_MAX);
	if (in->type != NODE_READER_DONE || in->is_bad)
		return -EPROTO;
	if (r != 0)
		return awaited == MODEL_DONE ? refuse_file(encoder, r, ret_error) : r;
	if (awaited != MODEL_DONE && awaited != VECTOR_DONE)
		return -EPROTO;
	encoder->is_loaded = true;
	await(encoder, NOTHING, 0);
	if (awaited == VECTOR_DONE)
		finish_text(encoder);
	return 0;
}

static void on_readable(uv_poll_t *poll, int status, int events)
{
	struct node_encoder *encoder = poll->data;
	ssize_t got = read(encoder->child.socket, encoder->input + encoder->input_len,
			   sizeof encoder->input - encoder->input_len);
	int r = status < 0 || got == 0 || (got < 0 && errno != EAGAIN) ? -EPIPE : 0;
	struct node_error error = {0};
	struct node_reader_in in;
	size_t len;

	(void)events;
	encoder->input_len += got > 0 ? (size_t)got : 0;
	while (r == 0) {
		r = node_reader_wire_open((struct catalog_span){encoder->input, encoder->input_len},
					  &in, &len);
		if (r == -EAGAIN && len <= sizeof encoder->input)
			return;
		r = r == 0 ? take_message(encoder, &in, &error) : -EPROTO;
		if (r == 0) {
			encoder->input_len -= len;
			memmove(encoder->input, encoder->input + len, encoder->input_len);
		}
	}
	fail(encoder, r, &error);
}

static int start_child(struct node_encoder *encoder, struct node_error *ret_error)
{
	uv_poll_t *poll = malloc(sizeof *poll);
	int r = poll != NULL
			? node_reader_child_start(NULL, MEMORY_BYTES, &encoder->child, ret_error)
			: -ENOMEM;

	if (r == 0)
		r = uv_poll_init(encoder->timer.loop, poll, encoder->child.socket);
	if (r != 0) {
		free(poll);
		return r;
	}
	poll->data = encoder;
	encoder->poll = poll;
	await(encoder, HELLO, LOAD_TIMEOUT_MS);
	return uv_poll_start(poll, UV_READABLE, on_readable);
}

static int start_text(struct node_encoder *encoder)
{
	struct node_encoder_job *job = encoder->queue;

	encoder->current = job;
	if (!job->is_background)
		encoder->turn = job->turn;
	await(encoder, VECTOR, TEXT_TIMEOUT_MS);
	return send_request(encoder, job->passages[job->finished].text, -1);
}

static void on_timer(uv_timer_t *timer)
{
	struct node_encoder *encoder = timer->data;
	struct node_error error = {0};
	int r = 0;

	if (encoder->awaited != NOTHING)
		r = node_error_set(&error, -ETIMEDOUT,
				   NODE_READER_CHILD_NAME
				   " does not respond; it will be restarted");
	else if (encoder->queue != NULL)
		r = encoder->is_loaded ? start_text(encoder) : start_child(encoder, &error);
	if (r != 0)
		fail(encoder, r, &error);
}

int node_encoder_new(uv_loop_t *loop, const char *path, node_encoder_lost *lost, void *arg,
		     struct node_encoder **ret_encoder)
{
	struct node_encoder *encoder = malloc(sizeof *encoder);

	if (encoder == NULL)
		return -ENOMEM;
	*encoder = (struct node_encoder){.path = path, .lost = lost, .arg = arg};
	(void)uv_timer_init(loop, &encoder->timer); /* never fails */
	encoder->timer.data = encoder;
	*ret_encoder = encoder;
	return 0;
}

static void on_closed(uv_handle_t *timer)
{
	fail_jobs(timer->data, &(struct node_error){.text = "fedcatd is shutting down"});
	free(timer->data);
}

void node_encoder_stop(struct node_encoder *encoder)
{
	if (encoder == NULL)
		return;
	end_child(encoder, NULL);
	uv_close((uv_handle_t *)&encoder->timer, on_closed);
}
