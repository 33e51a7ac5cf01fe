/* node/http/exchange.h - the state of one HTTP request, from its request line to the end of the
 * response.
 */
#ifndef NODE_HTTP_EXCHANGE_H
#define NODE_HTTP_EXCHANGE_H

#include <stdbool.h>

#include "node/http/framing.h"
#include "node/http/request.h"
#include "node/http/send.h"
#include "node/http/buffered.h"
#include "node/http/writes.h"

struct node_http_exchange {
	struct MHD_Connection *connection;
	const struct node_http_send *send;
	bool seen;      /* its headers were looked at */
	bool has_place; /* or is only told that all are taken */
	bool is_head;
	bool is_post;
	bool is_options;
	unsigned refusal; /* the status, once the body has come; 0: none */
	const char *why;  /* of the refusal: a constant */
	struct node_http_framing framing;
	struct catalog_buffer body;    /* of the request, with a NUL after it */
	struct node_http_write *write; /* NULL: it only asks */
	bool is_old;                   /* HTTP/1.0 */
	struct node_http_buffered *whole;
	struct node_http_buffered_answer *made;        /* NULL: nothing has to be made whole */
	struct node_http_reply reply;                  /* of which made will be the body */
	char target[NODE_HTTP_REQUEST_TARGET_MAX + 2]; /* one byte more than is allowed, if it is
							  too long */
};

#endif
