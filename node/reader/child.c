#include "node/reader/child.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/reader/wire.h"

#define VARIABLES_MAX 32

/* How the variables start that the reader inherits.  PROJ looks for grids below HOME. */
static const char *const inherited[] = {"LD_LIBRARY_PATH=",
					"GCONV_PATH=",
					"PROJ_DATA=",
					"PROJ_LIB=",
					"PROJ_USER_WRITABLE_DIRECTORY=",
					"HOME=",
					"XDG_DATA_HOME=",
					"TZ=",
					"ASAN_OPTIONS=",
					"LSAN_OPTIONS=",
					"TSAN_OPTIONS=",
					"UBSAN_OPTIONS="};

static void choose_variables(char *ret_variables[VARIABLES_MAX + 1])
{
	size_t count = 0;

	for (char **variable = environ; *variable != NULL; variable++)
		for (size_t i = 0; i < sizeof inherited / sizeof *inherited; i++)
			if (count < VARIABLES_MAX &&
			    strncmp(*variable, inherited[i], strlen(inherited[i])) == 0)
				ret_variables[count++] = *variable;
	ret_variables[count] = NULL;
}

/* The reader beside the running executable, in room; its bare name if there is none. */
static const char *find_program(char room[PATH_MAX])
{
	ssize_t len = readlink("/proc/self/exe", room, PATH_MAX - sizeof NODE_READER_CHILD_NAME);
	char *slash = len > 0 ? memrchr(room, '/', (size_t)len) : NULL;

	if (slash == NULL)
		return NODE_READER_CHILD_NAME;
	memcpy(slash + 1, NODE_READER_CHILD_NAME, sizeof NODE_READER_CHILD_NAME);
	return access(room, F_OK) == 0 ? room : NODE_READER_CHILD_NAME;
}

/* Returns 0 or a positive errno, as the functions of <spawn.h> do. */
static int arrange_descriptors(posix_spawn_file_actions_t *actions, int socket, int errors)
{
	/* A sanitizer's report is for the developer, in full. */
	int r = NODE_READER_CHILD_IS_SANITIZED
			? 0
			: posix_spawn_file_actions_adddup2(actions, errors, STDERR_FILENO);

	if (r == 0)
		r = posix_spawn_file_actions_adddup2(actions, socket, NODE_READER_WIRE_FD);
	if (r == 0)
		r = posix_spawn_file_actions_addopen(actions, STDIN_FILENO, "/dev/null", O_RDWR, 0);
	if (r == 0)
		r = posix_spawn_file_actions_adddup2(actions, STDIN_FILENO, STDOUT_FILENO);
	return r == 0 ? posix_spawn_file_actions_addclosefrom_np(actions, NODE_READER_WIRE_FD + 1)
		      : r;
}

/* posix_spawn() never copies the caller's memory, which in fedcatd holds the keys. */
static int spawn(const char *program, uint64_t memory_bytes, int socket, int errors, pid_t *ret_pid)
{
	char name[] = NODE_READER_CHILD_NAME, limit[40], *variables[VARIABLES_MAX + 1];
	char *const arguments[] = {name, limit, NULL};
	posix_spawn_file_actions_t actions;
	posix_spawnattr_t attributes;
	sigset_t blocked, fatal;
	int r;

	(void)snprintf(limit, sizeof limit, "--memory=%" PRIu64, memory_bytes); /* it fits */
	choose_variables(variables);
	/* None of these can fail in glibc. */
	(void)sigemptyset(&blocked);
	/* A service manager signals every process of a service; the parent ends this one. */
	(void)sigaddset(&blocked, SIGTERM);
	(void)sigaddset(&blocked, SIGINT);
	(void)sigemptyset(&fatal);
	(void)sigaddset(&fatal, SIGXFSZ); /* fedcatd ignores it */
	(void)posix_spawn_file_actions_init(&actions);
	(void)posix_spawnattr_init(&attributes);
	(void)posix_spawnattr_setsigmask(&attributes, &blocked);
	(void)posix_spawnattr_setsigdefault(&attributes, &fatal);
	(void)posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK |
							    POSIX_SPAWN_SETSIGDEF);
	r = arrange_descriptors(&actions, socket, errors);
	if (r == 0)
		r = posix_spawnp(ret_pid, program, &actions, &attributes, arguments, variables);
	(void)posix_spawnattr_destroy(&attributes);
	(void)posix_spawn_file_actions_destroy(&actions);
	return -r;
}

static void close_if_open(int fd)
{
	if (fd >= 0)
		(void)close(fd); /* nothing is buffered */
}

int node_reader_child_start(const char *program, uint64_t memory_bytes,
			    struct node_reader_child *ret_child, struct node_error *ret_error)
{
	int sockets[2] = {-1, -1}, errors[2] = {-1, -1}, r;
	char path[PATH_MAX];
	pid_t pid = 0;

	if (program == NULL)
		program = find_program(path);
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, sockets) != 0 ||
	    fcntl(sockets[0], F_SETFL, O_NONBLOCK) != 0 ||
	    pipe2(errors, O_CLOEXEC | O_NONBLOCK) != 0)
		r = -errno;
	else
		r = spawn(program, memory_bytes, sockets[1], errors[1], &pid);
	close_if_open(sockets[1]);
	close_if_open(errors[1]);
	if (r == 0) {
		*ret_child = (struct node_reader_child){pid, sockets[0], errors[0]};
		return 0;
	}
	close_if_open(sockets[0]);
	close_if_open(errors[0]);
	return node_error_set(
		ret_error, -ENOEXEC, "cannot start %.300s: %s%s", program, node_error_words(r),
		r == -ENOENT ? "; install it in the same directory as fedcat and fedcatd" : "");
}

/* Wait for the process, and release everything.  Returns its status. */
static int reap(struct node_reader_child *child, char *ret_line, size_t room)
{
	int status = 0;
	ssize_t len;

	while (waitpid(child->pid, &status, 0) < 0 && errno == EINTR)
		continue;
	len = read(child->errors, ret_line, room - 1);
	ret_line[len > 0 ? len : 0] = '\0';
	for (char *c = ret_line; *c != '\0'; c++)
		if (*c < ' ' || *c > '~') {
			*c = '\0';
			break;
		}
	close_if_open(child->socket);
	close_if_open(child->errors);
	*child = (struct node_reader_child){0};
	return status;
}

int node_reader_child_kill(struct node_reader_child *child, struct node_error *ret_why)
{
	char line[200];
	int status;

	if (child->pid == 0)
		return 0;
	(void)kill(child->pid, SIGKILL); /* no effect on a process that is exiting */
	status = reap(child, line, sizeof line);
	if (WIFSIGNALED(status))
		(void)node_error_set(ret_why, -ECHILD, "%s%s%s", strsignal(WTERMSIG(status)),
				     line[0] != '\0' ? ": " : "", line);
	else
		(void)node_error_set(ret_why, -ECHILD, "exit status %d%s%s", WEXITSTATUS(status),
				     line[0] != '\0' ? ": " : "", line);
	return WIFSIGNALED(status) ? WTERMSIG(status) : 0;
}

void node_reader_child_close(struct node_reader_child *child)
{
	char line[2];
	int status;

	if (!NODE_READER_CHILD_IS_SANITIZED || child->pid == 0) {
		node_reader_child_kill(child, NULL);
		return;
	}
	(void)shutdown(child->socket, SHUT_RDWR); /* it exits, and looks for leaks */
	status = reap(child, line, sizeof line);
	if (WIFEXITED(status) && WEXITSTATUS(status) != 0)
		abort();
}
