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
#include "node/home/torn.h"
#include "tools/command/call.h"
#include "tools/command/operate/audit.h"
#include "tools/command/operate/backup.h"
#include "tools/command/prove/bundle.h"
#include "tools/command/search/changes.h"
#include "tools/command/charter/charter.h"
#include "tools/command/operate/config.h"
#include "tools/command/operate/doctor.h"
#include "tools/command/search/export.h"
#include "tools/command/charter/federation.h"
#include "tools/command/prove/conflict.h"
#include "tools/command/search/feed.h"
#include "tools/command/prove/fork.h"
#include "tools/command/publish/harvest.h"
#include "tools/command/operate/health.h"
#include "tools/command/prove/import.h"
#include "tools/command/operate/init.h"
#include "tools/command/charter/join.h"
#include "tools/command/operate/key.h"
#include "tools/command/search/dictionary.h"
#include "tools/command/operate/links.h"
#include "tools/command/search/list.h"
#include "tools/command/search/log.h"
#include "tools/command/search/mcp.h"
#include "tools/command/charter/members.h"
#include "tools/command/charter/motion.h"
#include "tools/command/operate/node.h"
#include "tools/command/prove/prove.h"
#include "tools/command/publish/publish.h"
#include "tools/command/charter/rotate.h"
#include "tools/command/search/search.h"
#include "tools/command/search/show.h"
#include "tools/command/operate/pull.h"
#include "tools/command/operate/status.h"
#include "tools/command/operate/token.h"
#include "tools/command/operate/top.h"
#include "tools/command/publish/withdraw.h"
#include "tools/command/manual.h"

#define KEPT_BYTES (2 * 1024 * 1024) /* what most records take, read and made into listings */

static const struct {
	const char *name;
	int (*run)(const struct tools_call *call); /* returns an exit status */
} runs[] = {
	{"federation create", tools_command_federation_create},
	{"init", tools_command_init_run},
	{"charter show", tools_command_charter_show},
	{"charter propose", tools_command_charter_propose},
	{"charter sign", tools_command_charter_sign},
	{"charter submit", tools_command_charter_submit},
	{"charter vote", tools_command_motion_vote},
	{"charter list", tools_command_motion_list},
	{"charter conflict", tools_command_conflict_show},
	{"join", tools_command_join_run},
	{"key show", tools_command_key_show},
	{"key make", tools_command_key_make},
	{"key delegate", tools_command_node_delegate},
	{"key withdraw", tools_command_node_withdraw},
	{"key rotate", tools_command_rotate_run},
	{"key encrypt", tools_command_key_encrypt},
	{"key decrypt", tools_command_key_decrypt},
	{"key backup", tools_command_backup_keys},
	{"publish", tools_command_publish_run},
	{"withdraw", tools_command_withdraw_run},
	{"harvest", tools_command_harvest_run},
	{"harvests", tools_command_harvest_list},
	{"links", tools_command_links_run},
	{"token", tools_command_token_list},
	{"token make", tools_command_token_make},
	{"token revoke", tools_command_token_revoke},
	{"search", tools_command_search_run},
	{"reindex", tools_command_search_reindex},
	{"dictionary", tools_command_dictionary_list},
	{"dictionary add", tools_command_dictionary_add},
	{"dictionary remove", tools_command_dictionary_remove},
	{"show", tools_command_show_run},
	{"list", tools_command_list_run},
	{"log", tools_command_log_run},
	{"prove", tools_command_prove_run},
	{"verify", tools_command_prove_verify},
	{"fork show", tools_command_fork_show},
	{"export", tools_command_export_run},
	{"feed", tools_command_feed_run},
	{"changes", tools_command_changes_run},
	{"mcp", tools_command_mcp_run},
	{"bundle export", tools_command_bundle_export},
	{"bundle import", tools_command_import_run},
	{"bundle vector", tools_command_bundle_vector},
	{"pull", tools_command_pull_run},
	{"status", tools_command_status_run},
	{"members", tools_command_members_run},
	{"nodes", tools_command_node_list},
	{"health", tools_command_health_run},
	{"audit", tools_command_audit_run},
	{"top", tools_command_top_run},
	{"doctor", tools_command_doctor_run},
	{"config", tools_command_config_run},
	{"backup", tools_command_backup_run},
	{"restore", tools_command_backup_restore},
	{"stop", tools_command_status_stop},
};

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
	for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++)
		if (strcmp(runs[i].name, call->command->name) == 0)
			return runs[i].run(call);
	return tools_call_fail(call, TOOLS_EXIT_FAILED,
			       "the command %s is not available in this build",
			       call->command->name);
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
	node_torn_tell();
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
