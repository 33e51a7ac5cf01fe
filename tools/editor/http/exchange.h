/* tools/editor/http/exchange.h - takes one request through the checks of routes.h, reads its body
 * and calls its handler.  The response is left in the request.
 *
 * A body is read only after the Host, the Origin and its announced size have been checked.  Only
 * signed-in users, and programs whose token has the route's right, can cause a write to disk.
 */
#ifndef TOOLS_EDITOR_HTTP_EXCHANGE_H
#define TOOLS_EDITOR_HTTP_EXCHANGE_H

#include "tools/editor/http/multipart.h"
#include "tools/editor/http/request.h"
#include "tools/editor/http/tenants.h"

#define EDITOR_EXCHANGE_TARGET_MAX 8192 /* bytes */
/* A form from an ended session is returned to the browser if it has at most so many bytes. */
#define EDITOR_EXCHANGE_ANONYMOUS_MAX ((size_t)512 * 1000)

/* The pages that the server is given. */
struct editor_site {
	struct editor *editor;                      /* of the host, or of the public listener */
	struct editor_tenants *tenants;             /* both listeners share them */
	const struct editor_module *const *modules; /* ends with NULL */
	/* See tools/editor/account/gate.h.  It returns -EUSERS above a rate limit. */
	int (*identify)(struct editor_request *request);
	/* See tools/editor/hosted/module.h.  Called only for tenants. */
	bool (*permits_tenant)(struct editor_request *request);
	/* Adds the menu's values to the view of a signed-in user.  It may be NULL. */
	void (*add_menu)(struct editor_request *request);
};

/* Starts as zero, with the target. */
struct editor_exchange {
	char target[EDITOR_EXCHANGE_TARGET_MAX + 2]; /* a byte more shows that it is cut */
	const struct editor_site *site;
	struct editor_request request;
	char old_url[NODE_CONFIG_URL_BYTES]; /* of the inbox, if the request is for it; or "" */
	bool is_begun, has_body, is_multipart, has_upload_slot;
	bool is_answered; /* the response is ready */
	int body_error;
	uint64_t received_len, received_max;
	struct catalog_buffer text; /* of a body that is not multipart */
	struct editor_multipart multipart;
};

/* Check the headers.  Unless that sets is_answered, pass the body and then finish. */
void editor_exchange_begin(struct editor_exchange *exchange, const struct editor_site *site,
			   struct MHD_Connection *connection, const char *method);

/* Returns false if so much was sent that the connection should be closed without a response. */
bool editor_exchange_receive(struct editor_exchange *exchange, struct catalog_span bytes);

void editor_exchange_finish(struct editor_exchange *exchange);
void editor_exchange_close(struct editor_exchange *exchange);

#endif
