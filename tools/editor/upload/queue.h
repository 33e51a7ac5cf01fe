/* tools/editor/upload/queue.h - reads the files of drafts in background threads.
 *
 * At most EDITOR_QUEUE_READERS files are read at once; the others wait, and members take turns.  A
 * draft is in the queue once, so the limit on drafts bounds it.  The queue is not stored: after a
 * restart, the user asks for the file to be read again.
 *
 * Threads  any, several at once.
 */
#ifndef TOOLS_EDITOR_UPLOAD_QUEUE_H
#define TOOLS_EDITOR_UPLOAD_QUEUE_H

#include "node/log.h"
#include "tools/editor/draft/drafts.h"

#define EDITOR_QUEUE_READERS 2

struct editor_queue;

/* log is borrowed.  The caller owns *ret_queue.  Returns 0, -ENOMEM, -EAGAIN. */
int editor_queue_new(struct node_log *log, struct editor_queue **ret_queue);

/* Stop all readings.  NULL is allowed. */
void editor_queue_free(struct editor_queue *queue);

/* Have a draft's file read; a reading in progress starts again.  drafts must outlive the queue.
 * Returns 0, -ENOMEM. */
int editor_queue_add(struct editor_queue *queue, struct editor_drafts *drafts, const char *id);

struct editor_queue_progress {
	bool is_waiting; /* for a free reader */
	unsigned percent, records;
};

/* Whether a draft is still in the queue after waiting for at most wait_ms, and if so its progress.
 * ret_progress may be NULL. */
bool editor_queue_has(struct editor_queue *queue, struct editor_drafts *drafts, const char *id,
		      unsigned wait_ms, struct editor_queue_progress *ret_progress);

#endif
