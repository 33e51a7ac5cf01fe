/* tools/editor/mail/alerts.h - emails the operator when a problem of the node begins and ends.
 *
 * This must work with a full disk, so the messages bypass the queue, and a reported problem is
 * remembered in a file without data: mail/alert-ID, whose size is the severity.
 */
#ifndef TOOLS_EDITOR_MAIL_ALERTS_H
#define TOOLS_EDITOR_MAIL_ALERTS_H

#include <stdatomic.h>

#include "tools/editor/http/editor.h"

/* The caller sets host and zeroes the rest. */
struct editor_alerts {
	struct editor *host;
	pthread_t thread;
	bool has_thread;
	atomic_bool is_stopped;
	uint64_t due_ms, retry_ms, backoff_ms;
	struct catalog_buffer problems; /* an array */
};

/* Call this every second.  It does not block. */
void editor_alerts_tick(struct editor_alerts *alerts);
void editor_alerts_close(struct editor_alerts *alerts);

#endif
