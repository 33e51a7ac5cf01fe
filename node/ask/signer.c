#include "node/ask/signer.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/home/datadir.h"
#include "node/home/sigbus.h"

#define SELF         "/proc/self/exe"
#define NUMBER_BYTES 16

/* Standard input and other inherited descriptors stay: the passphrase may come from one. */
static _Noreturn void become_signer(int fd, const char *access, const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES] = "", number[NUMBER_BYTES];
	/* After an upgrade only the link leads to this version; a chroot may lack /proc. */
	/* NOLINTNEXTLINE(performance-no-int-to-ptr): getauxval() returns addresses as integers */
	const char *programs[] = {path, SELF, (const char *)getauxval(AT_EXECFN)};

	(void)snprintf(number, sizeof number, "%d", fd); /* it fits */
	if (readlink(SELF, path, sizeof path - 1) < 0)
		path[0] = '\0';
	if (signal(SIGINT, SIG_IGN) == SIG_ERR || signal(SIGTERM, SIG_IGN) == SIG_ERR ||
	    prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || fcntl(fd, F_SETFD, 0) != 0)
		_exit(EXIT_FAILURE);
	for (size_t i = 0; i < sizeof programs / sizeof programs[0] && programs[i] != NULL; i++)
		(void)execl(programs[i], "fedcat", NODE_SIGNER_OPTION, number, access, dir,
			    (char *)NULL); /* on failure, try the next */
	_exit(EXIT_FAILURE);
}

static int fail_to_start(int r, struct node_error *error)
{
	return node_error_set(error, r, "cannot start the signer process: %s", node_error_words(r));
}

int node_signer_start(const char *dir, enum node_restricted_access access,
		      struct node_channel **ret_channel, pid_t *ret_pid,
		      struct node_error *ret_error)
{
	const char level[] = {(char)('0' + access), '\0'};
	struct node_channel *channel = NULL;
	pid_t pid = -1;
	int fds[2], r;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds) != 0)
		return fail_to_start(-errno, ret_error);
	r = node_channel_new(fds[0], &channel);
	if (r == 0) {
		pid = fork();
		r = pid < 0 ? -errno : 0;
	}
	if (pid == 0)
		become_signer(fds[1], level, dir);
	(void)close(fds[1]); /* the child's end */
	if (r != 0) {
		node_channel_free(channel);
		return fail_to_start(r, ret_error);
	}
	*ret_channel = channel;
	*ret_pid = pid;
	return 0;
}

void node_signer_wait(pid_t pid)
{
	int status = 0;

	while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	if (WIFEXITED(status) && WEXITSTATUS(status) == NODE_SIGBUS_EXIT)
		_exit(NODE_SIGBUS_EXIT);
}
