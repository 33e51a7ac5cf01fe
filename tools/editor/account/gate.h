/* tools/editor/account/gate.h - identifies the user of a request, and records audit events.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_GATE_H
#define TOOLS_EDITOR_ACCOUNT_GATE_H

#include "tools/editor/account/audit.h"
#include "tools/editor/http/request.h"

/* The header in which a sign-on proxy sends the shared secret. */
#define EDITOR_GATE_SECRET_HEADER "Fedcat-Proxy-Secret"

/* Set and release editor->accounts.  Returns 0 or a negative errno. */
[[nodiscard]] int editor_gate_open(struct editor *editor, struct node_error *ret_error);
void editor_gate_close(struct editor *editor);

/* Fill in request->user from the headers and cookies; it may set cookies.  The server calls this
 * before it reads the body, and again after a signed-in user's body.
 * A visitor who is not signed in gets no name and no role, but needs a
 * token to post the sign-in form.  The server redirects such a visitor from other pages to
 * /sign-in?next=TARGET.  Behind a reverse proxy, request->peer becomes the address of its client.
 * In the API, only a program's token counts (programs.h), and the user is its creator.
 * Returns 0, or a negative errno with request->error: -EKEYREJECTED without a valid token. */
[[nodiscard]] int editor_gate_identify(struct editor_request *request);

/* Only set request->peer to the address of a reverse proxy's client. */
void editor_gate_find_client(struct editor_request *request);

/* The user name from the sign-on proxy, borrowed; NULL unless the request has the shared secret. */
const char *editor_gate_proxy_user(const struct editor_request *request);

/* editor_audit_write() that also logs a failure. */
[[nodiscard]] int editor_gate_record(struct editor *editor, const struct editor_audit_event *event);

/* Record a finished action of the request's user; a failure is only logged.  draft and detail may
 * be NULL. */
void editor_gate_note(const struct editor_request *request, const char *action, const char *draft,
		      const char *detail);

/* Record an action that must not happen unrecorded.  Returns 0, or an error with request->error. */
[[nodiscard]] int editor_gate_record_first(struct editor_request *request, const char *action,
					   const char *detail);

#endif
