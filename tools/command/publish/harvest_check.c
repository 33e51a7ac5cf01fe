#include "tools/command/publish/harvest_check.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "node/home/config_file.h"
#include "node/home/config_table.h"
#include "tools/command/command.h"
#include "tools/harvest/plan.h"

int tools_harvest_check_option(const char *where, const char *key, const char *value,
			       struct node_error *ret_error)
{
	const struct tools_option *option = tools_command_named("publish")->options;

	while (option->name != NULL && strcmp(option->name, key) != 0)
		option++;
	for (size_t i = 0; option->name == NULL && i < node_config_table_count; i++)
		if (i != NODE_CONFIG_TABLE_DIR && strcmp(node_config_table_rows[i].name, key) == 0)
			return node_error_set(ret_error, -EXDEV,
					      "%s: the node setting %s is ignored in a section; "
					      "move it above the first section",
					      where, key);
	if (option->name == NULL || catalog_one_of_words(key, "yes dry-run release"))
		return node_error_set(ret_error, -EINVAL,
				      "%s: unknown setting \"%.40s\"; use url, every, trouble or "
				      "an option of 'fedcat publish'",
				      where, key);
	if (option->value == NULL && strcmp(value, "yes") != 0 && strcmp(value, "no") != 0)
		return node_error_set(ret_error, -EINVAL, "%s: %s must be yes or no", where, key);
	if (option->choices != NULL && !catalog_one_of_words(value, option->choices))
		return node_error_set(ret_error, -EINVAL, "%s: %s must be one of: %s", where, key,
				      option->choices);
	return option->value != NULL;
}

static unsigned report(struct node_log *log, const char *text, const char *more)
{
	if (log != NULL)
		node_log_line(log, NODE_LOG_WARNING, "%s%s", text, more);
	else
		fprintf(stderr, "fedcatd: %s%s\n", text, more);
	return 1;
}

unsigned tools_harvest_check_file(const char *dir, struct node_log *log)
{
	struct node_config_file file;
	struct node_error error;
	struct tools_plan plan;
	unsigned count = tools_plan_open(dir, &plan, &error) != 0 ? report(log, error.text, "") : 0;

	tools_plan_close(&plan);
	(void)node_config_file_open(dir, &file, NULL); /* a failure was reported above */
	while (node_config_file_next(&file, NULL) != 0) {
		if (file.is_cut)
			report(log, file.where, ": \"#\" starts a comment; put a space before it");
		if (file.section != NULL && file.key != NULL &&
		    !catalog_one_of_words(file.key, "url every trouble") &&
		    tools_harvest_check_option(file.where, file.key, file.value, &error) < 0)
			count += report(log, error.text, "");
	}
	catalog_buffer_close(&file.text);
	return count;
}
