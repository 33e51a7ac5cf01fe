/* node/log.h - one line per event on a file descriptor: time, level, what was tried on what, why
 * it failed.
 *
 * Threads  any, several at once: a line is one write.
 * Limits   a line is cut at NODE_LOG_LINE_BYTES; of what is said about one peer, only the first
 *          NODE_LOG_PEER_LINES_MAX lines in a minute are written, and how many were left out is
 *          said later, so that a peer that errs for ever does not fill the disk.  The same line
 *          about a peer comes again after an hour, then after two, and so on up to a day.
 */
#ifndef NODE_LOG_H
#define NODE_LOG_H

#include <stddef.h>
#include <stdint.h>

#define NODE_LOG_LINE_BYTES     1200 /* with the newline */
#define NODE_LOG_PEERS_MAX      64   /* that lines are counted for at a time */
#define NODE_LOG_PEER_LINES_MAX 4    /* in a minute */
#define NODE_LOG_MINUTE_MS      60000
#define NODE_LOG_AGAIN_MS       3600000  /* until the same line about a peer is written again; */
#define NODE_LOG_AGAIN_MS_MAX   86400000 /* each time twice as long, up to this */
#define NODE_LOG_KEPT           30 /* newest lines of warnings and errors, for the operator's page */

enum node_log_level { NODE_LOG_ERROR, NODE_LOG_WARNING, NODE_LOG_INFO, NODE_LOG_DEBUG };

struct node_log;

/* Write lines of this level and more serious ones to fd, which is borrowed.  The caller owns
 * *ret_log.  Returns 0, -ENOMEM. */
int node_log_new(int fd, enum node_log_level level, struct node_log **ret_log);
void node_log_free(struct node_log *log); /* NULL is allowed */

/* How a line is written: with its time and level for people, as an object of JSON, or as journald
 * takes it from a service: the level as "<3>", and no time, since the journal has its own. */
enum node_log_format { NODE_LOG_TEXT, NODE_LOG_JSON, NODE_LOG_JOURNAL };
void node_log_set_format(struct node_log *log, enum node_log_format format);

/* Write lines of another level and more serious ones from here on. */
void node_log_set_level(struct node_log *log, enum node_log_level level);
enum node_log_level node_log_level(struct node_log *log);

/* Write a line, formatted as by printf.  Control characters, which might come from others, are
 * written as "?". */
void node_log_line(struct node_log *log, enum node_log_level level, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* Write "NAME FIELDS", where fields is "key=value key=value ..." without spaces in the values.  The
 * JSON format also has the fields as strings, in an object called name, which is a short word.
 * Returns 0, or the error that kept the line from being written. */
int node_log_fields(struct node_log *log, enum node_log_level level, const char *name,
		    const char *fields);

/* As node_log_line(), of what a peer did: limited per peer, as said above.  now_ms is on a monotonic clock. */
void node_log_peer(struct node_log *log, enum node_log_level level, const char *peer,
		   uint64_t now_ms, const char *format, ...) __attribute__((format(printf, 5, 6)));

/* Copy the newest warnings and errors that were written, the newest first, without their newlines.  Returns
 * how many. */
size_t node_log_newest(struct node_log *log, char (*ret_lines)[NODE_LOG_LINE_BYTES],
		       size_t count_max);

/* How many lines of this level there were since the log began, left out or not. */
uint64_t node_log_count(struct node_log *log, enum node_log_level level);

#endif
