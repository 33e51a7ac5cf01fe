/* node/http/api/follow.c - the change feed, as JSON lines or server-sent events.  Both forms have
 * one JSON object per change, followed by one with the new position, which is also the event id. */
#include "node/http/api/follow.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/follow.h"
#include "node/clock.h"
#include "node/http/events.h"

#define EVENTS_AT_ONCE 100

/* --- requests ------------------------------------------------------------------------------- */

/* Parse "limit".  Returns 0 if it is invalid, which the request handler rejects. */
static int64_t number_of(const char *text)
{
	int64_t number = 0;

	if (strlen(text) > 9)
		return 0;
	for (; *text >= '0' && *text <= '9'; text++)
		number = number * 10 + (*text - '0');
	return *text == '\0' ? number : 0;
}

/* Request the changes since a position (NULL for all).  A negative limit selects the default. */
static int ask(struct node_session *session, const char *after, int64_t limit,
	       struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct catalog_value *request = catalog_map_of("op", catalog_value_new_string("follow"));
	int r;

	catalog_map_optional(&request, "after", after);
	if (limit >= 0)
		catalog_map_count(&request, "limit", (uint64_t)limit);
	if (request == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = node_control_handle(session, request, ret_answer, ret_error);
	catalog_value_free(request);
	return r;
}

/* --- lines ---------------------------------------------------------------------------------- */

/* Write a value between two texts. */
static int put(const char *before, const struct catalog_value *value, const char *behind,
	       struct catalog_buffer *text)
{
	int r = catalog_buffer_append(text, before, strlen(before));

	if (r == 0)
		r = catalog_json_write(value, CATALOG_JSON_COMPACT, text);
	return r == 0 ? catalog_buffer_append(text, behind, strlen(behind)) : r;
}

/* Build the last line, which has the position to resume from.  The caller owns it.  Returns NULL
 * when out of memory. */
static struct catalog_value *place_of(const struct catalog_value *answer)
{
	struct catalog_value *last = catalog_map_new();

	catalog_map_value(&last, "after", catalog_value_clone(catalog_value_get(answer, "after")));
	catalog_map_value(&last, "level", catalog_value_clone(catalog_value_get(answer, "level")));
	return last;
}

/* Write all items of a response and its position.  Returns 0, -ENOMEM. */
static int put_all(const struct catalog_value *answer, enum node_http_request_form form,
		   struct catalog_buffer *text)
{
	const struct catalog_value *items = catalog_value_get(answer, "items");
	struct catalog_value *place = place_of(answer);
	bool is_event = form == NODE_HTTP_REQUEST_EVENTS;
	int r = place == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++)
		r = put(is_event ? "data: " : "", catalog_value_at(items, i, NULL),
			is_event ? "\n\n" : "\n", text);
	if (r == 0 && is_event)
		r = catalog_buffer_print(text, "event: place\nid: %s\n",
					 catalog_value_get_text(answer, "after"));
	if (r == 0)
		r = put(is_event ? "data: " : "", place, is_event ? "\n\n" : "\n", text);
	catalog_value_free(place);
	return r;
}

static int answer_lines(struct node_http_context *context, struct node_http_reply *reply,
			struct node_error *error)
{
	const char *limit = node_http_request_parameter(context->request, "limit");
	struct catalog_value *answer = NULL;
	int r = ask(context->session, node_http_request_parameter(context->request, "after"),
		    limit != NULL ? number_of(limit) : -1, &answer, error);

	if (r == 0 && put_all(answer, context->form, &reply->body) != 0)
		r = node_error_set(error, -ENOMEM, "out of memory");
	catalog_value_free(answer);
	return r;
}

/* --- events --------------------------------------------------------------------------------- */

struct follower {
	struct node_http_events *events;
	struct node_session *session;
	struct catalog_value *after; /* a string; NULL to start at the beginning */
	bool is_level;
	struct catalog_buffer text;
	size_t read;             /* bytes of text already sent */
	int64_t begun_s, said_s; /* said_s: time of the last output */
};

/* Fetch new changes.  Without changes no event is written, except on the first call, which reports
 * the position. */
static int fetch(struct follower *follower, struct node_error *error)
{
	const char *before = catalog_value_text(follower->after);
	struct catalog_value *answer = NULL;
	int r = ask(follower->session, before, EVENTS_AT_ONCE, &answer, error);

	if (r != 0)
		return r;
	follower->text.len = follower->read = 0;
	follower->is_level = catalog_value_get_bool(answer, "level");
	if (follower->said_s == 0 || catalog_value_count(catalog_value_get(answer, "items")) > 0)
		r = put_all(answer, NODE_HTTP_REQUEST_EVENTS, &follower->text);
	if (r == 0) {
		catalog_value_free(follower->after);
		follower->after = catalog_value_take(answer, "after");
	} else {
		(void)node_error_set(error, r, "out of memory");
	}
	catalog_value_free(answer);
	return r;
}

/* Fill follower->text with the next events.  Returns 0, 1 at the end, -EAGAIN if there are none
 * yet, or as node_control_handle(). */
static int go_on(struct follower *follower)
{
	static const char beat[] = ":\n\n"; /* a comment, which clients ignore */
	int r;

	if (node_http_events_are_over(follower->events) ||
	    (int64_t)(node_clock_ms() / 1000) - follower->begun_s >= NODE_HTTP_EVENTS_SECONDS)
		return 1;
	do {
		r = fetch(follower, NULL);
	} while (r == 0 && follower->text.len == 0 && !follower->is_level);
	if (r != 0 || follower->text.len > 0)
		return r == -EAGAIN ? -EIO : r;
	if ((int64_t)(node_clock_ms() / 1000) - follower->said_s < NODE_HTTP_FOLLOW_BEAT_S)
		return -EAGAIN;
	return catalog_buffer_append(&follower->text, beat, sizeof beat - 1);
}

static ssize_t read_events(void *arg, char *ret_bytes, size_t len_max)
{
	struct follower *follower = arg;
	size_t len = follower->text.len - follower->read;

	if (len == 0) {
		int r = go_on(follower);

		if (r != 0)
			return r < 0 ? r : 0;
		len = follower->text.len;
	}
	if (len > len_max)
		len = len_max;
	memcpy(ret_bytes, follower->text.bytes + follower->read, len);
	follower->read += len;
	follower->said_s = (int64_t)(node_clock_ms() / 1000);
	return (ssize_t)len;
}

static int wait_for_events(void *arg, void (*wake)(void *wake_arg), void *wake_arg)
{
	const struct follower *follower = arg;

	return node_http_events_wait(follower->events, wake, wake_arg);
}

static void end_events(void *arg)
{
	struct follower *follower = arg;

	node_http_events_leave(follower->events);
	node_control_session_free(follower->session);
	catalog_value_free(follower->after);
	catalog_buffer_close(&follower->text);
	free(follower);
}

/* Return the position to resume from.  The event id that a client sends when it reconnects
 * overrides the URL parameter. */
static const char *place_in(const struct node_http_context *context)
{
	return context->event != NULL && context->event[0] != '\0'
		       ? context->event
		       : node_http_request_parameter(context->request, "after");
}

static int answer_events(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *error)
{
	const char *after = place_in(context);
	struct follower *follower = calloc(1, sizeof *follower);

	if (follower == NULL)
		return node_error_set(error, -ENOMEM, "out of memory");
	if (node_http_events_enter(context->events) != 0) {
		free(follower);
		return node_error_set(error, -EBUSY,
				      "too many event stream clients (limit %d); poll without "
				      "\"Accept: text/event-stream\" instead",
				      NODE_HTTP_EVENTS_MAX);
	}
	follower->events = context->events;
	follower->session = context->session;
	context->session = NULL;
	follower->begun_s = (int64_t)(node_clock_ms() / 1000);
	reply->stream = (struct node_http_reply_stream){.read = read_events,
							.wait = wait_for_events,
							.end = end_events,
							.arg = follower,
							.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	if (after != NULL) {
		follower->after = catalog_value_new_string(after);
		if (follower->after == NULL)
			return node_error_set(error, -ENOMEM, "out of memory");
	}
	return fetch(follower, error); /* report errors before the stream starts */
}

int node_http_follow_changes(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error)
{
	reply->fresh = true;
	return context->form == NODE_HTTP_REQUEST_EVENTS ? answer_events(context, reply, ret_error)
							 : answer_lines(context, reply, ret_error);
}
