/* tools/editor/mail/backoff.h - pauses bulk mail while the server refuses every message.
 *
 * For example, a wrong password pauses it for 30 seconds, then for 90 and 210, up to 15 minutes.
 * Both queues report their attempts, and any delivery ends the pause.  Single messages never wait
 * for it.
 */
#ifndef TOOLS_EDITOR_MAIL_BACKOFF_H
#define TOOLS_EDITOR_MAIL_BACKOFF_H

#include <stdint.h>

/* {0} has no pause. */
struct editor_backoff {
	uint64_t resume_ms, pause_ms; /* the end and the length of the last pause */
	unsigned refused_count;       /* new failures since the last delivery */
};

/* Record a result of editor_smtp_send().  is_repeat: mail to this recipient has failed before. */
void editor_backoff_record(struct editor_backoff *backoff, int result, bool is_repeat,
			   uint64_t now_ms);

#endif
