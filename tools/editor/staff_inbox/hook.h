/* tools/editor/staff_inbox/hook.h - runs the operator's program for each event in the inbox.
 *
 * The program gets no arguments, and the event as JSON on standard input.  Events wait in memory,
 * and are handled in order, one at a time.  A failure is logged, and the event is not repeated.
 *
 * Threads  any; the hook has one of its own.
 */
#ifndef TOOLS_EDITOR_STAFF_INBOX_HOOK_H
#define TOOLS_EDITOR_STAFF_INBOX_HOOK_H

#include "tools/editor/http/editor.h"
#include "tools/editor/inbox/store.h"

#define EDITOR_HOOK_EVENTS_MAX 256 /* that wait */

struct editor_hook;

/* Start the hook of editor's settings.  editor is borrowed; the caller owns *ret_hook.  Returns 0,
 * -ENOMEM, -EAGAIN. */
int editor_hook_open(const struct editor *editor, struct editor_hook **ret_hook);

/* Handle the waiting events for at most the time limit of one, and stop.  NULL is allowed. */
void editor_hook_close(struct editor_hook *hook);

/* Queue an event without blocking.  event is a short word; link is the private status link, or
 * NULL.  Nothing happens if hook is NULL. */
void editor_hook_notify(struct editor_hook *hook, const char *event,
			const struct editor_inbox_request *request, const char *link);

#endif
