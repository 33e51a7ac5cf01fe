#include "node/http/reply.h"

#include <assert.h>
#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/hash.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/model/stored.h"
#include "node/answer/display.h"

#define NODE_HTTP_REPLY_NAME_BYTES 230 /* of a proposed file's name, with the NUL */
#define JSON_BYTES                 16384 /* that most answers fit into, and are then not moved as they grow */

static bool is_plain(unsigned char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
	       c == '.' || c == '-' || c == '_';
}

void node_http_reply_close(struct node_http_reply *reply)
{
	catalog_buffer_close(&reply->body);
	catalog_buffer_close(&reply->links);
	catalog_buffer_close(&reply->policy);
	if (reply->stream.arg != NULL)
		reply->stream.end(reply->stream.arg);
	reply->stream.arg = NULL;
}

const char *node_http_reply_words(unsigned status)
{
	switch (status) {
	case 200: return "OK";
	case 201: return "Created";
	case 202: return "Accepted";
	case 204: return "No Content";
	case 303: return "See Other";
	case 304: return "Not Modified";
	case 400: return "Bad Request";
	case 401: return "Unauthorized";
	case 403: return "Forbidden";
	case 404: return "Not Found";
	case 405: return "Method Not Allowed";
	case 406: return "Not Acceptable";
	case 409: return "Conflict";
	case 410: return "Gone";
	case 412: return "Precondition Failed";
	case 413: return "Content Too Large";
	case 414: return "URI Too Long";
	case 415: return "Unsupported Media Type";
	case 421: return "Misdirected Request";
	case 422: return "Unprocessable Content";
	case 426: return "Upgrade Required";
	case 428: return "Precondition Required";
	case 429: return "Too Many Requests";
	case 431: return "Request Header Fields Too Large";
	case 451: return "Unavailable For Legal Reasons";
	case 503: return "Service Unavailable";
	case 507: return "Insufficient Storage";
	default: return "Internal Server Error";
	}
}

unsigned node_http_reply_status(int code)
{
	switch (code) {
	case -EINVAL:
	case -E2BIG: return 400;
	case -EACCES: return 403;
	case -ENOENT: return 404;
	case CATALOG_HOLE_ERROR:
	case -ENOKEY:
	case -EPERM: return 409;
	case -ENODATA: /* withdrawn */
	case -ESTALE: return 410; /* a place in another store */
	case -ECANCELED: return 412; /* what was to be there is not */
	case CATALOG_STORED_INVALID_ERROR: return 422;
	case CATALOG_HIDDEN_ERROR: return 451;
	case -ENOSPC: return 507;
	case -EAGAIN: /* not here yet */
	case -EPROTONOSUPPORT: /* the index is about to be rebuilt */
	case -EINPROGRESS:
	case -ESHUTDOWN:
	case -EBUSY:
	case -ENOMEM: return 503;
	default: return 500;
	}
}

int node_http_reply_json(struct node_http_reply *reply, struct catalog_value *value)
{
	int r = value != NULL ? 0 : -ENOMEM;

	reply->body.len = 0;
	if (r == 0)
		r = catalog_buffer_reserve(&reply->body, JSON_BYTES);
	if (r == 0)
		r = catalog_json_write(value, CATALOG_JSON_COMPACT, &reply->body);
	if (r == 0)
		r = catalog_buffer_append(&reply->body, "\n", 1);
	catalog_value_free(value);
	if (r != 0)
		return r;
	reply->status = 200;
	reply->type = "application/json";
	return 0;
}

int node_http_reply_problem(struct node_http_reply *reply, unsigned status, const char *detail,
			    struct catalog_value *extra)
{
	struct catalog_value *problem = extra != NULL ? extra : catalog_value_new_map();
	int r = -ENOMEM;

	if (status == 422 && extra == NULL) /* a rejected write has its own details */
		catalog_map_text(&problem, "code", "invalid-listing");
	if (status == 413)
		catalog_map_text(&problem, "code", "too-large");
	/* about:blank: the title says what the status means, and no more is to be known. */
	catalog_map_text(&problem, "type", "about:blank");
	catalog_map_text(&problem, "title", node_http_reply_words(status));
	catalog_map_count(&problem, "status", status);
	catalog_map_text(&problem, "detail", detail);
	if (problem != NULL)
		r = node_http_reply_json(reply, problem);
	if (r != 0)
		return r;
	reply->status = status;
	reply->type = "application/problem+json";
	reply->etag[0] = '\0';
	return 0;
}

int node_http_reply_error(struct node_http_reply *reply, unsigned status,
			  const struct node_error *error)
{
	struct catalog_value *extra = NULL;
	struct catalog_hidden hidden;

	if (status == 451 && node_display_cause(error, &hidden)) {
		extra = catalog_map_of("code", catalog_value_new_string("hidden"));
		catalog_map_text(&extra, "reason", catalog_hidden_reason_name(hidden.reason));
		catalog_map_text(&extra, "by", node_display_decider(&hidden));
	} else if (node_error_is(error, NODE_DISPLAY_UNAVAILABLE)) {
		extra = catalog_map_of("code", catalog_value_new_string(NODE_DISPLAY_UNAVAILABLE));
	}
	return node_http_reply_problem(reply, status, error->text, extra);
}

int node_http_reply_redirect(struct node_http_reply *reply, const char *location)
{
	if (strlen(location) >= sizeof reply->location)
		return -E2BIG;
	memcpy(reply->location, location, strlen(location) + 1);
	reply->status = 303;
	return 0;
}

/* Append a part of a file's name: what is no letter, digit, dot or dash of ASCII as a dash. */
static size_t put_plain(char *to, size_t room, size_t at, const char *text)
{
	for (; *text != '\0' && at + 1 < room; text++) {
		unsigned char c = (unsigned char)*text;

		if (c >= 0x80 && c < 0xc0)
			continue; /* goes on from the byte before */
		to[at++] = is_plain(c) ? (char)c : '-';
	}
	to[at] = '\0';
	return at;
}

/* The same with every character (RFC 8187), but those that no file's name has. */
static size_t put_encoded(char *to, size_t room, size_t at, const char *text)
{
	for (; *text != '\0' && at + 4 < room; text++) {
		unsigned char c = (unsigned char)*text;

		if (c < 0x80)
			to[at++] = is_plain(c) ? (char)c : '-';
		else
			at += (size_t)snprintf(to + at, room - at, "%%%02X", c);
	}
	to[at] = '\0';
	return at;
}

void node_http_reply_file_id(char *id)
{
	for (; *id != '\0'; id++)
		if ((unsigned char)*id < 0x80 && !is_plain((unsigned char)*id))
			*id = '-';
}

void node_http_reply_name(struct node_http_reply *reply, const char *member, const char *id,
			  const char *suffix)
{
	char plain[NODE_HTTP_REPLY_NAME_BYTES], encoded[3 * (NODE_HTTP_REPLY_NAME_BYTES + 30)];
	size_t at = put_plain(plain, sizeof plain, 0, member);
	int n;

	at = put_plain(plain, sizeof plain, at, "-");
	(void)put_plain(plain, sizeof plain, at, id); /* cut: a name is only a proposal */
	at = put_encoded(encoded, sizeof encoded, 0, member);
	at = put_encoded(encoded, sizeof encoded, at, "-");
	(void)put_encoded(encoded, sizeof encoded, at, id);
	n = snprintf(reply->disposition, sizeof reply->disposition,
		     "attachment; filename=\"%s.%s\"; filename*=UTF-8''%s.%s", plain, suffix,
		     encoded, suffix);
	if (n < 0 || (size_t)n >= sizeof reply->disposition)
		reply->disposition[0] = '\0';
}

void node_http_reply_tag(struct node_http_reply *reply, const void *bytes, size_t len)
{
	static const unsigned char version[crypto_generichash_KEYBYTES] = PACKAGE_VERSION;
	unsigned char hash[16];
	char hex[2 * sizeof hash + 1];

	(void)crypto_generichash(hash, sizeof hash, bytes, len, version,
				 sizeof version); /* valid sizes */
	(void)snprintf(reply->etag, sizeof reply->etag, "\"%s\"",
		       sodium_bin2hex(hex, sizeof hex, hash, sizeof hash)); /* it fits */
}

/* --- streams ------------------------------------------------------------------------------ */

/* A stream whose beginning was read. */
struct begun {
	struct node_http_reply_stream rest;
	struct catalog_buffer body;
	size_t read; /* of the body */
};

static ssize_t read_begun(void *arg, char *ret_bytes, size_t len_max)
{
	struct begun *begun = arg;
	size_t len = begun->body.len - begun->read;

	if (len == 0)
		return begun->rest.read(begun->rest.arg, ret_bytes, len_max);
	len = len < len_max ? len : len_max;
	memcpy(ret_bytes, begun->body.bytes + begun->read, len);
	begun->read += len;
	if (begun->read == begun->body.len) {
		catalog_buffer_close(&begun->body);
		begun->read = 0;
	}
	return (ssize_t)len;
}

static void end_begun(void *arg)
{
	struct begun *begun = arg;

	begun->rest.end(begun->rest.arg);
	catalog_buffer_close(&begun->body);
	free(begun);
}

int node_http_reply_settle(struct node_http_reply *reply)
{
	const size_t step = (size_t)64 * 1024;
	struct catalog_buffer body = {0};
	struct begun *begun = NULL;
	ssize_t n = 1;
	int r = 0;

	while (r == 0 && n > 0 && body.len < NODE_HTTP_REPLY_SETTLE_BYTES) {
		r = catalog_buffer_reserve(&body, step);
		if (r != 0)
			break;
		n = reply->stream.read(reply->stream.arg, (char *)body.bytes + body.len, step);
		r = n < 0 ? (int)n : 0;
		body.len += n > 0 ? (size_t)n : 0;
	}
	if (r == 0 && n > 0) {
		begun = malloc(sizeof *begun);
		r = begun != NULL ? 0 : -ENOMEM;
	}
	if (r != 0) {
		catalog_buffer_close(&body);
		return r;
	}
	if (begun != NULL) {
		*begun = (struct begun){reply->stream, body, 0};
		reply->stream.read = read_begun;
		reply->stream.end = end_begun;
		reply->stream.arg = begun;
		return 0;
	}
	reply->stream.end(reply->stream.arg);
	reply->stream.arg = NULL;
	catalog_buffer_close(&reply->body);
	reply->body = body;
	return 0;
}
