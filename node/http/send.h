/* node/http/send.h - sends replies: with the headers that every answer has, or 304 to a client that
 * has it. */
#ifndef NODE_HTTP_SEND_H
#define NODE_HTTP_SEND_H

#include <microhttpd.h>

#include "node/http/reply.h"
#include "node/http/request.h"
#include "node/http/route.h"

struct node_http_send {
	const struct node_http_routes *routes;
	const struct catalog_charter *charter;
	const struct node_branding *branding; /* NULL: none */
	const char *prefix;                   /* node/http/prefix.h; "": none */
	const struct node_http_scope *scope;  /* NULL: the whole catalogue */
	bool hides_referrer;
	bool is_public; /* pages from anywhere may read us */
	char policy[NODE_HTTP_ROUTE_POLICY_BYTES];
};

/* All arguments are borrowed.  public_url (NULL or "": none) is that of this node: without
 * one, what it says is for this machine, and a browser must not let others' pages read it. */
void node_http_send_init(struct node_http_send *send, const struct node_http_routes *routes,
			 const struct catalog_charter *charter,
			 const struct node_branding *branding, const char *public_url);

/* The value of a request's header; NULL if it has none. */
const char *node_http_send_header(struct MHD_Connection *connection, const char *name);

/* Write the base URL by which the client reaches this server, or "" if it is unknown, because
 * HTTP/1.0 needs no Host header. */
void node_http_send_base(struct MHD_Connection *connection, const char *public_url, char *ret_base,
			 size_t room);

/* Whether the client has what reply tags, or has it from after it was modified. */
bool node_http_send_has(struct MHD_Connection *connection, const struct node_http_reply *reply);

/* Send response, which is taken (NULL, out of memory, is allowed), with the headers of reply. */
enum MHD_Result node_http_send_response(const struct node_http_send *send,
					struct MHD_Connection *connection,
					const struct node_http_reply *reply,
					struct MHD_Response *response);

/* Send a reply, or 304 if the client has it.  Takes its body. */
enum MHD_Result node_http_send_reply(const struct node_http_send *send,
				     struct MHD_Connection *connection,
				     struct node_http_reply *reply);

/* Answer OPTIONS: what may be asked here, by a page from anywhere. */
enum MHD_Result node_http_send_options(const struct node_http_send *send,
				       struct MHD_Connection *connection, const char *allow);

/* Build the reply of node_http_send_error().  The caller closes it.  Returns 0, -ENOMEM. */
int node_http_send_make_error(const struct node_http_send *send, struct MHD_Connection *connection,
			      enum node_http_request_form form, unsigned status,
			      const struct node_error *error, struct node_http_reply *ret_reply);

/* Send an error in the form that the answer would have had. */
enum MHD_Result node_http_send_error(const struct node_http_send *send,
				     struct MHD_Connection *connection,
				     enum node_http_request_form form, unsigned status,
				     const char *detail);

#endif
