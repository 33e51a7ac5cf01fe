/* node/http/route.h - the route table that the server is given: each path's template, response
 * formats, parameters, handler and description.
 *
 * The table drives request parsing, dispatch and the OpenAPI document. The table of fedcatd is
 * node/daemon/routes.c. A new path is a row and a function. A path with a suffix ("/table.csv") has
 * its own row, which may share a handler; context->form identifies the requested format. A row with
 * several formats uses the one that Accept prefers. Every path accepts GET and HEAD, and also POST
 * if its row allows that. No route in this table changes anything.
 *
 * Write routes have their own table (node/http/writes.h).
 */
#ifndef NODE_HTTP_ROUTE_H
#define NODE_HTTP_ROUTE_H

#include <stdbool.h>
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
#define NODE_HTTP_ROUTE_ANY          "*" /* parameters: any, and often; who answers judges them */

/* The error message when is_full is set. */
#define NODE_HTTP_ROUTE_FULL "all HTTP connections are in use; try again shortly"

struct MHD_Connection;
struct node_branding;
struct node_http_events;
struct node_http_writer;

/* What an answer is made from.  All is borrowed. */
struct node_http_context {
	const struct node_http_routes *routes;
	const struct node_http_request *request;
	enum node_http_request_form form; /* one of the route's */
	const char *target;               /* as it came, without the prefix */
	const char *lang;                 /* the reader's, if the form is for readers; "": none */
	const char *accept_language;      /* the header; NULL: none */
	const char *base;                 /* where the client reaches this server; "": not known */
	const char *prefix; /* starts every local link (node/http/prefix.h); "": none */
	const char *site;   /* the address in names (catalog/model/name.h), the same in all answers:
			       the federation's own, else that of this node for others; "": none */
	const char *contact;          /* e-mail address for questions; NULL or "": none */
	const char *operator_contact; /* e-mail address for legal complaints; NULL or "": none */
	const struct node_branding *branding; /* the operator's title, logo and pages; NULL: none */
	bool is_full;                         /* all connections are taken */
	bool is_near;                         /* asked on this machine, and not through a proxy */
	struct node_session *session;         /* NULL it to take it */
	struct catalog_store *store;
	const struct catalog_charter *charter;
	struct node_log *log;
	struct node_http_changed *changed;
	void *state;                            /* from routes->new_state() */
	struct node_display_case *display_case; /* node/answer/display_case.h */
	struct node_http_events *events;        /* node/http/events.h */
	const char *event;                      /* the header Last-Event-ID; NULL: none */
	const char *member;                     /* whose node this is; NULL: a mirror */
	const struct node_http_writer *writer;  /* of a row that writes (node/http/writes.h) */
	uint64_t client; /* a number that tells clients apart, by address and program */
	struct MHD_Connection *connection; /* for headers (node/http/send.h) */
};

/* Make the reply, which has status 200 and the form's type.  Returns 0, or as node_control_handle()
 * with a sentence, which the client is then told. */
typedef int node_http_route_answer(struct node_http_context *context, struct node_http_reply *reply,
				   struct node_error *ret_error);

struct node_http_route {
	/* With names in braces.  {member} and {number} are one segment, {id} and {path} all that is
	 * there; the first is the request's member, the second its id.  The first row that fits is
	 * it. */
	const char *path;
	enum node_http_request_form forms[NODE_HTTP_ROUTE_FORMS_MAX]; /* the rest: NO_FORM */
	const char *parameters;                                       /* between spaces */
	const char *repeated; /* those that may come several times, likewise; NULL: none */
	node_http_route_answer *answer;
	const char *name;     /* OpenAPI's operationId; NULL unless it is fedcat's own API */
	const char *summary;  /* for OpenAPI; NULL only for a page */
	const char *shape;    /* of JSON (node/http/api/openapi.c); NULL of anything else */
	bool is_urgent;       /* answered although all connections are taken */
	bool is_for_operator; /* not served below the prefix through a proxy */
	bool takes_upgrade;   /* to a WebSocket (node/http/upgrade.h) */
	bool takes_post;      /* with a body of at most NODE_HTTP_REQUEST_BODY_MAX */
	const char *method;   /* of what writes; NULL: it only asks */
	size_t body_max;      /* bytes, of what writes; 0: it has none */
	/* Set for a write whose body is signed, and which needs no token.  It sees the start of the
	 * body on a server thread.  If it sets the reply's status, that is the response, and the
	 * rest of the body is discarded. */
	node_http_route_answer *screen;
	bool needs_signature; /* a read with node/hosting/authorization.h */
};

/* Everything that a server serves. */
struct node_http_routes {
	const struct node_http_route *reads;
	size_t read_count;
	const struct node_http_route *writes; /* run on the writer; see node/http/writes.h */
	size_t write_count;
	/* State that the handlers share while the server runs.  Returns 0, -ENOMEM. */
	int (*new_state)(struct catalog_store *store, const struct catalog_charter *charter,
			 void **ret_state);
	void (*free_state)(void *state); /* NULL is allowed */
	/* Append the HTML page for an error.  accept_language may be NULL.  Returns 0, -ENOMEM. */
	int (*write_error_page)(const struct catalog_charter *charter,
				const struct node_branding *branding, const char *prefix,
				const char *accept_language, unsigned status, const char *detail,
				struct catalog_buffer *body);
	/* The Content-Security-Policy of HTML responses, in NODE_HTTP_ROUTE_POLICY_BYTES. */
	void (*write_policy)(const struct node_branding *branding, char *ret_policy);
};

/* Whether a path of len bytes is one of this template, the path of a row.  ret_names, written only
 * then, are what it names, not decoded yet; one that it does not name is left as it is. */
bool node_http_route_fits(const char *template, const char *path, size_t len,
			  struct catalog_span ret_names[2]);

/* The form of the route's that an Accept header (NULL: any) prefers; NODE_HTTP_REQUEST_NO_FORM if
 * it lets none through.  Where there is one form only, it is that. */
enum node_http_request_form node_http_route_choose(const struct node_http_route *route,
						   const char *accept);

/* Say which forms there are to a client that takes none. */
void node_http_route_refuse(const struct node_http_route *route, struct node_error *ret_error);

#endif
