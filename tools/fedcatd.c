/* tools/fedcatd.c - the node's daemon: settings in, node/daemon runs. */
#include <errno.h>
#include <malloc.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "node/build.h"
#include "node/crash.h"
#include "node/daemon/check.h"
#include "node/daemon/daemon.h"
#include "node/daemon/join.h"
#include "node/home/config_file.h"
#include "node/health/advice.h"
#include "node/home/results.h"
#include "node/home/sigbus.h"
#include "tools/command/manual.h"
#include "tools/command/publish/harvest_check.h"

#define EXIT_USAGE   2
#define MMAP_BYTES   (2048 * 1024)
#define TRIM_BYTES   (2 * 1024 * 1024)
#define ARENAS_MAX   4

extern char **environ;

/* Give memory back soon: a node should do with little, and what a pull has let go of is not needed
 * for the next hour.  glibc keeps more and more otherwise: each thread's arena what it had at most,
 * and after the first large buffer was freed all such buffers in arenas, too. */
static void keep_little_memory(void)
{
#ifdef __GLIBC__
	(void)mallopt(M_MMAP_THRESHOLD, MMAP_BYTES); /* what fails here costs memory only */
	(void)mallopt(M_TRIM_THRESHOLD, TRIM_BYTES);
	(void)mallopt(M_ARENA_MAX, ARENAS_MAX);
#endif
}

/* Take --check out of the command line, of which the rest is settings.  Returns whether it was there.
 */
static bool take_check(int *argc, char **argv)
{
	int kept = 1;

	for (int i = 1; i < *argc; i++)
		if (strcmp(argv[i], "--check") != 0)
			argv[kept++] = argv[i];
	if (kept == *argc)
		return false;
	*argc = kept;
	argv[kept] = NULL;
	return true;
}

/* Report probable mistakes that do not prevent a start. */
static void warn_of_settings(const struct node_config *config)
{
	struct catalog_value *seen = catalog_map_new();
	struct node_config_file file;

	if (config->ca_file[0] != '\0' && access(config->ca_file, R_OK) != 0)
		fprintf(stderr, "fedcatd: warning: ca-file: cannot read %s: %s\n", config->ca_file,
			strerror(errno));
	(void)node_config_file_open(config->dir, &file, NULL); /* it has just been loaded */
	while (node_config_file_next(&file, NULL) > 0 && file.section == NULL)
		if (catalog_value_get(seen, file.key) == NULL)
			catalog_map_bool(&seen, file.key, true);
		else
			fprintf(stderr, "fedcatd: warning: %s: %s is repeated; the last value is used\n",
				file.where, file.key);
	catalog_buffer_close(&file.text);
	catalog_value_free(seen);
}

/* Whether it would start.  Returns an exit status. */
static int check(const struct node_config *config)
{
	char words[NODE_DAEMON_CHECK_BYTES];
	struct node_error error;

	warn_of_settings(config);
	if (node_daemon_check_run(config, words, &error) != 0) {
		fprintf(stderr, "fedcatd: %s\n", error.text);
		return EXIT_FAILURE;
	}
	printf("fedcatd: settings, charter and keys are valid: %s\n", words);
	return fflush(stdout) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Join if the settings say so.  Returns -1 if the node is to start, else an exit status. */
static int join(const struct node_reload_source *source, struct node_config *config, bool checks)
{
	struct node_error error;
	int r = node_daemon_join_check(config, &error);

	if (r == 0 && !node_daemon_join_is_needed(config))
		return -1;
	if (r == 0 && checks) {
		printf("fedcatd: settings are valid: the node will ask to join when it starts\n");
		return fflush(stdout) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
	}
	if (r == 0)
		r = node_daemon_join_run(config, &error);
	if (r == 0) /* `fedcat join` may have added settings */
		r = node_config_load(source->arg_count, source->args, source->environment, config,
				     &error);
	if (r == 0)
		return -1;
	if (r == -EINTR)
		return EXIT_SUCCESS;
	fprintf(stderr, "fedcatd: %s\n", error.text);
	return r == -EINVAL ? EXIT_USAGE : EXIT_FAILURE;
}

/* In the container image, replace this process with the script that says how to begin. */
static void explain_image(const struct node_config *config)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (config->charter_file[0] == '\0' &&
	    node_datadir_path(config->dir, NODE_DATADIR_CHARTER, path, NULL) == 0 &&
	    access(path, F_OK) != 0 && errno == ENOENT)
		(void)execlp("fedcat-container", "fedcat-container", "empty",
			     (char *)NULL); /* only the image has it */
}

/* A restart does not repair the store, so the log must name the remedy. */
static void explain_damage(const struct node_config *config, const struct node_error *error)
{
	if (node_error_is(error, NODE_ERROR_STORE_DAMAGED) ||
	    node_results_store(config->dir, &(struct node_error){0}) != NODE_RESULTS_INTACT)
		fprintf(stderr, "fedcatd: %s\n",
			NODE_ADVICE("the store is damaged; check the disk, stop all services, and "
				    "restore the newest backup with 'fedcat restore BACKUP --yes'; "
				    "see docs/reference/troubleshooting.md#damaged-store"));
}

int main(int argc, char **argv)
{
	struct node_reload_source source;
	struct node_config config;
	struct node_error error;
	bool checks = take_check(&argc, argv);
	int status;

	keep_little_memory();
	node_crash_disable_dumps();
	node_sigbus_install();

	for (int i = 1; i < argc; i++) {
		if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
			struct tools_terminal out;

			tools_terminal_init(&out, stdout);
			tools_manual_help(&out, &tools_command_fedcatd);
			return fflush(stdout) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
		}
		if (strcmp(argv[i], "--version") == 0) {
			printf("fedcatd %s\n", node_build_version());
			return fflush(stdout) == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
		}
	}
	source = (struct node_reload_source){(size_t)(argc - 1), (const char *const *)(argv + 1),
					     (const char *const *)environ, tools_harvest_check_file};
	if (sodium_init() < 0) {
		fprintf(stderr, "fedcatd: cannot initialise libsodium\n");
		return EXIT_FAILURE;
	}
	if (node_config_load(source.arg_count, source.args, source.environment, &config, &error) !=
	    0) {
		fprintf(stderr, "fedcatd: %s\n", error.text);
		return EXIT_USAGE;
	}
	if (checks && tools_harvest_check_file(config.dir, NULL) > 0)
		return EXIT_USAGE;
	status = join(&source, &config, checks);
	if (status >= 0)
		return status;
	if (checks)
		return check(&config);
	if (node_daemon_run(&config, &source, &error) != 0) {
		fprintf(stderr, "fedcatd: %s\n", error.text);
		explain_damage(&config, &error);
		explain_image(&config);
		return EXIT_FAILURE;
	}
	return EXIT_SUCCESS;
}
