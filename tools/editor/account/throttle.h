/* tools/editor/account/throttle.h - rate limits for password attempts, in constant memory.
 *
 * An attempt counts against three token buckets: the account from this address, the account from
 * anywhere, and the address.  The first refills more slowly than the second, so one address cannot
 * lock a person out.  Buckets are found by a keyed hash and never evicted: a flood of other names
 * cannot reset a limit.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_THROTTLE_H
#define TOOLS_EDITOR_ACCOUNT_THROTTLE_H

#include <pthread.h>
#include <stdint.h>

#define EDITOR_THROTTLE_LIMITS  3
#define EDITOR_THROTTLE_BUCKETS 65536

struct editor_throttle_limit {
	uint64_t burst, interval_ms; /* a burst of 0: no limit */
};

struct editor_throttle {
	pthread_mutex_t mutex;
	uint8_t key[16];
	uint64_t full_ms[EDITOR_THROTTLE_LIMITS]
			[EDITOR_THROTTLE_BUCKETS]; /* when each is full again */
};

/* The limit on failures in one audit log.  It starts as zero, and the throttle's mutex guards it.
 */
struct editor_throttle_audit {
	uint64_t full_ms, unrecorded;
};

/* throttle must be zeroed. */
void editor_throttle_init(struct editor_throttle *throttle);
void editor_throttle_close(struct editor_throttle *throttle);

/* Count an attempt before it is checked.  IPv6 addresses are grouped by /64.  Returns 0, or the
 * seconds to wait, in which case nothing is counted. */
unsigned editor_throttle_take(struct editor_throttle *throttle, const char *account,
			      const char *address, uint64_t now_ms);

/* The same with other limits, in the order given above, for an action instead of an account. */
unsigned editor_throttle_take_with(struct editor_throttle *throttle,
				   const struct editor_throttle_limit rules[EDITOR_THROTTLE_LIMITS],
				   const char *action, const char *address, uint64_t now_ms);

/* Undo editor_throttle_take() for an attempt that succeeded or was not checked. */
void editor_throttle_refund(struct editor_throttle *throttle, const char *account,
			    const char *address);

/* Whether a failed sign-in may go into the audit log.  If so, *ret_unrecorded is the number of
 * failures that were left out since the last one. */
bool editor_throttle_may_audit(struct editor_throttle *throttle,
			       struct editor_throttle_audit *audit, uint64_t now_ms,
			       uint64_t *ret_unrecorded);

#endif
