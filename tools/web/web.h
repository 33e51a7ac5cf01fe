/* tools/web/web.h - a polite HTTP client: one request at a time, a rate limit per host, retries
 * with back-off, and limits on size and time.
 *
 * Limits   TOOLS_WEB_REDIRECTS_MAX redirects, none from https to http; 15 s to connect and 2
 *          minutes without progress. Sizes count after decompression.
 * Signals  Ctrl-C ends a request and a pause (tools/command/interrupt.h).
 * Threads  none: one caller at a time.
 */
#ifndef TOOLS_WEB_WEB_H
#define TOOLS_WEB_WEB_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "node/error.h"

#define TOOLS_WEB_REDIRECTS_MAX 5
#define TOOLS_WEB_WAIT_S_MAX    900 /* give up if a server asks for a longer wait */
#define TOOLS_WEB_URL_BYTES     4097

constexpr size_t TOOLS_WEB_HEADER_BYTES_MAX = 8000; /* of a value in a request */

struct tools_web_limits {
	bool may_private;     /* allow private addresses */
	bool may_first;       /* allow only the first address to be private */
	unsigned tries;       /* attempts per request, at least 1 */
	unsigned a_minute;    /* requests per minute and host, at least 1 */
	uint64_t bytes_max;   /* for all responses together */
	unsigned seconds_max; /* for all requests together */
	const char *ca_file;  /* certificates to trust instead of the system's, borrowed; or NULL */
	unsigned connect_s;   /* time to connect; 0: the default */
};

enum tools_web_want {
	TOOLS_WEB_ALL,
	TOOLS_WEB_HEAD,       /* no body */
	TOOLS_WEB_FIRST_BYTE, /* no body; only check that one arrives */
};

struct tools_web_answer;

/* Strings are borrowed for the call. */
struct tools_web_request {
	const char *url;
	enum tools_web_want want;
	bool is_once;                    /* do not retry */
	bool is_api;                     /* follow no redirect: the body may contain a key */
	bool wants_certificate;          /* describe the server's certificate in the answer */
	const struct catalog_span *body; /* to send; NULL: none */
	const char *type;                /* media type of the body */
	const char *accept;              /* media types for the response; NULL: any */
	const char
		*authorization; /* that header, or NULL; it follows no redirect to another origin */
	const char *origin;     /* the value of that header; or NULL */
	const char *etag, *modified; /* the server's validators for the cached copy, or NULL */
	/* Receive the body: take gets it in pieces after begin, which may be called again on a
	 * retry.  Both return 0 or a negative errno.  NULL: the body is discarded. */
	int (*begin)(void *arg);
	int (*take)(void *arg, const void *bytes, size_t len);
	void *arg;
	/* Download a data file: ask for no Content-Encoding, ignore an unknown one, and retry after
	 * status 202, with which a server says that it is preparing the file. */
	bool is_file;
	bool keeps_coding; /* with is_file: do not decode a Content-Encoding */
	/* Optional: gets the final response's headers before the first byte of a body.  Returns 0,
	 * or a negative errno that ends the request without a retry. */
	int (*inspect)(void *arg, const struct tools_web_answer *answer);
	/* To resume a file; all three are optional.  Each try, after begin, asks for the bytes from
	 * *range_from on (0: all), provided that the ETag or date in if_range still applies. */
	const uint64_t *range_from;
	const char *if_range;
	/* Gets the result of each try, and returns the one that counts.  -EAGAIN reports progress:
	 * the next try follows without back-off, and the earlier failures are forgotten. */
	int (*review)(void *arg, int result);
};

struct tools_web_certificate {
	int64_t start_s, end_s; /* its validity; 0 if unknown */
};

struct tools_web_answer {
	int status;                    /* 200, 304, 404, ... */
	char url[TOOLS_WEB_URL_BYTES]; /* the URL after redirects */
	char etag[256], modified[64];  /* "" if it has none */
	bool is_temporary;             /* the status is worth retrying */
	bool was_sent;                 /* some of the request's body was sent */
	uint64_t retry_after_s;        /* 0 if absent */
	int64_t time_s;                /* by the server's clock; 0 if absent */
	/* The target of the final response's Link header with rel="next", unresolved; "" if there
	 * is none, or if it does not fit: then is_next_too_long is set. */
	char next[TOOLS_WEB_URL_BYTES];
	bool is_next_too_long;
	char type[256];     /* Content-Type; "" if it has none */
	int64_t length;     /* Content-Length; -1 if it has none */
	bool is_framed;     /* false if only the end of the connection marks the end of the body */
	bool is_encoded;    /* its Content-Encoding is a supported compression */
	bool allows_origin; /* each response, also a redirect, lets the request's origin read it
			       (CORS) */
	int64_t range_from, range_total; /* from Content-Range; -1 if absent or invalid */
	int64_t records;                 /* in the whole list, from a paging header; -1 if absent */
	struct tools_web_certificate certificate;
};

struct tools_web;

/* Create a client.  The caller owns *ret_web.  Returns 0, -ENOMEM. */
int tools_web_new(const struct tools_web_limits *limits, struct tools_web **ret_web);
void tools_web_free(struct tools_web *web); /* NULL is allowed */

/* Send a request and wait for a response of any status.  Temporary failures (429, 503, ...) and
 * interrupted transfers, including a corrupt or truncated Content-Encoding, are retried within the
 * limits.  Use the body only on success.
 * Returns 0, -EINVAL if the URL is not http or https, -EPERM (a private address), -ENXIO (unknown
 * host), -ECONNREFUSED, -ETIMEDOUT, -EKEYREJECTED (the server's certificate), -ELOOP (redirects),
 * -E2BIG, -EINTR (Ctrl-C), -EIO (any other failure), -ENOMEM, or the result of take. */
int tools_web_ask(struct tools_web *web, const struct tools_web_request *request,
		  struct tools_web_answer *ret_answer, struct node_error *ret_error);

/* Return whether the overall time limit has expired. */
bool tools_web_is_over(const struct tools_web *web);

/* Return the delay after `tries` failed attempts (at least 1).  It doubles each time up to a
 * minute, with jitter from random so that clients do not retry together, and is never less than the
 * server's retry_after_s (0: none). */
uint64_t tools_web_wait_ms(unsigned tries, uint64_t retry_after_s, uint32_t random);

/* Sleep for that delay, using this random number.  Returns 0, -EINTR (Ctrl-C). */
int tools_web_pause(unsigned tries, uint32_t random);
int tools_web_sleep_ms(uint64_t ms); /* likewise, for a given time */

/* Return the seconds until the exhausted quotas of a RateLimit header are renewed, or 0.  For
 * example, Hugging Face sends `"api";r=0;t=55`, which is rounded up to 56. */
uint64_t tools_web_rate_limit_s(const char *header);

/* Return whether a response with this status is worth retrying. */
bool tools_web_is_passing(int status);

#endif
