#include "node/daemon/join.h"

#include <ctype.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "catalog/ledger/charter/pin.h"
#include "node/home/mounted.h"

#define PROGRAM        "fedcat"
#define ATTEMPTS_MAX   6
#define ARGUMENTS_MAX  12
#define VARIABLE_BYTES 64

/* Exit statuses of `fedcat join`, and of a child that could not run it. */
enum { STATUS_FAILED = 1, STATUS_USAGE = 2, STATUS_BUSY = 7, STATUS_NOT_RUN = 127 };

struct join {
	const struct node_config *config;
	struct node_log *log;
	int output;
	sigset_t signals; /* blocked while joining, and received synchronously */
	sigset_t old_mask;
};

static const char *source_of(const struct node_config *config)
{
	return config->join[0] != '\0' ? config->join : config->charter_file;
}

int node_daemon_join_check(const struct node_config *config, struct node_error *ret_error)
{
	if (config->join_as[0] == '\0' &&
	    (config->join[0] != '\0' || config->join_federation[0] != '\0'))
		return node_error_set(
			ret_error, -EINVAL,
			"join: the member is missing; set join-as (FEDCAT_JOIN_AS) to "
			"\"NAME=TITLE,country=CC\"");
	if (config->join_as[0] != '\0' && source_of(config)[0] == '\0')
		return node_error_set(
			ret_error, -EINVAL,
			"join-as: the federation is missing; set join (FEDCAT_JOIN) to "
			"the URL of a node or to a charter file");
	return 0;
}

static bool is_admitted(const struct node_config *config, const struct catalog_charter *charter)
{
	char path[NODE_DATADIR_PATH_BYTES];
	const struct catalog_member *member;

	if (!catalog_pin_matches(charter, config->join_federation))
		return false; /* `fedcat join` reports the mismatch */
	if (node_mounted_use_next(config->dir, charter, path))
		return true;
	if (config->member_key_file[0] != '\0')
		return node_datadir_whose_at(config->member_key_file, charter, &member, NULL) == 0;
	return node_datadir_whose(config->dir, charter, &member, NULL) == 0;
}

bool node_daemon_join_is_needed(const struct node_config *config)
{
	struct catalog_charter *charter = NULL;
	struct node_error ignored;
	bool is_needed = config->join_as[0] != '\0' &&
			 (node_datadir_charter(config->dir, &charter, &ignored) != 0 ||
			  !is_admitted(config, charter));

	catalog_charter_free(charter);
	return is_needed;
}

/* Pass fedcatd's flags, such as --proxy, to the command as environment variables. */
static bool export_flags(const struct node_config *config)
{
	const struct node_config_setting *settings;
	size_t count = node_config_settings(&settings);

	for (size_t i = 0; i < count; i++) {
		char name[VARIABLE_BYTES];

		if (config->sources[i] != NODE_CONFIG_FROM_FLAG)
			continue;
		(void)snprintf(name, sizeof name, "FEDCAT_%s", settings[i].name); /* it fits */
		for (char *c = name; *c != '\0'; c++)
			*c = (char)(*c == '-' ? '_' : toupper((unsigned char)*c));
		if (setenv(name, node_config_text(config, i), 1) != 0)
			return false;
	}
	return setenv("FEDCAT_DIR", config->dir, 1) == 0 &&
	       setenv("FEDCAT_JOIN_AS", config->join_as, 1) == 0;
}

/* Run the fedcat next to this program, or the one in PATH.  Returns only on failure. */
static void execute(const struct join *join, const char *source)
{
	const struct node_config *config = join->config;
	const char *args[ARGUMENTS_MAX] = {PROGRAM,     "join", source,
					   "--wait=no", "--as", config->join_as};
	char path[NODE_DATADIR_PATH_BYTES] = "", *slash;
	size_t count = 6;

	if (config->join_federation[0] != '\0') {
		args[count++] = "--federation";
		args[count++] = config->join_federation;
	}
	if (config->log_format == NODE_LOG_JSON)
		args[count] = "--json";
	if (!export_flags(config) || dup2(join->output, STDOUT_FILENO) < 0 ||
	    dup2(join->output, STDERR_FILENO) < 0 ||
	    sigprocmask(SIG_SETMASK, &join->old_mask, NULL) != 0)
		return;
	if (readlink("/proc/self/exe", path, sizeof path - sizeof PROGRAM) > 0 &&
	    (slash = strrchr(path, '/')) != NULL) {
		memcpy(slash + 1, PROGRAM, sizeof PROGRAM);
		(void)execv(path, (char *const *)(void *)args); /* else try PATH */
	}
	(void)execvp(PROGRAM, (char *const *)(void *)args); /* the caller reports the failure */
}

static bool is_stop_signal(int number)
{
	return number == SIGTERM || number == SIGINT;
}

/* Returns the command's exit status, or -EINTR. */
static int run_command(const struct join *join, const char *source)
{
	pid_t ended, pid = fork();
	int status;

	if (pid == 0) {
		execute(join, source);
		_exit(STATUS_NOT_RUN);
	}
	if (pid < 0)
		return STATUS_NOT_RUN;
	while ((ended = waitpid(pid, &status, WNOHANG)) == 0) {
		if (!is_stop_signal(sigwaitinfo(&join->signals, NULL)))
			continue;
		(void)kill(pid, SIGKILL);    /* it writes each file atomically */
		(void)waitpid(pid, NULL, 0); /* the status does not matter */
		return -EINTR;
	}
	return ended == pid && WIFEXITED(status) ? WEXITSTATUS(status) : STATUS_FAILED;
}

/* Returns false if a signal asked fedcatd to stop. */
static bool pause_for(const struct join *join, unsigned seconds)
{
	const struct timespec pause = {.tv_sec = seconds};
	sigset_t signals = join->signals;

	(void)sigdelset(&signals, SIGCHLD); /* the signal is valid */
	return !is_stop_signal(sigtimedwait(&signals, NULL, &pause));
}

static bool is_temporary(int status)
{
	return status == STATUS_FAILED || status == STATUS_BUSY;
}

/* Returns as run_command(). */
static int run_with_retries(const struct join *join)
{
	const struct node_config *config = join->config;
	const char *source = source_of(config);
	char charter[NODE_DATADIR_PATH_BYTES];
	int status = run_command(join, source);

	/* A node that is already waiting must also start while the source is unavailable. */
	if (status > 0 && status != STATUS_USAGE && node_datadir_is_joining(config->dir) &&
	    node_datadir_path(config->dir, NODE_DATADIR_CHARTER, charter, NULL) == 0) {
		node_log_line(join->log, NODE_LOG_WARNING,
			      "join failed; using the charter from the first start");
		return run_command(join, charter);
	}
	for (unsigned i = 1;
	     i < ATTEMPTS_MAX && is_temporary(status) && strstr(source, "://") != NULL; i++) {
		unsigned seconds = 1U << (i - 1);

		node_log_line(join->log, NODE_LOG_WARNING,
			      "join failed (attempt %u of %d); retrying in %u s", i, ATTEMPTS_MAX,
			      seconds);
		status = pause_for(join, seconds) ? run_command(join, source) : -EINTR;
	}
	return status;
}

int node_daemon_join_run(const struct node_config *config, struct node_error *ret_error)
{
	struct join join = {.config = config,
			    .output = config->logs_to_stdout ? STDOUT_FILENO : STDERR_FILENO};
	int status;

	/* An engine creates a missing bind mount for root.  Retrying would not help. */
	if (access(config->dir, W_OK | X_OK) != 0 && errno == EACCES)
		return node_error_set(ret_error, -EACCES,
				      "cannot join the federation: user %u cannot write to %s; "
				      "give the directory "
				      "to that user, for a bind mount with 'sudo chown -R %u "
				      "DIRECTORY' on the host",
				      geteuid(), config->dir, geteuid());
	if (node_log_new(join.output, config->log_level, &join.log) != 0)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	node_log_set_format(join.log, config->log_format);
	/* These calls cannot fail with valid signals.  The first process of a container receives
	 * blocked signals although it has no handler. */
	(void)signal(SIGHUP, SIG_IGN);
	(void)signal(SIGCHLD, SIG_DFL);
	(void)sigemptyset(&join.signals);
	(void)sigaddset(&join.signals, SIGTERM);
	(void)sigaddset(&join.signals, SIGINT);
	(void)sigaddset(&join.signals, SIGCHLD);
	(void)sigprocmask(SIG_BLOCK, &join.signals, &join.old_mask);
	status = run_with_retries(&join);
	if (status == -EINTR)
		node_log_line(join.log, NODE_LOG_INFO, "stopped");
	else
		(void)sigprocmask(SIG_SETMASK, &join.old_mask, NULL);
	node_log_free(join.log);
	if (status <= 0)
		return status;
	if (status == STATUS_NOT_RUN)
		return node_error_set(ret_error, -EIO,
				      "cannot run 'fedcat join'; install fedcat next to fedcatd");
	return node_error_set(ret_error, status == STATUS_USAGE ? -EINVAL : -EIO,
			      "cannot join the federation; see the message from 'fedcat join' in "
			      "the log, and check the settings join, join-as and join-federation");
}
