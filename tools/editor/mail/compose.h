/* tools/editor/mail/compose.h - renders a queued message as plain text. */
#ifndef TOOLS_EDITOR_MAIL_COMPOSE_H
#define TOOLS_EDITOR_MAIL_COMPOSE_H

#include "tools/editor/http/editor.h"

/* The values of a message about an access request or a problem report.  They are read at the time
 * of sending, so that the queue contains neither the code nor an erased title. */
struct editor_compose_request {
	const char *title;  /* of the dataset; NULL: none */
	bool is_translated; /* the title, by a machine */
	bool is_for_requester;
	const char *code, *reply_to; /* only for the requester; NULL: none */
};

/* Write the subject, as a string, to the empty buffer ret_text.  *ret_body points into the same
 * buffer.  request may be NULL.  Returns 0, -ENOMEM. */
int editor_compose_message(struct editor *host, const struct catalog_value *message,
			   const struct editor_compose_request *request,
			   struct catalog_buffer *ret_text, const char **ret_body);

#endif
