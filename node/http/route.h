/* node/http/route.h - the route table that the server is given: each path's template, response
 * formats, parameters, handler and description.
 *
 * The table drives request parsing, dispatch and the OpenAPI document. The table of fedcatd is
 * node/daemon/routes.c. A new path is a row and a function. A path with a suffix ("/table.csv") has
 * its own row, which may share a handler; context->form identifies the requested format. A row with
 * several formats uses the one that Accept prefers. Every path accepts GET and HEAD, and also POST
 * if its row allows that. No route in this table changes the store.
 *
 * Write routes have their own table (node/http/writes.h).
 */
#ifndef NODE_HTTP_ROUTE_H
#define NODE_HTTP_ROUTE_H

#include <stddef.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/answer/control.h"
#include "node/error.h"
#include "node/http/changed.h"
#include "node/http/reply.h"
#include "node/http/request.h"
#include "node/log.h"

#define NODE_HTTP_ROUTE_FORMS_MAX    4
#define NODE_HTTP_ROUTE_POLICY_BYTES 512
#define NODE_HTTP_ROUTE_ANY "*" /* any parameters, even repeated; the handler checks them */

/* The error message when is_full is set. */
#define NODE_HTTP_ROUTE_FULL "all HTTP connections are in use; try again shortly"

struct MHD_Connection;
struct node_branding;
struct node_http_client;
struct node_http_events;
struct node_http_scope;
struct node_http_send;
struct node_http_writer;

/* The inputs of a handler.  All fields are borrowed. */
struct node_http_context {
	const struct node_http_routes *routes;
	const struct node_http_request *request;
	enum node_http_request_form form; /* one of the route's */
	const char *target;               /* as received, without the prefix */
	const char *lang;                 /* the reader's, for human-readable formats; "": none */
	const char *accept_language;      /* the header; NULL: none */
	const char *base;                 /* where the client reaches this server; "": not known */
	const char *prefix; /* starts every local link (node/http/prefix.h); "": none */
	const struct node_http_scope *scope; /* a member's site (node/http/scope.h); NULL: none */
	const char *site;    /* base URL of names (catalog/model/name.h), the same in all responses:
				the federation's, else this node's public URL; "": none */
	const char *contact; /* e-mail address for questions; NULL or "": none */
	const char *operator_contact; /* e-mail address for legal complaints; NULL or "": none */
	const struct node_branding *branding; /* the operator's title, logo and pages; NULL: none */
	bool is_full;                         /* all connection slots are in use */
	bool is_near;                         /* a local request, not through a proxy */
	struct node_session *session;         /* set to NULL to take ownership */
	struct catalog_store *store;
	const struct catalog_charter *charter;
	struct node_log *log;
	struct node_http_changed *changed;
	void *state;                            /* from routes->new_state() */
	struct node_display_case *display_case; /* node/answer/display_case.h */
	struct node_http_events *events;        /* node/http/events.h */
	const char *event;                      /* the header Last-Event-ID; NULL: none */
	const char *member;                     /* this node's member; NULL: a mirror */
	const struct node_http_writer *writer;  /* for a write route (node/http/writes.h) */
	struct node_usage_counter *usage;       /* NULL: usage is not counted */
	const struct node_http_client *sender;  /* for a read route */
	uint64_t address;                       /* the key of node/http/client.h */
	uint64_t client;                   /* identifies the client by address and user agent */
	struct MHD_Connection *connection; /* for headers (node/http/send.h) */
};

/* Build the reply, which starts with status 200 and the format's media type.
 * Returns 0, or as node_control_handle() with a message for the client. */
typedef int node_http_route_answer(struct node_http_context *context, struct node_http_reply *reply,
				   struct node_error *ret_error);

/* Where a read route is served besides the whole catalogue (node/http/scope.h). */
enum node_http_route_reach {
	NODE_HTTP_ROUTE_CATALOGUE, /* nowhere */
	NODE_HTTP_ROUTE_SITES,     /* on members' sites; it must show nothing of other members */
	NODE_HTTP_ROUTE_DOMAINS,   /* only on those with their own domain */
};

struct node_http_route {
	/* A template.  {member} and {number} match one segment, {id} and {path} any number.  The
	 * first placeholder is the request's member, the second its id.  The first matching row
	 * wins. */
	const char *path;
	enum node_http_request_form forms[NODE_HTTP_ROUTE_FORMS_MAX]; /* the rest: NO_FORM */
	const char *parameters;                                       /* space-separated */
	const char *repeated; /* repeatable parameters, likewise; NULL: none */
	node_http_route_answer *answer;
	enum node_http_route_reach reach;
	const char *name;     /* OpenAPI's operationId; NULL unless it is fedcat's own API */
	const char *summary;  /* for OpenAPI; NULL only for a page */
	const char *shape;    /* JSON shape (node/http/api/openapi.c), else NULL */
	bool is_urgent;       /* served even if all slots are in use */
	bool is_replication;  /* serves logs or the charter; never suspended (node/crash.h) */
	bool is_for_operator; /* not served below the prefix through a proxy */
	bool takes_upgrade;   /* to a WebSocket (node/http/upgrade.h) */
	bool takes_post;      /* with a body of at most NODE_HTTP_REQUEST_BODY_MAX */
	const char *method;   /* method of a write; NULL for a read */
	size_t body_max;      /* body limit of a write, in bytes; 0: no body */
	/* Set for a write whose body is signed, and which needs no token.  It sees the start of the
	 * body on a server thread.  If it sets the reply's status, that is the response, and the
	 * rest of the body is discarded. */
	node_http_route_answer *screen;
	/* The response depends only on the request, the store, the settings, the dictionaries, the
	 * date and "volatile" (node/answer/summary.h).  See node/http/etag.h. */
	bool has_state_tag;
	bool takes_signature; /* a read that may have node/hosting/authorization.h */
};

/* Everything that a server serves. */
struct node_http_routes {
	const struct node_http_route *reads;
	size_t read_count;
	const struct node_http_route *writes; /* run on the writer; see node/http/writes.h */
	size_t write_count;
	/* Create the state that the handlers share while the server runs.  Returns 0, -ENOMEM. */
	int (*new_state)(struct catalog_store *store, const struct catalog_charter *charter,
			 struct node_log *log, void **ret_state);
	void (*free_state)(void *state); /* NULL is allowed */
	/* Append the HTML page for an error.  accept_language may be NULL.  Returns 0, -ENOMEM. */
	int (*write_error_page)(const struct node_http_send *send, const char *accept_language,
				unsigned status, const struct node_error *error,
				struct catalog_buffer *body);
	/* Write the Content-Security-Policy of HTML responses, in NODE_HTTP_ROUTE_POLICY_BYTES. */
	void (*write_policy)(const struct node_branding *branding, char *ret_policy);
};

/* Return whether a path of len bytes matches a route template.  Only on a match, ret_names receives
 * the undecoded placeholder values; elements without a placeholder are unchanged. */
bool node_http_route_fits(const char *template, const char *path, size_t len,
			  struct catalog_span ret_names[2]);

/* Return the route's format that an Accept header (NULL: any) prefers, or NODE_HTTP_REQUEST_NO_FORM
 * if none is acceptable.  A route with one format always uses it. */
enum node_http_request_form node_http_route_choose(const struct node_http_route *route,
						   const char *accept);

/* Set an error that lists the available formats, for a client that accepts none of them. */
void node_http_route_refuse(const struct node_http_route *route, struct node_error *ret_error);

#endif
