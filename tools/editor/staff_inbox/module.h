/* tools/editor/staff_inbox/module.h - the stewards' pages for access requests and problem reports.
 */
#ifndef TOOLS_EDITOR_STAFF_INBOX_MODULE_H
#define TOOLS_EDITOR_STAFF_INBOX_MODULE_H

#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

extern const struct editor_module editor_staff_inbox_module;

/* Add "inbox_count", the number of requests that wait for a steward. */
void editor_staff_inbox_add_menu(struct editor_request *request);

/* For the API: reply to an access request as its page does, with the same audit record, email and
 * hook.  text is clean (inbox/text.h), and the caller has checked the user's right.  Close
 * *ret_changed after a success.  Returns as editor_inbox_append(), or -ENOMSG if this state needs a
 * text. */
int editor_staff_inbox_send(struct editor_request *request, const char *id, size_t revision,
			    enum editor_inbox_state state, const char *text,
			    struct editor_inbox_request *ret_changed);

/* The officers' queue shares the following functions.  On its routes, they handle only
 * applications, and the caller must have checked that the user is an officer. */

/* As editor_inbox_get(), but returns 0, -ENOENT, or -EIO with request->error. */
int editor_staff_inbox_read(struct editor_request *request, const char *id,
			    struct editor_inbox_request *ret_item);

/* Add a request's fields and conversation to the page.  Values that were added before take
 * priority. */
void editor_staff_inbox_describe(struct editor_request *request,
				 const struct editor_inbox_request *item);

/* Add an error at a field, and the reply as it was posted.  Returns 1: show the page again. */
int editor_staff_inbox_reject(struct editor_request *request, unsigned status, const char *field,
			      const char *message);

/* Compare the posted field "fingerprint" with a key in hexadecimal.  Returns 0, or as
 * editor_staff_inbox_reject(). */
int editor_staff_inbox_check_fingerprint(struct editor_request *request, const char *key);

/* Handle the form of the partial "desk-reply", which can also return 1, or one that deletes
 * requests. */
int editor_staff_inbox_reply(struct editor_request *request);
int editor_staff_inbox_delete(struct editor_request *request);

#endif
