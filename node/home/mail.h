/* node/home/mail.h - the state of the editor's mail queue, for monitoring.
 *
 * Each message is one file, whose modification time is the time at which it was queued.
 */
#ifndef NODE_HOME_MAIL_H
#define NODE_HOME_MAIL_H

#include <dirent.h>
#include <stddef.h>
#include <stdint.h>

#include "node/error.h"

#define NODE_MAIL_DIR "mail" /* in the editor's directory */

/* Each of these files in NODE_MAIL_DIR has one sentence.  The state quotes the first that exists.
 */
#define NODE_MAIL_FAILING "failing" /* a failure that needs the operator */
#define NODE_MAIL_ERROR   "error"   /* the last failure of a message that will be retried */
#define NODE_MAIL_LOST    "lost"    /* the last invitation that was not delivered */
#define NODE_MAIL_DELAYED "delayed" /* an alert has failed, and no message was accepted since */

struct node_mail_state {
	size_t count;
	int64_t oldest_s;             /* when the oldest message was queued; 0: none */
	char error[NODE_ERROR_BYTES]; /* "": none */
	bool is_failing;              /* regardless of the age of the queue */
	bool has_lost;                /* in the last three days, or an alert is delayed */
};

/* A filter for scandir(). */
int node_mail_is_message(const struct dirent *entry);

/* A missing queue is empty.  Returns 0, or an error of the file system. */
int node_mail_state(const char *editor_dir, struct node_mail_state *ret_state);

#endif
