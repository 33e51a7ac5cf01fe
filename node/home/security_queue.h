/* node/home/security_queue.h - passes security events from commands to the log of fedcatd.
 *
 * A command that acts without fedcatd appends its event, with the time, to a file in the node
 * directory.  fedcatd moves the events to its log when it starts and while it runs.  If it is
 * killed meanwhile, an event is logged twice rather than lost.
 *
 * Threads  any; the file is locked.
 */
#ifndef NODE_HOME_SECURITY_QUEUE_H
#define NODE_HOME_SECURITY_QUEUE_H

#include <sys/types.h>

#include "node/security.h"

#define NODE_SECURITY_QUEUE_FILE      "security-queue"
#define NODE_SECURITY_QUEUE_BYTES_MAX (64L * 1024 * 1024)

/* Append an event.  If the file is full or cannot be written, a warning with the event goes to
 * standard error instead. */
void node_security_queue_add(const char *dir, const struct node_security_fields *event);

/* Where to continue after an error.  Initialise it with zeros. */
struct node_security_queue_position {
	ino_t file;
	off_t logged;
};

/* Move all events to the log.  They stay in the file while the log cannot be written.  Does not
 * wait for the lock.  Returns 0, -EAGAIN if a command is writing, or the error of either file. */
int node_security_queue_drain(const char *dir, struct node_log *log,
			      struct node_security_queue_position *position);

#endif
