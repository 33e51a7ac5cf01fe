/* node/http/reply.h - an HTTP answer in the making: status, type, body; and errors as problem
 * details (RFC 9457). */
#ifndef NODE_HTTP_REPLY_H
#define NODE_HTTP_REPLY_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "catalog/base/buffer.h"
#include "catalog/base/value.h"
#include "node/error.h"
#include "node/http/date.h"

#define NODE_HTTP_REPLY_ETAG_BYTES        35 /* with its quotes and the NUL */
#define NODE_HTTP_REPLY_DISPOSITION_BYTES 1280
#define NODE_HTTP_REPLY_LOCATION_BYTES    1536

#define NODE_HTTP_REPLY_LEN_UNKNOWN UINT64_MAX

/* A body that is read little by little while it is sent. */
struct node_http_reply_stream {
	/* Copy at most len_max of the next bytes out.  Returns how many, 0 at the end, or a
	 * negative errno: then the client sees that it is cut; but -EAGAIN, if there is wait, is
	 * that nothing more is there yet. */
	ssize_t (*read)(void *arg, char *ret_bytes, size_t len_max);
	/* Have go_on called, once, from any thread, when it is time to read again.  Returns 0, or
	 * anything else if that is now: then it is not called.  NULL: it never waits. */
	int (*wait)(void *arg, void (*go_on)(void *go_on_arg), void *go_on_arg);
	void (*end)(void *arg);
	void *arg;
	uint64_t len; /* of all, or NODE_HTTP_REPLY_LEN_UNKNOWN */
};

struct node_http_reply {
	unsigned status;
	const char *type; /* media type, with its charset */
	struct catalog_buffer body;
	struct node_http_reply_stream stream;  /* in place of the body, unless its arg is NULL */
	bool fresh;                            /* of this moment: neither kept nor tagged */
	bool lasting;                          /* never another at this place */
	bool is_private;                       /* for this machine: no other site's page reads it */
	bool speaks;                           /* another to readers of other languages */
	bool chosen;                           /* another to who accepts other types */
	bool needs_websocket;                  /* of a 426, which otherwise asks for HTTP/1.1 */
	char etag[NODE_HTTP_REPLY_ETAG_BYTES]; /* "": none */
	char modified[NODE_HTTP_DATE_BYTES];   /* Last-Modified; "": not told */
	char disposition[NODE_HTTP_REPLY_DISPOSITION_BYTES]; /* Content-Disposition; "": none */
	char location[NODE_HTTP_REPLY_LOCATION_BYTES];       /* of a redirect; "": none */
	struct catalog_buffer links; /* the value of Link, with a NUL; empty: none */
	struct catalog_buffer policy; /* a page's own security policy, with a NUL; may be empty */
	const char *allow;  /* of a 405, methods that there are; NULL: GET and HEAD */
	const char *coding; /* that the body is encoded in (node/http/encode.h); NULL: none */
	const char *challenge;  /* of a 401; NULL: a bearer token */
	unsigned retry_after_s; /* of a 429; 0: one second */
};

/* End a reply's memory, and its stream. */
void node_http_reply_close(struct node_http_reply *reply);

/* The words of a status: "Not Found". */
const char *node_http_reply_words(unsigned status);

/* The status that a code of node_control_handle() stands for. */
unsigned node_http_reply_status(int code);

/* Make the reply a value as JSON.  Takes value, of which NULL is out of memory.
 * Returns 0, -ENOMEM. */
int node_http_reply_json(struct node_http_reply *reply, struct catalog_value *value);

/* Make the reply problem details: type, title, status and detail, with those of extra (may be NULL,
 * taken) beside them.  Returns 0, -ENOMEM. */
int node_http_reply_problem(struct node_http_reply *reply, unsigned status, const char *detail,
			    struct catalog_value *extra);

/* The same for an error, with the fields that its kind implies. */
int node_http_reply_error(struct node_http_reply *reply, unsigned status,
			  const struct node_error *error);

/* Send the client elsewhere: a whole URL, or a path of this server.  Returns 0, -E2BIG. */
int node_http_reply_redirect(struct node_http_reply *reply, const char *location);

/* Let the reply be kept as a file called "<member>-<id>.<suffix>", as far as files can. */
void node_http_reply_name(struct node_http_reply *reply, const char *member, const char *id,
			  const char *suffix);

/* Convert an id, in place, to its form in that file name.  A shell needs no quotes around it. */
void node_http_reply_file_id(char *id);

/* Read the beginning of a reply's stream.  If that is all, it becomes the body, so that the client
 * is told its length, and gets a tag; else the stream goes on after it.  Returns 0, -ENOMEM, or what
 * the stream says: then nothing was sent, and an error can be. */
#define NODE_HTTP_REPLY_SETTLE_BYTES ((size_t)1 << 20)
int node_http_reply_settle(struct node_http_reply *reply);

/* Tag the reply with a hash of the len bytes, and the program's version. */
void node_http_reply_tag(struct node_http_reply *reply, const void *bytes, size_t len);

#endif
