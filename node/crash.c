/* The file is a list of fixed-size records, so the signal handler needs only one pwrite() and no
 * formatting.  The next record is allocated at the start, in case the disk fills later.
 * The file never leaves its machine, and a record of zero bytes is unused. */
#include "node/crash.h"

#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/utf8.h"
#include "catalog/model/id.h"

#define SIGNAL_STACK_BYTES ((size_t)64 * 1024)

struct record {
	int64_t time_s;
	uint8_t signal, is_logged, is_resumed;
	char handler[77], listing[296];
};

/* SIGBUS means a damaged store, which node/home/sigbus.h reports. */
static const int fatal_signals[] = {SIGSEGV, SIGABRT, SIGILL, SIGFPE, SIGTRAP, SIGSYS};

static struct {
	pid_t pid; /* 0: crashes are not recorded */
	int fd;
	struct record *records; /* from earlier processes, oldest first */
	size_t count;
	atomic_bool is_resumed;
	pthread_key_t stack;
} watch;

static _Thread_local struct record activity;
static _Thread_local bool has_signal_stack;

void node_crash_disable_dumps(void)
{
	/* Neither call can fail.  The limit alone would not stop a dump into a pipe. */
	(void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
	(void)prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
}

/* --- the file --------------------------------------------------------------------------------- */

static int open_file(const char *dir, int flags)
{
	char path[PATH_MAX];

	if ((size_t)snprintf(path, sizeof path, "%s/" NODE_CRASH_FILE, dir) >= sizeof path)
		return -1;
	return open(path, flags | O_NOFOLLOW | O_CLOEXEC, 0600);
}

/* The clock may have been set back since the crash. */
static bool is_within(const struct record *record, int64_t time_s, int64_t span_s)
{
	return record->time_s > time_s - span_s && record->time_s < time_s + span_s;
}

static bool is_text(const char *text, size_t room)
{
	size_t len = strnlen(text, room);

	return len < room && catalog_utf8_check(text, len) == 0;
}

/* Read the next intact record of the last day.  Returns false at the end of the file. */
static bool read_recent(int fd, int64_t now_s, struct record *record)
{
	while (read(fd, record, sizeof *record) == (ssize_t)sizeof *record)
		if (record->signal != 0 && sigabbrev_np(record->signal) != NULL &&
		    is_within(record, now_s, NODE_CRASH_REPORTED_S) &&
		    is_text(record->handler, sizeof record->handler) &&
		    is_text(record->listing, sizeof record->listing))
			return true;
	return false;
}

/* A failure only loses a report. */
static void write_record(size_t position, const struct record *record)
{
	(void)!pwrite(watch.fd, record, sizeof *record, (off_t)(position * sizeof *record));
}

static void describe(const struct record *record, char ret_text[NODE_CRASH_TEXT_BYTES])
{
	char date[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(record->time_s, date);
	(void)snprintf(ret_text, NODE_CRASH_TEXT_BYTES, "at %.20s (SIG%.8s)%s%s%s%s", date,
		       sigabbrev_np(record->signal), record->handler[0] != '\0' ? " in " : "",
		       record->handler, record->listing[0] != '\0' ? ", with the listing " : "",
		       record->listing); /* it fits */
}

size_t node_crash_describe(const char *dir, int64_t now_s, char ret_text[NODE_CRASH_TEXT_BYTES])
{
	int fd = open_file(dir, O_RDONLY);
	struct record record;
	size_t count = 0;

	if (fd < 0)
		return 0;
	for (; read_recent(fd, now_s, &record); count++)
		describe(&record, ret_text);
	(void)close(fd); /* nothing was written */
	return count;
}

/* --- recording -------------------------------------------------------------------------------- */

static void on_fatal_signal(int number)
{
	if (getpid() == watch.pid) { /* not a forked child */
		activity.time_s = time(NULL);
		activity.signal = (uint8_t)number;
		write_record(watch.count, &activity);
	}
	(void)signal(number, SIG_DFL); /* it is valid */
	(void)raise(number);
	_exit(128 + number); /* the kernel ignores that signal for a container's first process */
}

static void free_signal_stack(void *bytes)
{
	(void)sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL); /* it is not in use */
	free(bytes);
}

/* Without this stack, which a sanitizer may have provided, a stack overflow is not recorded. */
static void add_signal_stack(void)
{
	stack_t stack;

	has_signal_stack = true;
	if (sigaltstack(NULL, &stack) != 0 || (stack.ss_flags & SS_DISABLE) == 0)
		return;
	stack = (stack_t){.ss_sp = malloc(SIGNAL_STACK_BYTES), .ss_size = SIGNAL_STACK_BYTES};
	if (stack.ss_sp != NULL &&
	    (sigaltstack(&stack, NULL) != 0 || pthread_setspecific(watch.stack, stack.ss_sp) != 0))
		free_signal_stack(stack.ss_sp);
}

void node_crash_note_handler(const char *handler)
{
	if (watch.pid != 0 && !has_signal_stack)
		add_signal_stack();
	(void)strncpy(activity.handler, handler != NULL ? handler : "",
		      sizeof activity.handler - 1);
	activity.listing[0] = '\0';
}

static bool is_id(const char *text)
{
	return text != NULL && is_text(text, CATALOG_ID_BYTES_MAX + 1) &&
	       catalog_id_check(text) == 0;
}

void node_crash_note_listing(const char *member, const char *id)
{
	const size_t room = sizeof activity.listing;

	if (!is_id(member) || !is_id(id) ||
	    (size_t)snprintf(activity.listing, room, "%s/%s", member, id) >= room)
		activity.listing[0] = '\0';
}

/* Keep the recent records in memory and in the file, followed by an unused one. */
static void load(struct node_log *log, int64_t now_s)
{
	char text[NODE_CRASH_TEXT_BYTES];
	struct record record;

	while (read_recent(watch.fd, now_s, &record)) {
		describe(&record, text);
		if (!record.is_logged)
			node_log_line(log, NODE_LOG_ERROR, "fedcatd crashed %s; please report this",
				      text);
		record.is_logged = true;
		if (watch.count == NODE_CRASH_RECORDS_MAX)
			memmove(watch.records, watch.records + 1, --watch.count * sizeof record);
		watch.records[watch.count++] = record;
	}
	for (size_t i = 0; i < watch.count; i++)
		write_record(i, &watch.records[i]);
	write_record(watch.count, &(struct record){0});
	(void)!ftruncate(watch.fd, (off_t)((watch.count + 1) * sizeof record)); /* as above */
}

void node_crash_watch(const char *dir, struct node_log *log, int64_t now_s)
{
	const struct sigaction action = {.sa_handler = on_fatal_signal,
					 .sa_flags = SA_ONSTACK | SA_NODEFER};
	struct stat owner;

	if (watch.records != NULL)
		return;
	watch.records = malloc(NODE_CRASH_RECORDS_MAX * sizeof *watch.records);
	watch.fd = open_file(dir, O_RDWR | O_CREAT);
	if (watch.records == NULL || watch.fd < 0 ||
	    pthread_key_create(&watch.stack, free_signal_stack) != 0) {
		node_log_line(log, NODE_LOG_WARNING,
			      "cannot open %s/" NODE_CRASH_FILE "; a crash will not be reported",
			      dir);
		return;
	}
	if (geteuid() == 0 && stat(dir, &owner) == 0) /* else the next start warns */
		(void)!fchown(watch.fd, owner.st_uid, owner.st_gid);
	load(log, now_s);
	watch.pid = getpid();
	add_signal_stack();
	for (size_t i = 0; i < COUNT(fatal_signals); i++)
		(void)sigaction(fatal_signals[i], &action, NULL); /* they are valid */
}

/* --- suspension ------------------------------------------------------------------------------- */

bool node_crash_is_suspended(const char *handler, int64_t now_s)
{
	const struct record *previous = NULL;

	for (size_t i = 0; i < watch.count && !watch.is_resumed; i++) {
		const struct record *record = &watch.records[i];

		if (record->is_resumed || strcmp(record->handler, handler) != 0)
			continue;
		if (previous != NULL &&
		    is_within(previous, record->time_s, NODE_CRASH_REPEATED_S) &&
		    is_within(record, now_s, NODE_CRASH_SUSPENDED_S))
			return true;
		previous = record;
	}
	return false;
}

void node_crash_resume(void)
{
	watch.is_resumed = true;
	for (size_t i = 0; i < watch.count; i++) {
		struct record record = watch.records[i]; /* other threads read the original */

		record.is_resumed = true;
		write_record(i, &record);
	}
}
