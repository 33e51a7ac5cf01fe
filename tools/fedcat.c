/* tools/fedcat.c - the command: reads the command line by the table of tools/command/command.h and runs
 * what it names. */
#include <errno.h>
#include <malloc.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "node/ask/relay.h"
#include "node/ask/signer.h"
#include "node/build.h"
#include "node/crash.h"
#include "node/home/sigbus.h"
#include "tools/command/call.h"
#include "tools/command/search/search.h"
#include "tools/command/manual.h"

/* Defines handlers[], in the order of the command table.  Each returns an exit status. */
#include "tools/command/handlers.h"

#define KEPT_BYTES (2 * 1024 * 1024) /* what most records take, read and made into listings */

/* What the build and the completion ask for, which is in no help.  Returns an exit status, or -1 if
 * the command line is none of these. */
static int run_hidden(int argc, char **argv)
{

	if (argc == 2 && strcmp(argv[1], "--commands") == 0) {
		size_t count = tools_command_count();

		for (size_t i = 0; i < count; i++)
			(void)printf("%s\n", tools_command_at(i)->name); /* asked at the end */
		return TOOLS_EXIT_OK;
	}
	if (argc == 3 && strcmp(argv[1], "--man") == 0)
		return tools_manual_page(stdout, argv[2]) == 0 ? TOOLS_EXIT_OK : TOOLS_EXIT_USAGE;
	if (argc == 3 && strcmp(argv[1], "--completion") == 0 && strcmp(argv[2], "bash") == 0) {
		tools_manual_completion(stdout);
		return TOOLS_EXIT_OK;
	}
	return -1;
}

/* --complete members [--dir DIR]: their names, from the charter alone. */
static int run_complete(int argc, char **argv)
{
	struct catalog_charter *charter = NULL;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct tools_call call;
	struct node_error error;
	int r;

	r = tools_call_parse((size_t)argc - 3, argv + 3, &call, &error);
	if (r == 0)
		r = tools_call_dir(&call, dir);
	if (r == 0)
		r = node_datadir_charter(dir, &charter, &error);
	if (r == 0) {
		size_t count = catalog_charter_member_count(charter);

		for (size_t i = 0; i < count; i++)
			(void)printf("%s\n", catalog_charter_member_at(charter, i)->name);
	}
	catalog_charter_free(charter);
	tools_call_close(&call);
	return r == 0 ? TOOLS_EXIT_OK : TOOLS_EXIT_FAILED;
}

/* --complete words WORD [--dir DIR]: words of titles that begin so. */
static int run_complete_words(int argc, char **argv)
{
	struct tools_call call;
	struct node_error error;
	int r = tools_call_parse((size_t)argc - 4, argv + 4, &call, &error);
	int status = r == 0 ? tools_command_search_complete(&call, argv[3]) : TOOLS_EXIT_USAGE;

	tools_call_close(&call);
	return status;
}

static int print_version(const struct tools_call *call)
{
	struct catalog_value *value;
	int status;

	if (!call->json) {
		tools_terminal_print(&call->out, "fedcat %s\n", node_build_version());
		return TOOLS_EXIT_OK;
	}
	value = catalog_value_new_map();
	catalog_map_optional(&value, "version", PACKAGE_VERSION);
	status = tools_call_print_json(call, value);
	catalog_value_free(value);
	return status;
}

static int run(const struct tools_call *call)
{
	if (call->version)
		return print_version(call);
	if (call->help) {
		if (call->command != NULL)
			tools_manual_help(&call->out, call->command);
		else
			tools_manual_overview(&call->out, call->family);
		return TOOLS_EXIT_OK;
	}
	if (call->command == NULL) {
		if (call->json)
			return tools_call_fail(call, TOOLS_EXIT_USAGE,
					       "no command given; see 'fedcat --help'");
		tools_manual_overview(&call->err, NULL);
		return TOOLS_EXIT_USAGE;
	}
	return handlers[call->command - tools_command_at(0)](call);
}

/* What one record took, the next one takes again: glibc would give it back in between, and the
 * system would have to clear it anew. */
static void keep_some_memory(void)
{
#ifdef __GLIBC__
	(void)mallopt(M_MMAP_THRESHOLD, KEPT_BYTES); /* what fails here costs time only */
	(void)mallopt(M_TRIM_THRESHOLD, KEPT_BYTES);
#endif
}

int main(int argc, char **argv)
{
	struct tools_call call = {0};
	struct node_error error;
	int r, status;

	keep_some_memory();
	node_crash_disable_dumps();
	node_sigbus_install();
	if (argc >= 2 && strcmp(argv[1], NODE_SIGNER_OPTION) == 0)
		return node_relay_main(argc - 2, argv + 2);
	if (argc >= 3 && strcmp(argv[1], "--complete") == 0 && strcmp(argv[2], "members") == 0)
		return run_complete(argc, argv);
	if (argc >= 4 && strcmp(argv[1], "--complete") == 0 && strcmp(argv[2], "words") == 0)
		return run_complete_words(argc, argv);
	for (int i = 1; i < argc; i++)
		tools_terminal_unmark(argv[i]);
	status = run_hidden(argc, argv);
	if (status < 0) {
		r = tools_call_parse(argc > 0 ? (size_t)argc - 1 : 0, argv + 1, &call, &error);
		status = r == 0 ? run(&call) : tools_call_fail_code(&call, r, &error);
	}
	if ((fflush(stdout) != 0 || ferror(stdout)) && status == TOOLS_EXIT_OK) {
		(void)fprintf(stderr, "fedcat: cannot write to standard output: %s\n",
			      strerror(errno));
		status = TOOLS_EXIT_FAILED;
	}
	tools_call_close(&call);
	return status;
}
