/* node/http/buffered.h - buffers a response of unknown length on a separate thread, for HTTP/1.0
 * clients.
 *
 * Without Content-Length, HTTP/1.0 cannot distinguish a truncated transfer from a complete one. The
 * response is therefore built in full first, and refused if it exceeds the buffer.
 *
 * Threads  any; one caller at a time for each finished response.
 * Limits   NODE_HTTP_BUFFERED_...; one response is built at a time.
 */
#ifndef NODE_HTTP_BUFFERED_H
#define NODE_HTTP_BUFFERED_H

#include <stddef.h>
#include <sys/types.h>

#include "node/http/reply.h"

#define NODE_HTTP_BUFFERED_BYTES_MAX    (64u << 20)  /* of one */
#define NODE_HTTP_BUFFERED_TOGETHER_MAX (256u << 20) /* of all that are held at a time */

struct node_http_buffered;
struct node_http_buffered_answer;

/* Begin; bytes_max is at most NODE_HTTP_BUFFERED_BYTES_MAX, and that if it is 0.  The caller owns
 * *ret_whole.  Returns 0, -ENOMEM, -EAGAIN (no thread). */
int node_http_buffered_new(size_t bytes_max, struct node_http_buffered **ret_whole);

/* Finish the one that is being made; those that wait, and come later, are told -ESHUTDOWN. */
void node_http_buffered_stop(struct node_http_buffered *whole);

/* End, after its answers.  NULL is allowed. */
void node_http_buffered_free(struct node_http_buffered *whole);

/* Have a stream, which is taken, made whole.  The caller owns *ret_made, which it may use as soon
 * as done was called: once, from any thread, perhaps before this returns.  Returns 0, -ENOMEM. */
int node_http_buffered_make(struct node_http_buffered *whole,
			    const struct node_http_reply_stream *stream, void (*done)(void *arg),
			    void *arg, struct node_http_buffered_answer **ret_made);

/* What came of it: 0, -E2BIG, -EBUSY if others take too much room at the moment, -ESHUTDOWN, or as
 * the stream says. */
int node_http_buffered_outcome(const struct node_http_buffered_answer *made);

/* How many bytes it has. */
size_t node_http_buffered_len(const struct node_http_buffered_answer *made);

/* Copy at most len_max of the next bytes out.  Returns how many, 0 at the end. */
ssize_t node_http_buffered_read(struct node_http_buffered_answer *made, char *ret_bytes,
				size_t len_max);

void node_http_buffered_drop(struct node_http_buffered_answer *made); /* NULL is allowed */

#endif
