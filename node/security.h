/* node/security.h - security events: who changed something, or failed to authenticate.
 *
 * An event is one line, "security event=NAME key=value ...", at level info.  Values are
 * percent-encoded, so they contain no spaces, quotes, equals signs or control characters.
 * docs/reference/monitoring.md lists the events.
 *
 * Threads  any, several at once.  Failures are counted for the whole process.
 * Limits   a value that does not fit is cut and ends in "...".  In each period, the first
 *          NODE_SECURITY_REPEATS_MAX failures of NODE_SECURITY_CLIENTS_MAX clients are written; the
 *          others are reported as counts at its end.
 */
#ifndef NODE_SECURITY_H
#define NODE_SECURITY_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "node/log.h"

#define NODE_SECURITY_BYTES       1024 /* of all fields, with the NUL */
#define NODE_SECURITY_VALUE_MAX   300  /* bytes, after encoding */
#define NODE_SECURITY_CLIENTS_MAX 64
#define NODE_SECURITY_REPEATS_MAX 10
#define NODE_SECURITY_PERIOD_MS   60000

/* The fields of an event, or only those that say who acts.  {0} is empty. */
struct node_security_fields {
	size_t len;
	char text[NODE_SECURITY_BYTES];
};

/* Begin an event with its name and the fields of actor, which may be NULL. */
void node_security_init(struct node_security_fields *event, const char *name,
			const struct node_security_fields *actor);

/* Add a field, unless value is NULL or empty. */
void node_security_text(struct node_security_fields *fields, const char *key, const char *value);
void node_security_number(struct node_security_fields *fields, const char *key, uint64_t value);

/* Describe the user of this or another local process: user, uid, pid and, if it is known and
 * differs, the login user.  Looking up names can block. */
void node_security_self(struct node_security_fields *ret_actor);
void node_security_user(uid_t uid, pid_t pid, struct node_security_fields *ret_actor);

void node_security_write(struct node_log *log, const struct node_security_fields *event);

/* Write or count an "auth-failed" event.  method is a string constant; details may be NULL. */
void node_security_failure(struct node_log *log, const char *method, const char *client,
			   const char *reason, const struct node_security_fields *details);

/* The same for a peer's handshake.  key is the 32-byte node key that it proved, or all zeros. */
void node_security_peer_failure(struct node_log *log, const char *client, const char *reason,
				const uint8_t *key);

/* End a period: write the counts of the failures that were not written. */
void node_security_summarise(struct node_log *log);

#endif
