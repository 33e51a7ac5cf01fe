#include "node/log.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <uv.h>

#include "catalog/base/hash.h"
#include "catalog/base/utf8.h"

#define PEER_BYTES      64
#define CHARACTER_BYTES 4                           /* that one takes at most */
#define MESSAGE_BYTES   (NODE_LOG_LINE_BYTES - 120) /* with the NUL */
#define SAID_MAX        4                           /* lines about a peer that are remembered */

/* A line about a peer. */
struct said {
	struct catalog_hash text;
	uint64_t at_ms,
		pause_ms; /* when it was written, and for how long it is not again; 0: free */
	unsigned times;   /* that it was left out since */
};

/* How much was said about one peer since began_ms. */
struct tally {
	char peer[PEER_BYTES]; /* "": free */
	uint64_t began_ms;
	unsigned written, left_out;
	struct said said[SAID_MAX];
};

struct node_log {
	int fd;
	_Atomic enum node_log_level level;
	_Atomic enum node_log_format format;
	atomic_uint_least64_t counts[NODE_LOG_DEBUG + 1]; /* by level */
	uv_mutex_t mutex;                                 /* of all below */
	struct tally tallies[NODE_LOG_PEERS_MAX];
	char kept[NODE_LOG_KEPT][NODE_LOG_LINE_BYTES]; /* a ring */
	size_t kept_count;                             /* ever */
};

int node_log_new(int fd, enum node_log_level level, struct node_log **ret_log)
{
	struct node_log *log = calloc(1, sizeof *log);

	assert(fd >= 0);
	if (log == NULL)
		return -ENOMEM;
	if (uv_mutex_init(&log->mutex) != 0) {
		free(log);
		return -ENOMEM;
	}
	log->fd = fd;
	log->level = level;
	*ret_log = log;
	return 0;
}

void node_log_free(struct node_log *log)
{
	if (log == NULL)
		return;
	uv_mutex_destroy(&log->mutex);
	free(log);
}

void node_log_set_level(struct node_log *log, enum node_log_level level)
{
	log->level = level;
}

enum node_log_level node_log_level(struct node_log *log)
{
	return log->level;
}

void node_log_set_format(struct node_log *log, enum node_log_format format)
{
	log->format = format;
}

static const char *level_word(enum node_log_level level)
{
	switch (level) {
	case NODE_LOG_ERROR: return "error";
	case NODE_LOG_WARNING: return "warning";
	case NODE_LOG_INFO: return "info";
	case NODE_LOG_DEBUG: return "debug";
	}
	assert(false); /* not a level */
	return "";
}

static void keep_line(struct node_log *log, const char *line, size_t len)
{
	char *kept;

	uv_mutex_lock(&log->mutex);
	kept = log->kept[log->kept_count++ % NODE_LOG_KEPT];
	memcpy(kept, line, len);
	kept[len] = '\0';
	uv_mutex_unlock(&log->mutex);
}

size_t node_log_newest(struct node_log *log, char (*ret_lines)[NODE_LOG_LINE_BYTES],
		       size_t count_max)
{
	size_t count = 0;

	uv_mutex_lock(&log->mutex);
	for (; count < count_max && count < NODE_LOG_KEPT && count < log->kept_count; count++)
		memcpy(ret_lines[count], log->kept[(log->kept_count - 1 - count) % NODE_LOG_KEPT],
		       NODE_LOG_LINE_BYTES);
	uv_mutex_unlock(&log->mutex);
	return count;
}

/* The number that syslog and journald have for it. */
static int level_number(enum node_log_level level)
{
	return level == NODE_LOG_ERROR     ? 3
	       : level == NODE_LOG_WARNING ? 4
	       : level == NODE_LOG_INFO    ? 6
					   : 7;
}

/* What comes before the message.  Returns its length. */
static size_t begin_line(enum node_log_format format, enum node_log_level level, char *line,
			 size_t room)
{
	char time[32] = "";
	struct timespec now = {0};
	struct tm utc = {0};
	size_t len;
	int n = 0;

	(void)clock_gettime(CLOCK_REALTIME, &now); /* else 1970: still a line */
	(void)gmtime_r(&now.tv_sec, &utc);
	len = strftime(time, sizeof time, "%Y-%m-%dT%H:%M:%S", &utc);
	(void)snprintf(time + len, sizeof time - len, ".%03dZ", (int)(now.tv_nsec / 1000000));
	switch (format) {
	case NODE_LOG_TEXT: n = snprintf(line, room, "%s %-7s ", time, level_word(level)); break;
	case NODE_LOG_JOURNAL: n = snprintf(line, room, "<%d>", level_number(level)); break;
	case NODE_LOG_JSON:
		n = snprintf(line, room, "{\"time\":\"%s\",\"level\":\"%s\",\"message\":\"", time,
			     level_word(level));
		break;
	}
	assert(n > 0 && (size_t)n < room);
	return (size_t)n;
}

/* Append the message as it may stand in a line of this format.  Returns the new length. */
static size_t put_message(enum node_log_format format, const char *message, char *line, size_t len,
			  size_t room)
{
	/* Bytes that are no text would spoil the whole object for whoever reads it. */
	bool is_text = format != NODE_LOG_JSON || catalog_utf8_check(message, strlen(message)) == 0;

	for (; *message != '\0'; message++) {
		unsigned char byte = (unsigned char)*message;

		if ((!is_text || (byte & 0xc0) != 0x80) && len + CHARACTER_BYTES > room)
			break; /* where a character begins */
		if (byte < 0x20 || byte == 0x7f || (byte >= 0x80 && !is_text))
			byte = '?';
		if (format == NODE_LOG_JSON && (byte == '"' || byte == '\\'))
			line[len++] = '\\';
		line[len++] = (char)byte;
	}
	return len;
}

/* The message as a line, without its end.  Returns its length. */
static size_t make_line(enum node_log_format format, enum node_log_level level, const char *message,
			char line[NODE_LOG_LINE_BYTES])
{
	size_t len = begin_line(format, level, line, NODE_LOG_LINE_BYTES);

	return put_message(format, message, line, len, NODE_LOG_LINE_BYTES - sizeof "\"}\n");
}

/* Most callers ignore the result: there is nowhere to report that the log cannot be written. */
static int write_bytes(const struct node_log *log, const char *line, size_t len)
{
	ssize_t written;

	while ((written = write(log->fd, line, len)) < 0 && errno == EINTR)
		;
	if (written < 0)
		return -errno;
	return (size_t)written == len ? 0 : -ENOSPC;
}

static int write_line(struct node_log *log, enum node_log_level level, const char *message)
{
	enum node_log_format form = log->format;
	const char *end = form == NODE_LOG_JSON ? "\"}\n" : "\n";
	char line[NODE_LOG_LINE_BYTES];
	size_t len;

	if (level <= NODE_LOG_WARNING) {
		len = make_line(NODE_LOG_TEXT, level, message, line);
		keep_line(log, line, len);
	}
	len = make_line(form, level, message, line);
	memcpy(line + len, end, strlen(end));
	return write_bytes(log, line, len + strlen(end));
}

/* Append each key=value as a member of a JSON object, while it is sure to fit.  fields is changed.
 * Returns the new length. */
static size_t put_members(char *fields, char *line, size_t len, size_t room)
{
	const char *comma = "";
	char *rest = NULL;

	for (char *key = strtok_r(fields, " ", &rest); key != NULL;
	     key = strtok_r(NULL, " ", &rest)) {
		char *value = strchr(key, '=');

		if (value == NULL || len + 2 * strlen(key) + 4 * CHARACTER_BYTES > room)
			continue;
		*value++ = '\0';
		len = (size_t)(stpcpy(stpcpy(line + len, comma), "\"") - line);
		len = put_message(NODE_LOG_JSON, key, line, len, room);
		len = (size_t)(stpcpy(line + len, "\":\"") - line);
		len = put_message(NODE_LOG_JSON, value, line, len, room);
		line[len++] = '"';
		comma = ",";
	}
	return len;
}

int node_log_fields(struct node_log *log, enum node_log_level level, const char *name,
		    const char *fields)
{
	char message[MESSAGE_BYTES], line[3 * NODE_LOG_LINE_BYTES];
	size_t len;

	atomic_fetch_add(&log->counts[level], 1);
	if (level > log->level)
		return 0;
	(void)snprintf(message, sizeof message, "%s %s", name, fields); /* cut like any line */
	if (log->format != NODE_LOG_JSON)
		return write_line(log, level, message);
	len = make_line(NODE_LOG_JSON, level, message, line);
	len = (size_t)(stpcpy(stpcpy(stpcpy(line + len, "\",\""), name), "\":{") - line);
	len = put_members(message + strlen(name), line, len, sizeof line - sizeof "}}\n");
	return write_bytes(log, line, (size_t)(stpcpy(line + len, "}}\n") - line));
}

void node_log_line(struct node_log *log, enum node_log_level level, const char *format, ...)
{
	char message[MESSAGE_BYTES];
	va_list args;

	atomic_fetch_add(&log->counts[level], 1);
	if (level > log->level)
		return;
	va_start(args, format);
	(void)vsnprintf(message, sizeof message, format, args); /* cut: it informs people */
	va_end(args);
	write_line(log, level, message);
}

/* Write a line that tells of others, which were counted as they came. */
__attribute__((format(printf, 3, 4))) static void
write_more(struct node_log *log, enum node_log_level level, const char *format, ...)
{
	char message[MESSAGE_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(message, sizeof message, format, args); /* cut: it informs people */
	va_end(args);
	write_line(log, level, message);
}

/* The tally of peer; else the one that began first, given to it. */
static struct tally *find_tally(struct node_log *log, const char *peer, uint64_t now_ms)
{
	struct tally *oldest = &log->tallies[0];

	for (size_t i = 0; i < NODE_LOG_PEERS_MAX; i++) {
		struct tally *tally = &log->tallies[i];

		if (strncmp(tally->peer, peer, PEER_BYTES - 1) == 0 && tally->peer[0] != '\0')
			return tally;
		if (tally->began_ms < oldest->began_ms)
			oldest = tally;
	}
	memset(oldest, 0, sizeof *oldest);
	(void)snprintf(oldest->peer, sizeof oldest->peer, "%s", peer); /* cut: a key */
	oldest->began_ms = now_ms;
	return oldest;
}

/* Where this line about a peer is remembered; else the one that was written first, free for it. */
static struct said *find_said(struct tally *tally, const char *message)
{
	struct said *oldest = &tally->said[0];
	struct catalog_hash text;

	catalog_hash_of(message, strlen(message), &text);
	for (size_t i = 0; i < SAID_MAX; i++) {
		struct said *said = &tally->said[i];

		if (said->pause_ms != 0 && catalog_hash_equal(&said->text, &text))
			return said;
		if (said->at_ms < oldest->at_ms)
			oldest = said;
	}
	*oldest = (struct said){.text = text};
	return oldest;
}

/* Whether a line about a peer is written now.  *ret_times: how often it was left out before. */
static bool may_say(struct tally *tally, const char *message, uint64_t now_ms, unsigned *ret_times)
{
	struct said *said = find_said(tally, message);

	if (said->pause_ms != 0 && now_ms - said->at_ms < said->pause_ms) {
		said->times++;
		return false;
	}
	if (tally->written == NODE_LOG_PEER_LINES_MAX) {
		tally->left_out++;
		return false;
	}
	tally->written++;
	*ret_times = said->times;
	said->times = 0;
	said->at_ms = now_ms;
	said->pause_ms = said->pause_ms == 0                          ? NODE_LOG_AGAIN_MS
			 : said->pause_ms * 2 < NODE_LOG_AGAIN_MS_MAX ? said->pause_ms * 2
								      : NODE_LOG_AGAIN_MS_MAX;
	return true;
}

void node_log_peer(struct node_log *log, enum node_log_level level, const char *peer,
		   uint64_t now_ms, const char *format, ...)
{
	char message[MESSAGE_BYTES];
	unsigned left_out = 0, times = 0;
	struct tally *tally;
	bool speak;
	va_list args;

	atomic_fetch_add(&log->counts[level], 1);
	if (level > log->level)
		return;
	va_start(args, format);
	(void)vsnprintf(message, sizeof message, format, args); /* cut: it informs people */
	va_end(args);
	uv_mutex_lock(&log->mutex);
	tally = find_tally(log, peer, now_ms);
	if (now_ms - tally->began_ms >= NODE_LOG_MINUTE_MS) {
		left_out = tally->left_out;
		tally->began_ms = now_ms;
		tally->written = tally->left_out = 0;
	}
	speak = may_say(tally, message, now_ms, &times);
	uv_mutex_unlock(&log->mutex);
	if (left_out > 0)
		write_more(log, level, "%s: %u more messages suppressed", peer, left_out);
	if (speak && times > 0)
		write_more(log, level, "%s (repeated %u times since last logged)", message, times);
	else if (speak)
		write_line(log, level, message);
}

uint64_t node_log_count(struct node_log *log, enum node_log_level level)
{
	return atomic_load(&log->counts[level]);
}
