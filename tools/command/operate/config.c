#include "tools/command/operate/config.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/config_report.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/site.h"
#include "tools/command/table.h"

/* What a fedcatd would have that was started from here. */
static int read_settings(const struct tools_call *call, const char *dir,
			 struct catalog_value **ret_answer)
{
	char flag[NODE_DATADIR_PATH_BYTES + 8];
	const char *flags[] = {flag};
	struct node_config config;
	struct node_error error;
	int r;

	(void)snprintf(flag, sizeof flag, "--dir=%s", dir); /* it fits */
	r = node_config_load(1, flags, (const char *const *)environ, &config, &error);
	if (r == 0)
		r = tools_site_check(&config, &error);
	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "%s", error.text);
	*ret_answer = node_config_report_all(&config);
	return *ret_answer != NULL ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

static int show(const struct tools_call *call, const struct catalog_value *answer, bool is_running)
{
	static const struct tools_table_column columns[] = {{"Setting", TOOLS_TABLE_LEFT, 0},
							    {"Value", TOOLS_TABLE_LEFT, 20},
							    {"Source", TOOLS_TABLE_LEFT, 0}};
	const struct catalog_value *settings = catalog_value_get(answer, "settings");
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, sizeof columns / sizeof columns[0], &table);

	if (!is_running)
		tools_terminal_print(&call->out, "fedcatd is not running. If started from this "
						 "shell, it would use these settings:\n");
	for (size_t i = 0; r == 0 && i < catalog_value_count(settings); i++) {
		const struct catalog_value *one = catalog_value_at(settings, i, NULL);
		const char *source = catalog_value_get_text(one, "source");
		enum tools_terminal_style style =
			strcmp(source, "default") == 0 ? TOOLS_TERMINAL_DIM : TOOLS_TERMINAL_PLAIN;

		r = tools_table_add(table, style, catalog_value_get_text(one, "name"));
		if (r == 0)
			r = tools_table_add(table, style, catalog_value_get_text(one, "value"));
		if (r == 0)
			r = tools_table_add(table, style, source);
	}
	if (r == 0)
		tools_table_print(table, &call->out);
	tools_table_free(table);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

int tools_command_config_run(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct catalog_value *answer = NULL;
	enum tools_running running;
	struct node_error error;
	int status = tools_call_dir(call, dir);

	if (status != 0)
		return status;
	running = tools_running_ask(dir, "config", &answer, &error);
	if (running == TOOLS_RUNNING_NOT)
		status = read_settings(call, dir, &answer);
	else if (answer == NULL)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "%s", error.text);
	if (status == 0 && call->json) {
		catalog_map_bool(&answer, "running", running != TOOLS_RUNNING_NOT);
		status = tools_call_print_json(call, answer);
	} else if (status == 0) {
		status = show(call, answer, running != TOOLS_RUNNING_NOT);
	}
	catalog_value_free(answer);
	return status;
}
