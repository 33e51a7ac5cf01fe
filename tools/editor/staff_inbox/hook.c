#include "tools/editor/staff_inbox/hook.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "node/clock.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/staff_inbox/json.h"

#define POLL_NS (20L * 1000 * 1000)

struct event {
	char name[16], id[EDITOR_INBOX_ID_BYTES]; /* for the log */
	struct catalog_buffer json;
};

struct editor_hook {
	const struct editor *editor;
	pthread_t thread;
	pthread_mutex_t mutex; /* guards the fields below */
	pthread_cond_t changed;
	struct event events[EDITOR_HOOK_EVENTS_MAX]; /* a ring */
	size_t first, count;
	uint64_t stop_ms; /* when the thread must end; 0 until the hook is closed */
};

static uint64_t deadline_ms(const struct editor_hook *hook)
{
	return node_clock_ms() + (uint64_t)hook->editor->settings.inbox_hook_timeout_s * 1000;
}

static void log_failure(const struct editor_hook *hook, const struct event *event, const char *why)
{
	node_log_line(hook->editor->log, NODE_LOG_WARNING,
		      "inbox-hook %s failed for the event \"%s\" of request %s: %s",
		      hook->editor->settings.inbox_hook, event->name, event->id, why);
}

/* --- the program ------------------------------------------------------------------------------ */

/* The program leads a new session, so that its children can be ended with it. */
static int spawn(const struct editor_hook *hook, int input, pid_t *ret_pid)
{
	char program[sizeof hook->editor->settings.inbox_hook];
	char *const arguments[] = {program, NULL};
	posix_spawn_file_actions_t actions;
	posix_spawnattr_t attributes;
	sigset_t none, ignored;
	int r;

	memcpy(program, hook->editor->settings.inbox_hook, sizeof program);
	/* None of these can fail in glibc. */
	(void)sigemptyset(&none);
	(void)sigemptyset(&ignored);
	(void)sigaddset(&ignored, SIGPIPE);
	(void)sigaddset(&ignored, SIGXFSZ);
	(void)posix_spawn_file_actions_init(&actions);
	(void)posix_spawnattr_init(&attributes);
	(void)posix_spawnattr_setsigmask(&attributes, &none);
	(void)posix_spawnattr_setsigdefault(&attributes, &ignored);
	(void)posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK |
							    POSIX_SPAWN_SETSIGDEF);
	r = posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
	if (r == 0)
		r = posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY,
						     0);
	if (r == 0)
		r = posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
	if (r == 0)
		r = posix_spawn(ret_pid, program, &actions, &attributes, arguments, environ);
	(void)posix_spawnattr_destroy(&attributes);
	(void)posix_spawn_file_actions_destroy(&actions);
	return -r;
}

/* The input is a file in memory, because a pipe would block if the program did not read it. */
static int start(const struct editor_hook *hook, const struct event *event, pid_t *ret_pid)
{
	int r, fd = memfd_create("event", MFD_CLOEXEC);

	if (fd < 0)
		return -errno;
	r = editor_directory_flush(fd, catalog_buffer_span(&event->json));
	if (r == 0)
		r = lseek(fd, 0, SEEK_SET) == 0 ? spawn(hook, fd, ret_pid) : -errno;
	(void)close(fd); /* it is not on a disk */
	return r;
}

static int run(const struct editor_hook *hook, const struct event *event, uint64_t end_ms,
	       struct node_error *error)
{
	pid_t pid = 0, ended;
	int r, status = 0;

	if (node_clock_ms() >= end_ms)
		return node_error_set(error, -ECANCELED, "the editor is stopping");
	r = start(hook, event, &pid);
	if (r != 0)
		return node_error_set(error, r, "cannot start it: %s", node_error_words(r));
	while ((ended = waitpid(pid, &status, WNOHANG)) == 0 && node_clock_ms() < end_ms)
		(void)nanosleep(&(struct timespec){.tv_nsec = POLL_NS}, NULL); /* may end early */
	if (ended == 0) {
		(void)kill(-pid, SIGKILL); /* the group exists until its leader is reaped */
		while (waitpid(pid, NULL, 0) < 0 && errno == EINTR)
			continue;
		return node_error_set(error, -ETIMEDOUT, "it exceeded inbox-hook-timeout");
	}
	if (WIFSIGNALED(status))
		return node_error_set(error, -ECHILD, "it ended with signal %d", WTERMSIG(status));
	if (WEXITSTATUS(status) != 0)
		return node_error_set(error, -ECHILD, "it exited with status %d",
				      WEXITSTATUS(status));
	return 0;
}

/* --- the queue -------------------------------------------------------------------------------- */

/* Wait for an event.  Returns false when the hook is closed and none is left. */
static bool take(struct editor_hook *hook, struct event *ret_event, uint64_t *ret_end_ms)
{
	bool has_event;

	pthread_mutex_lock(&hook->mutex);
	while (hook->count == 0 && hook->stop_ms == 0)
		pthread_cond_wait(&hook->changed, &hook->mutex);
	has_event = hook->count > 0;
	if (has_event) {
		*ret_event = hook->events[hook->first];
		*ret_end_ms = hook->stop_ms != 0 ? hook->stop_ms : deadline_ms(hook);
		hook->first = (hook->first + 1) % EDITOR_HOOK_EVENTS_MAX;
		hook->count--;
	}
	pthread_mutex_unlock(&hook->mutex);
	return has_event;
}

static void *work(void *arg)
{
	struct editor_hook *hook = arg;
	struct node_error error;
	struct event event;
	uint64_t end_ms;

	while (take(hook, &event, &end_ms)) {
		if (run(hook, &event, end_ms, &error) != 0)
			log_failure(hook, &event, error.text);
		catalog_buffer_close(&event.json);
	}
	return NULL;
}

int editor_hook_open(const struct editor *editor, struct editor_hook **ret_hook)
{
	struct editor_hook *hook = malloc(sizeof *hook);
	int r;

	if (hook == NULL)
		return -ENOMEM;
	*hook = (struct editor_hook){.editor = editor,
				     .mutex = PTHREAD_MUTEX_INITIALIZER,
				     .changed = PTHREAD_COND_INITIALIZER};
	r = -pthread_create(&hook->thread, NULL, work, hook);
	if (r == 0)
		*ret_hook = hook;
	else
		free(hook);
	return r;
}

void editor_hook_close(struct editor_hook *hook)
{
	if (hook == NULL)
		return;
	pthread_mutex_lock(&hook->mutex);
	hook->stop_ms = deadline_ms(hook);
	pthread_cond_signal(&hook->changed);
	pthread_mutex_unlock(&hook->mutex);
	(void)pthread_join(hook->thread, NULL); /* it is joinable */
	free(hook);
}

/* --- events ----------------------------------------------------------------------------------- */

static int describe(const struct editor_hook *hook, const struct editor_inbox_request *request,
		    const char *link, struct event *event)
{
	struct catalog_value *map =
		editor_staff_inbox_json(hook->editor, request, editor_inbox_hook_state_name);
	int r;

	catalog_map_text(&map, "event", event->name);
	catalog_map_text(&map, "status_url", link);
	r = map != NULL ? catalog_json_write(map, CATALOG_JSON_COMPACT, &event->json) : -ENOMEM;
	catalog_value_free(map);
	return r != 0 ? r : catalog_buffer_append(&event->json, "\n", 1);
}

void editor_hook_notify(struct editor_hook *hook, const char *event,
			const struct editor_inbox_request *request, const char *link)
{
	struct event queued = {0};
	int r;

	if (hook == NULL)
		return;
	(void)snprintf(queued.name, sizeof queued.name, "%s", event); /* it fits */
	memcpy(queued.id, request->id, sizeof queued.id);
	r = describe(hook, request, link, &queued);
	pthread_mutex_lock(&hook->mutex);
	if (r == 0 && hook->count == EDITOR_HOOK_EVENTS_MAX)
		r = -EBUSY;
	if (r == 0) {
		hook->events[(hook->first + hook->count++) % EDITOR_HOOK_EVENTS_MAX] = queued;
		pthread_cond_signal(&hook->changed);
	}
	pthread_mutex_unlock(&hook->mutex);
	if (r == 0)
		return;
	log_failure(hook, &queued,
		    r == -EBUSY ? "too many events are waiting" : node_error_words(r));
	catalog_buffer_close(&queued.json);
}
