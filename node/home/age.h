/* node/home/age.h - suspends deletion by age after a jump of the wall clock.
 *
 * The file `clock` contains "LAST WAIT TRUSTED STEADY": the wall clock when it was written, the
 * seconds of running time left to wait, the time before the jump plus the running time since, and a
 * time that advances only with running time.  LAST alone means no wait, and also sets STEADY.  The
 * node and the editor each have one, since the editor's service cannot see the node's files.
 * Downtime cannot be distinguished from a jump, and counts as one.
 *
 * Threads  any for reading; only the holder of the directory's lock updates the file.
 */
#ifndef NODE_HOME_AGE_H
#define NODE_HOME_AGE_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/log.h"

#define NODE_AGE_FILE   "clock"
#define NODE_AGE_JUMP_S ((int64_t)7 * 24 * 3600)
#define NODE_AGE_WAIT_S ((int64_t)24 * 3600)

struct node_age_record {
	int64_t last_s, wait_s, trusted_s, steady_s;
};

/* Returns 0, -ENOENT, -EBADMSG or an error of the file system. */
int node_age_read(const char *dir, struct node_age_record *ret_record);

/* Return the time against which to check ages: now_s, or 0, at which nothing has expired, while
 * deletion is suspended or the file is unreadable.  A jump counts even before it is recorded. */
int64_t node_age_now(const char *dir, int64_t now_s);

/* The start of a delay that no jump of the clock may shorten, however small the jump is. */
struct node_age_mark {
	int64_t wall_s, steady_s;
};
struct node_age_mark node_age_begin(const char *dir, int64_t now_s);

/* Return the seconds that have certainly passed since mark.  Downtime does not count, and running
 * time counts once it is recorded, which takes up to an hour. */
int64_t node_age_elapsed(const char *dir, struct node_age_mark mark, int64_t now_s);

/* Return the time of the newest entry or attestation that is not after now_s, or 0. */
int64_t node_age_of_store(struct catalog_store *store, const struct catalog_charter *charter,
			  int64_t now_s);

/* Maintains the file.  The caller sets the first three fields and zeroes the others. */
struct node_age {
	const char *dir;
	struct node_log *log; /* may be NULL */
	int64_t last_s; /* used if there is no valid file: the newest time in the data, or 0 */
	uint64_t counted_ms, due_ms;
	int64_t checked_s;
	bool is_started, is_waiting, has_failed;
};

/* Record jumps and running time.  Call it at the start, when due, and at the end.  now_ms is on the
 * monotonic clock.  A failure is logged, and the next call retries. */
void node_age_update(struct node_age *age, int64_t now_s, uint64_t now_ms);
bool node_age_is_due(const struct node_age *age, int64_t now_s, uint64_t now_ms);

#endif
