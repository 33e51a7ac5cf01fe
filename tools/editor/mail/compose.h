/* tools/editor/mail/compose.h - renders a queued message as plain text. */
#ifndef TOOLS_EDITOR_MAIL_COMPOSE_H
#define TOOLS_EDITOR_MAIL_COMPOSE_H

#include "tools/editor/http/editor.h"

/* Write the subject, as a string, to the empty buffer ret_text.  *ret_body points into the same
 * buffer.  Returns 0, -ENOMEM. */
int editor_compose_message(struct editor *host, const struct catalog_value *message,
			   struct catalog_buffer *ret_text, const char **ret_body);

#endif
