/* tools/editor/inbox/listener.h - the public listener of the inbox, and the expiry of requests. */
#ifndef TOOLS_EDITOR_INBOX_LISTENER_H
#define TOOLS_EDITOR_INBOX_LISTENER_H

#include "tools/editor/http/tenants.h"

struct editor_inbox_listener;

/* Delete expired requests, and listen if the setting inbox-listen is set.  Tenants are served below
 * /hosted/NAME; none may be open yet.  The settings of host then get the actual port and URL.  The
 * caller owns *ret_listener, and closes it before the host's modules.  Returns 0, -EINVAL for the
 * settings, -ENOMEM, or an error of the socket. */
int editor_inbox_listener_open(struct editor *host, struct editor_tenants *tenants,
			       struct editor_inbox_listener **ret_listener,
			       struct node_error *ret_error);

/* Enforce time limits, and delete expired requests every hour.  Call it about once a second. */
void editor_inbox_listener_tick(struct editor_inbox_listener *listener, uint64_t now_ms);

/* Wait for running handlers, and close all connections.  NULL is allowed. */
void editor_inbox_listener_close(struct editor_inbox_listener *listener);

#endif
