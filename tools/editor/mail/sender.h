/* tools/editor/mail/sender.h - sends the mail queue, and checks sources and motions, in a thread.
 *
 * Each pass sends all single messages, and then the bulk messages that mail-rate allows.
 * A message is removed after the server has accepted it, so a crash can repeat it but not lose it.
 */
#ifndef TOOLS_EDITOR_MAIL_SENDER_H
#define TOOLS_EDITOR_MAIL_SENDER_H

#include <limits.h>
#include <stdatomic.h>

#include "tools/editor/http/tenants.h"
#include "tools/editor/mail/backoff.h"
#include "tools/editor/mail/notify.h"

/* The caller sets the first three fields and zeroes the others. */
struct editor_sender {
	struct editor *host;
	struct editor_tenants *tenants;
	void (*check)(struct editor *host); /* queues digests; called every five minutes */
	pthread_t thread;
	bool has_thread;
	atomic_bool is_stopped;
	uint64_t sources_ms, check_ms, retry_ms, delay_ms, prune_ms;
	struct editor_notify_progress progress;
	struct editor_backoff backoff;
	uint64_t bulk_retry_ms;        /* when refused bulk messages are tried again */
	char kept[NAME_MAX + 16];      /* the path of the last message that failed on its own */
	uint64_t bulk_ms;              /* when the next bulk message may be sent */
	char bulk_tried[NAME_MAX + 1]; /* the last one, so that a deferred one blocks no others */
	char tried[NAME_MAX + 1];      /* messages up to this name wait for retry_ms */
};

/* Call this every second.  It does not block. */
void editor_sender_tick(struct editor_sender *sender);
void editor_sender_close(struct editor_sender *sender);

/* Write one of the files of node/home/mail.h, unless the error is empty.  Any thread. */
void editor_sender_note(int mail_fd, const char *name, const struct node_error *error);

#endif
