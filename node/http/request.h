/* node/http/request.h - what an HTTP request asks for: its target taken apart, its headers looked
 * at.  Pure functions. */
#ifndef NODE_HTTP_REQUEST_H
#define NODE_HTTP_REQUEST_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/model/listing.h"
#include "node/home/config.h"
#include "node/error.h"

#define NODE_HTTP_REQUEST_TARGET_MAX     4096 /* bytes */
#define NODE_HTTP_REQUEST_PARAMETERS_MAX 48
#define NODE_HTTP_REQUEST_BODY_MAX       65536 /* bytes */
#define NODE_HTTP_REQUEST_LANG_BYTES     36    /* a language tag and the NUL */

struct node_http_route;
struct node_http_routes;

enum node_http_request_form {
	NODE_HTTP_REQUEST_NO_FORM = 0,
	NODE_HTTP_REQUEST_HTML,
	NODE_HTTP_REQUEST_JSON,
	NODE_HTTP_REQUEST_LINES, /* JSON, one value a line */
	NODE_HTTP_REQUEST_TEXT,
	NODE_HTTP_REQUEST_BYTES,
	NODE_HTTP_REQUEST_ATOM_FEED, /* as RFC 4287 has it */
	NODE_HTTP_REQUEST_JSON_FEED,
	NODE_HTTP_REQUEST_OPENMETRICS,
	NODE_HTTP_REQUEST_SVG,
	NODE_HTTP_REQUEST_CSV,
	NODE_HTTP_REQUEST_TURTLE,
	NODE_HTTP_REQUEST_RDFXML,
	NODE_HTTP_REQUEST_JSONLD,
	NODE_HTTP_REQUEST_NTRIPLES,
	NODE_HTTP_REQUEST_XML,
	NODE_HTTP_REQUEST_BIBTEX,
	NODE_HTTP_REQUEST_RIS,
	NODE_HTTP_REQUEST_CSL, /* CSL-JSON */
	NODE_HTTP_REQUEST_DATACITE,
	NODE_HTTP_REQUEST_LINKSET,
	NODE_HTTP_REQUEST_OPENSEARCH,  /* what browsers take to describe a search */
	NODE_HTTP_REQUEST_SUGGESTIONS, /* and to complete one */
	NODE_HTTP_REQUEST_EVENTS,      /* server-sent events */
	NODE_HTTP_REQUEST_GEOJSON,
	NODE_HTTP_REQUEST_OGC_CATALOG,
	NODE_HTTP_REQUEST_OPENAPI, /* version 3.0 */
};

#define NODE_HTTP_REQUEST_OPENAPI_TYPE "application/vnd.oai.openapi+json;version=3.0"

struct node_http_request_parameter {
	const char *name, *value; /* decoded, borrowed from the request */
};

struct node_http_request {
	const struct node_http_route *route;
	const char *member, *id; /* what the path names first and second (node/http/route.h):
				    decoded, borrowed from the request; NULL: nothing */
	size_t parameter_count;
	struct node_http_request_parameter parameters[NODE_HTTP_REQUEST_PARAMETERS_MAX];
	char text[2 * NODE_HTTP_REQUEST_TARGET_MAX]; /* what the above point into, or the body */
	bool is_post;
	struct catalog_span json; /* what was posted as JSON, borrowed, with a NUL after it; not
				     looked at; a form's fields are parameters */
};

/* Read a request's target as it came ("/api/v1/search?q=rice", or with "http://host" before it).
 * The request points into itself: it is not to be copied.  *ret_form, which form the answer or the
 * error has, is written on failure, too.  Returns 0, -ENAMETOOLONG, -EBADMSG if it is not
 * well-formed, -ENOENT if there is nothing of that name, -EINVAL if a parameter is given twice or,
 * unknown.  Pages ignore unknown parameters, and feeds ignore tracking parameters. */
int node_http_request_read(const struct node_http_routes *routes, const char *target,
			   struct node_http_request *ret_request,
			   enum node_http_request_form *ret_form, struct node_error *ret_error);

/* The same of a request that writes; route is node_http_request_write()'s. */
int node_http_request_read_write(const struct node_http_route *route, const char *target,
				 struct node_http_request *ret_request,
				 struct node_error *ret_error);

/* Take what was posted with a request that was read: body, which ends in a NUL that is not counted,
 * is changed in place and must stay.  A form's fields become parameters after those of the target.
 * What begins as JSON does is that, whatever content_type (NULL: none) says: curl's -d calls all a
 * form.  Returns 0, -EBADMSG, -EINVAL as above, -ENOTSUP if it is of another type. */
int node_http_request_read_body(struct node_http_request *request, struct catalog_buffer *body,
				const char *content_type, struct node_error *ret_error);

/* What is said of an address that fits no row of the table. */
#define NODE_HTTP_REQUEST_NO_PATH "path not found"

/* The row of the table that a target is of; NULL if there is none. */
const struct node_http_route *node_http_request_route(const struct node_http_routes *routes,
						      const char *target);

/* The row of what this method writes at a target; NULL if it writes nothing there. */
const struct node_http_route *node_http_request_write(const struct node_http_routes *routes,
						      const char *method, const char *target);

/* Which form an error has whose request was not read to the end. */
enum node_http_request_form node_http_request_guess(const struct node_http_routes *routes,
						    const char *target);

/* The media type of a form, without its charset, and with it. */
const char *node_http_request_type(enum node_http_request_form form);
const char *node_http_request_full_type(enum node_http_request_form form);

/* The value of a parameter; NULL if it is absent or empty. */
const char *node_http_request_parameter(const struct node_http_request *request, const char *name);

/* Whether a Host (with or without a port) is a loopback name or address, or the one listened on. */
bool node_http_request_host(const char *host, const struct node_socket_address *listen);

/* Whether a Host is that of the URL (NULL or "": of none); the port of its scheme may be named or
 * not. */
bool node_http_request_is_public(const char *host, const char *public_url);

/* Whether a header's name is a token, as RFC 9110 has it. */
bool node_http_request_token(const char *name);

/* The weight in thousandths that an Accept header (NULL: any) gives this media type; 0: refused. */
unsigned node_http_request_weight(const char *accept, const char *media_type);

/* The weight in thousandths that an Accept-Encoding header (NULL: none) gives this coding, if it
 * names it; 0: refused, or not named. */
unsigned node_http_request_coding(const char *accept_encoding, const char *coding);

/* Whether it lets this media type through. */
bool node_http_request_accepts(const char *accept, const char *media_type);

/* Whether an If-None-Match header (NULL: none) names this entity tag, quotes included. */
bool node_http_request_matches(const char *if_none_match, const char *etag);

/* The language that an Accept-Language header (NULL: none) names first; "" if none. */
void node_http_request_language(const char *accept_language,
				char ret_lang[NODE_HTTP_REQUEST_LANG_BYTES]);

#endif
