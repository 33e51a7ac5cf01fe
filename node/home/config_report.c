#include "node/home/config_report.h"

#include <errno.h>

#include "catalog/base/map.h"

static const char *word_of(enum node_config_source source)
{
	switch (source) {
	case NODE_CONFIG_FROM_DEFAULT: return "default";
	case NODE_CONFIG_FROM_FILE: return "file";
	case NODE_CONFIG_FROM_ENVIRONMENT: return "environment";
	case NODE_CONFIG_FROM_FLAG: return "flag";
	}
	return "";
}

static int add_row(struct catalog_value *list, const char *name, const char *value,
		   enum node_config_source source)
{
	struct catalog_value *row = catalog_map_new();

	catalog_map_text(&row, "name", name);
	catalog_map_text(&row, "value", value);
	catalog_map_text(&row, "source", word_of(source));
	return catalog_map_append(&row, list);
}

struct catalog_value *node_config_report_all(const struct node_config *config)
{
	struct catalog_value *answer = catalog_value_new_map(), *list = catalog_value_new_list();
	const struct node_config_setting *rows;
	size_t count = node_config_settings(&rows);
	int r = answer != NULL && list != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < count; i++)
		r = add_row(list, rows[i].name, node_config_text(config, i), config->sources[i]);
	if (r == 0) {
		r = catalog_value_set(answer, "settings", list);
		list = NULL; /* taken */
	}
	if (r == 0)
		return answer;
	catalog_value_free(list);
	catalog_value_free(answer);
	return NULL;
}
