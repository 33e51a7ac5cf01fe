/* node/crash.h - records the crashes of fedcatd, and turns off a handler that keeps crashing.
 *
 * Each thread names the handler that it runs.  On a fatal signal, that name is appended to the file
 * "crashes" in the node directory, and the process ends as it would have.  If /catalog.ttl crashes
 * at 10:00 and at 10:05, the next start finds both records and suspends that route until 11:05. The
 * node then stays up and replicates.  SIGKILL and a power cut leave no record.
 *
 * A process watches one node directory, and calls node_crash_watch() before it starts threads.  Any
 * thread may call the other functions.
 */
#ifndef NODE_CRASH_H
#define NODE_CRASH_H

#include <stddef.h>
#include <stdint.h>

#include "node/log.h"

#define NODE_CRASH_FILE        "crashes"
#define NODE_CRASH_RECORDS_MAX 256   /* two for each route; older ones are forgotten */
#define NODE_CRASH_REPORTED_S  86400 /* a record is kept for so long */
#define NODE_CRASH_REPEATED_S  600   /* two crashes within this time suspend a handler */
#define NODE_CRASH_SUSPENDED_S 3600
#define NODE_CRASH_TEXT_BYTES  480

/* Disable core dumps for this process, whose memory will contain keys or passwords. */
void node_crash_disable_dumps(void);

/* Log the crashes since the last start, and record future ones.  The caller holds the lock of dir.
 * Only the first call has an effect. */
void node_crash_watch(const char *dir, struct node_log *log, int64_t now_s);

/* Name the handler that this thread runs, with a static text, or NULL after it has returned.  This
 * also forgets the listing. */
void node_crash_note_handler(const char *handler);

/* Name the listing that this thread works on, or none if either argument is NULL or invalid. */
void node_crash_note_listing(const char *member, const char *id);

bool node_crash_is_suspended(const char *handler, int64_t now_s);

/* End all suspensions, also for later starts.  The crashes are still reported. */
void node_crash_resume(void);

/* Return the number of recent crashes in dir, and describe the last one if there is any. */
size_t node_crash_describe(const char *dir, int64_t now_s, char ret_text[NODE_CRASH_TEXT_BYTES]);

#endif
