#include "tools/command/search/packages.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

bool tools_packages_is_transducer(const struct tools_package *package)
{
	return strcmp(strrchr(package->file, '.'), ".bin") == 0;
}

void tools_packages_name(const struct tools_package *package, char *ret_name, size_t room)
{
	const char *base = strrchr(package->file, '/') + 1;

	(void)snprintf(ret_name, room, "%s%.*s",
		       tools_packages_is_transducer(package) ? "apertium-" : "",
		       (int)strcspn(base, "."), base); /* the names in the table are short */
}

bool tools_packages_has_language(const char *tag)
{
	for (size_t i = 0; i < tools_packages_count; i++) {
		const struct tools_package *one = &tools_packages_table[i];

		if ((strcmp(one->from, tag) == 0 && strcmp(one->to, TOOLS_PACKAGES_PIVOT) == 0) ||
		    (strcmp(one->to, tag) == 0 && strcmp(one->from, TOOLS_PACKAGES_PIVOT) == 0))
			return true;
	}
	return false;
}

bool tools_packages_has_program(const char *name)
{
	const char *dirs = getenv("PATH");

	if (dirs == NULL)
		dirs = "/bin:/usr/bin";
	for (size_t len; *dirs != '\0'; dirs += len + (dirs[len] == ':')) {
		char path[PATH_MAX];
		int written;

		len = strcspn(dirs, ":");
		written = snprintf(path, sizeof path, "%.*s/%s", (int)len, dirs, name);
		if (written > 0 && (size_t)written < sizeof path && access(path, X_OK) == 0)
			return true;
	}
	return false;
}

bool tools_packages_run(const char *const *arguments, int output)
{
	posix_spawn_file_actions_t actions;
	pid_t child = 0;
	int status, r = posix_spawn_file_actions_init(&actions);

	if (r != 0)
		return false;
	(void)fflush(NULL); /* keeps the order of the output */
	r = posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
	if (r == 0)
		r = posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY,
						     0);
	if (r == 0)
		r = posix_spawnp(&child, arguments[0], &actions, NULL,
				 (char *const *)(uintptr_t)arguments, environ);
	(void)posix_spawn_file_actions_destroy(&actions);
	if (r != 0)
		return false;
	while (waitpid(child, &status, 0) < 0)
		if (errno != EINTR)
			return false;
	return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}
